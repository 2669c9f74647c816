import type { Release, ReleaseStatus, Stranded } from '../../api/release.ts';
import { strandedVersion } from '../../api/version.ts';
import type { ReleaseRun } from './run.ts';
import { mergeStrandedView, strandedView } from '../../engine/status/strandedView.ts';

/** The run of the stranded version: its steps read and write a status that is about that version. */
export function strandedRun(run: ReleaseRun, known: Stranded): ReleaseRun {
  const { stored } = run;
  const own = {
    get release(): Release {
      const { release } = stored;
      return { ...release, status: strandedView(release, strandedVersion(release.status) ?? known) };
    },
    write: (next: ReleaseStatus): Promise<void> => {
      const { status = {} } = stored.release;
      return stored.write(mergeStrandedView(status, strandedVersion(status) ?? known, next));
    },
    hold: (): Promise<void> => stored.hold(),
  };
  return { ...run, release: own.release, stored: own };
}

import type { Release, ReleaseStatus, Stranded } from '../../api/release.ts';
import { asStranded, withStranded } from '../../engine/status/stranded.ts';
import type { ReleaseRun } from './run.ts';

/** The run of the stranded version: its steps read and write a status that is about that version. */
export function strandedRun(run: ReleaseRun, known: Stranded): ReleaseRun {
  const { stored } = run;
  const own = {
    get release(): Release {
      const { release } = stored;
      return { ...release, status: asStranded(release, release.status?.stranded ?? known) };
    },
    write: (next: ReleaseStatus): Promise<void> => {
      const { status = {} } = stored.release;
      return stored.write(withStranded(status, status.stranded ?? known, next));
    },
    hold: (): Promise<void> => stored.hold(),
  };
  return { ...run, release: own.release, stored: own };
}

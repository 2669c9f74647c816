// Corrects the drift of the version that runs, while the wanted one cannot be applied.
//
// Example: v2 waits for a Release of another team, or Git is down. A user deletes a Service of v1. The controller applies the stored
// render of v1 again, so the Service comes back.
import type { JobRecord } from '../../../api/release.ts';
import { defined, omit } from '../../../engine/objects/value.ts';
import { activeStranded } from '../../../engine/status/stranded.ts';
import { waveProgress } from '../../../engine/waves/health.ts';
import type { ReleaseRun } from '../../run/run.ts';
import { applyRender, type Observed } from './apply.ts';
import { withoutForeign } from './handOver.ts';
import type { StepResult } from '../outcome/statusPatch.ts';
import { lastApplied, type Records } from '../rendering/render.ts';
import { policyOf } from '../../../engine/objects/policy.ts';

export async function keepLastApplied(
  run: ReleaseRun,
  records: Records,
  jobs: readonly JobRecord[],
): Promise<Observed & StepResult<'notRestored' | 'isOfEarlier'>> {
  const { release } = run;
  // A stranded version corrects its drift in its own steps, and manual mode corrects none.
  if (activeStranded(release) !== undefined || policyOf(release).isManual) return {};
  const last = await lastApplied(run, records);
  if (last === undefined) return {};

  const before = waveProgress(defined({ waves: release.status?.waves }));
  const { own } = await withoutForeign(run, { ...last, excludedFromPrune: last.rendered.renderRef });
  const result = await applyRender(run, own, { before, wasRefused: false, jobs });
  // The status would take these fields for those of the wanted version. A gate of the earlier version is no stop of this reconcile.
  const isFailure = result.stop?.stage !== undefined;
  return {
    ...omit(result, 'applied', 'waves', 'stoppedAt', 'healthy'),
    isOfEarlier: true,
    stop: isFailure ? result.stop : undefined,
  };
}

// Logs and counts what has happened to the waves since the last status. Kubernetes events for them would be too many.
//
// Example: the gate after wave 0 opens after 40 seconds. The metric of holds gets those 40 seconds, and the log says that wave 1 is applied.
import { storeKey } from '../../../api/object.ts';
import type { Release, ReleaseStatus, WaveProgress } from '../../../api/release.ts';
import { count } from '../../../api/text.ts';
import { wantedVersion } from '../../../api/version.ts';
import { waveProgress } from '../../../engine/waves/health.ts';
import type { Services } from '../../run/services.ts';
import type { StoppedAt } from '../../waves/applyWaves.ts';

export function announceWaves(
  { log, metrics }: Services,
  release: Release,
  status: ReleaseStatus,
  stoppedAt: StoppedAt | undefined,
): void {
  const render = wantedVersion(status)?.renderRef;
  const before = new Map(waveProgress(release.status ?? {}).map((wave) => [wave.number, wave]));
  const after = waveProgress(status);
  for (const [index, { number: wave, resources, startedAt, completedAt }] of after.entries()) {
    const known = before.get(wave);
    const heldSince = known === undefined ? appliedBefore(after[index - 1], before) : undefined;
    if (heldSince !== undefined)
      metrics.waveHolds.observe((Date.parse(startedAt) - Date.parse(heldSince)) / 1000);
    if (completedAt === undefined || known?.completedAt === completedAt) continue;
    metrics.waves.inc({ outcome: 'Applied' });
    const fields = { release: storeKey(release), reason: 'WaveApplied', render, wave };
    log.info(fields, `wave ${wave} is applied: ${count(resources, 'object')}`);
  }
  if (stoppedAt?.reason === 'WaveFailed' && !hadFailed(release, render))
    metrics.waves.inc({ outcome: 'Failed' });
}

/** When the wave was applied, if an earlier reconcile has done that: the next wave was held since then. */
function appliedBefore(
  wave: WaveProgress | undefined,
  before: ReadonlyMap<number, WaveProgress>,
): string | undefined {
  const { number = NaN, completedAt } = wave ?? {};
  return before.get(number)?.completedAt === completedAt ? completedAt : undefined;
}

/** True if the status already says that a wave of the render has failed. */
function hadFailed({ status }: Release, render: string | undefined): boolean {
  const { renderRef, failure } = wantedVersion(status) ?? {};
  return renderRef === render && failure?.stage === 'Wave';
}

import { stoppedBefore } from '../fleet/state/checkpoint.ts';
import { isOutage } from '../fleet/state/outage.ts';
import type { SetFacts } from './input.ts';

/** How a rollout of the Fleet stands, as far as its set cares. */
export type RolloutPhase =
  /** The Fleet is rolling the version out, or has not reported on it yet. */
  | 'Running'
  /** The Fleet has paused because a Cluster is unreachable. It resumes by itself. */
  | 'Outage'
  | 'PausedByUser'
  /** The gate has paused the rollout, or it was aborted or superseded. It does not resume by itself. */
  | 'Halted'
  | 'Completed';

export function rolloutPhaseOf({ fleet, rollout }: SetFacts, version: string | undefined): RolloutPhase {
  if (fleet?.status?.version !== version) return 'Running';
  // After a restore from a backup, the FleetRollout may be missing. The Fleet's checkpoint then says how it had stopped.
  const reported = rollout?.spec.version === version ? rollout?.status : undefined;
  const checkpoint = fleet && stoppedBefore(fleet);
  const pause = reported?.pause ?? checkpoint;
  switch (reported?.state ?? checkpoint?.state) {
    case undefined:
    case 'Running':
      return 'Running';
    case 'Completed':
      return 'Completed';
    case 'Paused':
      if (isOutage(pause)) return 'Outage';
      return pause?.by === 'Operator' ? 'PausedByUser' : 'Halted';
    case 'Aborted':
    case 'Superseded':
      return 'Halted';
  }
}

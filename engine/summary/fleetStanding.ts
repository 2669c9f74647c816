import type { Fleet } from '../../api/fleet/fleet.ts';
import type { FleetRollout, FleetRolloutStatus } from '../../api/fleet/rollout.ts';
import { sentence } from '../../api/text.ts';
import type { Condition } from '../../api/release.ts';
import type { Standing, StateName } from './standing.ts';

/** What a Fleet does, in the words that its rollout has recorded. */
export function fleetStandingOf(fleet: Fleet, rollout: FleetRollout | undefined): Standing {
  const ready = fleetReady(fleet);
  const progress = rollout?.status;
  if (ready === undefined) return { state: 'Unknown', summary: 'The controller has not reported on it yet.' };
  if (ready.status !== 'True')
    return { state: ready.status === 'False' ? 'Failed' : 'Unknown', summary: sentence(ready.message) };
  const said = readyOf(progress);
  if (progress?.state === undefined || said === undefined)
    return { state: 'Updating', summary: 'The rollout begins.' };
  return { state: stateOf(progress, progress.state), summary: said.message };
}

/** The Ready condition of a Fleet; Unknown if it is True for an earlier generation. */
export function fleetReady({ metadata, status }: Fleet): Condition | undefined {
  const ready = readyOf(status);
  const { generation = 0 } = metadata;
  const { observedGeneration = generation } = ready ?? {};
  if (ready?.status !== 'True' || observedGeneration >= generation) return ready;
  const message = `the controller has not reconciled the last change of the spec yet (generation ${generation}, last reconciled ${observedGeneration})`;
  return { ...ready, status: 'Unknown', message };
}

function readyOf(status: { conditions?: Condition[] } | undefined): Condition | undefined {
  return status?.conditions?.find(({ type }) => type === 'Ready');
}

function stateOf({ pause }: FleetRolloutStatus, state: NonNullable<FleetRolloutStatus['state']>): StateName {
  if (state === 'Paused') return pause?.by === 'Operator' ? 'Held' : 'Paused';
  return STATE_OF[state];
}

const STATE_OF = {
  Running: 'Updating',
  Completed: 'Healthy',
  Aborted: 'Stopped',
  Superseded: 'Updating',
} as const;

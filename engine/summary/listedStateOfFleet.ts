import type { Fleet } from '../../api/fleet/fleet.ts';
import type { FleetRollout, FleetRolloutStatus } from '../../api/fleet/rollout.ts';
import { sentence } from '../../api/text.ts';
import type { Condition } from '../../api/release.ts';
import type { ListedState, StateName } from './listedState.ts';

/** What a Fleet does, in the words that its rollout has recorded. */
export function listedStateOfFleet(fleet: Fleet, rollout: FleetRollout | undefined): ListedState {
  const ready = fleetReady(fleet);
  const progress = rollout?.status;
  if (ready === undefined) return { state: 'Unknown', summary: 'The controller has not reported on it yet.' };
  if (ready.status !== 'True')
    return { state: ready.status === 'False' ? 'Failed' : 'Unknown', summary: sentence(ready.message) };
  const said = readyOf(progress);
  if (progress?.state === undefined || said === undefined)
    return { state: 'Updating', summary: 'The rollout begins.' };
  const shortfall = progress.state === 'Completed' ? shortfallOf(fleet, rollout?.spec.version) : undefined;
  return shortfall ?? { state: stateOf(progress, progress.state), summary: said.message };
}

/** A complete rollout does not say how the members are now. Those that are left out do not count. */
function shortfallOf({ status }: Fleet, version = ''): ListedState | undefined {
  if (status?.members === undefined) return undefined;
  const { total, skipped, ready, updated, readyUpdated = updated } = status.members;
  // Members whose health is not assessed never count as ready.
  const isAssessed = status.reported?.includes('healthy') ?? true;
  const unready = isAssessed ? total - skipped - ready : 0;
  const behind = total - skipped - (isAssessed ? readyUpdated : updated);
  const share = (members: number): string => (total === 1 ? 'Its member' : `${members} of ${total} members`);
  if (unready > 0)
    return { state: 'Degraded', summary: `${share(unready)} ${unready === 1 ? 'is' : 'are'} not ready.` };
  if (behind <= 0) return undefined;
  return {
    state: 'Waiting',
    summary: `${share(behind)} ${behind === 1 ? 'does' : 'do'} not run ${version}.`,
  };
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

const HOLDS: ReadonlySet<string | undefined> = new Set(['Approval', 'Window', 'Requirement']);

function stateOf(
  { pause, waiting }: FleetRolloutStatus,
  state: NonNullable<FleetRolloutStatus['state']>,
): StateName {
  if (state === 'Paused') return pause?.by === 'Operator' ? 'Held' : 'Paused';
  return state === 'Running' && HOLDS.has(waiting?.for) ? 'Waiting' : STATE_OF[state];
}

const STATE_OF = {
  Running: 'Updating',
  Completed: 'Healthy',
  Aborted: 'Stopped',
  Superseded: 'Updating',
} as const;

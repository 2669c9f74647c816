import { FLEET_DEFAULTS } from '../../api/limits.ts';
import { isActive, type FleetInput, type Write } from './state/input.ts';
import { partsOf } from './members/updates.ts';

/** Rollouts whose members stay recorded: the current one and the one before. */
const RECORDED = 2;

/** Deletes rollouts beyond the limit with their actions, and the members of older ones. */
export function tidy({ fleet, rollouts, waves, actions }: FleetInput): Write[] {
  const { rolloutHistoryLimit = FLEET_DEFAULTS.historyLimit } = fleet.spec;
  const kept = rollouts.slice(-rolloutHistoryLimit);
  const old = rollouts.slice(0, -rolloutHistoryLimit).filter((rollout) => !isActive(rollout));
  const parts = rollouts.slice(0, -RECORDED).flatMap((rollout) => partsOf(rollout, waves));
  const since = Date.parse(kept[0]?.metadata.creationTimestamp ?? '');
  const done = actions.filter(({ status }) => old.length > 0 && Date.parse(status?.at ?? '') < since);
  return [...parts, ...done, ...old].map((object) => ({ do: 'delete', object }));
}

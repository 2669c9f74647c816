import type { InventoryEntry } from '../../api/inventory.ts';
import type { Condition, Release } from '../../api/release.ts';
import { entryKey } from '../../apply/stored/inventory.ts';
import { summarise } from '../../engine/health/assessment.ts';
import { summaryOf } from '../../engine/summary/listedState.ts';
import { nameUnhealthy } from '../../engine/waves/gate.ts';
import { ofRecord } from '../../engine/waves/health.ts';
import { releaseCondition } from './readiness.ts';

/** Says that nothing keeps the status of a Release current. */
export function lastRunText({ status }: Release): string {
  const at = (status?.local?.at ?? '').replace(/\.\d+Z$/, 'Z');
  return `a command with --local last ran at ${at}, and no controller runs between commands`;
}

/**
 * A Release that a command with `--local` has left, as it is now. It is only ready if it was then, and all objects are healthy now.
 * @param entries those of the applied render, with their present health
 */
export function withHealthNow(release: Release, entries: readonly InventoryEntry[], now: string): Release {
  const objects = entries.flatMap((entry) =>
    entry.health === undefined ? [] : { key: entryKey(entry), health: ofRecord(entry.health) },
  );
  const { counts, reason } = summarise(objects.map(({ health }) => health));
  const unhealthy = nameUnhealthy(objects.filter(({ health }) => health.state !== 'Healthy'));
  const isWell = reason === 'AllHealthy';
  const state = isWell ? 'True' : reason === 'AssessmentUnknown' ? 'Unknown' : 'False';
  const message = `${counts.healthy} of ${objects.length} objects healthy now${isWell ? '' : `: ${unhealthy}`}`;
  const counted = { ...release, status: { ...release.status, health: counts } };
  const wasWell = releaseCondition(release, 'Healthy')?.status === 'True';
  const since = wasWell === isWell ? {} : { lastTransitionTime: now };
  const shown = (condition: Condition): Condition => {
    if (condition.type === 'Healthy' && objects.length > 0)
      return { ...condition, ...since, status: state, reason, message };
    if (condition.type !== 'Ready') return condition;
    const run = lastRunText(release);
    if (isWell || !wasWell || (condition.status !== 'True' && condition.reason !== 'RolledBack'))
      return { ...condition, message: `${condition.message}\n${run}` };
    return {
      ...condition,
      ...since,
      status: state,
      reason,
      message: `${summaryOf(counted, reason)}\n${message}\n${run}`,
    };
  };
  return {
    ...counted,
    status: { ...counted.status, conditions: (release.status?.conditions ?? []).map(shown) },
  };
}

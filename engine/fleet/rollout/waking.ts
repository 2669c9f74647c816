// A soak whose time is over waits for members that start (docs/reference/fleet.md, "The gate").
import { isFinished } from '../evidence/gate.ts';
import { sinceMs } from '../members/clock.ts';
import type { LiveUpdate, Update } from '../members/updates.ts';
import { type RolloutSnapshot, soakMsOf } from './snapshot.ts';

/**
 * Until its new pods have started, a member proves nothing, and one that had none may be down. Those that wake up later do not count, or a
 * large Fleet would never go on.
 * @returns undefined if the soak can end. In `updates`, the awaited members count against the gate until they pass, even if they go
 */
export function whoStarts(
  snapshot: RolloutSnapshot,
  provers: readonly LiveUpdate[],
  soakMs = soakMsOf(snapshot),
): { message: string; updates: readonly Update[] } | undefined {
  const { live, gate, clock, rollout, schedule } = snapshot;
  const overMs = Math.min(sinceMs(clock, clock.healthyFrom) - soakMs, sinceMs(clock, clock.deadlineFrom));
  const waking = live.filter(
    ({ record, member: { isEmpty, scalingMs = -Infinity } }) =>
      record.attempt !== undefined && isEmpty && scalingMs >= overMs,
  );
  const failing = gate.failing.filter(({ update }) => isFinished(update, rollout));
  const awaited = waking.length + failing.length > gate.maxFailing ? waking : [];
  const first =
    awaited[0] ?? (provers.every(({ member }) => member.scalingMs !== undefined) ? provers[0] : undefined);
  if (first === undefined) return undefined;
  const marked = new Set<Update>(rollout.spec.completedBefore ? [] : awaited);
  const updates = gate.updates.map((one) =>
    marked.has(one) && one.record.failedIn !== schedule.attempt
      ? { ...one, record: { ...one.record, failedIn: schedule.attempt } }
      : one,
  );
  return { message: `the new pods of ${first.member.key} must get ready`, updates };
}

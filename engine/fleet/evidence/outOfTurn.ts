// The members that are updated before their wave (docs/guides/fleet.md, "A fix for a broken Fleet").
import { isDue, isLive, type LiveUpdate, type Update } from '../members/updates.ts';
import { judge } from './judge.ts';
import { isLongUnwell } from './memory.ts';
import { begun, fill, type Schedule } from './schedule.ts';

/** While the canary is sick itself: the members of later waves that have been unhealthy for long. */
export function scheduleSick(updates: readonly Update[], schedule: Schedule): readonly Update[] {
  const { memory, upMs, unapproved } = schedule;
  return fill(updates, schedule, (update) => {
    const { wave, member } = update;
    if (wave >= unapproved || !member.isReachable || !isLongUnwell(memory, member, upMs)) return undefined;
    const record = begun(update, schedule, false);
    return record?.exempt === 'Unhealthy' ? record : undefined;
  });
}

/** On the way back to a completed version: the members that the abandoned one has broken. */
export function scheduleBack(updates: readonly Update[], schedule: Schedule): readonly Update[] {
  return fill(updates, schedule, (update) =>
    update.wave < schedule.unapproved && isBroken(update, schedule)
      ? begun(update, schedule, true)
      : undefined,
  );
}

/** Right after the canary of a new version: the accounts that an abandoned one has broken. */
export function scheduleBroken(updates: readonly Update[], schedule: Schedule): readonly Update[] {
  const broken = updates.filter(
    (update) =>
      update.record.early !== undefined &&
      update.record.state === 'Waiting' &&
      isLive(update) &&
      needsNoApproval(update, schedule) &&
      (update.record.early.hasFailed === true || isBroken(update, schedule)),
  );
  if (broken.length === 0) return updates;
  const accounts = new Set(broken.map(({ record }) => record.account));
  return fill(updates, schedule, (update) =>
    accounts.has(update.record.account) && update.member.isReachable && needsNoApproval(update, schedule)
      ? begun(update, schedule, true)
      : undefined,
  );
}

/** While a wave waits: the members that a resume tries again. The gate cannot hold without them. */
export function scheduleRetries(updates: readonly Update[], schedule: Schedule): readonly Update[] {
  if (!updates.some(({ record }) => record.state !== 'Waiting' && isDue(record, schedule.attempt)))
    return updates;
  return fill(updates, schedule, (update) => {
    const { record, member } = update;
    const mayGo = member.version === schedule.rollout.spec.version || needsNoApproval(update, schedule);
    return record.state !== 'Waiting' && member.isReachable && mayGo
      ? begun(update, schedule, true)
      : undefined;
  });
}

function needsNoApproval({ wave, record: { early } }: Update, { rollout, unapproved }: Schedule): boolean {
  if (wave < unapproved) return true;
  if (early?.approval === undefined) return early !== undefined;
  // A user may have added waves since, which changes their numbers.
  const named = rollout.spec.waves.filter(({ name }) => name === early.approval);
  return named.length > 0 && named.every(({ number }) => rollout.status?.approved?.includes(number) === true);
}

/** Whether the member fails with a version that never completed, and did not before. */
function isBroken({ record: { kept }, member }: LiveUpdate, { gating, memory }: Schedule): boolean {
  if (kept === undefined || kept.exempt !== undefined || !member.isReachable) return false;
  if (member.failure !== undefined) return true;
  const { report, reportBefore = report, grown } = memory.get(member.key) ?? {};
  const signals = gating.signals.filter(({ name }) => kept.idle?.includes(name) !== true);
  const measured = {
    ...gating,
    signals,
    baseline: kept.baseline,
    before: reportBefore,
    counted: grown?.from,
  };
  return judge(member, measured).is === 'failing';
}

// Pods that a scale-up adds are no failure while they start (docs/reference/fleet.md, "The gate").
import { defined } from '../../objects/value.ts';
import type { Member } from '../members/member.ts';
import type { Update } from '../members/updates.ts';
import type { Memory } from './memory.ts';

/** As the default `progressDeadlineSeconds` of a Deployment. */
const MAX_START_MS = 10 * 60_000;

/** The updates, in which a member that scales has the readiness that it had before. Its other signals are the present ones. */
export function withScalingMembers(
  updates: readonly Update[],
  memory: Memory,
  upMs: number,
): readonly Update[] {
  const scalingOf = ({ member }: Update) => member && memory.get(member.key)?.scaling;
  if (!updates.some(scalingOf)) return updates;
  return updates.map((update) => {
    const [{ member }, scaling] = [update, scalingOf(update)];
    if (member === undefined || scaling === undefined || upMs - scaling.sinceMs >= MAX_START_MS)
      return update;
    return { ...update, member: { ...asBefore(member, scaling.from), scalingMs: upMs - scaling.sinceMs } };
  });
}

function asBefore(member: Member, { isHealthy, running, pods, isEmpty, sample: earlier }: Member): Member {
  const { ready, serving, bootstrapInFlight } = earlier?.report ?? {};
  const sample = member.sample && {
    ...member.sample,
    report: { ...member.sample.report, ...defined({ ready, serving, bootstrapInFlight }) },
  };
  return {
    ...member,
    isHealthy,
    running,
    pods: member.pods === 'Old' ? pods : member.pods,
    isEmpty,
    sample,
  };
}

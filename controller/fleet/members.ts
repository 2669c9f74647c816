import type { Fleet } from '../../api/fleet/fleet.ts';
import type { Affected } from '../../engine/sets/members.ts';
import { type Member, memberOf } from '../../engine/fleet/members/member.ts';
import { isSelected, owningFleetOf, type LabelsOf } from '../../engine/fleet/members/membership.ts';
import type { MemberExpressions } from './expressions.ts';
import type { ByRule } from './memberRules.ts';
import type { MemberSource } from './source.ts';
import { type KubeObject, storeKey } from '../../api/object.ts';
import type { Blocker } from '../../engine/fleet/state/input.ts';

interface MembersOptions {
  source: MemberSource;
  /** The older Fleets that may have members. */
  older: readonly Fleet[];
  labelsOf: LabelsOf;
  /** For `skipWhen` and `failedWhen`. */
  expressions: MemberExpressions;
  /** Reads the signals that pods do not report. */
  valuesOf: (object: KubeObject) => Pick<Member, 'values' | 'idle'>;
  byRule: ByRule;
  isCrashing: (object: KubeObject) => boolean;
  /** For the Fleet of a ReleaseSet: its only members, with their revisions. */
  affected?: Affected | undefined;
}

/** The members of a Fleet, and those that an older Fleet keeps. */
export interface Members {
  own: readonly Member[];
  taken: readonly { member: string; by: string }[];
  /** Whether `skipWhen` or `failedWhen` waits for its share of the CPU time for some of them. */
  isIncomplete: boolean;
}

export function membersOf(
  fleet: Fleet,
  { source, older, labelsOf, expressions, valuesOf, byRule, isCrashing, affected }: MembersOptions,
): Members {
  const { namespace = '' } = fleet.metadata;
  const { skipWhen, failedWhen } = fleet.spec.members;
  const members = { own: [] as Member[], taken: [] as { member: string; by: string }[], isIncomplete: false };
  // An expression that fails, for example for a field that is missing, is false.
  const isTrue = (text: string | undefined, object: KubeObject): boolean => {
    if (text === undefined) return false;
    const answer = expressions.evaluate(text, object, namespace);
    members.isIncomplete ||= !expressions.isAnswered(text, object, namespace);
    return answer === true;
  };
  for (const object of affected?.keys() ?? source.list()) {
    if (!isSelected(fleet, object, labelsOf)) continue;
    const keeper = older.length === 0 ? undefined : owningFleetOf(object, older, labelsOf);
    if (keeper !== undefined) {
      members.taken.push({ member: storeKey(object.metadata), by: storeKey(keeper.metadata) });
      continue;
    }
    const isPaused = skipWhen === undefined && source.isOnPausedCluster(object);
    const { values, idle } = valuesOf(object);
    members.own.push(
      memberOf(object, fleet.spec, {
        skippedBy: isTrue(skipWhen, object)
          ? 'selected by skipWhen'
          : isPaused
            ? 'on a paused Cluster'
            : undefined,
        hasFailed: isTrue(failedWhen, object),
        isReachable: source.isReachable(object),
        sample: source.sampleOf(object, fleet),
        values,
        idle,
        byRule: byRule(object),
        isCrashing: isCrashing(object),
        ...affected?.get(object),
      }),
    );
  }
  return members;
}

/** Says that an older Fleet has taken members. */
export function conflictOf({ spec }: Fleet, taken: Members['taken']): Blocker | undefined {
  const [first] = taken;
  if (first === undefined) return undefined;
  const more = taken.length === 1 ? '' : `, and ${taken.length - 1} more`;
  const message = `${spec.members.kind} ${first.member} belongs to Fleet ${first.by}, which is older${more}: change the selector of one of them`;
  return { reason: 'MemberConflict', message, isBlocking: false };
}

// Whether the policies of a Release let a new version start (docs/reference/policies.md, "Windows").
//
// Example: one policy allows office hours, and another freezes until Tuesday at 20:00. On Monday, the second one is closed, and the
// version starts on Wednesday at 9:00. Each policy counts by itself, so that none can open what another one closes.
import { storeKey } from '../../api/object.ts';
import type { ReleasePolicy } from '../../api/releasePolicy.ts';
import { policyProblems } from '../admission/policyProblems.ts';
import { type Closure, closureAt } from '../time/windows.ts';

export interface PolicyClosure extends Closure {
  /** The key of the policy that is closed now; undefined if the policies cannot be read. */
  policy: string | undefined;
}

/** Policies that close in turn are followed this far. */
const MAX_STEPS = 20;

/** Checking a schedule takes milliseconds, and one policy may select thousands of Releases. */
const problems = new WeakMap<ReleasePolicy, string[]>();

/** @param now in milliseconds since the epoch @returns undefined if all policies are open */
export function closureOf(policies: readonly ReleasePolicy[], now: number): PolicyClosure | undefined {
  const closure = firstClosure(policies, now);
  return closure && { ...closure, until: openingFrom(policies, closure.until) };
}

function openingFrom(policies: readonly ReleasePolicy[], from: number | undefined): number | undefined {
  for (let step = 0, at = from; step < MAX_STEPS && at !== undefined; step += 1) {
    const closure = firstClosure(policies, at);
    if (closure === undefined) return at;
    at = closure.until;
  }
  return undefined;
}

function firstClosure(policies: readonly ReleasePolicy[], at: number): PolicyClosure | undefined {
  for (const one of policies) {
    const policy = storeKey(one);
    const [problem] = problems.getOrInsertComputed(one, policyProblems);
    if (problem !== undefined)
      return { policy, why: `the ReleasePolicy ${policy} is invalid: ${problem}`, until: undefined };
    const closure = closureAt(one.spec.windows, at);
    if (closure !== undefined)
      return { policy, why: `in the ReleasePolicy ${policy}, ${closure.why}`, until: closure.until };
  }
  return undefined;
}

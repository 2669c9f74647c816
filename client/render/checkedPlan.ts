import type { KubeObject } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { firstLines } from '../../api/text.ts';
import { hookProblems } from '../../engine/hooks/problems.ts';
import { orderProblems, recordProblem } from '../../engine/plan/order.ts';
import { type Plan, planOf } from '../../engine/plan/plan.ts';
import { CliProblem } from '../base/problem.ts';
import type { Secrecy } from '../compare/secrecy.ts';
import { policyOf } from '../../engine/objects/policy.ts';

/** Maximum number of problems that an error lists. */
const NAMED = 10;

/** Sorts a render into waves. @throws CliProblem if a sync would reject it as a whole */
export function checkedPlan(release: Release, objects: readonly KubeObject[], secrecy: Secrecy): Plan {
  const plan = planOf(objects, policyOf(release).defaultStrategy);
  const problems = [recordProblem(objects) ?? [], orderProblems(objects), hookProblems(release, plan)].flat();
  if (problems.length === 0) return plan;
  throw new CliProblem('a sync would fail', {
    why: firstLines(problems, NAMED, (problem) => secrecy.say(problem)),
    hints: ['nothing would be applied until this is fixed'],
  });
}

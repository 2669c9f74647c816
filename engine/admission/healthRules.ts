import type { GlobalHealthRuleSet, HealthRule } from '../../api/healthRules.ts';
import type { KubeObject } from '../../api/object.ts';
import type { ReleaseSpec } from '../../api/release.ts';
import {
  covers,
  describeTarget,
  expressionsLength,
  LOCAL_RULES,
  localRules,
  type Rule,
  rulesOfSet,
} from '../health/rule.ts';
import { builtInScope } from '../objects/builtIn.ts';
import { type Review, reviewSchema } from './review.ts';

/**
 * Limits the total length of the expressions in one Release, because evaluating them costs time in the controller.
 */
const MAX_LOCAL_TEXT = 32 * 1024;

/** Reviews a GlobalHealthRuleSet, see reviewObject. */
export async function reviewRuleSet(object: KubeObject): Promise<Review> {
  const { problems, warnings } = await reviewSchema(object);
  // The checks below rely on the types of the schema.
  if (problems.length > 0) return { problems, warnings };
  const rules = rulesOfSet(object as GlobalHealthRuleSet);
  return { problems: ruleProblems(rules, 'spec.rules'), warnings: shadowed(rules, 'spec.rules') };
}

/** Returns the errors in the health rules of a Release, each with the rule, the expression and the position. */
export function localRuleProblems({ healthAssessment }: ReleaseSpec): string[] {
  const specs = healthAssessment?.rules ?? [];
  const length = expressionsLength(specs);
  if (length > MAX_LOCAL_TEXT)
    return [
      `${LOCAL_RULES}: the expressions have ${length} characters, but at most ${MAX_LOCAL_TEXT} are allowed: ` +
        'move rules to a GlobalHealthRuleSet, or shorten them',
    ];
  return ruleProblems(localRules(specs), LOCAL_RULES);
}

export function localRuleWarnings({ healthAssessment }: ReleaseSpec): string[] {
  return shadowed(localRules(healthAssessment?.rules ?? []), LOCAL_RULES);
}

/** Returns the errors in rules, each prefixed with its rule. @param path field that contains the rules */
export function ruleProblems(rules: readonly Rule[], path: string): string[] {
  return rules.flatMap((rule, index) =>
    [...rule.problems, ...targetProblems(rule.spec)].map(
      (problem) => `${path}[${index}] (${describeTarget(rule.spec.target)}): ${problem}`,
    ),
  );
}

/** Checks only built-in kinds, because the scope of other kinds is known only to the cluster. */
function targetProblems({ target }: HealthRule): string[] {
  if (target.namespace === undefined || builtInScope(target.group, target.kind) !== 'Cluster') return [];
  return [`target.namespace: a ${target.kind} has no namespace: remove the field`];
}

/** Warns about rules that are never used because an earlier rule matches the same objects. */
function shadowed(rules: readonly Rule[], path: string): string[] {
  return rules.flatMap(({ spec }, index) => {
    const wider = rules.slice(0, index).findIndex((before) => covers(before.spec.target, spec.target));
    if (wider < 0) return [];
    return [
      `${path}[${index}] (${describeTarget(spec.target)}) is never used, because ${path}[${wider}] matches all its objects first: ` +
        'move it before that rule, or remove it',
    ];
  });
}

import { firstLines } from '../../api/text.ts';
import { HEALTH, HEALTH_IGNORE } from '../../api/annotations.ts';
import { API_VERSION, GROUP } from '../../api/group.ts';
import type { GlobalHealthRuleSet, HealthState } from '../../api/healthRules.ts';
import { describe, groupOf, keyOf, type KubeObject, type ObjectKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { localRuleProblems } from '../../engine/admission/healthRules.ts';
import { reviewSchema } from '../../engine/admission/review.ts';
import { reviewObject } from '../../engine/admission/reviewObject.ts';
import { assess } from '../../engine/health/assess.ts';
import { localRules, type Rule, rulesOfSet, selectedSets } from '../../engine/health/rule.ts';
import type { Manifests } from '../../engine/installation/installation.ts';
import { objectsOfFile } from '../../engine/render/toObjects.ts';
import { type SourceObject } from '../../engine/objects/kubeObject.ts';
import type { TextFile } from '../../engine/source/files.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { isUnreadable, looseObjects } from './looseObjects.ts';

/** The health of an object and the rule that determined it. */
export interface HealthReport extends ObjectKey {
  file: string;
  state: HealthState;
  message: string;
  /**
   * What decided: a health rule, such as `rules[2] of cert-manager`; `built-in` for the rule of a built-in kind; the field for a kind
   * without a rule, such as `condition Ready`; `ignored` if an annotation disables the check; or `unreadable`.
   */
  rule: string;
  /** The error of a health rule that failed on the object. */
  fault?: string;
}

/** Without a cluster, every kind may have a status, and its controller may still write it. */
const FACTS = { statusWithinMs: Infinity };

/**
 * Assesses objects offline with the same code as the controller. They can be incomplete, and a document that cannot be read is Unknown.
 * @returns one report per object, in the order of the files
 */
export function checkHealth(files: readonly TextFile[], rules: readonly Rule[], now: Date): HealthReport[] {
  return files.flatMap((file) =>
    looseObjects(file).map((found) => {
      if (isUnreadable(found)) return unreadable(file.path, found.unreadable);
      const { state, message, by, fault, isAssumed } = assess(found, now, FACTS, rules);
      const isByRule = fault === undefined || isAssumed;
      const rule = decidedBy(found, isByRule ? rules : []) ?? by ?? 'built-in';
      return {
        file: file.path,
        ...keyOf(found),
        state,
        message,
        rule,
        ...(fault === undefined ? {} : { fault }),
      };
    }),
  );
}

function unreadable(file: string, why: string): HealthReport {
  const key = { group: '', kind: '', namespace: '', name: '' };
  return { file, ...key, state: 'Unknown', message: `cannot be read: ${why}`, rule: 'unreadable' };
}

function decidedBy(object: KubeObject, rules: readonly Rule[]): string | undefined {
  if (object.metadata.annotations?.[HEALTH] === HEALTH_IGNORE) return 'ignored';
  return rules.find((rule) => rule.isFor(object))?.where;
}

/** Maximum number of problems to list; the others are only counted. */
const MAX_LISTED = 20;

/**
 * Reads health rules from files, in the order of precedence for a Release that selects all rule sets: its own rules, then the
 * sets by name. Objects of other kinds are ignored, so that rules and objects can be in the same folder.
 * @param shipped its rule sets come last, unless the files replace them, or the selector of a Release in the files leaves them out
 * @throws CliProblem that lists invalid rules with their files, or if the files contain no rules
 */
export async function readRules(files: readonly TextFile[], shipped: Manifests = {}): Promise<Rule[]> {
  const sources = files.flatMap(objectsOfFile).filter(({ object }) => groupOf(object.apiVersion) === GROUP);
  const problems = (await Promise.all(sources.map(problemsOf))).flat();
  throwIfAny('the rules cannot be used', [...problems, ...duplicateRuleSets(sources)]);
  const objects = sources.map(({ object }) => object);
  const rules = [
    ...objects.filter(isRelease).flatMap(({ spec }) => localRules(spec.healthAssessment?.rules ?? [])),
    ...selectedSets(objects.filter(isRuleSet), {}).flatMap(rulesOfSet),
  ];
  const selectors = objects
    .filter(isRelease)
    .flatMap(({ spec }) => spec.healthAssessment?.globalRuleSetSelector ?? []);
  if (files.length > 0 && rules.length + selectors.length === 0)
    throwIfAny('no health rules found', [
      'the files contain no GlobalHealthRuleSet and no Release with rules',
    ]);
  const given = new Set(objects.filter(isRuleSet).map(({ metadata }) => metadata.name));
  const others = Object.values(shipped)
    .flat()
    .filter(isRuleSet)
    .filter(({ metadata }) => !given.has(metadata.name));
  const selected = selectors.reduce(
    (sets, selector) => selectedSets(sets, selector),
    selectedSets(others, undefined),
  );
  return [...rules, ...selected.flatMap(rulesOfSet)];
}

function throwIfAny(what: string, problems: readonly string[]): void {
  if (problems.length === 0) return;
  throw new CliProblem(what, {
    why: firstLines(problems, MAX_LISTED),
    hints: ['see docs/reference/health.md for the format of health rules'],
  });
}

async function problemsOf({ object, where }: SourceObject): Promise<string[]> {
  const { problems } = isRelease(object)
    ? await reviewLocal(object)
    : ((await reviewObject(object, '')) ?? (await reviewSchema(object)));
  return problems.map((problem) => `${where}: ${describe(keyOf(object))}: ${problem}`);
}

/** Validates only the schema and the health rules of a Release, because the rest of it is not used here. */
async function reviewLocal(release: Release): Promise<{ problems: string[] }> {
  const { problems } = await reviewSchema(release);
  return { problems: problems.length > 0 ? problems : localRuleProblems(release.spec) };
}

/** Rule sets are cluster-scoped, so two of the same name cannot exist on a cluster. */
function duplicateRuleSets(sources: readonly SourceObject[]): string[] {
  const first = new Map<string, string>();
  return sources.flatMap(({ object, where }) => {
    if (!isRuleSet(object)) return [];
    const { name } = object.metadata;
    const before = first.get(name);
    first.set(name, before ?? where);
    return before === undefined ? [] : [`${where}: the rule set ${name} is also defined in ${before}`];
  });
}

function isRuleSet(object: KubeObject): object is GlobalHealthRuleSet {
  return object.apiVersion === API_VERSION && object.kind === 'GlobalHealthRuleSet';
}

function isRelease(object: KubeObject): object is Release {
  return object.apiVersion === API_VERSION && object.kind === 'Release';
}

import { describe, expect, it } from 'vitest';
import { RULES_LABEL } from '../../../api/annotations.ts';
import { HEALTH_STATES } from '../../../api/healthRules.ts';
import { reviewObject } from '../../../engine/admission/reviewObject.ts';
import { bindingsOf, compileExpression, METER, NO_STATUS } from '../../../engine/cel/evaluate.ts';
import { assess } from '../../../engine/health/assess.ts';
import { describeTarget, type Rule, rulesOfSet, selectedSets } from '../../../engine/health/rule.ts';
import { type HealthCase, loadFamilies } from './healthCases.ts';

const NOW = new Date('2026-12-02T12:00:00Z');
const DEFAULT = { matchLabels: { [RULES_LABEL]: 'default' } };
const TYPES = { degraded: 'boolean', progressing: 'boolean', healthy: 'boolean', message: 'string' } as const;

const families = loadFamilies();
const sets = families.flatMap((family) => family.sets);
/** The rules of a Release that selects all rule sets. */
const all = selectedSets(sets, DEFAULT).flatMap(rulesOfSet);
const ruleOf = ({ object }: HealthCase) => all.find((rule) => rule.isFor(object));

it('manifests/health has rule sets and test cases', () => {
  expect(families.length).toBeGreaterThan(0);
  expect(families.flatMap(({ cases }) => cases).length).toBeGreaterThan(0);
});

it('manifests/health has rule sets with unique names that are selected by default', () => {
  const names = sets.map(({ metadata }) => metadata.name);
  expect(new Set(names).size).toBe(names.length);
  expect(selectedSets(sets, DEFAULT)).toHaveLength(sets.length);
  expect(selectedSets(sets, undefined)).toHaveLength(sets.length);
});

it.each([
  ['no selector', undefined, ['strimzi']],
  ['the label of the shipped sets', DEFAULT, ['ours', 'strimzi']],
  ['an empty selector', {}, ['ours', 'redis', 'strimzi']],
  ['a label that no set has', { matchLabels: { [RULES_LABEL]: 'none' } }, []],
])('the rule sets that are used with %s', (_, selector, names) => {
  const installed = [
    { metadata: { name: 'strimzi', labels: DEFAULT.matchLabels } },
    { metadata: { name: 'ours', labels: DEFAULT.matchLabels } },
    { metadata: { name: 'redis' } },
  ];
  expect(selectedSets(installed, selector).map(({ metadata }) => metadata.name)).toEqual(names);
});

describe.each(families.map((family) => [family.name, family] as const))('%s', (_, family) => {
  const own = new Set(family.sets.map(({ metadata }) => metadata.name));
  const rules = all.filter(({ set = '' }) => own.has(set));

  it('is accepted by the webhook without a warning', async () => {
    for (const set of family.sets)
      expect(await reviewObject(set, ''), set.metadata.name).toEqual({ problems: [], warnings: [] });
  });

  it.each(family.cases.map((one) => [`${one.file}: ${one.name}`, one] as const))('%s', (_title, one) => {
    expect(one.name, 'the annotation test-case').not.toBe('');
    expect(HEALTH_STATES, 'the annotation test-state').toContain(one.state);
    const rule = ruleOf(one);
    if (rule !== undefined) expect(own, 'the rule set that decides').toContain(rule.set);
    const answer = assess(one.object, NOW, { statusWithinMs: Infinity }, all);
    expect(answer).toMatchObject({ state: one.state });
    if (one.message !== '') expect(answer.message).toContain(one.message);
    // Whatever the words are, an object that holds a wave back says why, and no rule fails in its own message.
    if (one.state !== 'Healthy') expect(answer.message).toMatch(/\w/);
    expect(answer.message).not.toContain('error in message');
  });

  it.each(rules.map((rule) => [describeTarget(rule.spec.target), rule] as const))(
    'can evaluate every expression of the rule for %s on each of its cases',
    (_title, rule) => {
      const cases = family.cases.filter((one) => expressionsOf(ruleOf(one)) === expressionsOf(rule));
      expect(cases.flatMap((one) => faultsOf(rule, one))).toEqual([]);
    },
  );

  it('has a unique name for each test case', () => {
    const names = family.cases.map(({ file, name }) => `${file}: ${name}`);
    expect(new Set(names).size).toBe(names.length);
  });

  it.each(rules.map((rule) => [describeTarget(rule.spec.target), rule] as const))(
    'has a test case for each state that the rule for %s can report',
    (_title, rule) => {
      // Rules with the same expressions, for several kinds, share their cases.
      const cases = family.cases.filter((one) => expressionsOf(ruleOf(one)) === expressionsOf(rule));
      const states = new Set(cases.map(({ state }) => state));
      for (const state of answersOf(rule)) expect(states, 'states of its cases').toContain(state);
      expect(
        cases.filter(({ object }) => object['status'] === undefined).length,
        'cases without a status',
      ).toBeGreaterThan(0);
    },
  );
});

function expressionsOf(rule: Rule | undefined): string | undefined {
  return rule && JSON.stringify({ ...rule.spec, target: undefined });
}

function answersOf({ spec }: Rule): string[] {
  return [
    ...(spec.degraded === undefined ? [] : ['Degraded']),
    ...(spec.progressing === undefined ? [] : ['Progressing']),
    ...(spec.healthy === undefined ? [] : ['Healthy']),
  ];
}

/** Also evaluates what an assessment skips, because an earlier expression is true or the status is outdated. */
function faultsOf({ spec }: Rule, { name, object }: HealthCase): string[] {
  return Object.entries(TYPES).flatMap(([field, type]) => {
    const text = spec[field as keyof typeof TYPES];
    if (text === undefined) return [];
    METER.start();
    const outcome = compileExpression(text).evaluate(bindingsOf(object, NOW, METER));
    if ('error' in outcome) return outcome.error === NO_STATUS ? [] : [`${name}: ${field}: ${outcome.error}`];
    return typeof outcome.value === type ? [] : [`${name}: ${field}: is not a ${type}`];
  });
}

import { describe, expect, it } from 'vitest';
import { RULES_LABEL } from '../../../api/annotations.ts';
import { HEALTH_STATES } from '../../../api/healthRules.ts';
import { reviewObject } from '../../../engine/admission/reviewObject.ts';
import { assess } from '../../../engine/health/assess.ts';
import { describeTarget, type Rule, rulesOfSet, selectedSets } from '../../../engine/health/rule.ts';
import { type HealthCase, loadFamilies } from './healthCases.ts';

const NOW = new Date('2026-12-02T12:00:00Z');
const DEFAULT = { matchLabels: { [RULES_LABEL]: 'default' } };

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

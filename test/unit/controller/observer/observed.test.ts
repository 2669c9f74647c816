import { describe, expect, test } from 'vitest';
import { observe, type Observed, seenBy } from '../../../../controller/observer/observed.ts';
import type { Share } from '../../../../controller/observer/ruleBudget.ts';
import { Rule } from '../../../../engine/health/rule.ts';
import { Budget } from '../../../../runtime/queue/budget.ts';

const NOW = new Date('2026-03-01T12:00:00Z');
const target = { group: 'sea.example', kind: 'Ship' };
const numbers = Array.from({ length: 300 }, (_, index) => index);

const ship = (index: number, kind = 'Ship') => ({
  apiVersion: 'sea.example/v1',
  kind,
  metadata: { name: `ship-${index}`, namespace: 'port', resourceVersion: '1' },
  spec: { numbers },
  status: { observedGeneration: 1 },
});

/** @param burst the steps that the rules of the namespace may use */
function shareOf(burst: number): Share {
  const budget = new Budget({ burst, perMinute: 0 }, 1);
  return { isUsedUp: () => !budget.has('port', 0), use: (steps) => budget.spend('port', 0, steps) };
}

function judgedOnce(object: ReturnType<typeof ship>, rule: Rule, share: Share): Observed {
  const judges = rule.isFor(object) ? [{ release: 'port/app', rule, share, onFault: () => undefined }] : [];
  return seenBy(observe(object, { now: NOW, facts: {}, judges }), 'port/app');
}

function judged(rule: Rule, share: Share, count: number, kind?: string) {
  return Array.from({ length: count }, (_, index) => judgedOnce(ship(index, kind), rule, share)).map(
    ({ assessment }) => assessment,
  );
}

describe('the rule budget of a namespace', () => {
  const costly = new Rule(
    { target, healthy: 'spec.numbers.all(a, spec.numbers.all(b, a + b >= 0))' },
    'costly',
    'ships',
  );
  const usual = new Rule({ target, healthy: 'spec.numbers.exists(a, a == 20)' }, 'usual', 'ships');

  test('lets an expensive rule run for ten of a thousand objects', () => {
    const states = judged(costly, shareOf(200_000), 1000);
    expect(states.every(({ state }) => state === 'Unknown')).toBe(true);
    expect(states.filter(({ message }) => message.includes('costs too much'))).toHaveLength(10);
    expect(states.at(-1)).toEqual({
      state: 'Unknown',
      message:
        'not assessed: the health rules of its namespace are too expensive – retrying in a minute; simplify the rules',
      recheckAfterMs: 60_000,
    });
  });

  test('is not used by ordinary rules', () => {
    const states = judged(usual, shareOf(1), 1000);
    expect(new Set(states.map(({ state }) => state))).toEqual(new Set(['Healthy']));
  });

  test('does not affect objects without a rule', () => {
    const share = shareOf(1);
    judged(costly, share, 1);
    expect(share.isUsedUp()).toBe(true);
    expect(judged(costly, share, 1, 'Boat')).toMatchObject([{ state: 'Healthy' }]);
    expect(judged(usual, share, 1)).toMatchObject([{ state: 'Unknown' }]);
  });

  test('is used for parsing the rules of Releases, but not those of rule sets', () => {
    const healthy = `spec.numbers[0] == 0 || '${'x'.repeat(2000)}' == ''`;
    const used = (rule: Rule) => {
      const share = shareOf(20_000);
      judged(rule, share, 1);
      return share.isUsedUp();
    };
    expect(used(new Rule({ target, healthy }, 'local'))).toBe(true);
    expect(used(new Rule({ target, healthy }, 'rules[0] of global', 'global'))).toBe(false);
  });
});

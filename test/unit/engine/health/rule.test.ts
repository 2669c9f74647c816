import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { HEALTH_STATES } from '../../../../api/healthRules.ts';
import { MAX_HEALTH_MESSAGE } from '../../../../api/limits.ts';
import { assess } from '../../../../engine/health/assess.ts';
import { Rule } from '../../../../engine/health/rule.ts';
import { judged, NOW, ruleOf, widget } from '../cel/support.ts';

const ready = (status: string, rest: object = {}) => ({ conditions: [{ type: 'Ready', status, ...rest }] });
const RULE = {
  degraded: "status.conditions.exists(c, c.type == 'Ready' && c.status == 'False' && c.reason == 'Failed')",
  progressing: "status.conditions.exists(c, c.type == 'Issuing' && c.status == 'True')",
  healthy: "status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')",
  message: "status.conditions.filter(c, c.type == 'Ready')[0].message",
};

describe('A health rule', () => {
  it.each([
    ['a true healthy expression', ready('True', { message: 'fine' }), 'Healthy', 'fine'],
    ['a true degraded expression', ready('False', { reason: 'Failed', message: 'no' }), 'Degraded', 'no'],
    [
      'an error in the message expression',
      ready('True'),
      'Healthy',
      'according to rules[0] of test (error in message: field not found: message',
    ],
    ['an error in a state expression', ready('False'), 'Progressing', 'condition Ready is False'],
    [
      'an error in a state expression, and a status that says nothing else',
      {},
      'Unknown',
      'rules[0] of test: degraded: field not found: conditions (column 7)',
    ],
    ['a missing status', undefined, 'Progressing', 'no status yet'],
    ['a null status', null, 'Progressing', 'no status yet'],
    ['a status that is not a map', 'Ready', 'Unknown', 'status should be a map'],
  ])('assesses an object with the case: %s', (_, status, state, message) => {
    const answer = judged(RULE, { status });
    expect(answer.state).toBe(state);
    expect(answer.message).toContain(message);
  });

  it.each([
    [{ degraded: 'true', progressing: 'true', healthy: 'true' }, 'Degraded'],
    [{ progressing: 'true', healthy: 'true' }, 'Progressing'],
    [{ degraded: 'false', healthy: 'true' }, 'Healthy'],
    [{ degraded: 'false', progressing: 'false', healthy: 'false' }, 'Unknown'],
    [{ degraded: 'status.x', healthy: 'true' }, 'Unknown'],
    [{ healthy: 'true', message: 'status.x' }, 'Healthy'],
    [{ degraded: 'status.', healthy: 'true' }, 'Unknown'],
  ])('evaluates degraded, progressing and healthy in this order: %j results in %s', (expressions, state) => {
    expect(judged(expressions, { status: { observedGeneration: 2 } }).state).toBe(state);
  });

  it.each([
    ["'x' + string(status.count)", 'x7'],
    ['status.count', '7'],
    ['status.count > 1', 'true'],
    ["''", 'according to rules[0] of test'],
    ['status', 'according to rules[0] of test (message returns map instead of a string)'],
  ])('converts the message %s to text: %s', (message, text) => {
    expect(
      judged({ healthy: 'true', message }, { status: { count: 7, observedGeneration: 2 } }).message,
    ).toBe(text);
  });

  it('names the error if another rule decides, or if nothing does', () => {
    const fault = 'rules[0] of test: degraded: field not found: conditions (column 7)';
    expect(judged(RULE, { status: { phase: 'Failed' } })).toMatchObject({ state: 'Degraded', fault });
    expect(judged(RULE, { status: { version: '1' } })).toMatchObject({
      state: 'Unknown',
      message: fault,
      fault,
    });
  });

  it('needs a status only if an expression reads it', () => {
    expect(judged({ healthy: '!has(self.status)' }).state).toBe('Healthy');
    expect(
      judged({ healthy: "spec.type == 'static' || has(status.x)" }, { spec: { type: 'static' } }).state,
    ).toBe('Healthy');
    expect(judged({ healthy: '!has(status.x)' })).toMatchObject({
      state: 'Progressing',
      message: 'no status yet',
    });
    expect(judged({ healthy: 'self.status.x == 1' }).state).toBe('Progressing');
    expect(judged({ healthy: "data.x == 'y'" }).state).toBe('Unknown');
  });

  it('is not used while the object is being deleted', () => {
    const metadata = { deletionTimestamp: '2026-03-01T11:00:00Z', finalizers: ['example.com/x'] };
    expect(judged({ healthy: 'true' }, { metadata })).toEqual({
      state: 'Progressing',
      message: 'terminating, blocked by the finalizers example.com/x',
    });
  });

  it('is not used if the health of the object is ignored', () => {
    const metadata = { annotations: { 'convoy.kumodo.io/health': 'ignore' } };
    expect(judged({ degraded: 'true' }, { metadata }).state).toBe('Healthy');
  });

  it('reports the errors of all expressions', () => {
    expect(ruleOf({ degraded: 'statu', healthy: 'status.', message: '1' }).problems).toEqual([
      'degraded: column 1: unknown variable statu; did you mean status?',
      'healthy: column 7: syntax error: found .',
    ]);
  });
});

describe('The first matching rule determines the health:', () => {
  const rule = (target: object, name: string) =>
    new Rule({ target: { group: 'example.com', kind: 'Widget', ...target }, degraded: 'true' }, name);
  const object = widget();

  it.each([
    ['the same kind', {}, true],
    ['a different kind', { kind: 'Gadget' }, false],
    ['a different group', { group: '' }, false],
    ['the same version', { version: 'v1' }, true],
    ['a different version', { version: 'v1beta1' }, false],
    ['the same name', { name: 'web' }, true],
    ['a different name', { name: 'api' }, false],
    ['the same namespace', { namespace: 'shop' }, true],
    ['a different namespace', { namespace: 'bank', name: 'web' }, false],
  ])('a rule for %s', (_, target, isFor) => {
    expect(rule(target, 'a').isFor(object)).toBe(isFor);
  });

  it('later rules are ignored', () => {
    const rules = [rule({ name: 'api' }, 'a'), rule({ name: 'web' }, 'b'), rule({}, 'c')];
    expect(assess(object, NOW, {}, rules)).toMatchObject({ state: 'Degraded', message: 'according to b' });
  });

  it('without a matching rule, the rules of the kind apply', () => {
    expect(assess(object, NOW, {}, [rule({ name: 'api' }, 'a')])).toEqual(assess(object, NOW));
  });
});

describe('An object with an outdated status', () => {
  const generations = fc.record({ observed: fc.nat(1000), ahead: fc.integer({ min: 1, max: 1000 }) });
  const rules = [ruleOf({ healthy: 'true' })];

  it('is Progressing, whatever the rule returns', async () => {
    const states = fc.constantFrom('healthy', 'degraded', 'progressing');
    await fc.assert(
      fc.property(generations, states, fc.boolean(), ({ observed, ahead }, says, asText) => {
        const metadata = { generation: observed + ahead };
        const status = { observedGeneration: asText ? String(observed) : observed };
        expect(judged({ [says]: 'true' }, { metadata, status }).state).toBe('Progressing');
      }),
    );
  });

  it('is Progressing if all its conditions describe an earlier generation', async () => {
    await fc.assert(
      fc.property(generations, ({ observed, ahead }) => {
        const metadata = { generation: observed + ahead };
        expect(
          judged(RULE, { metadata, status: ready('True', { observedGeneration: observed }) }).state,
        ).toBe('Progressing');
      }),
    );
  });

  it('is Progressing if its kind always sets observedGeneration, but the status does not contain it', () => {
    const deployment = { ...widget({ status: { replicas: 1 } }), apiVersion: 'apps/v1', kind: 'Deployment' };
    const rule = new Rule({ target: { group: 'apps', kind: 'Deployment' }, healthy: 'true' }, 'x');
    expect(assess(deployment, NOW, {}, [rule])).toMatchObject({ state: 'Progressing' });
  });

  it.each([
    ['the observed generation', { observedGeneration: 2 }, {}],
    [
      'the observed generation in a condition',
      { conditions: [{ observedGeneration: 1 }, { observedGeneration: 2 }] },
      {},
    ],
    ['no observed generation', { phase: 'Ready' }, { unconfirmed: true }],
    ['the observed generation -1', { observedGeneration: -1 }, { unconfirmed: true }],
    ['conditions in an unusual format', { conditions: { ready: true } }, { unconfirmed: true }],
    ['no status', undefined, {}],
  ])('is no longer outdated with %s', (_, status, sure) => {
    const { state, unconfirmed } = assess(widget({ status }), NOW, {}, rules);
    expect({ state, ...(unconfirmed && { unconfirmed }) }).toEqual({ state: 'Healthy', ...sure });
  });

  it('keeps the message of a rule that returns Progressing', () => {
    const answer = judged(
      { progressing: 'true', message: "'rolling'" },
      { status: { observedGeneration: 1 } },
    );
    expect(answer).toMatchObject({ state: 'Progressing', message: 'rolling' });
  });
});

describe('The current time', () => {
  const at = (minutes: number) => new Date(NOW.getTime() + minutes * 60_000);
  const stuck = {
    degraded: "now - timestamp(status.since) > duration('10m')",
    progressing: 'true',
  };
  const status = { since: NOW.toISOString(), observedGeneration: 2 };

  it('can change the result, and the time of the change is known in advance', () => {
    expect(judged(stuck, { status })).toMatchObject({ state: 'Progressing', recheckAfterMs: 601_000 });
    expect(judged(stuck, { status }, at(9))).toMatchObject({ state: 'Progressing', recheckAfterMs: 61_000 });
    expect(judged(stuck, { status }, at(11)).state).toBe('Degraded');
  });

  it('leads to a recheck after a day if no change is expected', () => {
    expect(judged(stuck, { status }, at(11)).recheckAfterMs).toBe(24 * 3_600_000);
  });

  it('has no effect if no expression uses it', () => {
    expect(judged(RULE, { status: ready('True', { observedGeneration: 2 }) })).not.toHaveProperty(
      'recheckAfterMs',
    );
  });

  it('is used to find the exact second of a change', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 23 * 3600 }), (seconds) => {
        const since = new Date(NOW.getTime() - 3_600_000).toISOString();
        const rule = { healthy: `now >= timestamp(status.since) + duration('${3600 + seconds}s')` };
        const { recheckAfterMs } = judged(rule, { status: { since, observedGeneration: 2 } });
        expect(recheckAfterMs).toBe(seconds * 1000);
      }),
      { numRuns: 50 },
    );
  });
});

describe('An object with arbitrary content', () => {
  it('is assessed without errors or side effects, and always with the same result', async () => {
    const value = fc.jsonValue();
    const status = fc.oneof(value, fc.record({ conditions: value, phase: value }, { requiredKeys: [] }));
    await fc.assert(
      fc.property(status, value, (anyStatus, spec) => {
        const object = widget({ status: anyStatus, spec });
        const before = JSON.stringify(object);
        const answer = assess(object, NOW, {}, [ruleOf(RULE)]);
        expect(HEALTH_STATES).toContain(answer.state);
        expect(answer.message).not.toBe('');
        expect(Buffer.byteLength(answer.message)).toBeLessThanOrEqual(MAX_HEALTH_MESSAGE);
        expect(assess(JSON.parse(before) as typeof object, NOW, {}, [ruleOf(RULE)])).toEqual(answer);
        expect(JSON.stringify(object)).toBe(before);
      }),
      { numRuns: 300 },
    );
  });
});

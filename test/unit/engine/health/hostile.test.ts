import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { HEALTH_STATES } from '../../../../api/healthRules.ts';
import { MAX_HEALTH_MESSAGE } from '../../../../api/limits.ts';
import type { KubeObject } from '../../../../api/object.ts';
import { assess } from '../../../../engine/health/assess.ts';
import { HEALTHY } from './healthyObjects.ts';
import { condition, NOW, object } from './support.ts';

const byKind = HEALTHY.map((healthy): [string, KubeObject] => [healthy.kind, healthy]);

/** Values of each type that are invalid in every field of a status. */
const WRONG = [-1.5, 1e300, true, 'x'.repeat(10), '', [], [[]], [null], {}, { x: 1 }];

/** Returns the type of a value, to find replacements of a different type. */
const shape = (value: unknown) => (Array.isArray(value) ? 'list' : typeof value);

/** Returns copies of the object in which one field of the status, at any depth, is replaced. */
function* replaced(target: KubeObject, wrong: unknown): Generator<[string, KubeObject]> {
  function* walk(
    value: unknown,
    path: string,
    put: (value: unknown) => KubeObject,
  ): Generator<[string, KubeObject]> {
    if (shape(value) !== shape(wrong) || typeof wrong === 'number') yield [path, put(wrong)];
    if (typeof value !== 'object' || value === null) return;
    for (const key of Object.keys(value)) {
      const copy = (field: unknown) =>
        put(
          Array.isArray(value)
            ? value.map((old: unknown, index) => (String(index) === key ? field : old))
            : { ...value, [key]: field },
        );
      yield* walk((value as Record<string, unknown>)[key], `${path}.${key}`, copy);
    }
  }
  yield* walk(target['status'], 'status', (status) => ({ ...target, status }));
}

describe.each(byKind)('%s', (_, healthy) => {
  it('is Healthy with a valid status', () => {
    expect(assess(healthy, NOW)).toMatchObject({ state: 'Healthy' });
  });

  it('is not Healthy if a field of the status has the wrong type', () => {
    for (const wrong of WRONG)
      for (const [path, broken] of replaced(healthy, wrong)) {
        // Some operators write booleans as the status of conditions, or texts as the observed generation.
        if (healthy.kind === 'Widget' && /(\.status|Generation)$/.test(path)) continue;
        expect(assess(broken, NOW).state, `${path}: ${JSON.stringify(wrong)}`).not.toBe('Healthy');
      }
  });

  it.each([['Ready'], [7], [true], [[]]])('is not Healthy if the status is %j', (status) => {
    expect(assess({ ...healthy, status }, NOW).state).not.toBe('Healthy');
  });

  it('treats a null status like a missing one', () => {
    expect(assess({ ...healthy, status: null }, NOW)).toEqual(assess({ ...healthy, status: undefined }, NOW));
  });

  it('is Progressing as long as an earlier generation is observed', async () => {
    await fc.assert(
      fc.property(fc.nat(1000), fc.integer({ min: 1, max: 1000 }), (observed, ahead) => {
        const metadata = { ...healthy.metadata, generation: observed + ahead };
        const status = { ...(healthy['status'] as object), observedGeneration: observed };
        expect(assess({ ...healthy, metadata, status }, NOW).state).toBe('Progressing');
      }),
      { numRuns: 20 },
    );
  });

  it('is assessed without errors or side effects, and always with the same result', async () => {
    const status = fc.oneof(
      fc.jsonValue(),
      fc.dictionary(
        fc.constantFrom('conditions', 'phase', 'replicas', 'observedGeneration', 'parents', 'listeners'),
        fc.oneof(
          fc.jsonValue(),
          fc.array(fc.record({ type: fc.constantFrom('Ready', 'Accepted'), status: fc.jsonValue() })),
        ),
      ),
    );
    await fc.assert(
      fc.property(status, fc.jsonValue(), (anyStatus, anySpec) => {
        const hostile: KubeObject = { ...healthy, status: anyStatus, spec: anySpec };
        const before = JSON.stringify(hostile);
        const answer = assess(hostile, NOW);
        expect(HEALTH_STATES).toContain(answer.state);
        expect(Buffer.byteLength(answer.message)).toBeLessThanOrEqual(MAX_HEALTH_MESSAGE);
        expect(answer.message).not.toBe('');
        expect(assess(JSON.parse(before) as KubeObject, NOW)).toEqual(answer);
        expect(JSON.stringify(hostile)).toBe(before);
      }),
      { numRuns: 100 },
    );
  });
});

describe('A value that is not an object', () => {
  it('is Unknown', async () => {
    await fc.assert(
      fc.property(fc.jsonValue(), (value) => {
        expect(assess(value as KubeObject, NOW).state).toBe('Unknown');
      }),
    );
  });
});

describe('A malformed object', () => {
  const widget = (...conditions: unknown[]) => object('example.com/v1', 'Widget', { status: { conditions } });
  const message = (text: string) =>
    assess(widget(condition('Ready', 'False', { message: text })), NOW).message;

  it.each([
    [
      'an invalid generation',
      object('v1', 'Pod', { metadata: { generation: 'x' }, status: { phase: 'Succeeded' } }),
    ],
    ['too many conditions', widget(...Array.from({ length: 5000 }, () => condition('Ready', 'True')))],
  ])('is Unknown because of %s', (_, hostile) => {
    expect(
      assess({ ...hostile, status: { observedGeneration: 2, ...(hostile['status'] as object) } }, NOW),
    ).toMatchObject({ state: 'Unknown' });
  });

  it('is reported with the name of the invalid field', () => {
    const deployment = object('apps/v1', 'Deployment', {
      status: { observedGeneration: 2, replicas: 'three' },
    });
    expect(assess(deployment, NOW).message).toBe('status.replicas should be an integer');
  });

  it('cannot use a JavaScript property as its kind', () => {
    expect(assess(object('', 'constructor'), NOW)).toMatchObject({ state: 'Healthy', message: 'exists' });
  });

  it.each([
    ['a', 99, 98],
    ['é', 49, 49],
    ['漢', 33, 32],
    ['😀', 25, 24],
  ])('has the middle of its message cut out without splitting a character: %s', (character, begin, end) => {
    expect(message(character.repeat(100_000))).toBe(`${character.repeat(begin)}…${character.repeat(end)}`);
  });

  it('keeps a message that has exactly the maximum length', () => {
    expect(message('a'.repeat(MAX_HEALTH_MESSAGE))).toBe('a'.repeat(MAX_HEALTH_MESSAGE));
  });

  it('cannot insert control characters, line breaks or direction marks into the message', () => {
    expect(message('one\n\ttwo\u001b[2Jthree\u202efour')).toBe('one two [2Jthree four');
  });

  it('cannot insert half a surrogate pair into the message', () => {
    expect(message('half \ud83d')).toBe('half \ufffd');
  });
});

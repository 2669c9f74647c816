import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { KubeObject } from '../../../../api/object.ts';
import { objectsOfPlan, planOf, STAGE_ORDER } from '../../../../engine/plan/plan.ts';
import { inOneStep } from '../../../../engine/rollout/renders.ts';

const sketch = (kind: string, wave: number, index: number): KubeObject => ({
  apiVersion: 'v1',
  kind,
  metadata: { name: `${kind}-${index}`, annotations: { 'convoy.kumodo.io/sync-wave': String(wave) } },
});

test('A rollback applies all objects in one wave, in the order of the stages, without changing their own wave', async () => {
  const kind = fc.constantFrom('Namespace', 'ServiceAccount', 'ConfigMap', 'Service');
  const drawn = fc.array(fc.tuple(kind, fc.integer({ min: -3, max: 3 })), { minLength: 1 });
  await fc.assert(
    fc.property(drawn, (sketches) => {
      const plan = planOf(sketches.map(([name, wave], index) => sketch(name, wave, index)));
      const once = inOneStep(plan);
      expect(once.waves).toHaveLength(1);
      const byName = (objects: ReturnType<typeof objectsOfPlan>) =>
        objects.toSorted((a, b) => (a.key.name < b.key.name ? -1 : 1));
      expect(byName(objectsOfPlan(once))).toEqual(byName(objectsOfPlan(plan)));
      const stages = once.waves.flatMap((wave) => wave.stages.map(({ name }) => name));
      expect(stages).toEqual(STAGE_ORDER.filter((name) => stages.includes(name)));
    }),
  );
});

test('A rollback of a render without objects has no waves', () => {
  expect(inOneStep(planOf([])).waves).toEqual([]);
});

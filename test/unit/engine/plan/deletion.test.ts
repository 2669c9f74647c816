import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { StageName } from '../../../../api/inventory.ts';
import { keyString } from '../../../../api/object.ts';
import {
  type DeletionEntry,
  type DeletionWave,
  namespacesInUse,
  planDeletion,
} from '../../../../engine/plan/deletion.ts';
import { planOf } from '../../../../engine/plan/plan.ts';
import { consistentRender } from './support.ts';
import { isBuiltInGroup } from '../../../../engine/objects/builtIn.ts';

function entry(kind: string, rest: Partial<DeletionEntry> = {}): DeletionEntry {
  return { group: '', kind, namespace: '', name: 'a', ...rest };
}
const shape = (waves: DeletionWave<DeletionEntry>[]) =>
  waves.map(({ deleteOrder, stages }) => [
    deleteOrder,
    ...stages.map(({ name, entries }) => `${name}: ${entries.map(({ kind }) => kind).join(' ')}`),
  ]);
const CRD = entry('CustomResourceDefinition', { group: 'apiextensions.k8s.io', name: 'widgets.x.io' });
const WIDGET = entry('Widget', { group: 'x.io', namespace: 'shop', stage: 'Instances' });
const SHOP = entry('Namespace', { name: 'shop' });

test('Objects are deleted by ascending delete-order, and within it by stage in reverse order', () => {
  const entries = [
    SHOP,
    CRD,
    entry('ClusterRole', { group: 'rbac.authorization.k8s.io' }),
    entry('ConfigMap', { namespace: 'shop' }),
    entry('ValidatingWebhookConfiguration', { group: 'admissionregistration.k8s.io' }),
    WIDGET,
    entry('Deployment', { group: 'apps', namespace: 'shop', deleteOrder: -1 }),
  ];
  expect(shape(planDeletion(entries))).toEqual([
    [-1, 'Regular: Deployment'],
    [
      0,
      'Instances: Widget',
      'Late: ValidatingWebhookConfiguration',
      'Regular: ConfigMap',
      'Prerequisites: ClusterRole',
      'Types: CustomResourceDefinition',
      'Namespaces: Namespace',
    ],
  ]);
});

test('A Namespace is deleted after all objects in it', () => {
  const late = entry('ConfigMap', { namespace: 'shop', deleteOrder: 5 });
  expect(shape(planDeletion([SHOP, late]))).toEqual([[5, 'Regular: ConfigMap', 'Namespaces: Namespace']]);
});

test('A CRD is deleted after all its instances', () => {
  expect(shape(planDeletion([CRD, { ...WIDGET, deleteOrder: 2 }]))).toEqual([
    [2, 'Instances: Widget', 'Types: CustomResourceDefinition'],
  ]);
});

test('A Namespace is kept if it contains an object that is kept', () => {
  const kept = [entry('Secret', { namespace: 'shop', name: 'kept' })];
  const gone = entry('ConfigMap', { namespace: 'shop' });
  expect(shape(planDeletion([SHOP, gone], kept))).toEqual([[0, 'Regular: ConfigMap']]);
  expect(namespacesInUse([SHOP, gone], kept)).toEqual([SHOP]);
});

test('A Namespace is deleted if only the name of a kept object matches', () => {
  const kept = [
    entry('Secret', { namespace: 'other', name: 'shop' }),
    entry('ClusterRole', { name: 'shop' }),
  ];
  expect(shape(planDeletion([SHOP], kept))).toEqual([[0, 'Namespaces: Namespace']]);
});

test('Without recorded stages, objects are deleted by the stage of their kind', () => {
  expect(shape(planDeletion([entry('ServiceAccount'), entry('Pod')]))).toEqual([
    [0, 'Regular: Pod', 'Prerequisites: ServiceAccount'],
  ]);
});

test('An empty inventory results in an empty plan', () => {
  expect(planDeletion([])).toEqual([]);
});

/** The objects that the inventory lists after a render was applied. */
const applied = consistentRender.map((render) =>
  planOf(render).waves.flatMap(({ stages }) => stages.flatMap(({ objects }) => objects)),
);

test('Every object is deleted exactly once', async () => {
  await fc.assert(
    fc.property(applied, (objects) => {
      const entries = objects.map(({ key, stage, deleteOrder }) => ({ ...key, stage, deleteOrder }));
      const deleted = planDeletion(entries).flatMap(({ stages }) => stages.flatMap((stage) => stage.entries));
      expect(deleted.map(keyString).sort()).toEqual(entries.map(keyString).sort());
    }),
  );
});

test('Within one delete-order, the stages are the reverse of those of the apply', async () => {
  await fc.assert(
    fc.property(applied, (all) => {
      // Custom resources go first, whatever their stage was.
      const objects = all.filter(({ key, stage }) => isBuiltInGroup(key.group) || stage === 'Instances');
      const entries = objects.map(({ key, stage }) => ({ ...key, stage }));
      const stagesOf = (list: readonly { stage: StageName }[]) => [
        ...new Set(list.map(({ stage }) => stage)),
      ];
      const oneWave = planOf(
        objects.map(({ object }) => ({ ...object, metadata: { ...object.metadata, annotations: {} } })),
      );
      const appliedStages = stagesOf(
        oneWave.waves.flatMap(({ stages }) => stages.flatMap((stage) => stage.objects)),
      );
      const deletedStages = planDeletion(entries).flatMap(({ stages }) => stages.map(({ name }) => name));
      expect(deletedStages).toEqual(appliedStages.toReversed());
    }),
  );
});

test('No object is deleted before the objects that depend on it', async () => {
  await fc.assert(
    fc.property(
      applied,
      fc.array(fc.integer({ min: -3, max: 3 }), { minLength: 30, maxLength: 30 }),
      (objects, orders) => {
        // The delete-orders are arbitrary, because the inventory may contain those of an older render.
        const entries = objects.map(({ key, stage }, i) => ({ ...key, stage, deleteOrder: orders[i] ?? 0 }));
        const places = planDeletion(entries)
          .flatMap(({ stages }) => stages)
          .flatMap((stage, place) => stage.entries.map((deleted) => [keyString(deleted), place] as const));
        const placeOf = new Map(places);
        for (const { key, needs } of objects) {
          for (const need of needs) {
            if (need.kind === 'APIService') continue;
            expect(placeOf.get(keyString(key))).toBeLessThan(placeOf.get(keyString(need)) ?? NaN);
          }
        }
      },
    ),
  );
});

test('A custom resource is deleted before its operator, even if the render lacks its CRD', () => {
  const [operator, queue] = [
    { group: 'apps', kind: 'Deployment', namespace: 'a', name: 'a', stage: 'Regular' as const },
    { group: 'x.io', kind: 'Queue', namespace: 'a', name: 'a', stage: 'Regular' as const },
  ];
  expect(planDeletion([operator, queue])[0]?.stages.map(({ entries }) => entries)).toEqual([
    [queue],
    [operator],
  ]);
});

import { expect, test } from 'vitest';
import { Inventory } from '../../../../apply/stored/inventory.ts';
import { listBeforeApply } from '../../../../controller/release/rendering/listing.ts';
import { planOf } from '../../../../engine/plan/plan.ts';
import { sketch } from '../../engine/plan/support.ts';

const RENDER = `sha256:${'0'.repeat(64)}`;
const configMap = (annotations: Record<string, string>) =>
  sketch({ kind: 'ConfigMap', namespace: 'shop', name: 'web', annotations });

test('an object loses its delete-order in the inventory when the annotation is removed', () => {
  const inventory = new Inventory();
  listBeforeApply(inventory, planOf([configMap({ 'delete-order': '3' })]), RENDER, () => false);
  expect(inventory.entries()).toMatchObject([{ name: 'web', deleteOrder: 3 }]);
  listBeforeApply(inventory, planOf([configMap({})]), RENDER, () => false);
  expect(inventory.entries()[0]).not.toHaveProperty('deleteOrder');
});

test('an object keeps its UID in the inventory when a new render is listed', () => {
  const inventory = new Inventory();
  const plan = planOf([configMap({})]);
  listBeforeApply(inventory, plan, RENDER, () => false);
  inventory.applied({ group: '', kind: 'ConfigMap', namespace: 'shop', name: 'web' }, 'uid-1');
  listBeforeApply(inventory, plan, `sha256:${'1'.repeat(64)}`, () => false);
  expect(inventory.entries()).toMatchObject([{ uid: 'uid-1', renderRef: `sha256:${'1'.repeat(64)}` }]);
});

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { InventoryEntry } from '../../../../api/inventory.ts';
import { entriesOf, shardSpecs } from '../../../../apply/stored/inventoryShards.ts';

const entry = (name: string, renderRef: string, assessedFor?: string): InventoryEntry => ({
  ...{
    group: '',
    version: 'v1',
    kind: 'ConfigMap',
    namespace: 'a',
    name,
    wave: 0,
    stage: 'Regular',
    renderRef,
  },
  ...(assessedFor !== undefined && {
    health: { state: 'Healthy', since: '2026-01-01T00:00:00Z', renderRef: assessedFor },
  }),
});

test('Entries are read as they were stored, whatever the order of the shards', async () => {
  const render = fc.constantFrom('a', 'b', 'c');
  const drawn = fc
    .tuple(fc.string(), render, fc.option(render, { nil: undefined }))
    .map((parts) => entry(...parts));
  await fc.assert(
    fc.property(fc.array(fc.array(drawn)), (shards) => {
      expect(entriesOf(shardSpecs(shards).toReversed())).toEqual(shards.toReversed().flat());
    }),
    { seed: 1 },
  );
});

test('A new render changes only shard 0', () => {
  const stored = (render: string, assessed: string) =>
    shardSpecs(['x', 'y', 'z'].map((name) => [entry(name, render, assessed)]));
  for (const next of [stored('b', 'a'), stored('b', 'b')])
    expect(next.slice(1)).toEqual(stored('a', 'a').slice(1));
});

test('An inventory with one shard has whole entries', () => {
  expect(shardSpecs([[entry('x', 'a', 'a')]])).toEqual([{ entries: [entry('x', 'a', 'a')] }]);
});

test('Without shard 0, entries belong to the last applied render, and their health to none', () => {
  const [, second] = shardSpecs([[entry('x', 'a', 'a')], [entry('y', 'a', 'a')]]);
  const [read] = entriesOf([undefined, second], 'a');
  expect([read?.renderRef, read?.health?.renderRef]).toEqual(['a', `sha256:${'0'.repeat(64)}`]);
});

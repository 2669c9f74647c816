import { expect, test } from 'vitest';
import { cutTo } from '../../../../engine/drift/comparable.ts';

test('Without a dry run, a diff has the fields that the source drops, and none of others', () => {
  const live = {
    backup: { at: 3, byDefault: 1 },
    items: [{ name: 'a', args: ['x'], policy: 'Always' }],
    ip: 1,
  };
  const owned = {
    'f:backup': { 'f:at': {} },
    'f:items': { 'k:{"name":"a"}': { 'f:name': {}, 'f:args': {} } },
  };
  expect(cutTo({ items: [{ name: 'a' }] }, live, [owned])).toEqual({
    backup: { at: 3 },
    items: [{ name: 'a', args: ['x'] }],
  });
});

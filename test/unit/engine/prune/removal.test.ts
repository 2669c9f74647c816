import { expect, test } from 'vitest';
import type { ReleaseOrSet } from '../../../../engine/prune/neighbors.ts';
import { isPruned, type Link, removalsIn } from '../../../../engine/prune/removal.ts';

function linkOf(words: string): Link {
  const has = (word: string) => words.includes(word);
  const parent = {
    kind: has('set') ? 'ReleaseSet' : 'Release',
    metadata: { name: 'parent', ...(has('deleted') && { deletionTimestamp: '2027-01-01T00:00:00Z' }) },
    spec: { syncPolicy: { deletionPolicy: has('orphans') ? 'Orphan' : 'Delete' } },
  } as ReleaseOrSet;
  return { child: parent, parent, hasLeft: has('left') || has('deleted'), isKept: has('kept') };
}

test.each([
  [[], 'stays'],
  [['', ''], 'stays'],
  [['left'], 'is pruned'],
  [['left, set'], 'is pruned'],
  [['left, orphans'], 'is pruned'],
  [['left, kept'], 'stays'],
  [['', 'left'], 'is pruned'],
  [['kept', 'left'], 'stays'],
  [['orphans', 'left'], 'stays'],
  [['set', 'left'], 'stays'],
  [['deleted'], 'goes with a deletion by a user'],
  [['deleted', 'left'], 'is pruned'],
])('A Release below the parents %j %s', (words, expected) => {
  const line = words.map(linkOf);
  const goes = removalsIn(line).length > 0 ? 'goes with a deletion by a user' : 'stays';
  expect(isPruned(line) ? 'is pruned' : goes).toBe(expected);
});

import { expect, test } from 'vitest';
import { joinOrReplace } from '../../../../api/syncRequest.ts';
import { keptCommitNotes, namesRevision, revisionWord } from '../../../../engine/source/revisions.ts';

const [A, B] = ['4e8d206a'.repeat(5), 'b1946ac9'.repeat(8)];
const GIT = `v1.4@sha1:${A}`;
const CHART = `1.4.2@sha256:${B}`;
const BOTH = `${CHART}, values ${GIT}`;

test.each([
  [A, GIT, true],
  ['4E8D206', GIT, true],
  ['v1.4', GIT, true],
  ['v1.4@sha1:4e8d206a4e8d', GIT, true],
  ['sha256:b1946a', CHART, true],
  ['1.4.2', BOTH, true],
  ['1.4.2,4e8d206', BOTH, true],
  [BOTH, BOTH, true],
  ['4e8d2', GIT, false],
  ['4e8d207', GIT, false],
  ['v1', GIT, false],
  ['1.4', CHART, false],
  ['v1.5@sha1:4e8d206', GIT, false],
  ['1.4.2,4e8d207', BOTH, false],
  [',', GIT, false],
])('--revision %s for %s: %s', (asked, revision, isNamed) => {
  expect(namesRevision(asked, revision)).toBe(isNamed);
});

test.each([GIT, CHART, BOTH, `sha256:${B}`, `a,b@sha1:${A}`, '1.4.2'])(
  'The advised word names %s',
  (revision) => {
    expect(namesRevision(revisionWord(revision), revision)).toBe(true);
  },
);

test('A pending request for one revision does not stand for a request for another, nor lend it its force', () => {
  const pending = JSON.stringify({ id: 'a', force: true, revision: A });
  expect(joinOrReplace(pending, [], { id: 'b', force: false, revision: A })).toHaveProperty('join.id', 'a');
  expect(joinOrReplace(pending, [], { id: 'b', force: false })).toEqual({
    write: { id: 'b', force: false, supersedes: [] },
  });
});

test('A status keeps the commits of the revisions that it names, each once', () => {
  const [old, gone, fresh] = ['a', 'b', 'c'].map((revision) => ({
    revision,
    subject: revision,
    author: 'A',
  }));
  const record = { renderRef: '', revision: 'a', at: '' };
  const status = {
    source: { revision: 'x, values c', fetchedAt: '' },
    ...{ lastSuccessful: record, lastHealthy: record },
    commitNotes: [old, gone].flatMap((note) => note ?? []),
  };
  expect(keptCommitNotes(status, fresh ? [fresh] : [])).toEqual([fresh, old]);
});

test.each([
  [['db/a'], ['db/b'], ['db/a', 'db/b']],
  [['db/a'], true, true],
  [true, ['db/a'], true],
  [['db/a'], undefined, ['db/a']],
] as const)('A waiting request to renew %j, and another one for %j, renew %j', (waiting, asked, both) => {
  const decision = joinOrReplace(JSON.stringify({ id: 'first', rerender: waiting }), [], {
    ...{ id: 'second', force: false },
    ...(asked && { rerender: asked }),
  });
  expect(('join' in decision ? decision.join : decision.write).rerender).toEqual(both);
});

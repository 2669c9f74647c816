import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  formatSyncRequest,
  joinOrReplace,
  parseSyncRequest,
  type SyncRequest,
  unhandledRequest,
} from '../../../api/syncRequest.ts';

const LONGEST = 'x'.repeat(64);
const text = (value: unknown) => JSON.stringify(value);

describe('parseSyncRequest', () => {
  it.each([
    [
      { id: 'a', force: true },
      { id: 'a', force: true, supersedes: [] },
    ],
    [{ id: LONGEST }, { id: LONGEST, force: false, supersedes: [] }],
    [
      { id: 'a', force: false, supersedes: ['b', 'c'] },
      { id: 'a', force: false, supersedes: ['b', 'c'] },
    ],
    [
      { id: 'a', later: 1 },
      { id: 'a', force: false, supersedes: [] },
    ],
  ])('parses %j', (value, request) => {
    expect(parseSyncRequest(text(value))).toEqual(request);
  });

  it.each([
    ['', 'not a JSON object'],
    ['{"id":', 'not a JSON object'],
    ['null', 'not a JSON object'],
    ['[]', 'not a JSON object'],
    ['"a"', 'not a JSON object'],
    ['{}', 'id is not a string'],
    [text({ id: '' }), 'id is not a string'],
    [text({ id: 1 }), 'id is not a string'],
    [text({ id: `${LONGEST}x` }), 'id is not a string of 1 to 64 characters'],
    [text({ id: 'a', force: 'true' }), 'force is neither'],
    [text({ id: 'a', force: null }), 'force is neither'],
    [text({ id: 'a', supersedes: 'b' }), 'supersedes is not a list'],
    [text({ id: 'a', supersedes: [''] }), 'supersedes is not a list'],
    [text({ id: 'a', supersedes: Array.from({ length: 257 }, () => 'b') }), 'at most 256 ids'],
  ])('explains why %s is invalid', (annotation, message) => {
    expect(parseSyncRequest(annotation)).toEqual({ invalid: expect.stringContaining(message) as string });
  });
});

const id = fc.string({ minLength: 1, maxLength: 64 });
const request: fc.Arbitrary<SyncRequest> = fc.record({
  id,
  force: fc.boolean(),
  supersedes: fc.array(id, { maxLength: 256 }),
});

it('A formatted sync request can be parsed again', async () => {
  await fc.assert(
    fc.property(request, (one) => {
      expect(parseSyncRequest(formatSyncRequest(one))).toEqual(one);
    }),
  );
});

describe('joinOrReplace', () => {
  const mine = { id: 'mine', force: false };
  const forced = { id: 'mine', force: true };
  const own = { write: { ...mine, supersedes: [] } };
  const theirs = (changes: Partial<SyncRequest> = {}) =>
    formatSyncRequest({ id: 'theirs', force: false, supersedes: [], ...changes });

  it.each([
    ['writes a request if there is none', undefined, [], mine, own],
    ['replaces a handled request', theirs(), ['theirs'], mine, own],
    ['replaces an invalid request', '{', [], mine, own],
    [
      'joins a request of the same strength',
      theirs(),
      [],
      mine,
      { join: { id: 'theirs', force: false, supersedes: [] } },
    ],
    [
      'joins a forced request',
      theirs({ force: true }),
      ['other'],
      mine,
      { join: { id: 'theirs', force: true, supersedes: [] } },
    ],
    [
      'joins a forced request if the own one is forced too',
      theirs({ force: true }),
      [],
      forced,
      { join: { id: 'theirs', force: true, supersedes: [] } },
    ],
    [
      'replaces a request that is not forced with a forced one',
      theirs({ supersedes: ['older'] }),
      [],
      forced,
      { write: { ...forced, supersedes: ['theirs', 'older'] } },
    ],
  ])('%s', (_, annotation, handled, wish, decision) => {
    expect(joinOrReplace(annotation, handled, wish)).toEqual(decision);
  });

  it('never loses a wish to render again, nor a forced one that it replaces', () => {
    const again = { ...mine, rerender: true } as const;
    const both = { write: { ...again, force: true, supersedes: ['theirs'] } };
    expect(joinOrReplace(theirs({ force: true }), [], again)).toEqual(both);
    expect(joinOrReplace(theirs({ rerender: true }), [], forced)).toEqual(both);
    expect(joinOrReplace(theirs({ rerender: true }), [], mine)).toMatchObject({ join: { rerender: true } });
  });

  it('keeps the strongest request and the ids of all replaced ones', async () => {
    await fc.assert(
      fc.property(request, fc.boolean(), (waiting, force) => {
        const decision = joinOrReplace(formatSyncRequest(waiting), [], { id: 'mine', force });
        const result = 'join' in decision ? decision.join : decision.write;
        expect(result.force).toBe(waiting.force || force);
        expect([result.id, ...result.supersedes]).toContain(waiting.id);
        expect(parseSyncRequest(formatSyncRequest(result))).toEqual(result);
      }),
    );
  });
});

describe('unhandledRequest', () => {
  it.each([
    ['a pending request', '{"id":"a"}', ['b'], 'a'],
    ['no handled request', '{"id":"a"}', ['b', 'a'], undefined],
    ['no invalid request', 'a', [], undefined],
    ['nothing without a request', undefined, [], undefined],
  ])('returns %s', (_, annotation, handled, found) => {
    expect(unhandledRequest(annotation, handled)?.id).toBe(found);
  });
});

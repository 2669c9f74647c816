import { setImmediate as turn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import type { Release } from '../../../api/release.ts';
import { Heirs } from '../../../controller/observer/heirs.ts';

const releaseOf = (name: string, lastAttempted: object) =>
  ({
    metadata: { name, uid: name, generation: 1 },
    spec: { source: { git: { url: 'https://git.example/a' } } },
    status: { observedGeneration: 1, source: { revision: 'new' }, lastAttempted },
  }) as Release;

test.each([
  [{ revision: 'new' }, true],
  [{ revision: 'new', failure: { stage: 'Source' } }, true],
  [{ revision: 'old', failure: { stage: 'Source' } }, false],
])('A Release with the same source at %j has said what it wants: %s', async (attempted, isSettled) => {
  const [own, other] = [releaseOf('own', { revision: 'new' }), releaseOf('other', attempted)];
  const releases = { addHandler: () => undefined, get: () => own, list: () => [own, other] };
  const end = new AbortController();
  const settled = new Heirs(releases as never, () => undefined).settled(own, end.signal);
  expect(await Promise.race([settled.then(() => true), turn(false)])).toBe(isSettled);
  end.abort();
});

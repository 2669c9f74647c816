import { expect, test } from 'vitest';
import type { Release } from '../../../../api/release.ts';
import { releaseOffers } from '../../../../client/dashboard/offers.ts';
import { resumedLines, unpinnedLines } from '../../../../client/lines/asked.ts';

const MANUAL = { syncPolicy: { mode: 'Manual' } };
const PIN = { pin: { history: 1 } };
const ROLLED_BACK = { rollout: { state: 'RolledBack' } };

const release = (spec: object, status: object = {}) =>
  ({ metadata: { name: 'shop', namespace: 'apps' }, spec, status }) as Release;
const nextOf = (of: Release, label: string) =>
  releaseOffers(of, false).find((offer) => offer.label === label)?.next;

test.for([
  [{}, {}, 'applies its current source'],
  [PIN, {}, 'applies the pinned version'],
  [{ ...PIN, ...MANUAL }, ROLLED_BACK, 'applies the pinned version'],
  [MANUAL, {}, 'only when you request a sync'],
  [{}, ROLLED_BACK, 'stays rolled back'],
] as const)('Resuming a Release with %j and %j says "%s"', ([spec, status, said]) => {
  expect(resumedLines({ release: release(spec, status), wasAlready: false })[0]).toContain(said);
  expect(nextOf(release({ ...spec, suspend: true }, status), 'Resume')).toContain(said);
});

test.for([
  [{}, {}, 'applies its current source'],
  [{}, ROLLED_BACK, 'applies its current source'],
  [MANUAL, {}, 'only when you request a sync'],
] as const)('Unpinning a Release with %j and %j says "%s"', ([spec, status, said]) => {
  expect(unpinnedLines({ release: release(spec, status), wasAlready: false })[0]).toContain(said);
  expect(nextOf(release({ ...spec, ...PIN }, status), 'Unpin')).toContain(said);
});

test('Unpinning a suspended Release does not promise to apply anything', () => {
  const [said] = unpinnedLines({ release: release({ suspend: true }), wasAlready: false });
  expect(said).toContain('until it is resumed');
});

test.for([
  [{}, {}, 'applies it now'],
  [PIN, {}, 'the pinned version'],
  [{}, ROLLED_BACK, 'only if it has changed'],
] as const)('The button Sync of a Release with %j and %j says "%s"', ([spec, status, said]) => {
  expect(nextOf(release(spec, status), 'Sync')).toContain(said);
});

import { expect, test } from 'vitest';
import type { Release } from '../../../../api/release.ts';
import { silentNeighboursOf } from '../../../../engine/status/silentNeighbours.ts';

const CLAIM = { group: '', kind: 'PersistentVolumeClaim', namespace: 'shop', name: 'data' };
const ROUTE = { ...CLAIM, group: 'routes.example', kind: 'Route' };
const git = (url: string) => ({ source: { git: { url } } });
const failedAt = (stage: string) => ({ lastAttempted: { failure: { stage } } });
const release = (spec: object, status = {}, namespace = 'shop') =>
  ({
    metadata: { name: 'any', namespace },
    spec: { ...git('https://git.example/shop.git'), ...spec },
    status,
  }) as Release;
const OWN = { content: { path: 'old' } };
const ELSEWHERE = git('https://git.example/other');

test.each<[string, Release, typeof CLAIM, string[]]>([
  ['suspended', release({ suspend: true }), ROUTE, ['held', 'suspected']],
  ['pinned, over ssh', release({ pin: {}, ...git('git@git.example:shop') }), ROUTE, ['held', 'suspected']],
  ['broken', release({}, failedAt('Render')), CLAIM, ['suspected']],
  ['rejected, so it has asked itself', release({}, failedAt('DryRun')), CLAIM, []],
  ['a broken instance of the same application', release(OWN, failedAt('Render')), CLAIM, []],
  [
    'broken, with other values files',
    release({ content: { path: 'old', helm: { valuesFiles: [{ path: 'b.yaml' }] } } }, failedAt('Render')),
    CLAIM,
    ['suspected'],
  ],
  [
    'broken, with its values in the repository',
    release(
      { ...ELSEWHERE, content: { helm: { valuesSource: release({}).spec.source } } },
      failedAt('Render'),
    ),
    CLAIM,
    ['suspected'],
  ],
  ['a suspended one with the same files', release({ ...OWN, suspend: true }), CLAIM, ['held']],
  ['broken, of another repository', release(ELSEWHERE, failedAt('Source')), CLAIM, []],
  ['of another repository, for storage', release({ ...ELSEWHERE, suspend: true }), CLAIM, ['held']],
  ['of another repository, for other data', release({ ...ELSEWHERE, suspend: true }), ROUTE, []],
  ['on another cluster', release({ suspend: true, clusterRef: { name: 'edge' } }), CLAIM, []],
  ['of another tenant', release({ suspend: true }, {}, 'other'), CLAIM, []],
])('A neighbour that is %s', (_, other, leaving, lists) => {
  const found = silentNeighboursOf(release(OWN), [other], [leaving]);
  expect((['held', 'suspected'] as const).filter((list) => found[list].includes(other))).toEqual(lists);
});

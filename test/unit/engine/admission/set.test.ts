import { expect, test } from 'vitest';
import { API_VERSION } from '../../../../api/group.ts';
import { reviewSet } from '../../../../engine/admission/set.ts';

const BY_CLUSTER = { 'convoy.kumodo.io/account': '<< cluster.name >>' };
const GIT = { git: { url: 'https://git.example/shop.git' } };
const configMap = (name: string) => ({ source: { configMap: { name } } });

async function problemsOf(spec: object, { labels = BY_CLUSTER, hasFleet = true } = {}) {
  const generators = ['cluster', 'app'].map((as) => ({ as, list: [{ name: 'a' }, { name: 'b' }] }));
  const template = { metadata: { name: '<< app.name >>-<< cluster.name >>', labels }, spec };
  const set = { generators, template, ...(hasFleet && { fleet: { ownAccounts: ['a'] } }) };
  const metadata = { name: 'shop', namespace: 'apps' };
  return (await reviewSet({ apiVersion: API_VERSION, kind: 'ReleaseSet', metadata, spec: set })).problems;
}

test.each([
  ['one ConfigMap', configMap('shop'), 'source.configMap: several accounts share'],
  ['a ConfigMap for each application', configMap('<< app.name >>'), 'several accounts share'],
  ['a ConfigMap that only has the word cluster', configMap('<< app.name >>-cluster-<< app.name >>'), 'share'],
  ['a URL without a digest', { source: { http: { url: 'https://example.com/a.yaml' } } }, 'source.http'],
  ['promoteFrom', { source: GIT, syncPolicy: { promoteFrom: [{ name: 'a' }] } }, 'remove one of them'],
])('A set with a Fleet is refused with %s, and one without is not', async (_, spec, problem) => {
  expect(await problemsOf(spec)).toEqual([expect.stringContaining(problem)]);
  expect(await problemsOf(spec, { hasFleet: false })).toEqual([]);
});

test.each([
  ['Git', { source: GIT }, BY_CLUSTER],
  ['a ConfigMap for each account', configMap('shop-<< cluster.name >>'), BY_CLUSTER],
  ['one ConfigMap for its only account', configMap('shop'), { 'convoy.kumodo.io/account': 'a' }],
])('A set with a Fleet is accepted with %s', async (_, spec, labels) => {
  expect(await problemsOf(spec, { labels })).toEqual([]);
});

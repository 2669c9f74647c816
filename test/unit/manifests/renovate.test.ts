import { readFileSync } from 'node:fs';
import jsonata from 'jsonata';
import { expect, test } from 'vitest';
import { API_VERSION } from '../../../api/group.ts';

const preset = JSON.parse(
  readFileSync(`${import.meta.dirname}/../../../manifests/renovate/convoy.json`, 'utf8'),
) as {
  customManagers: { matchStrings: string[]; depTypeTemplate: string }[];
  packageRules: object[];
};
const digest = `sha256:${'a'.repeat(64)}`;
const url = 'https://git.example/shop';
const values = (given: object) => ({ content: { helm: { values: given } } });
const shop = { depName: 'shop', currentValue: '1.2', datasource: 'docker' };

async function found(...documents: object[]) {
  const queries = preset.customManagers.flatMap(({ matchStrings }) => matchStrings);
  const results: unknown[] = await Promise.all(queries.map((query) => jsonata(query).evaluate(documents)));
  return results.flat().filter((one) => one !== undefined);
}

test.each([
  [
    'a chart',
    { source: { chart: { url, name: 'db', version: '1.0.0' } } },
    [{ depName: 'db', registryUrl: url, datasource: 'helm' }],
  ],
  [
    'a chart in a registry',
    { source: { chart: { url: 'oci://a.example/b/', name: 'db', semver: '1.x' } } },
    [{ packageName: 'a.example/b/db', currentValue: '1.x' }],
  ],
  ['a fixed chart', { source: { chart: { url, name: 'db', version: '1.0.0', digest } } }, []],
  [
    'a tag in Git',
    { source: { git: { url, tag: 'v1' } } },
    [{ depName: url, currentValue: 'v1', datasource: 'git-tags' }],
  ],
  ['a commit', { source: { git: { url, tag: 'v1', commit: 'a'.repeat(40) } } }, []],
  [
    'an artifact',
    { source: { oci: { url: 'oci://shop', tag: '1.2', digest } } },
    [{ ...shop, currentDigest: digest }],
  ],
  ['a repository beside a tag', values({ image: { repository: 'shop', tag: '1.2' } }), [shop]],
  ['that with an empty digest', values({ image: { repository: 'shop', tag: '1.2', digest: '' } }), [shop]],
  [
    'that with a digest in the tag',
    values({ image: { repository: 'shop', tag: `1.2@${digest}` } }),
    [{ ...shop, currentDigest: digest }],
  ],
  ['that with a digest beside it', values({ image: { repository: 'shop', tag: '1.2', digest } }), []],
  [
    'that with a sha beside it',
    values({ image: { repository: 'shop', tag: '1.2', sha: 'a'.repeat(64) } }),
    [],
  ],
  ['an image in one text', values({ web: { image: 'shop:1.2' } }), [shop]],
  ['that with a digest beside it', values({ web: { image: 'shop:1.2', digest } }), []],
  ['an expression', values({ image: { repository: 'shop', tag: '<< app.tag >>' } }), []],
])('The queries of the preset for %s', async (_, spec, expected) => {
  const [release, set] = [
    { kind: 'Release', spec },
    { kind: 'ReleaseSet', spec: { template: { spec } } },
  ];
  expect(await found({ apiVersion: API_VERSION, ...release })).toMatchObject(expected);
  expect(
    await found({ apiVersion: 'v1', kind: 'Namespace' }, { apiVersion: API_VERSION, ...set }),
  ).toMatchObject(expected);
  expect(await found({ apiVersion: 'other.example/v1', ...release })).toEqual([]);
});

test('Renovate is told not to pin any dependency of the preset', () => {
  const matchDepTypes = [...new Set(preset.customManagers.map(({ depTypeTemplate }) => depTypeTemplate))];
  expect(preset.packageRules).toMatchObject([{ matchDepTypes, pinDigests: false }]);
});

import { expect, test } from 'vitest';
import { SET_LABEL } from '../../../../api/annotations.ts';
import { RELEASE, type Release } from '../../../../api/release.ts';
import { RELEASE_SET, type ReleaseSet } from '../../../../api/set.ts';
import { source } from '../../../../api/source.ts';
import { commitLink } from '../../../../client/dashboard/commitLink.ts';
import { signatureOf, signatureText } from '../../../../client/text/signature.ts';
import { reviewSet } from '../../../../engine/admission/set.ts';
import {
  fetchesOf,
  lostVerification,
  markOfSet,
  trustOf,
  unverifiedIn,
} from '../../../../engine/source/fetches.ts';
import { refuseUnsigned, verifiedAsIn } from '../../../../engine/source/signed.ts';

const [url, commit, digest] = ['https://git.example/a.git', 'a'.repeat(40), `sha256:${'a'.repeat(64)}`];
const verify = { secretRef: { name: 'signers' } };
const [signed, moving, fixed] = [{ git: { url, verify } }, { git: { url } }, { git: { url, commit } }];
const withValues = (valuesSource: object) => ({ source: signed, content: { helm: { valuesSource } } });
const setWith = (generator: object, spec: object = { source: signed }) =>
  ({
    apiVersion: 'core.convoy.kumodo.io/v1alpha1',
    kind: 'ReleaseSet',
    metadata: { name: 'shop', namespace: 'a' },
    spec: { generators: [{ as: 'one', ...generator }], template: { metadata: { name: 'a' }, spec } },
  }) as ReleaseSet;

interface Schema {
  properties?: Record<string, Schema>;
  items?: Schema;
}

/** The fields that name a place to fetch from. Receivers of messages get something, and give nothing. */
function placesIn({ properties = {}, items }: Schema, path: string): string[] {
  if (items !== undefined) return placesIn(items, `${path}[0]`);
  if (/\.(?:notifications|commitStatus|gate)\b/.test(path)) return [];
  if ('git' in properties || /[sS]ource$/.test(path) || 'url' in properties || 'repository' in properties)
    return [path];
  return Object.entries(properties).flatMap(([name, schema]) => placesIn(schema, `${path}.${name}`));
}

test('The list has each field of the API that names something to fetch', () => {
  const fields = (spec: object) => fetchesOf({ spec } as Release).map(({ field }) => field);
  const spec = { source: signed, content: { helm: { valuesSource: moving }, remotes: [{ url }] } };
  expect(fields(spec).sort()).toEqual(placesIn(RELEASE.spec as Schema, 'spec').sort());
  const generator = { folders: { source: moving }, files: { source: moving }, image: {} };
  expect(fields(setWith(generator).spec).slice(0, -1)).toEqual(placesIn(RELEASE_SET.spec as Schema, 'spec'));
});

const KINDS: Record<string, [spec: unknown, trust: string][]> = {
  inline: [['a: b', 'Fixed']],
  configMap: [[{ name: 'a' }, 'Unverified']],
  secret: [[{ names: ['a'] }, 'Unverified']],
  flux: [[{ name: 'a' }, 'Unverified']],
  http: [
    [{ url }, 'Unverified'],
    [{ digest }, 'Fixed'],
  ],
  git: [
    [{ tag: 'v1' }, 'Unverified'],
    [{ commit }, 'Fixed'],
    [{ commit: '<< one.?commit.orValue(null) >>' }, 'Unverified'],
    [{ commit, verify }, 'Verified'],
  ],
  oci: [
    [{ tag: '1' }, 'Unverified'],
    [{ digest }, 'Fixed'],
    [{ verify }, 'Verified'],
  ],
  chart: [
    [{ version: '1.0.0' }, 'Unverified'],
    [{ digest }, 'Fixed'],
    [{ verify }, 'Verified'],
  ],
};

test.each(Object.keys(source.properties))('The trust in a source of the kind %s', (kind) => {
  expect(KINDS).toHaveProperty(kind);
  for (const [spec, trust] of KINDS[kind] ?? []) expect(trustOf({ [kind]: spec })).toBe(trust);
});

test.each([
  ['its own source alone', { source: signed, content: { remotes: [{ url }] } }, 'signed by ci'],
  ['fixed values', withValues(fixed), 'signed by ci'],
  ['values on a branch', withValues(moving), 'not verified: spec.content.helm.valuesSource.'],
])('A Release with %s', (_, spec, text) => {
  const unverified = unverifiedIn({ metadata: { name: 'a' }, spec });
  expect(signatureText({ signer: 'ci', unverified })).toContain(text);
});

test.each([
  ['a signed generator', { files: { source: signed, include: ['a'] } }, fixed, []],
  ['a list', { list: [{ name: 'a' }] }, signed, []],
  [
    'a branch as generator',
    { folders: { source: moving, include: ['a'] } },
    fixed,
    ['spec.generators[0].folders.source of its set'],
  ],
  [
    'images',
    { image: { repository: 'a.example/b', semver: '*' } },
    fixed,
    ['spec.generators[0].image of its set'],
  ],
  ['values that it resolves', { list: [{ name: 'a' }] }, moving, ['spec.content.helm.valuesSource']],
])('A Release of a set with %s', async (_, generator, values, expected) => {
  const set = setWith(generator, withValues(values));
  const annotations = markOfSet(set, { spec: withValues(values) });
  const metadata = { name: 'a', labels: { [SET_LABEL]: 'shop' }, annotations };
  expect(unverifiedIn({ metadata, spec: withValues(fixed) })).toEqual(expected);
  const { problems, warnings } = await reviewSet(set);
  expect([problems, warnings.length]).toEqual([[], Number(expected.join().includes('generators'))]);
});

test.each([
  [{ source: { secret: { names: ['a'] } } }, ['spec.source']],
  [{ source: fixed }, ['spec.source']],
  [withValues(moving), ['spec.content.helm.valuesSource']],
  [{ source: signed }, []],
])('A change to %j loses verify of %j', (spec, fields) => {
  expect(lostVerification({ spec: withValues(signed) }, { spec })).toEqual(fields);
});

test('A signed chart may depend on one that is fixed by its digest', () => {
  const chart = { url: 'https://charts.example', name: 'db', version: '1.0.0' };
  const fixing = (name: string) => verifiedAsIn({ url: chart.url, charts: [{ name, digest }] }, { chart });
  expect(fixing('db')).toEqual({ chart: { ...chart, digest } });
  expect(() => refuseUnsigned(signed, fixing('db'))).not.toThrow();
  expect(() => refuseUnsigned(signed, fixing('other'))).toThrow('charts: [{name: db, digest:');
});

test.each([
  ['https://token@git.example:8443/team/shop.git', 'https://git.example:8443/team/shop/commit/'],
  ['git@github.com:team/shop.git', 'https://github.com/team/shop/commit/'],
  ['ssh://git@bitbucket.org:22/team/shop', 'https://bitbucket.org/team/shop/commits/'],
  ['git@ssh.dev.azure.com:v3/org/project/shop', 'https://dev.azure.com/org/project/_git/shop/commit/'],
])('The link to a commit of %s', (repository, start) => {
  expect(commitLink(repository, `main@sha1:${commit}, values main@sha1:${'b'.repeat(40)}`)).toBe(
    start + commit,
  );
});

test.each([
  ['is pinned to', { pin: { renderRef: 'old' } }, 'a', 'the version that runs is not verified: values.'],
  ['has not left', {}, 'b', 'the version that runs is not verified: values.'],
  ['has verified since', {}, 'a', 'signed by ci'],
])('A Release that %s a version with unverified values', (_, spec, revision, text) => {
  const entry = {
    number: 1,
    renderRef: 'old',
    revision: 'a',
    appliedAt: '',
    signer: 'ci',
    unverified: ['values'],
  };
  const status = { source: { revision, signer: 'ci' }, history: [entry] };
  const release = { metadata: { name: 'a' }, spec: { source: signed, ...spec }, status };
  expect(signatureOf(release as Parameters<typeof signatureOf>[0])).toContain(text);
});

test('A signed commit with the render that runs counts as signed', () => {
  const status = {
    source: { revision: 'b', signer: 'ci' },
    lastAttempted: { revision: 'b', renderRef: 'same' },
    history: [{ number: 1, renderRef: 'same', revision: 'a', appliedAt: '' }],
  };
  const release = { metadata: { name: 'a' }, spec: { source: signed }, status };
  expect(signatureOf(release as Parameters<typeof signatureOf>[0])).toBe('signed by ci');
});

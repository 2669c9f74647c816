import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ADOPTION_POLICY } from '../../../../api/annotations.ts';
import { sourceOf } from '../../../support/wavedObjects.ts';
import { useReleases } from '../fixture.ts';

const releases = useReleases();

type Values = Record<string, string>;

const base64 = (text: string): string => Buffer.from(text).toString('base64');
const secret = (fields: object): object => ({
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name: 'keys' },
  ...fields,
});

/** The decoded data of the live Secret. */
async function texts(): Promise<Values> {
  const live = await releases.find('secrets/keys');
  const data = (live?.['data'] ?? {}) as Values;
  return Object.fromEntries(
    Object.entries(data).map(([key, value]) => [key, Buffer.from(value, 'base64').toString()]),
  );
}

test.each<[string, { before: object; after: object; live: Values }]>([
  [
    'A key of stringData',
    {
      before: { stringData: { kept: 'one', gone: 'two' } },
      after: { stringData: { kept: 'one' } },
      live: { kept: 'one' },
    },
  ],
  [
    'The only key of stringData',
    {
      before: { data: { kept: base64('one') }, stringData: { gone: 'two' } },
      after: { data: { kept: base64('one') } },
      live: { kept: 'one' },
    },
  ],
  ['The last key', { before: { stringData: { gone: 'two' } }, after: {}, live: {} }],
  [
    'A value of stringData that overrides data',
    {
      before: { data: { key: base64('data') }, stringData: { key: 'text' } },
      after: { data: { key: base64('data') } },
      live: { key: 'data' },
    },
  ],
  [
    'A key of stringData next to one that moves to data',
    {
      before: { stringData: { moved: 'one', gone: 'two' } },
      after: { data: { moved: base64('one') } },
      live: { moved: 'one' },
    },
  ],
])(
  '%s is removed from the live Secret when it is removed from the source',
  async (_, { before, after, live }) => {
    await releases.create({ source: { inline: sourceOf(secret(before)) } });
    await releases.ready('Applied');
    expect(Object.keys(await texts())).not.toEqual([]);
    await releases.inline(sourceOf(secret(after)));
    await releases.ready('Applied');
    expect(await texts()).toEqual(live);
  },
);

test('A key of a Secret in a List is removed from the live Secret when it is removed from the source', async () => {
  const list = (stringData: object): string =>
    sourceOf({ apiVersion: 'v1', kind: 'List', items: [secret({ stringData })] });
  await releases.create({ source: { inline: list({ kept: 'one', gone: 'two' }) } });
  await releases.ready('Applied');
  await releases.inline(list({ kept: 'one' }));
  await releases.ready('Applied');
  expect(await texts()).toEqual({ kept: 'one' });
});

test('A key that a mutation adds to a Secret is removed when the mutation is removed', async () => {
  const merge = (stringData: object): object => ({
    spec: { mutations: [{ type: 'mergePatch', mergePatch: { stringData }, target: { kind: 'Secret' } }] },
  });
  await releases.create({ source: { inline: sourceOf(secret({ stringData: { kept: 'one' } })) } });
  await releases.ready('Applied');
  await releases.patch(merge({ gone: 'two' }));
  await releases.ready('Applied');
  expect(await texts()).toEqual({ kept: 'one', gone: 'two' });
  await releases.patch({ spec: { mutations: null } });
  await releases.ready('Applied');
  expect(await texts()).toEqual({ kept: 'one' });
});

test('A key that kubectl apply set is removed once the Release may adopt the Secret', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'convoy-secret-'));
  const file = join(folder, 'secret.json');
  await writeFile(file, JSON.stringify(secret({ stringData: { kept: 'one', gone: 'two' } })));
  await releases.cluster.kubectl('apply', '-n', releases.namespace, '-f', file);
  await rm(folder, { recursive: true });
  await releases.create({ source: { inline: sourceOf(secret({ stringData: { kept: 'one' } })) } });
  await releases.ready('OwnershipConflict');
  expect(await texts()).toEqual({ kept: 'one', gone: 'two' });

  const allowed = `${ADOPTION_POLICY}=Always`;
  await releases.cluster.kubectl('annotate', '-n', releases.namespace, 'secret/keys', allowed);
  await releases.requestSyncAndWait('allowed');
  await releases.ready('Applied');
  expect(await texts()).toEqual({ kept: 'one' });
});

test('A key that another user added to a Secret is kept', async () => {
  await releases.create({
    source: { inline: sourceOf(secret({ stringData: { kept: 'one', gone: 'two' } })) },
  });
  await releases.ready('Applied');
  const path = `/api/v1/namespaces/${releases.namespace}/secrets/keys?fieldManager=somebody`;
  await releases.cluster.api.must('PATCH', path, { stringData: { theirs: 'three' } });
  await releases.inline(sourceOf(secret({ stringData: { kept: 'one' } })));
  await releases.ready('Applied');
  expect(await texts()).toEqual({ kept: 'one', theirs: 'three' });
});

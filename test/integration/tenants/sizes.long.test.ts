import { afterEach, expect, test } from 'vitest';
import { releasesPath } from '../../support/releases.ts';
import { configMap, inline, usePlatform } from './platform.ts';

const platform = usePlatform();
afterEach(() => platform.endAttack());

/** A ConfigMap can have 80,000 keys, but then an API server takes seconds to store it. */
const KEYS = Object.fromEntries(Array.from({ length: 20_000 }, (_, index) => [`k${index}`, '']));

async function put(name: string, data: object, labels = {}): Promise<void> {
  const { mallory, home } = platform;
  const path = `/api/v1/namespaces/${home}/configmaps`;
  const { status } = await mallory.request('POST', path, { metadata: { name, labels }, data });
  if (status === 409) await mallory.must('PATCH', `${path}/${name}`, { data });
  else expect(status).toBe(201);
}

test('Releases with millions of variables harm nobody else', async () => {
  const names = Array.from({ length: 32 }, (_, index) => `variables-${index}`);
  for (const name of names) await put(name, KEYS);
  const variablesFrom = names.map((name) => ({ kind: 'ConfigMap', name }));
  for (let index = 0; index < 8; index += 1)
    await platform.create(`many-${index}`, {
      ...inline(configMap(`many-${index}`)),
      content: { variablesFrom },
    });
  for (let round = 0; round < 5; round += 1) await platform.servesNeighbour();
  await platform.says('many-0', /^SourceFailed: .*(variables|fields)/);
});

test('small sources that grow at once harm nobody else', async () => {
  const text = (name: string) => JSON.stringify(configMap(name));
  await put('growing', { a: text('growing') }, { grows: 'yes' });
  const source = { configMap: { selector: { matchLabels: { grows: 'yes' } } } };
  const spec = { source, syncPolicy: { mode: 'Manual' } };
  for (let index = 0; index < 60; index += 1) await platform.create(`growing-${index}`, spec);
  await platform.says('growing-59', /./);
  const { items } = await platform.mallory.must('GET', releasesPath(platform.home));
  expect(items).toHaveLength(60);
  await put('growing', KEYS);
  for (let index = 0; index < 4; index += 1) await put(`growing-${index}`, KEYS, { grows: 'yes' });
  for (let round = 0; round < 5; round += 1) await platform.servesNeighbour();
});

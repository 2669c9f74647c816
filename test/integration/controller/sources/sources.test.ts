import { describe, expect, test } from 'vitest';
import { tarGzOf } from '../../../support/archive.ts';
import { configMapYaml } from '../../../support/releases.ts';
import { documents, useReleases } from '../fixture.ts';
import { useConvoy } from '../../plugin/plugin.ts';

const releases = useReleases();
const convoy = useConvoy(releases.cluster);

/** Names of the ConfigMaps that the Release has applied. */
async function applied(): Promise<string[]> {
  const selector = 'labelSelector=convoy.kumodo.io%2Frelease%3Dapp';
  const path = `/api/v1/namespaces/${releases.namespace}/configmaps?${selector}`;
  const { items } = (await releases.cluster.api.must('GET', path)) as unknown as {
    items: { metadata: { name: string } }[];
  };
  return items.map(({ metadata }) => metadata.name).sort();
}

const YAML = (...names: string[]): string => documents(...names.map((name) => configMapYaml(name)));
const ARCHIVE = tarGzOf([
  { path: './deploy/b.yaml', content: YAML('b') },
  { path: 'deploy/sub/c.json', content: '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"c"}}' },
  { path: 'other/d.yml', content: YAML('d') },
  { path: 'deploy/logo.png', content: '\u0000\u0001' },
]).toString('base64');
const SELECTOR = { selector: { matchLabels: { app: 'shop' } } };

describe('A Release applies', () => {
  test('its inline source, and reports the revision', async () => {
    await releases.create({ source: { inline: YAML('a', 'b') } });
    const { status } = await releases.ready('Applied');
    expect(await applied()).toEqual(['a', 'b']);
    expect(status?.source?.revision).toMatch(/^sha256:[0-9a-f]{64}$/);
    expect(status?.lastSuccessful?.revision).toBe(status?.source?.revision);
  });

  test.for([
    ['small', 0],
    ['large', 300_000],
  ] as const)('the files of a %s archive that its diff shows', async ([, size]) => {
    const archive = tarGzOf([
      ...['a', 'by-root/b', 'c', 'd', 'e'].map((path) => ({
        path: `deploy/${path}.yaml`,
        content: YAML(path.slice(-1)),
      })),
      { path: '.sourceignore', content: 'by-root/' },
      { path: 'deploy/.sourceignore', content: 'c.yaml' },
      { path: 'other.txt', content: 'x'.repeat(size) },
    ]);
    await releases.createConfigMap('source', { binaryData: { 'app.tar.gz': archive.toString('base64') } });
    await releases.create({
      source: { configMap: { name: 'source' } },
      content: { path: 'deploy', exclude: ['e.*'], sourceIgnore: { patterns: ['d.yaml'] } },
      syncPolicy: { prune: { orphaned: true } },
    });
    await releases.ready('Applied');
    expect(await applied()).toEqual(['a']);
    expect(await convoy(['release', 'diff', 'app', '-n', releases.namespace])).toMatchObject({ code: 0 });
  });

  test('only the YAML keys of a ConfigMap', async () => {
    const data = { 'a.yaml': YAML('a'), 'b.yml': YAML('b'), 'readme.md': '# no YAML: [' };
    await releases.createConfigMap('source', { data });
    await releases.create({ source: { configMap: { name: 'source' } } });
    await releases.ready('Applied');
    expect(await applied()).toEqual(['a', 'b']);
  });

  test('a single key of a ConfigMap with any name', async () => {
    await releases.createConfigMap('source', { data: { manifests: YAML('a'), 'b.yaml': YAML('b') } });
    await releases.create({ source: { configMap: { name: 'source', key: 'manifests' } } });
    await releases.ready('Applied');
    expect(await applied()).toEqual(['a']);
  });

  test('an archive in a ConfigMap, limited to content.path', async () => {
    await releases.createConfigMap('source', { binaryData: { 'app.tar.gz': ARCHIVE } });
    await releases.create({ source: { configMap: { name: 'source' } } });
    await releases.ready('Applied');
    expect(await applied()).toEqual(['b', 'c', 'd']);
    await releases.patch({
      spec: { content: { path: './deploy' }, syncPolicy: { prune: { orphaned: true } } },
    });
    await releases.ready('Applied');
    expect(await applied()).toEqual(['b', 'c']);
    await releases.patch({ spec: { content: { path: 'deploy/b.yaml' } } });
    await releases.ready('Applied');
    expect(await applied()).toEqual(['b']);
  });

  test('all ConfigMaps that match a selector, with their names as the first part of the path', async () => {
    await releases.createConfigMap('second', { data: { 'a.yaml': YAML('b') } }, { app: 'shop' });
    await releases.createConfigMap('first', { data: { 'a.yaml': YAML('a') } }, { app: 'shop' });
    await releases.createConfigMap('foreign', { data: { 'a.yaml': YAML('x') } }, { app: 'else' });
    await releases.create({ source: { configMap: SELECTOR }, syncPolicy: { prune: { orphaned: true } } });
    await releases.ready('Applied');
    expect(await applied()).toEqual(['a', 'b']);
    await releases.patch({ spec: { content: { path: 'second' } } });
    await releases.ready('Applied');
    expect(await releases.listed()).toEqual(['b']);
  });

  test('an archive of more than 256 KiB, which is rendered in a worker thread', async () => {
    const files = Array.from({ length: 40 }, (_, index) => ({
      path: `${index}.yaml`,
      content: configMapYaml(`big-${index}`, { text: 'x'.repeat(10_000) }),
    }));
    const binaryData = { 'app.tar.gz': tarGzOf(files).toString('base64') };
    await releases.createConfigMap('source', { binaryData });
    await releases.create({ source: { configMap: { name: 'source' } } });
    await releases.ready('Applied');
    expect(await applied()).toHaveLength(40);
  });
});

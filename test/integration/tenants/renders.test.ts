import { createHash } from 'node:crypto';
import { afterEach, expect, test } from 'vitest';
import { chunkName, packRender, RENDER_SECRET_TYPE } from '../../../api/storedRender.ts';
import { childrenOf } from '../../controlplane/processes.ts';
import { tarGzOf } from '../../support/archive.ts';
import { processUse } from '../../support/processUse.ts';
import { releasesPath } from '../../support/releases.ts';
import { configMap, inline, usePlatform } from './platform.ts';
import { LONG_ONLY } from '../../support/size.ts';

const platform = usePlatform();
afterEach(() => platform.endAttack());
const WEB = inline(configMap('web'));
const MIB = 1024 ** 2;

function yamlOf(data: string): object {
  return { source: { inline: `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: x}\ndata: ${data}\n` } };
}

/** Lists that contain the list before them nine times, up to nine levels. */
function aliases(): object {
  const names = 'abcdefghij'.split('');
  const lists = names.map((name, index) => {
    const items = Array.from({ length: 9 }, () => (index === 0 ? 'x' : `*${names[index - 1]}`));
    return `${name}: &${name} [${items.join(',')}]`;
  });
  return yamlOf(`{${lists.join(', ')}}`);
}

/** Copies all data into itself again and again. */
function copies(count: number): object {
  const jsonPatch = Array.from({ length: count }, (_, index) => ({
    op: 'copy',
    from: '/data',
    path: `/data/k${index}`,
  }));
  return { ...inline(configMap('x', { a: 'x'.repeat(900) })), mutations: [{ type: 'jsonPatch', jsonPatch }] };
}

/** A health rule with loops in loops. */
function loops(): object {
  const nested = ['a', 'b', 'c', 'd', 'e'].reduce(
    (inner, name) => `[1,2,3,4,5,6,7,8,9].map(${name}, ${inner})`,
    '1',
  );
  const rules = [{ target: { group: '', kind: 'ConfigMap' }, healthy: `${nested} != []` }];
  return { ...WEB, healthAssessment: { rules } };
}

test.each([
  ['YAML aliases that multiply', aliases(), /alias/],
  ['20,000 levels', yamlOf(`${'['.repeat(20_000)}${']'.repeat(20_000)}`), /deep|nested|levels/],
  ['copies of copies', copies(60), /large|limit|characters/],
  ['loops in a health rule', loops(), /costs too much/],
])('a Release with %s is refused', async (_, spec, why) => {
  await platform.refuses(spec, why);
});

test('Releases with an interval of one second take little of the controller', LONG_ONLY, async () => {
  const { pid } = platform.controller;
  for (let index = 0; index < 30; index += 1)
    await platform.create(`quick-${index}`, { ...inline(configMap(`quick-${index}`)), interval: '1s' });
  await platform.says('quick-29', /^Applied/);
  const [start, before] = [performance.now(), await processUse(pid)];
  for (let index = 0; index < 20; index += 1) await platform.servesNeighbour();
  const seconds = (performance.now() - start) / 1000;
  expect(((await processUse(pid)).cpuSeconds - before.cpuSeconds) / seconds).toBeLessThan(0.7);
});

/** Waits until a process of the controller works on what others wrote. Those of earlier jobs may be there, idle. */
async function isAtWork(): Promise<void> {
  const seconds = async (): Promise<Map<number, number>> =>
    new Map(
      await Promise.all(
        childrenOf(platform.controller.pid).map(async (pid) => {
          const use = await processUse(pid).catch(() => undefined);
          return [pid, use?.cpuSeconds ?? 0] as const;
        }),
      ),
    );
  const before = await seconds();
  const busiest = async (): Promise<number> =>
    Math.max(0, ...[...(await seconds())].map(([pid, used]) => used - (before.get(pid) ?? 0)));
  await expect.poll(busiest, { interval: 5 }).toBeGreaterThan(0.1);
}

/** During the attack, Releases of others are applied as before, with a small and with a large source. */
async function servesNeighbours(): Promise<void> {
  await platform.servesNeighbour();
  await platform.servesNeighbour({ key: 'x'.repeat(70_000) });
}

test.each([
  ['more than the limit', 75_000_000],
  ['almost the limit', 22_000_000],
])('a forged render that unpacks to %s harms only its own Release', LONG_ONLY, async (_, objects) => {
  const name = `forged-${objects}`;
  const { mallory, home } = platform;
  const { metadata } = (await platform.create(name)).body;
  await platform.says(name, /^Applied/);
  const text = `[${'{},'.repeat(objects)}{}]`;
  const renderRef = `sha256:${createHash('sha256').update(text).digest('hex')}`;
  const { packed } = packRender(renderRef, { text, hidden: [] });
  await mallory.must('POST', `/api/v1/namespaces/${home}/secrets`, {
    metadata: { name: chunkName(metadata.uid ?? '', { renderRef, index: 0, total: 1 }) },
    type: RENDER_SECRET_TYPE,
    data: { render: Buffer.from(packed).toString('base64') },
  });
  await mallory.must('PATCH', `${releasesPath(home)}/${name}`, { spec: { pin: { renderRef } } });
  await servesNeighbours();
  await platform.says(name, /^RenderFailed/);
  await servesNeighbours();
});

test('variables that make a small source large harm only their own Release', async () => {
  const { mallory, home } = platform;
  const metadata = { name: 'large' };
  await mallory.must('POST', `/api/v1/namespaces/${home}/configmaps`, {
    metadata,
    data: { a: 'x'.repeat(MIB / 2) },
  });
  const variablesFrom = [{ kind: 'ConfigMap', ...metadata }];
  await platform.create('variables', {
    ...yamlOf(`{a: "${'${a}'.repeat(500)}"}`),
    content: { variablesFrom },
  });
  await servesNeighbours();
  await platform.says('variables', /^RenderFailed/);
});

/** Creates Releases with an archive of these files, each with a long list. */
async function createArchives(
  name: string,
  count: number,
  { files, items }: { files: number; items: number },
) {
  const { mallory, home } = platform;
  const content = `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: x}\nx: [${'a,'.repeat(items)}a]\n`;
  const archive = tarGzOf(Array.from({ length: files }, (_, index) => ({ path: `${index}.yaml`, content })));
  const key = 'manifests.tar.gz';
  const binaryData = { [key]: archive.toString('base64') };
  await mallory.must('POST', `/api/v1/namespaces/${home}/configmaps`, { metadata: { name }, binaryData });
  for (let index = 0; index < count; index += 1)
    await platform.create(`${name}-${index}`, { source: { configMap: { name, key } } });
}

test.each([
  ['slow', 3, { files: 40, items: 500_000 }],
  ['huge', 8, { files: 1, items: 3_500_000 }],
])('archives that are small but %s to read hold up nobody else', LONG_ONLY, async (name, count, content) => {
  await createArchives(name, count, content);
  await isAtWork();
  for (let index = 0; index < 3; index += 1) await servesNeighbours();
});

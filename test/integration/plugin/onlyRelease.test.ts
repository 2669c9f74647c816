// The commands that need no name if a namespace has exactly one Release.
import { expect, test } from 'vitest';
import { configMapIn, sourceOf } from '../../support/wavedObjects.ts';
import { ends } from '../apply/fixture.ts';
import { useReleases } from '../controller/fixture.ts';
import { useConvoy } from './plugin.ts';

const releases = useReleases();
const convoy = useConvoy(releases.cluster);
const release = (code: number, line: string) =>
  ends(code, convoy(['release', ...line.split(' '), '-n', releases.namespace]));

const source = { inline: sourceOf(configMapIn({ wave: 0 }, 'settings')) };
const LINES = ['status', 'why', 'history', 'sync --force'];

test('The only Release of a namespace needs no name', async () => {
  await releases.create({ source });
  await releases.ready('Applied');
  expect(await release(0, 'status')).toContain(`Release app in ${releases.namespace}`);
  expect(await release(0, 'why')).toContain(`Release app in ${releases.namespace}`);
  expect(await release(0, 'history')).toContain('sha256:');
  expect(await release(0, 'history show 1')).toContain('name: settings');
  await release(0, 'history diff 1 1');
  expect(await release(0, 'sync --force --wait')).toContain('app');
  expect(await release(2, 'sync secret/login')).toContain('add --rerender');
  // An unset variable of a script must not choose a Release.
  await ends(2, convoy(['release', 'sync', '', '-n', releases.namespace]));
});

test('A Release may be named like a word of the command', async () => {
  await releases.create({ source }, { name: 'show' });
  await releases.create({ source, suspend: true });
  await releases.ready('Applied', 'show');
  expect(await release(0, 'history show')).toContain('sha256:');
  expect(await release(0, 'history show show 1')).toContain('name: settings');
});

test('With several Releases, a command without a name lists the first ones and changes nothing', async () => {
  const names = Array.from({ length: 12 }, (_, index) => `shop-${10 + index}`);
  for (const name of names) await releases.create({ source, suspend: true }, { name });
  for (const line of LINES) {
    const said = (await release(2, line)).replaceAll(/\s+/g, ' ');
    expect(said).toContain(`${names.slice(0, 10).join(', ')}, and more`);
  }
  for (const name of names) expect((await releases.get(name)).metadata.annotations ?? {}).toEqual({});
});

test('Without a Release, a command without a name says so', async () => {
  for (const line of LINES)
    expect(await release(1, line)).toContain(`namespace ${releases.namespace} has no Release`);
});

// An edit of a ConfigMap with variables or values goes through the waves (docs/reference/sets.md, "What goes through the waves").
import { describe, expect, test } from 'vitest';
import { SET_LABEL, SYNC } from '../../../../api/annotations.ts';
import { API_VERSION } from '../../../../api/group.ts';
import type { Release } from '../../../../api/release.ts';
import type { ReleaseSet } from '../../../../api/set.ts';
import { digestOf } from '../../../../engine/revisions/revision.ts';
import { KubeClient } from '../../../../kube/client.ts';
import { fetchValues, fetchVariables } from '../../../../source/read/read.ts';
import { pinned } from '../../../../source/sets/pin.ts';
import { withPinnedConfigMaps } from '../../../../source/sets/pinConfigMaps.ts';
import { MINUTE } from '../fleet/server.ts';
import { FLEET } from './addOns.ts';
import { SetWorld } from './world.ts';
import { originOf } from '../../../../client/sets/read.ts';

const SHARED = { kind: 'ConfigMap', name: 'shared' };
const refuse = () => Promise.reject(new Error('it is not to be asked'));

async function expanded(
  spec: object,
  maps?: Record<string, Record<string, string>>,
  clusters = ['staging', 'eu'],
) {
  const generated = clusters.map((name) => {
    const labels = { 'convoy.kumodo.io/account': name, [SET_LABEL]: 'kura' };
    const metadata = { name, namespace: 'fleets', labels };
    const release = {
      apiVersion: API_VERSION,
      kind: 'Release',
      metadata,
      spec: { source: { inline: '' }, ...spec },
    };
    return { release: release as Release, origins: [] };
  });
  const latest = await pinned(generated, { fetch: refuse, survey: refuse });
  if (maps === undefined) return latest;
  return await withPinnedConfigMaps(latest, ({ kind, name }) =>
    Promise.resolve(maps[name] && { apiVersion: 'v1', kind, metadata: { name }, data: maps[name] }),
  );
}

describe('A pin', () => {
  const releaseOf = async (content: object, maps: Parameters<typeof expanded>[1]) =>
    (await expanded({ content }, maps)).releases.get('eu') as Release;

  test('is read in the place of the ConfigMap', async () => {
    const content = {
      variablesFrom: [SHARED],
      helm: { valuesFrom: [SHARED, { ...SHARED, key: 'more', optional: true }] },
    };
    const release = await releaseOf(content, { shared: { 'values.yaml': 'a: 1' } });
    const client = new KubeClient({ request: refuse } as never);
    expect((await fetchVariables(client, release)).values).toEqual(new Map([['values.yaml', 'a: 1']]));
    expect((await fetchValues(client, release)).texts).toEqual(['a: 1']);
  });

  test.each([
    ['a Secret', { kind: 'Secret', name: 'shared' }, undefined],
    ['a required ConfigMap that is missing', { ...SHARED, name: 'other' }, undefined],
    ['an optional ConfigMap that is missing', { ...SHARED, name: 'other', optional: true }, {}],
  ])('of %s', async (_, reference, expected) => {
    const { spec } = await releaseOf({ variablesFrom: [reference] }, { shared: { a: '1' } });
    expect(spec.content?.variablesFrom?.[0]?.pinned).toEqual(expected);
  });

  test('of values changes only with their key', async () => {
    const maps = [{ 'values.yaml': 'a: 1' }, { 'values.yaml': 'a: 1', b: '' }, { 'values.yaml': 'a: 2' }];
    const all = await Promise.all(
      maps.map((shared) => releaseOf({ helm: { valuesFrom: [SHARED] } }, { shared })),
    );
    expect(all.map((one) => digestOf(one) === digestOf(all[0]))).toEqual([true, true, false]);
  });

  test('tells Releases apart in the grid', async () => {
    const all = await Promise.all(
      ['1', '1', '2'].map((a) => releaseOf({ variablesFrom: [SHARED] }, { shared: { a } })),
    );
    expect(all.map((one) => originOf(one) === originOf(all[0] as Release))).toEqual([true, true, false]);
  });

  test('is refused if all of them do not fit into a revision', async () => {
    const clusters = Array.from({ length: 40 }, (_, index) => `c${index}`);
    await expect(
      expanded({ content: { variablesFrom: [SHARED] } }, { shared: { a: 'x'.repeat(1e6) } }, clusters),
    ).rejects.toThrow('more than 32 MiB');
  });
});

describe.each([{}, { syncPolicy: { mode: 'Manual' } }])('A set whose Releases have %j', (policy) => {
  const modeOf = (release?: Release) => release?.spec.content?.variablesFrom?.[0]?.pinned?.['mode'] ?? 'live';

  async function running(first: string | undefined) {
    const set = { metadata: { name: 'kura', namespace: 'fleets', generation: 1 }, spec: { fleet: FLEET } };
    const synced: string[] = [];
    const world = new SetWorld(set as ReleaseSet, {
      crashes: (release) => modeOf(release) === 'bad' || release.spec.interval === '13m',
      onWrite: (before, { metadata }) =>
        before?.metadata.annotations?.[SYNC] !== metadata.annotations?.[SYNC] && synced.push(metadata.name),
      ...{ onDelete: () => undefined, onStatus: () => undefined },
    });
    /** Without a mode, nothing is pinned, as in format 7. */
    const edit = async (mode: string | undefined, more: object = {}) => {
      synced.length = 0;
      const spec = { ...policy, ...more, content: { variablesFrom: [SHARED] } };
      world.latest = await expanded(
        spec,
        mode === undefined ? undefined : mode === 'missing' ? {} : { shared: { mode } },
      );
      world.settle();
      world.run(5 * MINUTE);
      return [
        ...['staging', 'eu'].map((name) => modeOf(world.releases.get(name))),
        world.set.status?.applications?.[0]?.state,
      ].join(' ');
    };
    await edit(first);
    return { world, edit, synced };
  }

  test('keeps a bad edit in staging, and takes a revert at once', async () => {
    const { edit } = await running('1');
    expect([await edit('2'), await edit('bad'), await edit('2')]).toEqual([
      '2 2 Proven',
      'bad 2 Failed',
      '2 2 Proven',
    ]);
  });

  test('rolls out nothing while the ConfigMap is missing, and pins it when it is back', async () => {
    const { edit } = await running('1');
    const more = { interval: '5m' };
    expect([
      await edit('missing'),
      await edit('1'),
      await edit('missing', more),
      await edit('bad', more),
    ]).toEqual(['1 1 Waiting', '1 1 Proven', '1 1 Waiting', 'bad 1 Failed']);
  });

  test('pins for the first time without a sync, and can go back to that', async () => {
    const { world, edit, synced } = await running(undefined);
    expect([await edit('1'), synced]).toEqual(['1 1 Proven', []]);
    expect(await edit('bad')).toBe('bad 1 Failed');
    const { name: application = '', lastGood: version = '' } = world.set.status?.applications?.[0] ?? {};
    world.server?.act('SetVersion', { version, application, expedite: true });
    expect(await edit('bad')).toBe('1 1 Stopped');
  });

  test('does not take its first pins for a commit after a failure', async () => {
    const { edit, synced } = await running(undefined);
    await edit(undefined, { interval: '13m' });
    expect([await edit('1', { interval: '13m' }), [...synced]]).toEqual(['live live Failed', []]);
    expect(await edit('1')).toBe('1 1 Proven');
  });
});

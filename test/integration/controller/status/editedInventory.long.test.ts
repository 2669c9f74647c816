import { describe, expect, test } from 'vitest';
import type { ReleaseInventorySpec } from '../../../../api/inventory.ts';
import { ENTRIES_PER_SHARD } from '../../../../api/limits.ts';
import type { ApiObject } from '../../../controlplane/apiAccess.ts';
import { configMapYaml, releasesPath } from '../../../support/releases.ts';
import { documents, NAME, namesIn, useReleases } from '../fixture.ts';

const releases = useReleases();

const INVENTORIES = 'releaseinventories.core.convoy.kumodo.io';

function inventoriesPath(): string {
  return `/apis/core.convoy.kumodo.io/v1alpha1/namespaces/${releases.namespace}/releaseinventories`;
}

/** Deletes an object by force, as users do when a deletion hangs. */
async function removeWithoutFinalizer(path: string): Promise<void> {
  await releases.cluster.api.must('PATCH', path, { metadata: { finalizers: null } });
  const { status } = await releases.cluster.api.request('DELETE', path);
  expect([200, 404]).toContain(status);
}

describe('The inventory of a Release that is deleted without its finalizer', () => {
  test('is deleted, so that its namespace can be deleted', async () => {
    const release = await releases.create({ source: { inline: configMapYaml('web') } });
    await releases.ready('Applied');
    await releases.controller.kill();
    await removeWithoutFinalizer(`${releasesPath(releases.namespace)}/${NAME}`);
    await releases.startController();
    await releases.untilGone(INVENTORIES, `${release.metadata.uid ?? ''}-0`);
    expect(await releases.find('configmaps/web')).toBeDefined();
  });

  test('stays like one from a backup if it has no owner reference, and can be deleted', async () => {
    const release = await releases.create({ source: { inline: configMapYaml('web') } });
    await releases.ready('Applied');
    await releases.controller.kill();
    const path = `${releasesPath(releases.namespace)}/${NAME}`;
    const shard = `${release.metadata.uid ?? ''}-0`;
    // This is what the garbage collector does if it has already seen the inventory.
    await releases.cluster.api.must('PATCH', `${inventoriesPath()}/${shard}`, {
      metadata: { ownerReferences: null },
    });
    await removeWithoutFinalizer(path);
    await releases.startController();
    expect(await releases.listed()).toEqual(['web']);
    await releases.cluster.api.must('DELETE', `${inventoriesPath()}/${shard}`);
    await releases.untilGone(INVENTORIES, shard);
    expect(await releases.find('configmaps/web')).toBeDefined();
  });

  test('is deleted while a new Release of the same name keeps its own', async () => {
    await releases.create({ source: { inline: configMapYaml('web') } });
    const before = await releases.ready('Applied');
    // The inventory is deleted only because its owner is, as if a user had removed the finalizer.
    await releases.cluster.api.must(
      'DELETE',
      `${releasesPath(releases.namespace)}/${NAME}?propagationPolicy=Orphan`,
    );
    await releases.untilGone('releases.core.convoy.kumodo.io', NAME);
    await releases.create({ source: { inline: configMapYaml('web') } });
    const release = await releases.ready('Applied');
    expect(release.metadata.uid).not.toBe(before.metadata.uid);
    const shards = await releases.inventory();
    expect(shards.map(({ metadata }) => metadata.name)).toEqual([`${release.metadata.uid ?? ''}-0`]);
  });
});

test('A deleted inventory shard is written again, and the shards after it are still used', async () => {
  const names = Array.from({ length: ENTRIES_PER_SHARD + 1 }, (_, index) => `web-${index}`);
  const syncPolicy = { prune: { orphaned: true } };
  await releases.create({
    source: { inline: documents(...names.map((name) => configMapYaml(name))) },
    syncPolicy,
  });
  const { metadata } = await releases.ready('Applied');
  const uid = metadata.uid ?? '';
  const last = (await releases.inventory()).find((shard) => shard.metadata.name === `${uid}-1`);
  const [hidden = ''] = last === undefined ? [] : namesIn(last);
  await removeWithoutFinalizer(`${inventoriesPath()}/${uid}-0`);

  await releases.inline(configMapYaml('web-0'));
  await releases.ready('Applied');
  expect(await releases.find(`configmaps/${hidden}`)).toBeUndefined();
  expect(await releases.listed()).toEqual(['web-0']);
});

type Entry = Partial<ReleaseInventorySpec['entries'][number]>;
type Edit = (entries: Entry[]) => Entry[];

const PRUNE = { syncPolicy: { prune: { orphaned: true } } };
const entriesOf = ({ spec }: ApiObject): Entry[] => (spec as { entries: Entry[] }).entries;

/** The first shard of the Release, which has all of its objects. */
async function shardOf(name = NAME): Promise<string> {
  return `${(await releases.get(name)).metadata.uid ?? ''}-0`;
}

async function readEntries(): Promise<Entry[]> {
  return entriesOf(await releases.cluster.api.must('GET', `${inventoriesPath()}/${await shardOf()}`));
}

/** Edits the inventory of the Release, like `kubectl edit`. */
async function edit(change: Edit): Promise<void> {
  const path = `${inventoriesPath()}/${await shardOf()}?fieldManager=kubectl-edit`;
  await releases.cluster.api.must('PATCH', path, { spec: { entries: change(await readEntries()) } });
}

/** Waits until the inventory of the Release has these entries. */
async function listed(entries: Entry[]): Promise<void> {
  const wanted = JSON.stringify(entries);
  await releases.cluster.api.waitForNamed(
    inventoriesPath(),
    await shardOf(),
    (shard) => JSON.stringify(entriesOf(shard)) === wanted,
  );
}

describe('An inventory that a user edits', () => {
  const BOTH = documents(configMapYaml('settings'), configMapYaml('web'));

  test.each<[string, Edit]>([
    ['an entry is removed', (entries) => entries.slice(1)],
    ['all entries are removed', () => []],
    ['a UID is changed', ([first, ...rest]) => [{ ...first, uid: 'none' }, ...rest]],
    ['a wave is changed', ([first, ...rest]) => [{ ...first, wave: 7 }, ...rest]],
    ['an entry is marked as purged', ([first, ...rest]) => [{ ...first, purged: true }, ...rest]],
    ['an entry is added', (entries) => [...entries, { ...entries[0], name: 'foreign', uid: 'none' }]],
  ])('is restored at once if %s', async (_, change) => {
    await releases.create({ source: { inline: BOTH } });
    await releases.ready('Applied');
    const [before, web] = [await readEntries(), await releases.find('configmaps/web')];
    await edit(change);
    await listed(before);
    expect(await releases.find('configmaps/web')).toEqual(web);
  });

  test('is restored at once if a shard is deleted', async () => {
    await releases.create({ source: { inline: BOTH } });
    await releases.ready('Applied');
    const before = await readEntries();
    await removeWithoutFinalizer(`${inventoriesPath()}/${await shardOf()}`);
    await listed(before);
  });
});

describe('An entry that a user adds to an inventory', () => {
  const FOREIGN = ['plain', 'copied', 'theirs'];

  /** Objects that Convoy did not apply for this Release, but that look as if it had. */
  async function createForeign(): Promise<(ApiObject | undefined)[]> {
    const labels = {
      'convoy.kumodo.io/release': NAME,
      'convoy.kumodo.io/release-namespace': releases.namespace,
    };
    await releases.createConfigMap('plain', { data: { by: 'hand' } });
    await releases.createConfigMap('copied', { data: { by: 'hand' } }, labels);
    await releases.create({ source: { inline: configMapYaml('theirs') } }, { name: 'other' });
    await releases.ready('Applied', 'other');
    return await readForeign();
  }

  async function readForeign(): Promise<(ApiObject | undefined)[]> {
    return await Promise.all(FOREIGN.map((name) => releases.find(`configmaps/${name}`)));
  }

  const forge =
    (objects: (ApiObject | undefined)[], withUid: boolean): Edit =>
    (entries) => [
      ...entries,
      ...objects.map((object, index) => {
        const { uid, ...entry } = { ...entries[0], name: FOREIGN[index] ?? '' };
        return withUid ? { ...entry, uid: object?.metadata.uid ?? uid ?? '' } : entry;
      }),
    ];

  const CASES = [
    ['with its UID', true],
    ['without a UID', false],
  ] as const;

  test.each(CASES)(
    '%s does not make a prune delete objects that Convoy did not apply for the Release',
    async (_, withUid) => {
      const foreign = await createForeign();
      await releases.create({ source: { inline: configMapYaml('web') }, ...PRUNE });
      await releases.ready('Applied');
      const own = await readEntries();
      await edit(forge(foreign, withUid));
      await listed(own);
      expect(await readForeign()).toEqual(foreign);
    },
  );

  test.each(CASES)(
    '%s does not make a deletion delete objects that Convoy did not apply for the Release',
    async (_, withUid) => {
      const foreign = await createForeign();
      await releases.create({ source: { inline: configMapYaml('web') } });
      await releases.ready('Applied');
      await releases.suspend();
      await edit(forge(foreign, withUid));
      await releases.deleteAndWait();
      expect(await readForeign()).toEqual(foreign);
      expect(await releases.find('configmaps/web')).toBeUndefined();
    },
  );

  test('does not block the deletion of the Release if its object cannot exist', async () => {
    await releases.create({ source: { inline: configMapYaml('web') } });
    await releases.ready('Applied');
    await releases.suspend();
    const system = await releases.findAt('/api/v1/namespaces/kube-system');
    await edit(([web, ...rest]) => [
      { ...web },
      ...rest,
      { ...web, kind: 'Nonsense' },
      { ...web, group: 'nobody.example.org', kind: 'Nonsense' },
      { ...web, namespace: '' },
      { ...web, namespace: 'nowhere-to-be-found' },
      { ...web, name: '..' },
      { ...web, name: '../../secrets/web' },
      { ...web, kind: 'Namespace', name: releases.namespace },
      { ...web, kind: 'Namespace', namespace: '', name: 'kube-system', uid: system?.metadata.uid ?? '' },
    ]);
    await releases.deleteAndWait();
    expect(await releases.inventory()).toEqual([]);
    expect(await releases.find('configmaps/web')).toBeUndefined();
    const after = await releases.findAt('/api/v1/namespaces/kube-system');
    expect(after?.metadata['deletionTimestamp']).toBeUndefined();
  });
});

test('An object with a wrong UID in the inventory is deleted with its Release because of its labels', async () => {
  await releases.create({ source: { inline: configMapYaml('web') } });
  await releases.ready('Applied');
  await releases.suspend();
  await edit((entries) => entries.map((entry) => ({ ...entry, uid: 'none' })));
  await releases.deleteAndWait();
  expect(await releases.find('configmaps/web')).toBeUndefined();
});

test('An object whose labels were removed is deleted with its Release because of its UID', async () => {
  await releases.create({ source: { inline: configMapYaml('web') } });
  await releases.ready('Applied');
  await releases.suspend();
  await releases.patchConfigMap('web', { metadata: { labels: null } });
  await releases.deleteAndWait();
  expect(await releases.find('configmaps/web')).toBeUndefined();
});

describe('A suspended Release whose inventory was deleted', () => {
  test('deletes only its own objects when it is deleted', async () => {
    await releases.create({
      source: { inline: documents(configMapYaml('web'), configMapYaml('left')) },
      syncPolicy: { prune: { orphaned: false } },
    });
    await releases.ready('Applied');
    // Without prune, the object is kept, and so are its labels.
    await releases.inline(documents(configMapYaml('web'), configMapYaml('other')));
    await releases.ready('Applied');
    await releases.suspend();
    await releases.cluster.api.must('DELETE', `/api/v1/namespaces/${releases.namespace}/configmaps/other`);
    await releases.createConfigMap('other', { data: { by: 'hand' } });
    await removeWithoutFinalizer(`${inventoriesPath()}/${await shardOf()}`);
    await releases.deleteAndWait();
    expect(await releases.find('configmaps/web')).toBeUndefined();
    expect(await releases.find('configmaps/left')).toBeDefined();
    expect(await releases.dataOf('other')).toEqual({ by: 'hand' });
    expect(await releases.inventory()).toEqual([]);
  });

  test('reports how to find the remaining objects if its stored render is lost as well', async () => {
    await releases.create({ source: { inline: configMapYaml('web') } });
    await releases.ready('Applied');
    await releases.suspend();
    await removeWithoutFinalizer(`${inventoriesPath()}/${await shardOf()}`);
    const secrets = `/api/v1/namespaces/${releases.namespace}/secrets`;
    const list = await releases.cluster.api.must('GET', secrets);
    for (const { metadata } of list['items'] as ApiObject[])
      await removeWithoutFinalizer(`${secrets}/${metadata.name}`);
    // The controller still has the render in its memory.
    await releases.restartController();
    await releases.deleteAndWait();
    await releases.event('Warning', 'LeftBehind', `convoy.kumodo.io/release=${NAME}`);
    expect(await releases.find('configmaps/web')).toBeDefined();
  });
});

import { describe, expect, test } from 'vitest';
import type { ApiObject } from '../../../controlplane/apiAccess.ts';
import { configMapYaml, readyMessage } from '../../../support/releases.ts';
import { condition, documents, useReleases } from '../fixture.ts';
import { boatCrdYaml, boatYaml, namespaceYaml } from '../objects.ts';

const releases = useReleases();

const PRUNE = { prune: { orphaned: true } };
const KEEP = configMapYaml('keep');
const OLD = configMapYaml('old');

/** Creates a Release with `keep` and `old`, with prune. */
async function withOld(old = OLD): Promise<ApiObject | undefined> {
  await releases.create({ source: { inline: documents(KEEP, old) }, syncPolicy: PRUNE });
  await releases.ready('Applied');
  return await releases.find('configmaps/old');
}

/** Removes `old` from the source. */
async function withoutOld(): Promise<void> {
  await releases.inline(KEEP);
  await releases.ready('Applied');
  expect(await releases.listed()).toEqual(['keep']);
}

describe('An object that is removed from the source', () => {
  test('is kept, and shows in Pruned, if pruning is off', async () => {
    await releases.create({
      source: { inline: documents(KEEP, OLD) },
      syncPolicy: { prune: { orphaned: false } },
    });
    await releases.ready('Applied');
    expect(await releases.listed()).toEqual(['keep', 'old']);
    const old = await releases.find('configmaps/old');
    await releases.inline(KEEP);
    await releases.untilPruneWaits('ConfigMap old');
    expect(await releases.find('configmaps/old')).toEqual(old);
  });

  test('is deleted with prune.orphaned', async () => {
    expect(await withOld()).toBeDefined();
    await withoutOld();
    expect(await releases.find('configmaps/old')).toBeUndefined();
  });

  test('is kept if it has the annotation prune: disabled', async () => {
    const old = await withOld(configMapYaml('old, annotations: {convoy.kumodo.io/prune: disabled}'));
    await withoutOld();
    expect(await releases.find('configmaps/old')).toEqual(old);
    await releases.event('Warning', 'LeftBehind', 'ConfigMap old');
  });

  test('is kept if another user created it again', async () => {
    const old = await withOld();
    await releases.suspend();
    await releases.cluster.api.must('DELETE', `/api/v1/namespaces/${releases.namespace}/configmaps/old`);
    await releases.createConfigMap('old', { data: { by: 'somebody else' } });
    await releases.patch({ spec: { suspend: false, source: { inline: KEEP } } });
    await releases.ready('Applied');
    expect(await releases.listed()).toEqual(['keep']);
    const live = await releases.find('configmaps/old');
    expect(live?.['data']).toEqual({ by: 'somebody else' });
    expect(live?.metadata.uid).not.toBe(old?.metadata.uid);
    await releases.event('Warning', 'LeftBehind', 'created again by another client');
  });

  test('is kept if its labels name another Release', async () => {
    await withOld();
    await releases.suspend();
    await releases.patchConfigMap('old', { metadata: { labels: { 'convoy.kumodo.io/release': 'other' } } });
    await releases.patch({ spec: { suspend: false, source: { inline: KEEP } } });
    await releases.ready('Applied');
    expect(await releases.listed()).toEqual(['keep']);
    expect(await releases.find('configmaps/old')).toBeDefined();
    await releases.event('Warning', 'LeftBehind', 'its labels name another Release');
  });

  test('is ignored if it is already deleted', async () => {
    await withOld();
    await releases.cluster.api.must('DELETE', `/api/v1/namespaces/${releases.namespace}/configmaps/old`);
    await withoutOld();
  });

  test('is deleted only after the new render is applied', async () => {
    const group = `${releases.namespace}.convoy.kumodo.io`;
    await withOld();
    // The CRD is in the same render, so the dry run cannot check this.
    const bad = documents(KEEP, boatCrdYaml(group), boatYaml(group, 'titanic', '{masts: three}'));
    await releases.inline(bad);
    const failed = await releases.ready('ApplyFailed');
    expect(readyMessage(failed)).toContain(`${group}/Boat titanic in ${releases.namespace}`);
    expect(readyMessage(failed)).toContain('spec.masts');
    expect(condition(failed, 'Applied')).toMatchObject({ status: 'False', reason: 'ApplyFailed' });
    expect(failed.status?.lastAttempted?.failure?.stage).toBe('Apply');
    expect(await releases.find('configmaps/old')).toBeDefined();
    expect(await releases.listed()).toContain('old');

    await releases.inline(bad.replace('three', '3'));
    await releases.ready('Applied');
    expect(await releases.find('configmaps/old')).toBeUndefined();
    expect((await releases.listed()).sort()).toEqual([`boats.${group}`, 'keep', 'titanic']);
  });
});

describe('A Namespace that is removed from the source', () => {
  const content = (namespace: string, annotations = ''): string =>
    configMapYaml(`web, namespace: ${namespace}${annotations}`);

  test('is kept while the source has objects in it, and deleted after them', async () => {
    const name = `${releases.namespace}-own`;
    const source = { inline: documents(namespaceYaml(name), content(name)) };
    await releases.create({ source, syncPolicy: PRUNE });
    await releases.ready('Applied');
    await releases.inline(content(name));
    await releases.ready('Applied');
    const live = await releases.findAt(`/api/v1/namespaces/${name}`);
    expect(live?.metadata).not.toHaveProperty('deletionTimestamp');
    expect((await releases.listed()).sort()).toEqual([name, 'web']);
    await releases.inline(KEEP);
    await releases.ready('Applied');
    expect(await releases.findAt(`/api/v1/namespaces/${name}`)).toBeUndefined();
    expect(await releases.listed()).toEqual(['keep']);
  });

  test('is kept if an object in it has the annotation prune: disabled', async () => {
    const name = `${releases.namespace}-kept`;
    const kept = content(name, ', annotations: {convoy.kumodo.io/prune: disabled}');
    await releases.create({ source: { inline: documents(namespaceYaml(name), kept) }, syncPolicy: PRUNE });
    await releases.ready('Applied');
    await releases.inline(KEEP);
    await releases.ready('Applied');
    expect(await releases.findAt(`/api/v1/namespaces/${name}/configmaps/web`)).toBeDefined();
    const live = await releases.findAt(`/api/v1/namespaces/${name}`);
    expect(live?.metadata).not.toHaveProperty('deletionTimestamp');
    await releases.event('Warning', 'LeftBehind', `Namespace ${name}`);
    expect(await releases.listed()).toEqual(['keep']);
    await releases.cluster.api.must('DELETE', `/api/v1/namespaces/${name}`);
  });

  test('is kept if an object with prune: disabled was removed from the source earlier', async () => {
    const name = `${releases.namespace}-kept`;
    const kept = content(name, ', annotations: {convoy.kumodo.io/prune: disabled}');
    const source = { inline: documents(namespaceYaml(name), kept, KEEP) };
    await releases.create({ source, syncPolicy: PRUNE });
    await releases.ready('Applied');
    await releases.inline(documents(namespaceYaml(name), KEEP));
    await releases.ready('Applied');
    expect((await releases.listed()).sort()).toEqual(['keep', name].sort());
    await releases.inline(KEEP);
    await releases.ready('Applied');
    expect(await releases.findAt(`/api/v1/namespaces/${name}/configmaps/web`)).toBeDefined();
    const live = await releases.findAt(`/api/v1/namespaces/${name}`);
    expect(live?.metadata).not.toHaveProperty('deletionTimestamp');
    await releases.event('Warning', 'LeftBehind', `ConfigMap web in ${name} in it says`);
    expect(await releases.listed()).toEqual(['keep']);
    await releases.cluster.api.must('DELETE', `/api/v1/namespaces/${name}`);
  });
});

import { describe, expect, test } from 'vitest';
import { FINALIZER } from '../../../../api/annotations.ts';
import { configMapYaml, readyMessage, releasesPath } from '../../../support/releases.ts';
import { condition, documents, NAME, useReleases } from '../fixture.ts';
import { boatCrdYaml, boatYaml, namespaceYaml } from '../objects.ts';
import { LONG_ONLY } from '../../../support/size.ts';

const releases = useReleases();

const HOLD = 'test.convoy.kumodo.io/hold';
const HELD = configMapYaml(`held, finalizers: [${HOLD}]`);

/** Waits until the Release is deleted, and expects that nothing of it is left. */
async function expectGone(): Promise<void> {
  await releases.untilGone('release', NAME);
  expect(await releases.inventory()).toEqual([]);
}

async function deleteRelease(propagationPolicy = 'Background'): Promise<void> {
  const path = `${releasesPath(releases.namespace)}/${NAME}`;
  await releases.cluster.api.must('DELETE', path, { propagationPolicy });
}

const removeFinalizer = (): Promise<void> =>
  releases.patchConfigMap('held', { metadata: { finalizers: null } });

describe('A deleted Release', () => {
  test('deletes its objects and its inventory', async () => {
    const group = `${releases.namespace}.convoy.kumodo.io`;
    const own = `${releases.namespace}-own`;
    const inline = documents(
      namespaceYaml(own),
      configMapYaml(`inside, namespace: ${own}`),
      boatCrdYaml(group),
      boatYaml(group, 'titanic'),
      configMapYaml('web'),
    );
    await releases.create({ source: { inline } });
    const release = await releases.ready('Applied');
    expect(release.metadata.finalizers).toEqual([FINALIZER]);
    expect(await releases.inventory()).toHaveLength(1);
    await deleteRelease();
    await expectGone();
    for (const path of [
      `/api/v1/namespaces/${own}`,
      `/apis/apiextensions.k8s.io/v1/customresourcedefinitions/boats.${group}`,
      `/api/v1/namespaces/${releases.namespace}/configmaps/web`,
    ])
      expect(await releases.findAt(path)).toBeUndefined();
  });

  test.each(['Background', 'Foreground'])(
    'with propagationPolicy %s waits for objects that block it, then leaves nothing behind',
    async (policy) => {
      await releases.create({ source: { inline: documents(HELD, configMapYaml('web')) } });
      await releases.ready('Applied');
      await deleteRelease(policy);
      const blocked = await releases.ready('Deleting');
      const message = `ConfigMap held in ${releases.namespace} is being deleted: held by its finalizers ${HOLD}`;
      expect(readyMessage(blocked)).toBe(message);
      expect(condition(blocked, 'Applied')).toMatchObject({ status: 'False', reason: 'Deleting', message });
      expect(await releases.inventory()).toHaveLength(1);
      await releases.event('Warning', 'Deleting', HOLD);

      await removeFinalizer();
      // An event triggers this: the next regular reconcile is ten minutes later.
      await expectGone();
      expect(await releases.find('configmaps/web')).toBeUndefined();
    },
  );

  test('deletes its objects even if it is suspended', async () => {
    await releases.create({ source: { inline: configMapYaml('web') } });
    await releases.ready('Applied');
    await releases.suspend();
    await deleteRelease();
    await expectGone();
    expect(await releases.find('configmaps/web')).toBeUndefined();
  });

  test('deletes its objects even if its source is invalid', async () => {
    await releases.create({ source: { inline: configMapYaml('web') } });
    await releases.ready('Applied');
    await releases.inline('kind: [');
    await releases.ready('RenderFailed');
    await deleteRelease();
    await expectGone();
    expect(await releases.find('configmaps/web')).toBeUndefined();
  });

  test('is removed at once if it never applied anything', async () => {
    await releases.create({ source: { configMap: { name: 'absent' } } });
    await releases.ready('SourceFailed');
    await deleteRelease();
    await expectGone();
  });

  test('keeps a CRD that has instances of another user, and reports this', async () => {
    const group = `${releases.namespace}.convoy.kumodo.io`;
    const boats = `/apis/${group}/v1/namespaces/${releases.namespace}/boats`;
    await releases.create({ source: { inline: documents(boatCrdYaml(group), boatYaml(group, 'own')) } });
    await releases.ready('Applied');
    await releases.cluster.api.must('POST', boats, {
      apiVersion: `${group}/v1`,
      kind: 'Boat',
      metadata: { name: 'foreign' },
    });
    await deleteRelease();
    await expectGone();
    expect(await releases.findAt(`${boats}/own`)).toBeUndefined();
    expect(await releases.findAt(`${boats}/foreign`)).toBeDefined();
    await releases.event('Warning', 'LeftBehind', `boats.${group} is left behind: 1 instance of it`);
    await releases.cluster.kubectl('delete', 'crd', `boats.${group}`);
  });

  test('keeps objects with the annotation prune: disabled, and their Namespace', async () => {
    const own = `${releases.namespace}-own`;
    const kept = configMapYaml(`kept, namespace: ${own}, annotations: {convoy.kumodo.io/prune: disabled}`);
    const inline = documents(namespaceYaml(own), kept, configMapYaml(`held, finalizers: [${HOLD}]`));
    await releases.create({ source: { inline } });
    await releases.ready('Applied');
    await deleteRelease();
    await releases.ready('Deleting');
    await removeFinalizer();
    await expectGone();
    expect(await releases.findAt(`/api/v1/namespaces/${own}/configmaps/kept`)).toBeDefined();
    const live = await releases.findAt(`/api/v1/namespaces/${own}`);
    expect(live?.metadata['deletionTimestamp']).toBeUndefined();
    await releases.cluster.api.must('DELETE', `/api/v1/namespaces/${own}`);
  });

  test('keeps the Namespace of an object with prune: disabled that left the source earlier', async () => {
    const own = `${releases.namespace}-own`;
    const kept = configMapYaml(`kept, namespace: ${own}, annotations: {convoy.kumodo.io/prune: disabled}`);
    await releases.create({ source: { inline: documents(namespaceYaml(own), kept) } });
    await releases.ready('Applied');
    await releases.inline(namespaceYaml(own));
    await releases.ready('Applied');
    await deleteRelease();
    await expectGone();
    expect(await releases.findAt(`/api/v1/namespaces/${own}/configmaps/kept`)).toBeDefined();
    const live = await releases.findAt(`/api/v1/namespaces/${own}`);
    expect(live?.metadata['deletionTimestamp']).toBeUndefined();
    await releases.event('Warning', 'LeftBehind', `ConfigMap kept in ${own} in it says`);
    await releases.cluster.api.must('DELETE', `/api/v1/namespaces/${own}`);
  });

  test(
    'keeps a CRD that it reported as left behind, even if the instances are deleted before the Release is',
    LONG_ONLY,
    async () => {
      const group = `${releases.namespace}.convoy.kumodo.io`;
      const own = `${releases.namespace}-own`;
      const boats = `/apis/${group}/v1/namespaces/${own}/boats`;
      const crd = `/apis/apiextensions.k8s.io/v1/customresourcedefinitions/boats.${group}`;
      await releases.create({ source: { inline: documents(namespaceYaml(own), boatCrdYaml(group)) } });
      await releases.ready('Applied');
      await releases.cluster.api.must('POST', boats, {
        apiVersion: `${group}/v1`,
        kind: 'Boat',
        metadata: { name: 'foreign' },
      });
      const holders = `/api/v1/namespaces/${own}/configmaps`;
      await releases.cluster.api.must('POST', holders, { metadata: { name: 'held', finalizers: [HOLD] } });
      await deleteRelease();
      await releases.event('Warning', 'LeftBehind', `boats.${group} is left behind: 1 instance of it`);
      await releases.ready('Deleting');
      await releases.cluster.api.waitForGone(boats, 'foreign');
      await releases.cluster.api.must('PATCH', `${holders}/held`, { metadata: { finalizers: null } });
      await expectGone();
      expect((await releases.findAt(crd))?.metadata['deletionTimestamp']).toBeUndefined();
      expect(await releases.findAt(crd)).toBeDefined();
      await releases.cluster.kubectl('delete', 'crd', `boats.${group}`);
    },
  );

  test('does not block the deletion of its own namespace', async () => {
    const own = `${releases.namespace}-home`;
    await releases.cluster.api.must('POST', '/api/v1/namespaces', { metadata: { name: own } });
    const spec = { source: { inline: configMapYaml('web') }, targetNamespace: releases.namespace };
    await releases.cluster.api.must('POST', releasesPath(own), {
      apiVersion: 'core.convoy.kumodo.io/v1alpha1',
      kind: 'Release',
      metadata: { name: NAME },
      spec,
    });
    await releases.cluster.api.waitForNamed(
      `/api/v1/namespaces/${releases.namespace}/configmaps`,
      'web',
      () => true,
    );
    await releases.cluster.kubectl('delete', 'namespace', own);
    expect(await releases.find('configmaps/web')).toBeUndefined();
  });
});

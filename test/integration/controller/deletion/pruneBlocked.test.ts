import { describe, expect, test } from 'vitest';
import { configMapYaml, readyMessage } from '../../../support/releases.ts';
import { condition, documents, useReleases } from '../fixture.ts';
import { boatCrdYaml, boatYaml } from '../objects.ts';
import { LONG_ONLY } from '../../../support/size.ts';

const releases = useReleases();

const PRUNE = { prune: { orphaned: true } };
const KEEP = configMapYaml('keep');
const HOLD = 'test.convoy.kumodo.io/hold';

describe('A prune', () => {
  test('that a finalizer blocks names the finalizer, keeps the object in the inventory, and ends as soon as it is removed', async () => {
    await releases.create({ source: { inline: documents(KEEP, configMapYaml('old')) }, syncPolicy: PRUNE });
    await releases.ready('Applied');
    await releases.patchConfigMap('old', { metadata: { finalizers: [HOLD] } });
    await releases.inline(KEEP);
    const blocked = await releases.ready('PruneFailed');
    expect(readyMessage(blocked)).toBe(
      `ConfigMap old in ${releases.namespace} is being deleted: held by its finalizers ${HOLD}`,
    );
    expect(condition(blocked, 'Applied')).toMatchObject({ status: 'True', reason: 'Applied' });
    expect(blocked.status?.lastAttempted?.failure?.stage).toBe('Prune');
    expect(blocked.status?.lastSuccessful?.renderRef).toBe(blocked.status?.lastAttempted?.renderRef);
    expect(await releases.listed()).toEqual(['keep', 'old']);
    await releases.event('Warning', 'PruneFailed', HOLD);

    await releases.patchConfigMap('old', { metadata: { finalizers: null } });
    await releases.ready('Applied');
    expect(await releases.listed()).toEqual(['keep']);
  });

  test('that is blocked does not delay a new render', LONG_ONLY, async () => {
    await releases.create({ source: { inline: documents(KEEP, configMapYaml('old')) }, syncPolicy: PRUNE });
    await releases.ready('Applied');
    await releases.patchConfigMap('old', { metadata: { finalizers: [HOLD] } });
    await releases.inline(KEEP);
    await releases.ready('PruneFailed');
    await releases.inline(documents(KEEP, configMapYaml('new')));
    await releases.cluster.api.waitForNamed(
      `/api/v1/namespaces/${releases.namespace}/configmaps`,
      'new',
      () => true,
    );
    await releases.patchConfigMap('old', { metadata: { finalizers: null } });
    await releases.ready('Applied');
  });

  test('that has failed in manual mode is not forgotten over a suspension', LONG_ONLY, async () => {
    await releases.create({ source: { inline: documents(KEEP, configMapYaml('old')) }, syncPolicy: PRUNE });
    await releases.ready('Applied');
    await releases.patchConfigMap('old', { metadata: { finalizers: [HOLD] } });
    await releases.inline(KEEP);
    await releases.ready('PruneFailed');
    await releases.suspend();

    const { metadata } = await releases.patch({ spec: { suspend: null, syncPolicy: { mode: 'Manual' } } });

    const resumed = await releases.until(({ status }) => status?.observedGeneration === metadata.generation);
    expect(condition(resumed, 'Ready')).toMatchObject({ status: 'False', reason: 'WaitingForSync' });
    expect(readyMessage(resumed)).toContain(`not pruned yet: ConfigMap old in ${releases.namespace}`);
    await releases.patchConfigMap('old', { metadata: { finalizers: null } });
    await releases.sync();
    await releases.ready('Applied');
  });

  test('keeps a CRD that has instances of another user, lists them, and ends as soon as they are deleted', async () => {
    const group = `${releases.namespace}.convoy.kumodo.io`;
    const boats = `/apis/${group}/v1/namespaces/${releases.namespace}/boats`;
    const crd = `/apis/apiextensions.k8s.io/v1/customresourcedefinitions/boats.${group}`;
    const inline = documents(KEEP, boatCrdYaml(group), boatYaml(group, 'own'));
    await releases.create({ source: { inline }, syncPolicy: PRUNE });
    await releases.ready('Applied');
    await releases.cluster.api.must('POST', boats, {
      apiVersion: `${group}/v1`,
      kind: 'Boat',
      metadata: { name: 'foreign' },
    });

    await releases.inline(KEEP);
    const blocked = await releases.ready('PruneFailed');
    expect(readyMessage(blocked)).toContain(
      `CustomResourceDefinition boats.${group} is kept: 1 instance of it would go with it`,
    );
    expect(readyMessage(blocked)).toContain(`${group}/Boat foreign in ${releases.namespace}`);
    expect(condition(blocked, 'Applied')).toMatchObject({ status: 'True' });
    expect(await releases.findAt(`${boats}/foreign`)).toBeDefined();
    expect(await releases.findAt(`${boats}/own`)).toBeUndefined();
    expect((await releases.findAt(crd))?.metadata).not.toHaveProperty('deletionTimestamp');
    expect((await releases.listed()).sort()).toEqual([`boats.${group}`, 'keep']);

    await releases.cluster.api.must('DELETE', `${boats}/foreign`);
    await releases.ready('Applied');
    expect(await releases.findAt(crd)).toBeUndefined();
    expect(await releases.listed()).toEqual(['keep']);
  });

  test('of a CRD waits while the source contains instances of it', async () => {
    const group = `${releases.namespace}.convoy.kumodo.io`;
    const own = boatYaml(group, 'own');
    await releases.create({ source: { inline: documents(boatCrdYaml(group), own) }, syncPolicy: PRUNE });
    await releases.ready('Applied');
    await releases.inline(own);
    const blocked = await releases.ready('PruneFailed');
    expect(readyMessage(blocked)).toContain(`${group}/Boat own in ${releases.namespace}`);
    expect(
      await releases.findAt(`/apis/${group}/v1/namespaces/${releases.namespace}/boats/own`),
    ).toBeDefined();
    await releases.inline(KEEP);
    await releases.ready('Applied');
    expect(await releases.listed()).toEqual(['keep']);
  });
});

import { expect, test } from 'vitest';
import { FINALIZER } from '../../../../api/annotations.ts';
import { FORMAT } from '../../../../api/format.ts';
import { configMapYaml } from '../../../support/releases.ts';
import { documents, NAME, namesIn, useReleases } from '../fixture.ts';
import { boatCrdYaml, boatYaml } from '../objects.ts';

const releases = useReleases();

const configMaps = (from: number, to: number): string =>
  documents(...Array.from({ length: to - from }, (_, index) => configMapYaml(`web-${from + index}`)));

test('The inventory lists each object with its UID, wave, stage and render', async () => {
  const group = `${releases.namespace}.convoy.kumodo.io`;
  const inline = documents(
    boatCrdYaml(group),
    boatYaml(group, 'titanic, annotations: {convoy.kumodo.io/sync-wave: "2"}'),
    configMapYaml('web, annotations: {convoy.kumodo.io/delete-order: "-3"}'),
  );
  await releases.create({ source: { inline } });
  const { metadata, status } = await releases.ready('Applied');
  const renderRef = status?.lastSuccessful?.renderRef;
  const [shard, ...others] = await releases.inventory();
  expect(others).toEqual([]);
  expect(shard?.metadata).toMatchObject({
    name: `${metadata.uid ?? ''}-0`,
    finalizers: [FINALIZER],
    labels: { 'convoy.kumodo.io/release': NAME, 'convoy.kumodo.io/release-namespace': releases.namespace },
    ownerReferences: [{ kind: 'Release', name: NAME, uid: metadata.uid, controller: true }],
  });
  const web = await releases.find('configmaps/web');
  const titanic = await releases.find('boats/titanic', `/apis/${group}/v1`);
  expect(shard?.['spec']).toEqual({
    format: FORMAT,
    checkpoint: expect.stringContaining(String(renderRef)) as string,
    entries: [
      expect.objectContaining({ name: `boats.${group}`, namespace: '', wave: 0, stage: 'Types', renderRef }),
      expect.objectContaining({
        group,
        name: 'titanic',
        uid: titanic?.metadata.uid,
        wave: 2,
        stage: 'Instances',
      }),
      {
        group: '',
        version: 'v1',
        kind: 'ConfigMap',
        namespace: releases.namespace,
        name: 'web',
        uid: web?.metadata.uid,
        wave: 0,
        stage: 'Regular',
        deleteOrder: -3,
        renderRef,
        health: { state: 'Healthy', message: 'exists', since: expect.any(String) as string, renderRef },
      },
    ],
  });
});

test('The inventory lists objects that were applied before a failure, and they are deleted with the Release', async () => {
  const group = `${releases.namespace}.convoy.kumodo.io`;
  const bad = boatYaml(group, 'bad, annotations: {convoy.kumodo.io/sync-wave: "1"}', '{masts: three}');
  await releases.create({ source: { inline: documents(configMapYaml('web'), boatCrdYaml(group), bad) } });
  const failed = await releases.ready('ApplyFailed');
  expect(failed.status?.waves).toMatchObject([{ number: 0, resources: 2, applied: true }]);
  expect(failed.status?.attempt?.waves).toMatchObject([{ number: 1, resources: 1, applied: 0 }]);
  const names = (await releases.listed()).sort();
  expect(names).toEqual(['bad', `boats.${group}`, 'web']);
  await releases.deleteAndWait();
  expect(await releases.find('configmaps/web')).toBeUndefined();
  expect(
    await releases.findAt(`/apis/apiextensions.k8s.io/v1/customresourcedefinitions/boats.${group}`),
  ).toBeUndefined();
});

test('An inventory of 1,001 objects has three shards, and shrinks when objects are pruned', async () => {
  const started = performance.now();
  await releases.create({
    source: { inline: configMaps(0, 1001) },
    syncPolicy: { prune: { orphaned: true } },
  });
  const applied = await releases.ready('Applied');
  console.log(`1,001 ConfigMaps are applied after ${(performance.now() - started).toFixed(0)} ms`);
  expect(applied.status?.inventory).toEqual({ entries: 1001, shards: 3 });
  const shards = await releases.inventory();
  // The first one is written for each new render.
  expect(shards.map((shard) => namesIn(shard).length)).toEqual([1, 500, 500]);
  expect(new Set(shards.flatMap(namesIn)).size).toBe(1001);

  await releases.inline(configMaps(0, 1));
  const pruned = await releases.ready('Applied');
  expect(pruned.status?.inventory?.entries).toBe(1);
  expect(await releases.listed()).toEqual(['web-0']);
  expect(pruned.status?.inventory?.shards).toBe((await releases.inventory()).length);

  await releases.inline(configMaps(0, 20));
  expect((await releases.ready('Applied')).status?.inventory?.entries).toBe(20);
  expect(await releases.listed()).toHaveLength(20);
});

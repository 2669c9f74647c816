// Each drawn commit deals the same objects to three Releases that wait for each other. No claim may be lost, and no Release stuck.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { RELEASE_LABEL } from '../../../../api/annotations.ts';
import type { KubeObject } from '../../../../api/object.ts';
import { repeats, SEED } from '../../../support/size.ts';
import { sampleUnbiased } from '../../../support/unbiased.ts';
import { sourceOf } from '../../../support/wavedObjects.ts';
import { condition, useReleases } from '../fixture.ts';
import { hook } from '../hookObjects.ts';

const releases = useReleases();

const NAMES = ['a', 'b', 'c'];
const CLAIM = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
const OBJECTS = [
  ...['one', 'two', 'three'].map((name) => ({
    kind: 'PersistentVolumeClaim',
    metadata: { name, annotations: { 'convoy.kumodo.io/health': 'ignore' } },
    spec: CLAIM,
  })),
  { kind: 'ConfigMap', metadata: { name: 'settings' } },
].map((object) => ({ apiVersion: 'v1', ...object }));

const ORDERS = {
  none: () => ({}),
  dependencies: (index: number) => (index === 0 ? {} : { dependsOn: [{ name: NAMES[index - 1] ?? '' }] }),
  waves: (wave: number) => ({ waveStrategy: { wave } }),
};

/** @param owners a letter for each object */
function filesOf(owners: string) {
  const fileOf = (name: string) =>
    sourceOf(
      { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data: { owners } },
      ...OBJECTS.filter((_, index) => owners[index] === name),
    );
  return { data: Object.fromEntries(NAMES.map((name) => [`${name}.yaml`, fileOf(name)])) };
}

const live = () =>
  Promise.all(OBJECTS.map(({ kind, metadata }) => releases.find(`${kind.toLowerCase()}s/${metadata.name}`)));

/** @returns the UIDs of the objects */
async function settled(owners: string) {
  const stateOf = async (name: string) => [
    condition(await releases.get(name), 'Ready')?.reason,
    await releases.dataOf(name),
  ];
  await expect.poll(() => Promise.all(NAMES.map(stateOf))).toEqual(NAMES.map(() => ['Applied', { owners }]));
  const objects = await live();
  expect(objects.map((one) => (one as KubeObject).metadata.labels?.[RELEASE_LABEL]).join('')).toBe(owners);
  await expect.poll(() => releases.listed()).toHaveLength(NAMES.length + OBJECTS.length);
  return objects.map((one) => one?.metadata.uid);
}

const deal = fc.string({ unit: fc.constantFrom(...NAMES), minLength: 4, maxLength: 4 });
const CASES = await sampleUnbiased(
  fc.tuple(
    fc.constantFrom(...(Object.keys(ORDERS) as (keyof typeof ORDERS)[])),
    fc.subarray(NAMES, { maxLength: 1 }),
    fc.array(fc.tuple(deal, fc.constantFrom('settle', 'settle', 'kill', 'next')), {
      minLength: 3,
      maxLength: 3,
    }),
  ),
  { seed: SEED, numRuns: repeats({ short: 1, long: 6 }) },
);

test.each(CASES)(
  'With the order %s and hooks in %j, the objects outlast %j',
  async (order, hooked, commits) => {
    await releases.createConfigMap('files', filesOf('abca'));
    for (const [index, name] of NAMES.entries())
      await releases.create(
        {
          source: { configMap: { name: 'files' } },
          content: { path: `${name}.yaml` },
          syncPolicy: { prune: { orphaned: true, grace: '0s' }, ...ORDERS[order](index) },
          ...(hooked.includes(name) && { lifecycleHooks: { preSync: [hook('migrate')] } }),
        },
        { name },
      );
    const uids = await settled('abca');

    for (const [owners, then] of [...commits, ['abca', 'settle'] as const]) {
      await releases.patchConfigMap('files', filesOf(owners));
      if (then === 'kill') await releases.restartController();
      if (then !== 'next') expect(await settled(owners), owners).toEqual(uids);
    }
  },
);

test('A claim stays if it returns to the source while its prune waits for another Release', async () => {
  await releases.createConfigMap('files', filesOf('abbb'));
  for (const name of ['a', 'b']) {
    const source = { configMap: { name: 'files', key: `${name}.yaml` } };
    await releases.create({ source, syncPolicy: { prune: { orphaned: true, grace: '0s' } } }, { name });
    await releases.ready('Applied', name);
  }
  const [before] = await live();

  for (const owners of ['cbbb', 'abbb']) {
    await releases.patchConfigMap('files', filesOf(owners));
    await expect.poll(() => releases.dataOf('a')).toEqual({ owners });
  }

  await releases.ready('Applied', 'a');
  expect((await live())[0]?.metadata.uid).toBe(before?.metadata.uid);
});

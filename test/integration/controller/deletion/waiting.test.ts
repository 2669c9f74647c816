// What an object that has left the render waits for, and how each wait ends.
import { expect, test } from 'vitest';
import type { ReleaseSpec } from '../../../../api/release.ts';
import { LONG_ONLY } from '../../../support/size.ts';
import { claimOf, configMapIn, sourceOf } from '../../../support/wavedObjects.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { condition, useReleases } from '../fixture.ts';

const releases = useReleases(['--prune-wait=4s']);
const convoy = useConvoy(releases.cluster);
const command = (...words: string[]) => convoy(['release', ...words, '-n', releases.namespace]);

const own = (name: string) => configMapIn({ wave: 0 }, name);
const ALL = [own('app'), own('spare'), claimOf('data')];
const CONFIRMS = { prune: { orphaned: true, confirm: ['PersistentVolumeClaim'] } };

async function hasClaim() {
  const claim = await releases.find('persistentvolumeclaims/data');
  return claim !== undefined && claim.metadata.deletionTimestamp === undefined;
}

async function install(
  objects: object[],
  syncPolicy: ReleaseSpec['syncPolicy'] = { prune: { orphaned: true, grace: '0s' } },
) {
  await releases.create({ source: { inline: sourceOf(...objects) }, syncPolicy });
  await releases.sync('first');
}

const breakNeighbor = () =>
  releases.create({ source: { configMap: { name: 'missing' } } }, { name: 'broken' });

test(
  'Without an answer, a ConfigMap goes after the limit, and a claim when a user says so',
  LONG_ONLY,
  async () => {
    await install(ALL, { prune: { orphaned: true } });
    await breakNeighbor();
    await releases.inline(sourceOf(own('app')));
    expect(condition(await releases.untilPruneWaits('the Release broken may want it'), 'Ready')?.status).toBe(
      'True',
    );
    await releases.until(({ status }) => status?.unpruned?.count === 1);
    expect([await releases.dataOf('spare'), await hasClaim()]).toEqual([undefined, true]);

    expect((await command('why', 'app')).stdout).toMatch(
      /PersistentVolumeClaim data .* waits[^]*release prune app/,
    );
    const metrics = await (await fetch(`${await releases.controller.url}/metrics`)).text();
    expect(metrics).toMatch(/^convoy_prune_waiting\{.*PersistentVolumeClaim data.*it has data.*\} 1$/m);
    expect(await command('prune', 'app', 'cm/app')).toMatchObject({ code: 1 });
    expect(await command('prune', 'app', '--with-data')).toMatchObject({ code: 0 });
    expect([await hasClaim(), condition(await releases.get(), 'Pruned')]).toEqual([false, undefined]);
    await releases.event('Normal', 'PruneConfirmed', 'kubernetes-admin has confirmed');
  },
);

test('A confirmation counts once, and needs no sync request in manual mode', LONG_ONLY, async () => {
  await install(ALL, { ...CONFIRMS, mode: 'Manual' });
  for (const round of [1, 2]) {
    await releases.inline(sourceOf(own('app')));
    expect((await command('diff', 'app')).stdout).toContain('data that spec.syncPolicy.prune.confirm lists');
    await releases.sync(`without-${round}`);
    expect([await releases.dataOf('spare'), await hasClaim()]).toEqual([undefined, true]);
    expect(await command('prune', 'app', 'pvc/data')).toMatchObject({ code: 0 });
    expect(await hasClaim()).toBe(false);
    await releases.inline(sourceOf(...ALL));
    await releases.sync(`with-${round}`);
  }
});

test('A deletion ends without a confirmation, and leaves the claim', LONG_ONLY, async () => {
  await install(ALL, CONFIRMS);
  await releases.deleteAndWait('app');
  expect([await releases.dataOf('spare'), await hasClaim()]).toEqual([undefined, true]);
  await releases.event('Warning', 'LeftBehind', 'PersistentVolumeClaim data');
});

test('A ConfigMap stays for as long as a workload names it', async () => {
  const spec = {
    containers: [{ name: 'web', image: 'web', envFrom: [{ configMapRef: { name: 'spare' } }] }],
  };
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec };
  await install([pod, own('spare')]);
  await releases.inline(sourceOf(pod));
  await releases.untilPruneWaits('still names it');
  expect(await releases.dataOf('spare')).toBeDefined();
  await releases.inline(sourceOf(own('app')));
  await releases.untilGone('configmaps', 'spare');
});

test('A Release that never adopts gets a new object', LONG_ONLY, async () => {
  await install(ALL);
  const before = await releases.find('configmaps/spare');
  const metadata = { name: 'spare', annotations: { 'convoy.kumodo.io/adoption-policy': 'Never' } };
  await releases.create({ source: { inline: sourceOf({ ...own('spare'), metadata }) } }, { name: 'other' });
  await releases.ready('OwnershipConflict', 'other');
  await releases.inline(sourceOf(own('app')));
  await releases.ready('Applied', 'other');
  expect((await releases.find('configmaps/spare'))?.metadata.uid).not.toBe(before?.metadata.uid);
});

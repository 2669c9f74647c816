// Storage waits while an automatic rollback may need it.
import { expect, test } from 'vitest';
import { LONG_ONLY } from '../../../support/size.ts';
import { claimOf, deploymentIn, type Fate, sourceOf } from '../../../support/wavedObjects.ts';
import { ends, folderWith } from '../../apply/fixture.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { rolloutIs, useReleases } from '../fixture.ts';
import { hook, untilJobExists } from '../hookObjects.ts';
import { childOf, DATA, filler, objectsOf, prunes } from './database.ts';

const releases = useReleases();
const convoy = useConvoy(releases.cluster);
const command = (...words: string[]) => convoy([...words, '-n', releases.namespace]);
const { uids, waits, release } = objectsOf(releases);

const web = (fate: Fate = {}) => deploymentIn({ wave: 0 }, 'web', fate);
const setDeadline = (deadline: string) => releases.patch({ spec: { healthAssessment: { deadline } } });

async function install(...objects: object[]): Promise<void> {
  await releases.create({
    source: { inline: sourceOf(...objects) },
    healthAssessment: { deadline: '1h' },
    failurePolicy: { rollback: 'OnReleaseFailure', postSync: 'FailRollout' },
    syncPolicy: prunes(),
  });
  await releases.ready('Applied');
}

test('A version whose test fails is rolled back to the claim that it had removed', async () => {
  await install(filler('app'), DATA);
  const before = await uids();
  const lifecycleHooks = { postSync: [hook('smoke', { fail: 'unready' })] };
  await releases.patch({ spec: { source: { inline: sourceOf(filler('app')) }, lifecycleHooks } });
  const { job } = (await untilJobExists(releases, 'smoke')).status?.hooks?.[0] ?? {};
  await expect.poll(waits).toEqual({ PersistentVolumeClaim: 'Grace' });

  await releases.cluster.kubectl('delete', `job/${job}`, '-n', releases.namespace);
  await releases.ready('RolledBack');
  expect([await uids(), await waits()]).toEqual([before, {}]);
});

test('`apply` announces that a claim waits for the probation, at whose end it goes', async () => {
  const apply = async (...objects: object[]) =>
    await ends(0, command('apply', 'app', '-f', await folderWith({ 'app.yaml': sourceOf(...objects) })));
  await apply(web(), DATA);
  const output = await apply(web({ delay: '0s' }));
  expect(output).toMatch(/prune +PersistentVolumeClaim data .*its prune waits: .* an automatic rollback may/);
  expect(output).toMatch(/Not pruned yet: PersistentVolumeClaim data .* waits until /);

  await setDeadline('1s');
  await expect.poll(async () => (await uids()).claim).toBeUndefined();
});

test('Without pods there is no probation, so the claim is gone when `apply` ends', LONG_ONLY, async () => {
  for (const objects of [[filler('app'), DATA], [filler('app')]])
    await ends(0, command('apply', 'app', '-f', await folderWith({ 'app.yaml': sourceOf(...objects) })));
  expect((await uids()).claim).toBeUndefined();
});

test(
  'Only what the last healthy version has waits, as the diff says, until `release prune`',
  LONG_ONLY,
  async () => {
    await install(web(), DATA);
    await releases.inline(sourceOf(web({ fail: 'crash' }), DATA, claimOf('new')));
    await releases.until(({ status }) => status?.history?.length === 2);
    await releases.suspend();
    await releases.inline(sourceOf(web({ delay: '0s' })));
    const { stdout } = await command('release', 'diff', 'app', '-o', 'json');
    expect(JSON.parse(stdout)).toMatchObject({
      items: [
        { object: { name: 'data' }, action: 'leave' },
        { object: { name: 'new' }, action: 'delete' },
        { object: { name: 'web' }, action: 'change' },
      ],
    });

    await releases.patch({ spec: { suspend: false } });
    await releases.untilPruneWaits('an automatic rollback');
    await expect.poll(async () => (await releases.listed()).sort()).toEqual(['data', 'web']);
    await ends(0, command('release', 'prune', 'app'));
    expect((await uids()).claim).toBeUndefined();
  },
);

test('A removed Release with a claim waits too, and one without storage does not', LONG_ONLY, async () => {
  await install(web(), childOf('db', [DATA]), childOf('cache', [filler('cache')]));
  await releases.ready('Applied', 'db');
  const before = await uids();
  await releases.inline(sourceOf(web({ fail: 'crash' })));
  await releases.untilGone('release', 'cache');
  await expect.poll(waits).toEqual({ Release: 'Grace' });

  await setDeadline('1s');
  await releases.until(rolloutIs('RolledBack'));
  expect([await uids(), await release('db')]).toEqual([before, expect.anything()]);
});

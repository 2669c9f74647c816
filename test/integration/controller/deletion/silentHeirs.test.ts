// One change moves a claim from the Release `old` to `heir`, which does not render its source and so cannot ask for it.
import { expect, test } from 'vitest';
import { valueAt } from '../../../../engine/objects/pointer.ts';
import { LONG_ONLY } from '../../../support/size.ts';
import { claimOf, configMapIn, sourceOf } from '../../../support/wavedObjects.ts';
import { condition, useReleases } from '../fixture.ts';

const releases = useReleases();

const own = (name: string) => configMapIn({ wave: 0 }, name);
const WITH_CLAIM = sourceOf(own('heir'), claimOf('data'));
const WITHOUT_CLAIM = sourceOf(own('heir'));
const BROKEN = `${WITH_CLAIM}\n---\n{unclosed`;

async function claim() {
  const { metadata } = (await releases.find('persistentvolumeclaims/data')) ?? {};
  if (metadata === undefined || metadata.deletionTimestamp !== undefined) return undefined;
  return { uid: metadata.uid, owner: valueAt(metadata, '/labels/convoy.kumodo.io~1release') };
}

/** @returns the UID of the claim */
async function install() {
  const data = {
    'old.yaml': sourceOf(own('old'), own('spare'), claimOf('data')),
    'heir.yaml': WITHOUT_CLAIM,
  };
  await releases.createConfigMap('repository', { data });
  for (const name of ['old', 'heir']) {
    const source = { configMap: { name: 'repository', key: `${name}.yaml` } };
    await releases.create({ source, syncPolicy: { prune: { orphaned: true, grace: '0s' } } }, { name });
    await releases.ready('Applied', name);
  }
  return (await claim())?.uid;
}

async function commit(ofHeir: string) {
  await releases.patchConfigMap('repository', {
    data: { 'old.yaml': sourceOf(own('old')), 'heir.yaml': ofHeir },
  });
  await releases.until(({ status }) => status?.history?.length === 2, 'old');
  await expect.poll(async () => (await releases.dataOf('spare')) !== undefined).toBe(ofHeir === BROKEN);
}

async function expectTakenAfter(uid: string | undefined, step: () => Promise<unknown>) {
  expect(await claim()).toEqual({ uid, owner: 'old' });
  await step();
  await expect.poll(claim).toEqual({ uid, owner: 'heir' });
}

const resume = () => releases.patch({ spec: { suspend: null, pin: null } }, 'heir');

test('A suspended Release gets the claim when it is resumed', async () => {
  const uid = await install();
  await releases.suspend('heir');
  await commit(WITH_CLAIM);
  await expectTakenAfter(uid, resume);
});

test('A pinned Release gets the claim when it is unpinned', LONG_ONLY, async () => {
  const uid = await install();
  await releases.patch({ spec: { pin: { history: 1, reason: 'INC-7' } } }, 'heir');
  await releases.ready('Pinned', 'heir');
  await commit(WITH_CLAIM);
  await expectTakenAfter(uid, resume);
});

test('A suspended Release with another source gets the claim of a deleted one', LONG_ONLY, async () => {
  const uid = await install();
  await releases.patch({ spec: { suspend: true, source: { configMap: null, inline: WITH_CLAIM } } }, 'heir');
  await releases.deleteAndWait('old');
  await expectTakenAfter(uid, resume);
});

test(
  'A Release that the change breaks gets the claim with its fix, also after a restart',
  LONG_ONLY,
  async () => {
    const uid = await install();
    await commit(BROKEN);
    expect(await claim()).toBeDefined();
    await releases.restartController();
    await expectTakenAfter(uid, () => commit(WITH_CLAIM));
  },
);

test('A suspended Release that does not want the claim does not keep it', LONG_ONLY, async () => {
  await install();
  await releases.suspend('heir');
  await commit(WITHOUT_CLAIM);
  expect(await claim()).toBeUndefined();
});

test.each<[string, () => Promise<unknown>]>([
  ['is fixed without it', () => commit(WITHOUT_CLAIM)],
  ['is deleted', () => releases.deleteAndWait('heir')],
  ['is suspended, and fixed without it', () => releases.suspend('heir').then(() => commit(WITHOUT_CLAIM))],
])('The claim is pruned once the broken Release %s', LONG_ONLY, async (_, step) => {
  await install();
  await commit(BROKEN);
  expect(await claim()).toBeDefined();
  expect(condition(await releases.ready('Applied', 'old'), 'Pruned')?.message).toContain(
    'the Release heir may want it',
  );
  await step();
  await expect.poll(claim).toBeUndefined();
});

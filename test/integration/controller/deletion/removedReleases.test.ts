// One change removes a Release from `old`, and moves its claim to `new`. The prune of `old` cannot come first, since it waits for `new`.
import { expect, test } from 'vitest';
import { RELEASE_LABEL } from '../../../../api/annotations.ts';
import { API_VERSION } from '../../../../api/group.ts';
import type { KubeObject } from '../../../../api/object.ts';
import { LONG_ONLY, someOf } from '../../../support/size.ts';
import { claimOf, configMapIn, sourceOf } from '../../../support/wavedObjects.ts';
import { useReleases } from '../fixture.ts';

const releases = useReleases();

const PRUNES = { prune: { orphaned: true, grace: '0s' } };
const DATA = claimOf('data');
const filler = (name: string) => configMapIn({ wave: 0 }, name);
const child = (name: string, objects: object[], { annotations = {}, syncPolicy = {} } = {}) => ({
  ...{ apiVersion: API_VERSION, kind: 'Release', metadata: { name, annotations } },
  spec: { source: { inline: sourceOf(...objects) }, syncPolicy: { ...PRUNES, ...syncPolicy } },
});

type Folders = Record<'old' | 'new', object[]>;

const filesOf = (folders: Folders) => ({
  data: Object.fromEntries(
    Object.entries(folders).map(([name, objects]) => [`${name}.yaml`, sourceOf(filler(name), ...objects)]),
  ),
});
const commit = (folders: Folders) => releases.patchConfigMap('files', filesOf(folders));

async function claim() {
  const { metadata } = ((await releases.find('persistentvolumeclaims/data')) ?? {}) as Partial<KubeObject>;
  return { uid: metadata?.uid, owner: metadata?.labels?.[RELEASE_LABEL], end: metadata?.deletionTimestamp };
}

async function install(folders: Folders, policyOfOld: object = {}) {
  await releases.createConfigMap('files', filesOf(folders));
  for (const name of ['new', 'old']) {
    const syncPolicy = { ...PRUNES, ...(name === 'old' && policyOfOld) };
    const source = { configMap: { name: 'files' } };
    await releases.create({ source, content: { path: `${name}.yaml` }, syncPolicy }, { name });
    await releases.ready('Applied', name);
  }
  await expect.poll(claim).toMatchObject({ owner: 'db' });
  await releases.ready('Applied', 'db');
  return await claim();
}

const DB = child('db', [DATA]);
const HOLDERS = { child: DB, grandchild: child('team', [DB]) };
const AFTER_NEW = { dependsOn: [{ name: 'new' }] };
const WAITS = [
  { why: 'the heir brings a Release', after: { old: [], new: [DATA, child('web', [filler('web')])] } },
  { why: 'its parent depends on the heir', policy: AFTER_NEW, after: { old: [], new: [DATA] } },
  {
    why: 'its parent takes a claim in the same way',
    ofNew: [child('cache', [claimOf('cache')])],
    after: { old: [claimOf('cache')], new: [DATA] },
  },
];
const MOVES = WAITS.flatMap((wait) =>
  Object.entries(HOLDERS).map(([from, holder]) => ({ ...wait, from, holder })),
);

test.each(someOf(MOVES, { short: 2, long: MOVES.length }))(
  'The claim of a removed $from moves, although $why',
  async ({ holder, policy, ofNew = [], after }) => {
    const before = await install({ old: [holder], new: ofNew }, policy);

    await commit(after);

    await expect.poll(() => releases.find('releases/db', `/apis/${API_VERSION}`)).toBeUndefined();
    for (const name of ['new', 'old']) await releases.ready('Applied', name);
    expect(await claim()).toEqual({ ...before, owner: 'new' });
  },
);

const UNCONFIRMED = { prune: { orphaned: true, confirm: ['Release'] } };

test.each([
  [
    'is kept',
    child('team', [child('db', [DATA], { annotations: { 'convoy.kumodo.io/prune': 'disabled' } })]),
  ],
  ['will be orphaned', child('team', [DB], { syncPolicy: { deletionPolicy: 'Orphan' } })],
])('A grandchild that %s keeps its claim', LONG_ONLY, async (_, team) => {
  const before = await install({ old: [team], new: [] }, UNCONFIRMED);
  await commit({ old: [], new: [] });
  await releases.untilPruneWaits('prune.confirm', 'old');

  await commit({ old: [], new: [DATA] });

  await releases.ready('OwnershipConflict', 'new');
  expect(await claim()).toEqual(before);
});

test('A removed Release takes nothing from another removed one', LONG_ONLY, async () => {
  const before = await install({ old: [DB, child('web', [filler('web')])], new: [] }, UNCONFIRMED);
  await commit({ old: [], new: [] });
  await releases.untilPruneWaits('prune.confirm', 'old');

  await releases.patch({ spec: { source: { inline: sourceOf(DATA) } } }, 'web');

  await releases.ready('OwnershipConflict', 'web');
  expect(await claim()).toEqual(before);
});

test('A Release keeps its claim again when its removal is reverted', LONG_ONLY, async () => {
  const before = await install({ old: [DB], new: [] }, AFTER_NEW);
  // `new` stays in conflict, so `old` applies none of these commits.
  await commit({ old: [], new: [filler('old')] });
  await releases.ready('OwnershipConflict', 'new');
  await releases.until(({ status }) => status?.removedReleases?.length === 1, 'old');

  await commit({ old: [DB, filler('more')], new: [filler('old')] });
  await releases.until(({ status }) => status?.removedReleases === undefined, 'old');
  await commit({ old: [DB, filler('more')], new: [DATA] });

  await releases.until(({ status }) => status?.awaited?.includes(before.uid ?? '') === true, 'new');
  expect(await claim()).toEqual(before);
});

test('A deleted Release leaves no claim to a child that is deleted with it', LONG_ONLY, async () => {
  await install({ old: [DB], new: [] });
  // The child never applies the claim, since it also wants an object of `new`.
  await commit({ old: [child('db', [child('heir', [DATA, filler('new')])])], new: [] });
  await releases.untilPruneWaits('handed over to the Release heir', 'db');

  await commit({ old: [], new: [] });

  await expect.poll(() => releases.find('persistentvolumeclaims/data')).toBeUndefined();
});

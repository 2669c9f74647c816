// One change moves an object with data from the Release `old` to `heir`, which cannot take it at once.
import { expect, test } from 'vitest';
import type { ReleaseSpec } from '../../../../api/release.ts';
import { claimOf, configMapIn, sourceOf } from '../../../support/wavedObjects.ts';
import { useReleases } from '../fixture.ts';

const releases = useReleases();

const own = (name: string) => configMapIn({ wave: 0 }, name);
const MISTYPED = { ...own('mistyped'), dta: {} };

interface Move {
  syncPolicy?: ReleaseSpec['syncPolicy'];
  beside?: object;
  endsAs: string;
}

async function move(object: object, path: string, { syncPolicy = {}, beside, endsAs }: Move) {
  await releases.createConfigMap('repository', {
    data: { 'old.yaml': sourceOf(own('old'), object), 'heir.yaml': sourceOf(own('heir')) },
  });
  const source = (key: string) => ({ configMap: { name: 'repository', key } });
  await releases.create(
    { source: source('old.yaml'), syncPolicy: { prune: { orphaned: true, grace: '0s' } } },
    { name: 'old' },
  );
  await releases.create({ source: source('heir.yaml'), syncPolicy }, { name: 'heir' });
  if (syncPolicy.mode === 'Manual') await releases.sync('first', 'heir');
  await releases.ready('Applied', 'old');
  await releases.ready('Applied', 'heir');
  const { uid } = (await releases.findAt(path))?.metadata ?? {};

  await releases.patchConfigMap('repository', {
    data: {
      'old.yaml': sourceOf(own('old')),
      'heir.yaml': sourceOf(own('heir'), object, ...(beside ? [beside] : [])),
    },
  });

  await releases.until(
    ({ status }) => status?.inventory?.entries === 1 + (status?.unpruned?.count ?? 0),
    'old',
  );
  await releases.ready(endsAs, 'heir');
  expect((await releases.findAt(path))?.metadata).toEqual(expect.objectContaining({ uid }));
  expect((await releases.findAt(path))?.metadata.deletionTimestamp).toBeUndefined();
}

test.each<[string, Move]>([
  ['reads another key of the source', { endsAs: 'Applied' }],
  ['depends on the old one', { syncPolicy: { dependsOn: [{ name: 'old' }] }, endsAs: 'Applied' }],
  [
    'is in a later wave',
    { syncPolicy: { waveStrategy: { wave: 1, strategy: 'waitForApplied' } }, endsAs: 'Applied' },
  ],
  ['is in manual mode', { syncPolicy: { mode: 'Manual' }, endsAs: 'WaitingForSync' }],
  ['has a mistake in another object', { beside: MISTYPED, endsAs: 'DryRunFailed' }],
])('A claim keeps its UID if its new Release %s', async (_, how) => {
  await move(claimOf('data'), `/api/v1/namespaces/${releases.namespace}/persistentvolumeclaims/data`, how);
});

test('A Namespace keeps its UID', async () => {
  const name = `${releases.namespace}-moved`;
  await move({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } }, `/api/v1/namespaces/${name}`, {
    endsAs: 'Applied',
  });
});

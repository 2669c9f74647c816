// A claim moves into the folder of a Release that does not exist yet, because an earlier commit is stuck in its parent.
import { expect, test } from 'vitest';
import { RELEASE_LABEL } from '../../../../api/annotations.ts';
import { API_VERSION } from '../../../../api/group.ts';
import { Repository } from '../../../sources/repository.ts';
import { serveRepository } from '../../../sources/servedRepository.ts';
import { configMapYaml } from '../../../support/releases.ts';
import { someOf } from '../../../support/size.ts';
import { claimOf, sourceOf } from '../../../support/wavedObjects.ts';
import { useReleases } from '../fixture.ts';

const releases = useReleases(['--allow-loopback-sources']);

const CLAIM = sourceOf(claimOf('data'));
const REMOVAL = { 'old/claim.yaml': '' };
const claim = async () => (await releases.find('persistentvolumeclaims/data'))?.metadata;

const STATES = ['suspended', 'broken'] as const;

/** @param line the Releases that the stuck commit adds; each is the parent of the next */
async function withStuckParent(state: (typeof STATES)[number], line: string[], files: object = {}) {
  const repository = await Repository.create();
  await repository.commit({
    'old/claim.yaml': CLAIM,
    'old/own.yaml': configMapYaml('old'),
    'parent/own.yaml': configMapYaml('parent'),
  });
  const source = await serveRepository(releases, repository);
  const specOf = (path: string) =>
    ({
      source: { git: source.git },
      content: { path, type: 'auto' },
      syncPolicy: { prune: { orphaned: true, grace: '0s' } },
    }) as const;
  for (const name of ['old', 'parent']) {
    await releases.create(specOf(name), { name });
    await releases.ready('Applied', name);
  }
  if (state === 'suspended') await releases.suspend('parent');
  const manifests = line.map((name, index): [string, string] => [
    `${line[index - 1] ?? 'parent'}/${name}.yaml`,
    sourceOf({ apiVersion: API_VERSION, kind: 'Release', metadata: { name }, spec: specOf(name) }),
  ]);
  const typo = { 'parent/typo.yaml': state === 'broken' ? 'kind: [' : '' };
  await repository.commit({ ...Object.fromEntries(manifests), ...typo, ...files });
  await releases.requestSyncAndWait('stuck', {}, 'old');
  return repository;
}

const CHART = {
  'heir/Chart.yaml': 'apiVersion: v2\nname: heir\nversion: 1.0.0\n',
  'heir/templates/claim.yaml': sourceOf(claimOf('{{ .Values.claim }}')),
};
const MOVES = [
  { how: 'to a child', line: ['heir'], move: { 'heir/claim.yaml': CLAIM } },
  { how: 'to a grandchild', line: ['team', 'heir'], move: { 'heir/claim.yaml': CLAIM } },
  {
    how: 'by the values of a chart',
    line: ['heir'],
    earlier: CHART,
    move: { 'heir/values.yaml': 'claim: data' },
  },
  { how: 'in two commits', line: ['heir'], earlier: { 'heir/claim.yaml': CLAIM }, move: {} },
];
const CASES = STATES.flatMap((state) => MOVES.map((move) => ({ state, ...move })));

test.each(someOf(CASES, { short: 1, long: CASES.length }))(
  'A claim that moves $how waits for a parent that is $state',
  async ({ state, line, earlier, move }) => {
    const repository = await withStuckParent(state, line, earlier);
    const before = await claim();

    await repository.commit({ ...REMOVAL, ...move });
    await releases.requestSyncAndWait('move', {}, 'old');

    await releases.untilPruneWaits('the Release parent may want it', 'old');
    await repository.commit({ 'parent/typo.yaml': '# fixed' });
    await releases.patch({ spec: { suspend: null } }, 'parent');
    await releases.sync('fixed', 'parent');
    await expect.poll(claim).toMatchObject({ uid: before?.uid, labels: { [RELEASE_LABEL]: 'heir' } });
  },
);

import { setTimeout as elapse } from 'node:timers/promises';
import { expect, test } from 'vitest';
import type { Release, ReleaseSpec } from '../../../../api/release.ts';
import type { StagesReport } from '../../../../client/stages/report.ts';
import { Repository } from '../../../sources/repository.ts';
import { serveRepository } from '../../../sources/servedRepository.ts';
import { readyMessage } from '../../../support/releases.ts';
import { LONG_ONLY } from '../../../support/size.ts';
import { deploymentIn, type Fate, sourceOf } from '../../../support/wavedObjects.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { useAuditedReleases } from '../fixture.ts';

const { releases, audit } = useAuditedReleases(['--allow-loopback-sources']);
const convoy = useConvoy(releases.cluster);

const STAGES = ['staging', 'production'];

/** Staging, and a production that promotes from it. Both run the version 1. */
async function chain(ofProduction: ReleaseSpec['syncPolicy'] = {}) {
  const repository = await Repository.create();
  const push = (version: number, fate: Fate = {}) => {
    const files = STAGES.map((name) => {
      const settings = {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name },
        data: { version: String(version) },
      };
      return [`${name}/all.yaml`, sourceOf(settings, deploymentIn({ wave: 0 }, name, fate))] as const;
    });
    return repository.commit(Object.fromEntries(files));
  };
  await push(1);
  const { git } = await serveRepository(releases, repository);
  const specOf = (path: string) => ({ source: { git }, content: { path }, interval: '1s' });
  await releases.create(specOf('staging'), { name: 'staging' });
  const syncPolicy = { promoteFrom: [{ name: 'staging' }], ...ofProduction };
  await releases.create({ ...specOf('production'), syncPolicy }, { name: 'production' });
  const run = (...words: string[]) => convoy(['release', ...words, '-n', releases.namespace]);
  expect(await run('sync', 'production', '--wait')).toMatchObject({ code: 0 });
  return { push, run };
}

const has = (commit: string, state: string) => (release: Release) =>
  release.status?.revisions?.some((one) => one.revision.endsWith(commit) && one.state === state) === true;

test('A commit that has passed staging can be approved after a bad one has arrived', async () => {
  const { push, run } = await chain({ mode: 'Manual' });
  const good = await push(2);
  await releases.until(has(good, 'Passed'), 'staging');
  const bad = await push(3, { fail: 'image-pull' });
  await releases.until(({ status }) => status?.nextRevision?.revision.endsWith(bad) === true, 'production');

  const { stages } = JSON.parse((await run('stages', 'production', '-o', 'json')).stdout) as StagesReport;
  const approval = ['sync', 'production', '-n', releases.namespace, '--revision', good.slice(0, 12)];
  expect(stages.map(({ approve }) => approve)).toEqual([
    undefined,
    `kubectl convoy release ${approval.join(' ')}`,
  ]);
  expect(await run(...approval, '--wait')).toMatchObject({ code: 0 });
  expect(await releases.dataOf('production')).toEqual({ version: '2' });
  expect((await run('get', 'production')).stdout).toMatch(
    new RegExp(`True .*${good.slice(0, 12)}→${bad.slice(0, 12)}`),
  );
});

test('Staging finishes its checks before the next commit, but not before a revert', LONG_ONLY, async () => {
  const { push } = await chain();
  await releases.patch({ spec: { healthAssessment: { stableFor: '1h' } } }, 'staging');
  const soaking = await push(2);
  await releases.until(has(soaking, 'Checking'), 'staging');
  await push(3);
  await releases.until(
    ({ status }) => status?.nextRevision?.why.includes('verdict first') === true,
    'staging',
  );
  await push(1);
  await releases.until(has(soaking, 'Withdrawn'), 'staging');
  await expect.poll(() => releases.dataOf('staging')).toEqual({ version: '1' });
  expect(await releases.dataOf('production')).toEqual({ version: '1' });
});

test('At rest, the polls of a chain neither read nor write a Release', LONG_ONLY, async () => {
  const { push } = await chain();
  const bad = await push(2, { fail: 'unready' });
  await releases.until(({ status }) => status?.nextRevision?.revision.endsWith(bad) === true, 'production');
  const tail = await audit.tail();
  const requestsDuringPolls = async () => {
    await tail.read();
    await elapse(3_000);
    const own = (await tail.read()).filter(({ objectRef }) => objectRef?.namespace === releases.namespace);
    return own.flatMap(({ verb, objectRef }) => (objectRef?.resource === 'releases' ? verb : []));
  };
  await expect.poll(requestsDuringPolls).toEqual([]);
});

test('A change of both specs passes staging first, also if production gets it first', LONG_ONLY, async () => {
  await chain();
  const mergePatch = { data: { version: 'by the spec' } };
  const mutations = [{ type: 'mergePatch', target: { kind: 'ConfigMap' }, mergePatch }];
  await releases.patch({ spec: { mutations } }, 'production');
  await releases.patch({ spec: { mutations, healthAssessment: { stableFor: '1h' } } }, 'staging');
  await releases.until((one) => readyMessage(one).includes('has changed too'), 'production');
  expect(await releases.dataOf('production')).toEqual({ version: '1' });
});

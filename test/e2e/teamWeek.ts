// The week of a team with dev, staging and production. Each command that solves a problem is taken from the output of Convoy.
import { expect } from 'vitest';
import { parse } from 'yaml';
import type { Release, ReleaseSpec } from '../../api/release.ts';
import type { ReleaseSet } from '../../api/set.ts';
import { waitingRevisionOf } from '../../client/state/waitingRevision.ts';
import type { Cluster } from '../controlplane/cluster.ts';
import { createNamespace } from '../controlplane/fixture.ts';
import { settings, workload } from '../integration/controller/defaultObjects.ts';
import { Releases, releasesOn } from '../integration/controller/fixture.ts';
import { useSet } from '../integration/controller/sets/fixture.ts';
import { useConvoy } from '../integration/plugin/plugin.ts';
import { oneSignal } from '../prometheus/fake.ts';
import { useFakePrometheus } from '../prometheus/useFake.ts';
import { usePullRequestHost } from '../sources/pullRequestHost.ts';
import { Repository } from '../sources/repository.ts';
import { serveRepository } from '../sources/servedRepository.ts';
import { readPage, yamlIn } from '../support/pages.ts';
import { readyMessage } from '../support/releases.ts';
import { claimOf, sourceOf } from '../support/wavedObjects.ts';

/** The versions of the image `registry.example/web`. Their pods listen on port 80, unless they crash. */
export const VERSIONS = Array.from({ length: 12 }, (_, index) => index + 1);
export const CRASHING = [3, 7];

/** Starts a controller, a Git host and a Prometheus for the tests of a file. */
export async function useOffice(cluster: Cluster) {
  const host = await usePullRequestHost();
  const prometheus = useFakePrometheus();
  const dev = releasesOn(cluster, ['--allow-loopback-sources', '--allow-loopback-clusters', prometheus.flag]);
  return { cluster, host, prometheus, dev, previews: useSet(dev), convoy: useConvoy(cluster) };
}

type Office = Awaited<ReturnType<typeof useOffice>>;

const WEB = ['deployments/web', '/apis/apps/v1'] as const;

function commandsOf({ convoy }: Office) {
  async function succeeds(words: readonly string[]): Promise<string> {
    const { code, stdout, stderr } = await convoy(words);
    expect(code, `${words.join(' ')}\n${stdout}${stderr}`).toBe(0);
    return stdout;
  }

  const run = (stage: Releases, line: string) => succeeds([...line.split(' '), '-n', stage.namespace]);

  /** Runs the command of a text that has this part. */
  function follow(text: string, part: string): Promise<string> {
    const [, line] = new RegExp(`kubectl convoy (.*${part}.*)`).exec(text) ?? [];
    expect(line, text).toBeDefined();
    return succeeds((line ?? '').replace('TEXT', 'INC-7').split(' '));
  }

  return { run, follow };
}

const has = (commit: string, state: string) => (release: Release) =>
  release.status?.revisions?.some((one) => one.revision.endsWith(commit) && one.state === state) === true;

const runs = (stage: Releases, version: number) =>
  expect.poll(() => stage.dataOf('version')).toEqual({ value: String(version) });

const claimIn = async (stage: Releases) => (await stage.find('persistentvolumeclaims/data'))?.metadata;

async function startTeam(office: Office) {
  const { cluster, dev } = office;
  const { run, follow } = commandsOf(office);
  const repository = await Repository.create('--initial-branch=main');
  const push = (tag: number) => {
    const fail = CRASHING.includes(tag) ? 'crash' : undefined;
    const objects = [settings('version', String(tag)), claimOf('data'), workload('web', { tag, fail })];
    return repository.commit({ 'deploy/all.yaml': sourceOf(...objects) }, `version ${tag}`);
  };
  const first = await push(1);
  const { git } = await serveRepository(dev, repository);
  const shortest = {
    source: { git: { ...git, branch: 'main' } },
    content: { path: 'deploy' },
    interval: '1s',
  };
  const stageAfter = async (earlier: Releases, name: string, spec: Partial<ReleaseSpec>) => {
    const namespace = await createNamespace(cluster.api, name);
    const data = (await dev.find('secrets/git'))?.['data'];
    await cluster.api.must('POST', `/api/v1/namespaces/${namespace}/secrets`, {
      metadata: { name: 'git' },
      data,
    });
    const stage = new Releases(cluster, () => namespace);
    const syncPolicy = { ...spec.syncPolicy, promoteFrom: [{ namespace: earlier.namespace, name: 'app' }] };
    await stage.create({ ...shortest, ...spec, syncPolicy }, { soaks: true });
    return stage;
  };
  await dev.create(shortest, { soaks: true });
  const staging = await stageAfter(dev, 'staging', {
    healthAssessment: { deadline: '2m', ...oneSignal('1s') },
    failurePolicy: { rollback: 'OnReleaseFailure' },
  });
  const production = await stageAfter(staging, 'production', { syncPolicy: { mode: 'Manual' } });

  const offered = (commit: string) =>
    production.until((release) => {
      const waiting = waitingRevisionOf(release);
      return waiting?.needsApproval === true && waiting.revision.endsWith(commit);
    });
  /** Approves the commit that production offers. */
  const ship = async (commit: string, version: number) => {
    await offered(commit);
    await follow(await run(production, 'release stages app'), '--revision');
    await production.until(has(commit, 'Passed'));
    await runs(production, version);
  };
  await ship(first, 1);
  return { ...office, run, follow, repository, git, staging, production, push, offered, ship };
}

type Team = Awaited<ReturnType<typeof startTeam>>;

async function busyDay({ dev, push, ship }: Team) {
  await push(2);
  await push(3);
  await runs(dev, 3);
  await push(4);
  await ship(await push(5), 5);
}

async function approvalWhileCommitsContinue({ dev, run, follow, production, push, offered }: Team) {
  const good = await push(6);
  await offered(good);
  const offer = await run(production, 'release stages app');
  await push(7);
  await runs(dev, 7);
  await follow(offer, '--revision');
  await production.until(has(good, 'Passed'));
  await runs(production, 6);
  expect(await run(dev, 'release get app')).toContain('False');
}

async function rollbackBySignal({ prometheus, staging, production, push, ship }: Team) {
  // Without answers, the version cannot pass before its errors begin.
  prometheus.goDown();
  await push(8);
  await runs(staging, 8);
  await staging.ready('WaitingForSignals');
  prometheus.answer(1);
  await staging.ready('RolledBack');
  prometheus.answer(0);
  await runs(staging, 6);
  expect(readyMessage(await staging.get())).toContain('errors is 1');
  await runs(production, 6);
  await ship(await push(9), 9);
}

async function freezeWithHotfix({ convoy, run, follow, production, push, offered }: Team) {
  await run(production, 'freeze --for 2h --reason sale');
  const hotfix = await push(10);
  await offered(hotfix);
  const [, approval = ''] =
    /kubectl convoy (.*--revision.*)/.exec(await run(production, 'release stages app')) ?? [];
  const refused = await convoy([...approval.split(' '), '--wait']);
  expect(refused.code).toBe(1);
  await runs(production, 9);
  await follow(refused.stdout + refused.stderr, '--bypass');
  await production.until(has(hotfix, 'Passed'));
  await runs(production, 10);
}

/** The freeze still holds. */
async function rollbackAtNight({ dev, run, follow, production, push, ship }: Team) {
  const answer = await run(production, 'rollback app --reason INC-8');
  await runs(production, 9);
  await run(production, 'freeze --for 0');
  const fix = await push(11);
  await dev.until(has(fix, 'Passed'));
  await follow(answer, 'release unpin');
  await ship(fix, 11);
}

async function variableByHand({ cluster, run, follow, staging }: Team) {
  const setVariable = () => cluster.kubectl('set', 'env', '-n', staging.namespace, 'deploy/web', 'DEBUG=1');
  const deployment = async () => JSON.stringify((await staging.find(...WEB))?.['spec']);
  await setVariable();
  await expect.poll(deployment).not.toContain('DEBUG');
  const { note } = await staging.event('Normal', 'DriftCorrected', 'allow-drift');
  await follow(String(note), 'allow-drift');
  await setVariable();
  await run(staging, 'release sync app --wait');
  expect(await deployment()).toContain('DEBUG');
}

async function preview({ cluster, dev, host, previews, repository, git, push }: Team) {
  await repository.git('checkout', '--quiet', '-b', 'topic');
  const commit = await push(12);
  await dev.createSecret('shop-status', host.secret('GitHub'));
  host.put(12, { commit, branch: dev.namespace.slice(-8) });
  const { spec } = parse(yamlIn(readPage('docs/guides/previews.md'))[0]?.text ?? '') as ReleaseSet;
  Object.assign((spec.template.spec['source'] as { git: object }).git, git);
  await previews.create({ ...spec, interval: '1s' });
  await expect.poll(() => host.lastStatusOf(commit)?.state).toBe('success');

  const name = Object.keys(await previews.generations()).find((one) => one.startsWith('shop-')) ?? '';
  await runs(new Releases(cluster, () => name), 12);
  await runs(dev, 11);
  host.put(12, { isOpen: false });
  await dev.untilGone('releases', name);
  expect(await dev.findAt(`/api/v1/namespaces/${name}`)).toBeUndefined();
}

async function retirement({ dev, run, staging, production }: Team) {
  for (const stage of [production, staging, dev]) {
    expect(await run(stage, 'delete app --yes')).toContain('data');
    expect(await stage.find(...WEB)).toBeUndefined();
  }
}

export async function playWeek(office: Office): Promise<void> {
  const { cluster, dev } = office;
  const team = await startTeam(office);
  const stages = [dev, team.staging, team.production];
  const claims = await Promise.all(stages.map(claimIn));

  await busyDay(team);
  await approvalWhileCommitsContinue(team);
  await rollbackBySignal(team);
  await freezeWithHotfix(team);
  await rollbackAtNight(team);
  await variableByHand(team);
  await preview(team);
  const { items } = await cluster.api.must(
    'GET',
    `/apis/apps/v1/namespaces/${team.production.namespace}/replicasets`,
  );
  const versions = JSON.stringify(items)
    .matchAll(/registry\.example\/web:(\d+)/g)
    .map(([, tag]) => Number(tag));
  expect(new Set(versions)).toEqual(new Set([1, 5, 6, 9, 10, 11]));

  await retirement(team);
  for (const [index, stage] of stages.entries()) {
    const claim = await claimIn(stage);
    expect([claim?.uid, claim?.['deletionTimestamp']]).toEqual([claims[index]?.uid ?? 'a claim', undefined]);
  }
}

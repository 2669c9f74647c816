// The shapes of `bench-growth` in which something else than the objects of one Release grows: a repository, stages, signals, policies, previews.
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { API_VERSION } from '../../api/group.ts';
import type { FakePrometheus } from '../prometheus/fake.ts';
import { GitServer } from '../sources/gitServer.ts';
import type { PullRequestHost } from '../sources/pullRequestHost.ts';
import { Repository } from '../sources/repository.ts';
import { createPolicy } from '../support/policies.ts';
import { configMapYaml, createRelease, waitForReady } from '../support/releases.ts';
import { LIMIT_MS, type Trial } from './growthTrial.ts';
import type { Release, ReleaseSpec } from '../../api/release.ts';

/** The servers that the controller knows. */
export interface Servers {
  prometheus: FakePrometheus;
  host: PullRequestHost;
}

export type Plan = (trial: Trial, times: number, servers: Servers) => Promise<void>;

function numbers(length: number): number[] {
  return Array.from({ length }, (_, index) => index);
}

export function namesOf(length: number): string[] {
  return numbers(length).map((index) => `app-${index}`);
}

function untilReason(trial: Trial, name: string, reason: string): Promise<Release> {
  return waitForReady(trial.api, { namespace: trial.namespace, name }, reason, LIMIT_MS);
}

async function create(trial: Trial, name: string, spec: ReleaseSpec): Promise<void> {
  await createRelease(trial.api, { namespace: trial.namespace, name, spec });
}

/** Serves a repository with these files until `ends` is disposed. */
async function served(trial: Trial, files: Record<string, string>, ends: AsyncDisposableStack) {
  const repository = await Repository.createIn(trial.folder);
  await repository.commit(files);
  const ca = await trial.installation.cluster.authority();
  const server = await GitServer.start(trial.folder, { ca, atEnd: (stop) => ends.defer(stop) });
  const login = { metadata: { name: 'login' }, stringData: { 'ca.crt': ca.pem } };
  await trial.api.must('POST', `/api/v1/namespaces/${trial.namespace}/secrets`, login);
  return { repository, git: { url: `${server.url}/${repository.name}/.git`, secretRef: { name: 'login' } } };
}

/** Both the other files and the Releases that read it grow: 3 Releases in 3 MB. */
const repository: Plan = async (trial, times) => {
  await using ends = new AsyncDisposableStack();
  const names = namesOf(3 * times);
  const others = numbers(300 * times).map((index): [string, string] => [
    join('src', String(index % 50), `${index}.txt`),
    randomBytes(5_000).toString('hex'),
  ]);
  const own = names.map((name): [string, string] => [`${name}/own.yaml`, configMapYaml(name)]);
  const { git } = await served(trial, Object.fromEntries([...others, ...own]), ends);
  await trial.byController('install', async () => {
    for (const name of names) await create(trial, name, { source: { git }, content: { path: name } });
    for (const name of names) await untilReason(trial, name, 'Applied');
  });
  for (const verb of ['diff', 'status']) await trial.command(`release ${verb} app-0`);
  await trial.command('cluster waves');
};

/** A chain, in which each stage promotes from the one before. */
const stages: Plan = async (trial, times) => {
  await using ends = new AsyncDisposableStack();
  const names = namesOf(3 * times);
  const { git } = await served(trial, { 'all.yaml': configMapYaml('${stage}') }, ends);
  const last = names.at(-1) ?? '';
  await trial.byController('install', async () => {
    for (const [index, stage] of names.entries()) {
      const syncPolicy = index === 0 ? {} : { promoteFrom: [{ name: `app-${index - 1}` }] };
      const healthAssessment = { stableFor: '0s' };
      await create(trial, stage, {
        source: { git },
        content: { variables: { stage } },
        syncPolicy,
        healthAssessment,
      });
    }
    await untilReason(trial, last, 'Applied');
  });
  for (const verb of ['stages', 'why', 'get']) await trial.command(`release ${verb} ${last}`);
};

const signals: Plan = async (trial, times, { prometheus }) => {
  prometheus.reset();
  const queries = numbers(3 * times).map((index) => ({
    name: `errors${index}`,
    max: 0.5,
    prometheus: { server: 'main', query: `errors${index}` },
  }));
  const healthAssessment = { signalsFor: '5s', signals: queries };
  await trial.byController('install', async () => {
    await create(trial, 'app', { source: { inline: configMapYaml('app') }, healthAssessment });
    await untilReason(trial, 'app', 'Applied');
  });
  for (const verb of ['status', 'why']) await trial.command(`release ${verb} app`);

  const patient = { ...healthAssessment, signalsFor: '1h' };
  await create(trial, 'app-1', { source: { inline: configMapYaml('app-1') }, healthAssessment: patient });
  const { status } = await untilReason(trial, 'app-1', 'WaitingForSignals');
  await trial.command(`release accept app-1 --revision ${status?.source?.revision ?? ''} --reason bench`);
};

/** Both the policies and the Releases that they select grow. */
const policies: Plan = async (trial, times) => {
  const names = namesOf(5 * times);
  const always = { kind: 'Allow' as const, schedule: '* * * * *', duration: '1h', timeZone: 'Europe/Berlin' };
  await trial.byController('install', async () => {
    for (const name of names) await createPolicy(trial.api, trial.namespace, name, { windows: [always] });
    for (const name of names) await create(trial, name, { source: { inline: configMapYaml(name) } });
    for (const name of names) await untilReason(trial, name, 'Applied');
  });
  await trial.command('freeze --for 1h --reason bench');
  await trial.command('release why app-0');
  await trial.command('release allow-drift app-0 configmap/app-0 --for 1h --reason bench');
};

const previews: Plan = async (trial, times, { host }) => {
  const pulls = numbers(3 * times).map((index) => index + 1);
  for (const number of pulls) host.put(number);
  const login = { metadata: { name: 'host' }, stringData: host.secret('GitHub') };
  await trial.api.must('POST', `/api/v1/namespaces/${trial.namespace}/secrets`, login);
  const pullRequests = {
    format: 'GitHub',
    secretRef: { name: 'host' },
    label: 'preview',
    limit: pulls.length,
  };
  const name = 'pr-<< pr.number >>';
  const inline = `---\n${JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } })}`;
  const spec = {
    interval: '1s',
    generators: [{ as: 'pr', pullRequests }],
    template: { metadata: { name }, spec: { source: { inline } } },
  };
  await trial.byController('install', async () => {
    const set = { apiVersion: API_VERSION, kind: 'ReleaseSet', metadata: { name: 'app' }, spec };
    await trial.api.must('POST', trial.path('releasesets'), set);
    await trial.reached('releasesets', `ReleasesReady ${pulls.length} Releases`);
  });
  for (const verb of ['status', 'why']) await trial.command(`set ${verb} app`);
};

export const PLANS: Readonly<Record<string, Plan>> = { repository, stages, signals, policies, previews };

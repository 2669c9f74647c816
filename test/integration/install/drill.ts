// A cluster with all that a restore has to keep, and how to see that it has.
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect } from 'vitest';
import { FLEET_CHECKPOINT } from '../../../api/annotations.ts';
import { API_VERSION } from '../../../api/group.ts';
import { tied } from '../../controlplane/processes.ts';
import { hookJob } from '../../sources/chart.ts';
import { tarGzOf } from '../../support/archive.ts';
import { commandsIn, readPage } from '../../support/pages.ts';
import { Releases } from '../controller/fixture.ts';
import type { EmptyCluster } from './installed.ts';

export const DRILL_MS = 400_000;
const FLEETS = `/apis/${API_VERSION}/namespaces/apps/fleets`;
const MEMBERS = ['a', 'b', 'c', 'd'].map((name) => `member-${name}`);

function web(name: string, tag: string): string {
  const annotations = tag === 'crashing' ? { 'convoy.kumodo.io/test-fail': 'crash' } : {};
  const template = {
    metadata: { labels: { name }, annotations },
    spec: { containers: [{ name: 'a', image: `a:${tag}` }] },
  };
  return JSON.stringify({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name },
    spec: { selector: { matchLabels: { name } }, template },
  });
}

const releaseOf = (name: string, spec: object, labels = {}) =>
  JSON.stringify({ apiVersion: API_VERSION, kind: 'Release', metadata: { name, labels }, spec });

export async function succeed({ convoy }: EmptyCluster, line: string) {
  const { code, stderr } = await convoy(line.split(' '));
  expect(code, stderr).toBe(0);
}

/** Runs the commands below a heading of the manual. */
export async function follow({ convoy, plane }: EmptyCluster, heading: string, cwd: string) {
  const [section = ''] = readPage('docs/operation/backup.md').split(`# ${heading}\n`)[1]?.split('\n#') ?? [];
  const script = commandsIn(section)
    .map(({ text }) => text)
    .join('\n');
  expect(script).toContain('kubectl');
  const env = convoy.environment();
  const options = { cwd, env: { ...env, PATH: `${plane.binDir}:${env['PATH'] ?? ''}` } };
  await promisify(execFile)(...tied('bash', ['-euo', 'pipefail', '-c', script]), options);
}

async function factsOf({ plane }: EmptyCluster) {
  const get = (what: string, path: string) =>
    plane.kubectl('-n', 'apps', 'get', what, '-o', `jsonpath=${path}`);
  return {
    password: await get('secret/db', '{.data.password}'),
    images: await get(
      'deployments',
      '{range .items[*]}{.metadata.name}={.spec.template.spec.containers[0].image} {end}',
    ),
    ready: await get(
      'releases',
      '{range .items[*]}{.metadata.name}={.status.conditions[?(@.type=="Ready")].reason} {end}',
    ),
    set: await get('releaseset/sites', '{.status.applications[*].state}'),
    fleet: await get(
      'fleet/shop',
      '{.status.version} {.status.currentVersion} {.status.conditions[?(@.type=="Converged")].reason}',
    ),
  };
}

async function replicaSetsOf({ plane }: EmptyCluster) {
  return (await plane.kubectl('-n', 'apps', 'get', 'replicasets', '-o', 'name')).trim().split('\n');
}

export async function expectAsBefore(cluster: EmptyCluster, before: Before | undefined) {
  await expect
    .poll(() => factsOf(cluster), { interval: 2_000, timeout: DRILL_MS / 2 })
    .toEqual(before?.facts);
  const get = (...words: string[]) => cluster.plane.kubectl('-n', 'apps', 'get', ...words);
  expect(await get('jobs', '-o', 'name')).toBe('');
  // Each other version, however short, would have left a ReplicaSet, or made an old one the latest.
  expect(before?.replicaSets).toEqual(expect.arrayContaining(await replicaSetsOf(cluster)));
  expect(await get('deployments', '-o', 'jsonpath={.items[*].metadata.generation}')).toMatch(/^1( 1)*$/);
}

/** The bad version is healthy and has a short soak, so without the pause it would spread at once. */
async function pauseSet(cluster: EmptyCluster) {
  const { plane } = cluster;
  const sets = `/apis/${API_VERSION}/namespaces/apps/releasesets`;
  const template = {
    metadata: { name: 'site-<< site.name >>', labels: { 'convoy.kumodo.io/account': '<< site.name >>' } },
    spec: { source: { inline: web('site-<< site.name >>', '<< values.tag >>') }, healthAssessment: {} },
  };
  const generators = [{ as: 'site', list: [{ name: 'staging' }, { name: 'prod' }] }];
  const spec = {
    generators,
    template,
    values: { tag: '1' },
    fleet: { ownAccounts: ['staging'], canary: { soak: '1h' } },
  };
  await plane.api.must('POST', sets, {
    apiVersion: API_VERSION,
    kind: 'ReleaseSet',
    metadata: { name: 'sites' },
    spec,
  });
  await plane.kubectl('-n', 'apps', 'wait', '--for=condition=Ready', 'releaseset/sites', '--timeout=2m');
  await plane.api.must('PATCH', `${sets}/sites`, { spec: { values: { tag: 'wrong' } } });
  await plane.kubectl(
    '-n',
    'apps',
    'wait',
    '--for=jsonpath={.metadata.generation}=2',
    'deployment/site-staging',
    '--timeout=2m',
  );
  await succeed(cluster, 'fleet pause sites -n apps --reason complaints');
  await plane.api.must('PATCH', `${sets}/sites`, { spec: { fleet: { canary: { soak: '1s' } } } });
  await new Releases(plane, () => 'apps').ready('Applied', 'site-staging');
}

/** Installs Convoy, with a chart under a parent, a pin, a rollback, a paused Fleet and a paused set. */
export async function buildUp(cluster: EmptyCluster) {
  const { plane } = cluster;
  const releases = new Releases(plane, () => 'apps');
  await plane.kubectl('create', 'namespace', 'apps');
  await succeed(cluster, 'install --grant edit --team apps');
  const password =
    'apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData: {password: "{{ randAlpha 16 }}"}';
  const templates = [
    password,
    web('db', '1'),
    hookJob('init', 'pre-install'),
    hookJob('check', 'post-install,post-upgrade'),
  ];
  const chart = tarGzOf([
    { path: 'db/Chart.yaml', content: 'apiVersion: v2\nname: db\nversion: 1.0.0\n' },
    { path: 'db/templates/all.yaml', content: templates.join('\n---\n') },
  ]);
  await releases.createConfigMap('chart', { binaryData: { 'chart.tgz': chart.toString('base64') } });
  const child = releaseOf('db', { source: { configMap: { name: 'chart' } }, content: { type: 'helm' } });
  const syncPolicy = { prune: { orphaned: true } };
  await releases.create({ source: { inline: child }, syncPolicy }, { name: 'all' });
  const policies = {
    syncPolicy,
    healthAssessment: { deadline: '1h' },
    failurePolicy: { rollback: 'OnReleaseFailure' },
  } as const;
  for (const name of ['pinned', 'rolled-back'])
    await releases.create({ source: { inline: web(name, '1') }, ...policies }, { name });
  for (const name of MEMBERS) {
    const spec = {
      source: { inline: web(name, '${version}') },
      content: { variables: { version: '1' } },
      healthAssessment: {},
    };
    await plane.api.must(
      'POST',
      `/apis/${API_VERSION}/namespaces/apps/releases`,
      JSON.parse(releaseOf(name, spec, { fleet: 'shop' })) as object,
    );
  }
  for (const name of ['all', 'db', 'pinned', 'rolled-back', ...MEMBERS])
    await releases.ready('Applied', name);

  await releases.inline(web('pinned', '2'), 'pinned');
  await releases.ready('Applied', 'pinned');
  await succeed(cluster, 'rollback pinned -n apps');
  await releases.patch(
    {
      spec: { source: { inline: web('rolled-back', 'crashing') }, healthAssessment: { deadline: '2s' } },
    },
    'rolled-back',
  );
  await releases.ready('RolledBack', 'rolled-back');

  await pauseSet(cluster);

  // No gate sees the fault of this version, so only the pause stops it.
  const spec = {
    version: '1',
    members: { apiVersion: API_VERSION, kind: 'Release', selector: { matchLabels: { fleet: 'shop' } } },
  };
  await plane.api.must('POST', FLEETS, {
    apiVersion: API_VERSION,
    kind: 'Fleet',
    metadata: { name: 'shop' },
    spec,
  });
  await expect.poll(async () => (await factsOf(cluster)).fleet).toMatch(/^1 1 /);
  await plane.api.must('PATCH', `${FLEETS}/shop`, { spec: { version: 'bad' } });
  await expect.poll(async () => (await factsOf(cluster)).images).toContain('a:bad');
  await succeed(cluster, 'fleet pause shop -n apps --reason complaints');
  await plane.api.waitForNamed(FLEETS, 'shop', ({ metadata }) =>
    String((metadata['annotations'] as Record<string, string>)[FLEET_CHECKPOINT]).includes('Paused'),
  );
  for (const name of MEMBERS) await releases.ready('Applied', name);
  await expect.poll(async () => (await factsOf(cluster)).fleet).toBe('bad 1 Paused');
  const facts = await factsOf(cluster);
  expect(facts.images.match(/a:bad/g)).toHaveLength(1);
  expect(facts.set).toBe('Stopped');

  return { facts, replicaSets: await replicaSetsOf(cluster) };
}

export type Before = Awaited<ReturnType<typeof buildUp>>;

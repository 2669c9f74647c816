// docs/reference/sets.md, "Rollouts"
import { Readable } from 'node:stream';
import { expect, test } from 'vitest';
import { run } from '../../../../plugin/run.ts';
import { configMapYaml } from '../../../support/releases.ts';
import { LONG_ONLY } from '../../../support/size.ts';
import { memoryIo } from '../../../unit/plugin/cli/io.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { useReleases } from '../fixture.ts';
import { SET, useSet } from './fixture.ts';
import { hookYaml } from '../hookObjects.ts';

const releases = useReleases();
const set = useSet(releases);
const convoy = useConvoy(releases.cluster);
const maps = () => `/api/v1/namespaces/${releases.namespace}/configmaps`;
const edit = (mode: string) => releases.cluster.api.must('PATCH', `${maps()}/shared`, { data: { mode } });

/** Staging and production read `mode` from one ConfigMap. */
async function running(inline: string, { interval = '1s' } = {}) {
  const shared = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'shared' }, data: { mode: 'one' } };
  await releases.cluster.api.must('POST', maps(), shared);
  await set.create({
    interval,
    generators: [{ as: 'env', list: [{ name: 'staging' }, { name: 'prod' }] }],
    application: "'web'",
    template: {
      metadata: { name: '<< env.name >>', labels: { 'convoy.kumodo.io/account': '<< env.name >>' } },
      spec: {
        source: { inline },
        content: {
          variables: { env: '<< env.name >>' },
          variablesFrom: [{ kind: 'ConfigMap', name: 'shared' }],
        },
      },
    },
    fleet: { ownAccounts: ['staging'], canary: { soak: '1s' }, waves: [{ soak: '1s' }] },
  });
  await set.until('ReleasesReady');
}

test(
  'An edit of a ConfigMap that crashes staging stays there, and its fix reaches production',
  LONG_ONLY,
  async () => {
    const labels = { app: 'web-${env}' };
    const template = {
      metadata: { labels, annotations: { 'convoy.kumodo.io/test-${mode}': 'crash' } },
      spec: { containers: [{ name: 'main', image: 'example.com/web:${mode}' }] },
    };
    const spec = { selector: { matchLabels: labels }, template };
    await running(
      `---\n${JSON.stringify({ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: labels.app }, spec })}`,
    );

    await edit('fail');
    await releases.until(({ status }) => status?.crashing?.includes('web-staging') === true, 'staging');
    expect(await set.generations()).toEqual({ staging: 2, prod: 1 });
    await edit('two');
    await expect.poll(() => set.generations(), { timeout: 30_000 }).toEqual({ staging: 3, prod: 2 });
    await set.until('ReleasesReady');

    const fleet = (verb: string, ...words: string[]) =>
      convoy(['fleet', verb, SET, ...words, '--reason', 'a test', '-n', releases.namespace]);
    await set.edit({ fleet: { canary: { soak: '30m' } } });
    await edit('three');
    await set.until('Progressing', 'prod');
    await expect.poll(async () => (await set.generations())['staging']).toBe(4);
    expect((await fleet('abort', '--application', 'web')).code).toBe(0);
    await set.edit({ fleet: { canary: { soak: '1s' } } });
    await edit('four');
    await set.until('RolloutStopped', 'there is a newer commit');
    const { stdout } = await fleet('resume', '--application', 'web');
    expect(stdout).toContain('Still held');
    const { code, stderr } = await fleet('resume', '--application', 'web');
    expect([code, stderr]).toEqual([1, expect.stringContaining('- prod: ')]);
    const version = /--version (\S+)/.exec(stderr)?.[1] ?? '';
    expect((await fleet('resume', '--application', 'web', '--version', version)).code).toBe(0);
    await set.until('ReleasesReady');
  },
);

test('An edit of a ConfigMap starts a rollout without waiting for the interval', async () => {
  await running(configMapYaml('web-${env}', { mode: '${mode}' }), { interval: '1h' });
  await edit('two');
  await expect.poll(() => releases.dataOf('web-prod'), { timeout: 30_000 }).toEqual({ mode: 'two' });
});

test('A hook that cannot pull its image does not keep its fix out of staging', LONG_ONLY, async () => {
  const hook = hookYaml('migrate-${env}', 'preSync', { fail: 'image-pull' }).replace(
    'test-fail',
    'test-${mode}',
  );
  await running(`${configMapYaml('web-${env}', { mode: '${mode}' })}---\n${hook}`);
  await edit('fail');
  await releases.until(({ status }) => status?.crashing?.includes('Job') === true, 'staging');
  await edit('two');
  await expect.poll(() => releases.dataOf('web-prod'), { timeout: 30_000 }).toEqual({ mode: 'two' });
});

test('In a terminal, expedite asks before it skips staging', async () => {
  await running(configMapYaml('web-${env}', { mode: '${mode}' }), { interval: '1h' });
  await set.edit({ fleet: { canary: { soak: '1h' }, pace: { waveDeadline: '2h' } } });
  await set.until('ReleasesReady');
  const answering = async (answer: string) => {
    const stdin = Readable.from([Buffer.from(answer)]);
    const env = { KUBECONFIG: releases.cluster.kubeconfigPath };
    const { io, written } = memoryIo({ terminal: 100, hasKeyboard: () => true, env, stdin });
    const code = await run(
      ['fleet', 'expedite', SET, '--skip-canary', '--reason', 'a test', '-n', releases.namespace],
      io,
    );
    return [code, written.stderr];
  };
  const asked: unknown = expect.stringMatching(/- prod: [^]*\[y\/N\]/);
  await edit('two');
  expect([await answering('n\n'), await releases.dataOf('web-prod')]).toEqual([[1, asked], { mode: 'one' }]);
  await edit('three');
  expect(await answering('y\n')).toEqual([0, asked]);
  await expect.poll(() => releases.dataOf('web-prod'), { timeout: 30_000 }).toEqual({ mode: 'three' });
});

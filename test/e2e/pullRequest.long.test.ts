import { execFile } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as elapse } from 'node:timers/promises';
import { promisify } from 'node:util';
import { afterAll, expect, test, vi } from 'vitest';
import { API_VERSION } from '../../api/group.ts';
import { PLUGIN_FILE } from '../../tools/plugin/build.ts';
import { CertificateAuthority } from '../controlplane/certificates.ts';
import { freePorts } from '../controlplane/ports.ts';
import { NAME, useReleases } from '../integration/controller/fixture.ts';
import { startGitea } from '../sources/gitea.ts';
import { Repository } from '../sources/repository.ts';
import { PUSH_SECRET, usePushSecret } from '../support/pushes.ts';
import { expectWithin, ARE_TIMES_CHECKED } from '../support/timeLimits.ts';

const folder = await mkdtemp(join(tmpdir(), 'convoy-ca-'));
const authority = await CertificateAuthority.create(folder);
vi.stubEnv('SSL_CERT_DIR', folder);
afterAll(async () => {
  vi.unstubAllEnvs();
  await rm(folder, { recursive: true });
});
const [port = 0] = await freePorts(1);
const releases = useReleases([
  ...['--allow-loopback-sources', '--allow-loopback-clusters', '--installation-name=prod'],
  ...[`--push-listen=127.0.0.1:${port}`, '--leader-elect-namespace=default'],
]);
usePushSecret(releases.cluster);

const REPO = '/repos/team/shop';
const SLOW = { timeout: 60_000 };
const web = (tag: number, fail?: string) => ({
  'deploy/web.json': JSON.stringify({
    ...{ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' } },
    spec: {
      selector: { matchLabels: { a: 'b' } },
      template: {
        metadata: {
          labels: { a: 'b' },
          annotations: fail === undefined ? {} : { 'convoy.kumodo.io/test-fail': fail },
        },
        spec: { containers: [{ name: 'main', image: `example.com/web:${tag}` }] },
      },
    },
  }),
});

test('With Gitea: a pull request gets its diff, its merge starts the rollout, and each commit ends green or red', async () => {
  const { url, token, api } = await startGitea(authority);
  await api('POST', '/user/repos', { name: 'shop', private: true, default_branch: 'main' });
  const config = { url: `http://127.0.0.1:${port}/push`, content_type: 'json', secret: PUSH_SECRET };
  await api('POST', `${REPO}/hooks`, { type: 'gitea', active: true, events: ['push'], config });
  await releases.createSecret('git', { 'ca.crt': authority.pem, username: 'team', password: token });
  await releases.createSecret('statuses', { url: `${url}/api/v1${REPO}`, token });
  const spec = {
    source: { git: { url: `${url}/team/shop.git`, branch: 'main', secretRef: { name: 'git' } } },
    ...{
      content: { path: 'deploy' },
      interval: '1h',
      healthAssessment: { deadline: '15s', stableFor: '2s' },
    },
    failurePolicy: { rollback: 'OnReleaseFailure' as const },
    notifications: [{ format: 'GitHub' as const, secretRef: { name: 'statuses' } }],
  };
  const repository = await Repository.create('--initial-branch=main');
  await writeFile(join(repository.root, 'ca.pem'), authority.pem);
  vi.stubEnv('GIT_SSL_CAINFO', join(repository.root, 'ca.pem'));
  await repository.git('remote', 'add', 'origin', `${url.replace('//', `//team:${token}@`)}/team/shop`);
  const declared = { apiVersion: API_VERSION, kind: 'Release', metadata: { name: NAME }, spec };
  const push = async (files: Record<string, string>, branch = 'main') => {
    const commit = await repository.commit(files);
    await repository.git('push', '--quiet', 'origin', `HEAD:refs/heads/${branch}`);
    return commit;
  };
  const statesOf = async (commit: string) => {
    const all = (await api('GET', `${REPO}/statuses/${commit}`)) as {
      id: number;
      status: string;
      context: string;
    }[];
    expect(all.filter(({ context }) => context !== `convoy/prod/${releases.namespace}/${NAME}`)).toEqual([]);
    return all
      .sort((a, b) => a.id - b.id)
      .map(({ status }) => status)
      .join();
  };
  const first = await push({ ...web(1), 'release.json': JSON.stringify(declared) });
  await releases.create(spec);
  await expect.poll(() => statesOf(first), SLOW).toBe('pending,success');

  await push(web(2), 'topic');
  await api('POST', `${REPO}/pulls`, { title: 'Version 2', head: 'topic', base: 'main' });
  const diff = await promisify(execFile)(PLUGIN_FILE, ['diff', '--base', 'origin/main', '-o', 'markdown'], {
    cwd: repository.folder,
    env: { ...process.env, KUBECONFIG: '/dev/null' },
  }).catch((error: unknown) => error as { stdout: string });
  expect(diff).toMatchObject({ code: 1 });
  await api('POST', `${REPO}/issues/1/comments`, { body: diff.stdout });
  expect(JSON.stringify(await api('GET', `${REPO}/issues/1/comments`))).toMatch(
    /Pods restart.*-.*web:1.*\+.*web:2/,
  );

  // A review takes longer than the five seconds by which the push of its branch delays the next fetch.
  if (ARE_TIMES_CHECKED) await elapse(8_000);
  await expect.poll(() => api('POST', `${REPO}/pulls/1/merge`, { Do: 'merge' }), SLOW).toBeDefined();
  const mergedMs = performance.now();
  const { merge_commit_sha: merged } = (await api('GET', `${REPO}/pulls/1`)) as { merge_commit_sha: string };
  await releases.until(({ status }) => status?.lastAttempted?.revision?.includes(merged) === true);
  expectWithin('from the merge to the rollout (ms)', performance.now() - mergedMs, 2_000);
  await expect.poll(() => statesOf(merged), SLOW).toBe('pending,success');

  await repository.git('pull', '--quiet', '--ff-only', 'origin', 'main');
  const overtaken = await push(web(3, 'image-pull'));
  await expect.poll(() => statesOf(overtaken), SLOW).toBe('pending');
  await releases.controller.kill();
  const broken = await push(web(4, 'image-pull'));
  await releases.startController();
  await releases.ready('RolledBack');
  await expect.poll(() => statesOf(broken), SLOW).toBe('pending,failure');
  expect(await statesOf(overtaken)).toMatch(/^(?:pending,)+error$/);
  expect(await statesOf(merged)).toMatch(/success$/);
}, 300_000);

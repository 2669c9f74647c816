import { expect, test } from 'vitest';
import type { Release } from '../../api/release.ts';
import { clusterWithCrds } from '../controlplane/fixture.ts';
import { condition, Releases } from '../integration/controller/fixture.ts';
import { useConvoy } from '../integration/plugin/plugin.ts';
import { GitServer } from '../sources/gitServer.ts';
import { Repository } from '../sources/repository.ts';
import { releasesPath } from '../support/releases.ts';
import { useOwnController } from '../support/useController.ts';
import { useNode } from './fixture.ts';
import { shopWith, VALUES, VOLUME } from './shop.ts';

const node = useNode();
const cluster = clusterWithCrds(() => node().plane);
useOwnController(cluster, ['--act-as-controller', '--allow-loopback-sources']);
const convoy = useConvoy(cluster);

const isReady = (release: Release) => condition(release, 'Ready')?.status === 'True';
const inPod = async (pod: string, script: string) =>
  (await node().plane.kubectl('exec', pod, '--', 'sh', '-c', script)).trim();

test('A week with the shortest Release loses no data, and is never green over a failure', async () => {
  const { plane } = node();
  const releases = new Releases(plane, () => 'default');
  const repository = await Repository.create();
  const server = await GitServer.start(repository.root, { ca: await plane.authority() });
  await releases.createSecret('git', { 'ca.crt': plane.caPem });
  await plane.api.must('POST', '/api/v1/persistentvolumes', VOLUME);
  const git = { url: `${server.url}/shop.git/.git`, secretRef: { name: 'git' } };
  const install = () => releases.create({ source: { git }, content: { path: 'deploy' } });

  let values = VALUES;
  const commit = (change: Partial<typeof VALUES>) => repository.commit(shopWith({ ...values, ...change }));
  const succeeds = async (...args: string[]) => {
    const { code, stdout, stderr } = await convoy(args);
    expect(code, stdout + stderr).toBe(0);
  };
  const sync = () => succeeds('release', 'sync', 'app', '--wait');
  const ship = async (change: Partial<typeof VALUES>) => {
    await commit(change);
    values = { ...values, ...change };
    await sync();
  };
  /** Looks at every status of the commit, until `release why` names the cause. */
  const fails = async (change: Partial<typeof VALUES>, cause: RegExp) => {
    const id = await commit(change);
    const isTried = ({ status }: Release) => status?.lastAttempted?.revision?.includes(id) === true;
    const seen: Release[] = [];
    const stop = new AbortController();
    const see = (object: unknown) => void seen.push(object as Release);
    const following = plane.api.follow(releasesPath('default'), see, stop.signal);
    await releases.requestSync(id);
    await releases.until(isTried);
    await expect.poll(async () => (await convoy(['release', 'why', 'app', '--logs'])).stdout).toMatch(cause);
    stop.abort();
    await following;
    expect(new Set(seen.filter(isTried).map(isReady))).toEqual(new Set([false]));
    const web = await releases.find('deployments/web', '/apis/apps/v1');
    expect(web?.['status']).toMatchObject({ availableReplicas: 1 });
  };

  await commit({});
  await install();
  await sync();
  await inPod('db-0', 'echo 42 >/data/orders');
  const data = async () => ({
    orders: await inPod('db-0', 'cat /data/orders'),
    claim: (await releases.find('persistentvolumeclaims/data'))?.metadata.uid,
    admin: (await releases.find('secrets/admin'))?.['data'],
  });
  const before = await data();

  await ship({ greeting: 'tuesday' });
  expect(await inPod('deployment/web', 'echo $GREETING')).toBe('tuesday');

  await fails({ image: 'example.com/box:missing' }, /ImagePull/);
  await ship({});

  await fails({ greeting: 'wednesday', migration: 'exit 1' }, /hook migrate failed/);
  expect(await inPod('deployment/web', 'echo $GREETING')).toBe('tuesday');
  await ship({});

  await fails({ settings: { DB_PROT: '5432' } }, /DB_PORT: parameter not set/);
  await ship({});

  await fails({ password: 'second-password' }, /the login has failed/);
  await inPod('db-0', 'echo second-password >/data/password');
  await releases.until(isReady);
  values = { ...values, password: 'second-password' };

  await ship({ hasDatabase: false });
  await ship({ hasDatabase: true });
  expect(await data()).toEqual(before);

  await succeeds('delete', 'app', '--yes');
  await releases.untilGone('pods', 'db-0');
  await install();
  await sync();
  expect(await data()).toEqual(before);
  expect(await inPod('deployment/web', 'echo $GREETING $PASSWORD')).toBe('tuesday second-password');
});

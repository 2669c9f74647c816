import { rm, writeFile } from 'node:fs/promises';
import { expect, onTestFinished, test } from 'vitest';
import { useCluster, useNamespace } from '../../controlplane/fixture.ts';
import { readCredentials } from '../../controlplane/kubeconfig.ts';
import { FaultyProxy } from '../../support/faultyProxy.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { usePages } from './browser.ts';

const EXEC_VERSION = 'client.authentication.k8s.io/v1beta1';
const cluster = useCluster();
const namespace = useNamespace(cluster);
const pages = usePages(useConvoy(cluster));

async function readersToken(): Promise<string> {
  const create = (...args: string[]) => cluster.kubectl('-n', namespace(), 'create', ...args);
  await create('role', 'reader', '--verb=get,list,watch', '--resource=releases.core.convoy.kumodo.io');
  await create('rolebinding', 'reader', '--role=reader', `--serviceaccount=${namespace()}:reader`);
  await create('serviceaccount', 'reader');
  return (await create('token', 'reader')).trim();
}

/** Changes a kubeconfig to a credential plugin that prints a file. @returns the path of this file */
async function addPlugin(kubeconfig: string): Promise<string> {
  const file = `${kubeconfig}.credential`;
  const config = (...args: string[]) => cluster.kubectl('config', ...args, `--kubeconfig=${kubeconfig}`);
  const plugin = ['--exec-command=/bin/cat', `--exec-arg=${file}`, `--exec-api-version=${EXEC_VERSION}`];
  await config('set-credentials', 'reader', ...plugin);
  await config('set-context', '--current', '--user=reader');
  return file;
}

/** The credential has expired, so the plugin runs for each request. */
async function logIn(file: string, token: string): Promise<void> {
  const status = { token, expirationTimestamp: new Date(0).toISOString() };
  await writeFile(file, JSON.stringify({ apiVersion: EXEC_VERSION, kind: 'ExecCredential', status }));
}

test.for([
  ['the API server rejects the token', (file: string) => logIn(file, 'expired')],
  ['the credential plugin fails', (file: string) => rm(file)],
] as const)(
  'If %s after an outage, the page asks for a new login, and is then live again without a reload',
  async ([, expire]) => {
    const token = await readersToken();
    const { url } = await readCredentials(cluster.kubeconfigPath);
    const proxy = await FaultyProxy.start(Number(new URL(url).port));
    onTestFinished(() => proxy.close());
    const kubeconfig = await proxy.kubeconfig(cluster.kubeconfigPath);
    const file = await addPlugin(kubeconfig);
    await logIn(file, token);
    const page = await pages.open((await pages.start(['-n', namespace()], { kubeconfig })).url);
    await page.getByText('● live').waitFor();

    proxy.refusing = true;
    proxy.cut();
    await page.getByText('The API server does not answer.').waitFor();
    await expire(file);
    proxy.refusing = false;
    await page.getByText('Log in again in the terminal').waitFor();
    expect(await page.getByText('○ not live').count()).toBe(1);

    await logIn(file, token);
    await page.getByText('● live').waitFor();
  },
);

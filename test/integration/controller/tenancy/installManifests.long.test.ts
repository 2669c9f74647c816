import { join } from 'node:path';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import type { ReleaseSpec } from '../../../../api/release.ts';
import { CONTROLLER_USER } from '../../../../engine/admission/registration.ts';
import { installCrds } from '../../../controlplane/crds.ts';
import { createNamespace, useControlPlane } from '../../../controlplane/fixture.ts';
import packageJson from '../../../../package.json' with { type: 'json' };
import { ControllerProcess } from '../../../support/controllerProcess.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import {
  configMapYaml,
  createRelease,
  readyMessage,
  releasesPath,
  waitForReady,
} from '../../../support/releases.ts';

const INSTALL = new URL('../../../../manifests/install/controller', import.meta.url).pathname;
const DEPLOYMENT = '/apis/apps/v1/namespaces/convoy-system/deployments/convoy-controller';
const plane = useControlPlane({ kwok: false });
const convoy = useConvoy({
  get kubeconfigPath() {
    return plane().kubeconfigPath;
  },
});
let namespace: string;
let asController: string;

const asAdmin = (...args: string[]): Promise<string> => plane().kubectl(...args);

beforeAll(async () => {
  await installCrds(join(plane().binDir, 'kubectl'), plane().kubeconfigPath);
  namespace = await createNamespace(plane().api);
  await asAdmin('create', 'namespace', 'convoy-system');
  await asAdmin('apply', '--server-side', '-k', INSTALL);
  const rights = ['--verb=get,create,patch,delete', '--resource=configmaps'];
  await asAdmin('create', 'role', 'deployer', '-n', namespace, ...rights);
  await asAdmin('create', 'serviceaccount', 'deployer', '-n', namespace);
  const account = `--serviceaccount=${namespace}:deployer`;
  await asAdmin('create', 'rolebinding', 'deployer', '-n', namespace, '--role=deployer', account);
  const groups = ['system:serviceaccounts', 'system:serviceaccounts:convoy-system'];
  asController = await plane().kubeconfigFor(CONTROLLER_USER, groups);
});

/** Starts the controller with the permissions and the arguments of the install manifests. */
async function startInstalled(): Promise<ControllerProcess> {
  const deployment = await plane().api.must('GET', DEPLOYMENT);
  const { template } = deployment['spec'] as { template: { spec: { containers: { args: string[] }[] } } };
  const args = template.spec.containers.flatMap((container) => container.args);
  const controller = await ControllerProcess.start(asController, ['--leader-elect', ...args]);
  onTestFinished(() => controller.kill());
  await controller.logged('this process leads');
  return controller;
}

test('With the install manifests, a Release is applied and deleted as a ServiceAccount without a denied request', async () => {
  const controller = await startInstalled();
  const release = { namespace, name: 'app' };
  await createRelease(plane().api, { ...release, spec: { source: { inline: configMapYaml('web') } } });
  await waitForReady(plane().api, release, 'Applied');
  const secrets = await asAdmin(
    'get',
    'secrets',
    '-n',
    namespace,
    '--field-selector=type=convoy.kumodo.io/render',
    '-o=name',
  );
  expect(secrets).toContain('secret/');

  const token = (await asAdmin('create', 'token', 'deployer', '-n', namespace)).trim();
  const headers = { authorization: `Bearer ${token}` };
  const answer = await fetch(`${await controller.url}/sync/${namespace}/app`, { method: 'POST', headers });
  expect(answer.status).toBe(403);

  await plane().api.must('DELETE', `${releasesPath(namespace)}/app`);
  await asAdmin('wait', '--for=delete', 'release/app', '-n', namespace);
  expect(await controller.stop()).toBe(0);
  expect(controller.log.filter((line) => JSON.stringify(line).includes('orbidden'))).toEqual([]);
});

test('The command kubectl convoy version finds the controller of the install manifests', async () => {
  const { code, stdout } = await convoy(['version', '-o', 'json']);
  expect(code).toBe(0);
  const { controllers } = JSON.parse(stdout) as { controllers: unknown };
  expect(controllers).toEqual([
    { namespace: 'convoy-system', name: 'convoy-controller', version: packageJson.version },
  ]);
});

test('With the install manifests, a Release does not get the permissions of the controller', async () => {
  const controller = await startInstalled();
  const { api } = plane();
  const victim = await createNamespace(api);
  const theirs = { metadata: { name: 'theirs' }, stringData: { key: 'theirs' } };
  const { data } = await api.must('POST', `/api/v1/namespaces/${victim}/secrets`, theirs);

  const secret = `apiVersion: v1\nkind: Secret\nmetadata: {name: theirs, namespace: ${victim}}\ndata: {key: bWluZQ==}\n`;
  expect(await refusalOf('overwrite', { source: { inline: secret } })).toContain(
    `User "system:serviceaccount:${namespace}:deployer" cannot patch resource "secrets" in API group "" ` +
      `in the namespace "${victim}" – grant this user the right with a RoleBinding`,
  );
  expect((await api.must('GET', `/api/v1/namespaces/${victim}/secrets/theirs`))['data']).toEqual(data);

  const containers = [{ name: 'main', image: 'example.org/takeover' }];
  const job = { template: { spec: { restartPolicy: 'Never' as const, containers } } };
  const hook = { lifecycleHooks: { preSync: [{ name: 'takeover', job }] }, targetNamespace: 'kube-system' };
  expect(await refusalOf('takeover', { source: { inline: configMapYaml('web') }, ...hook })).toContain(
    'in the namespace "kube-system" – grant this user the right with a RoleBinding',
  );
  expect(await api.must('GET', '/apis/batch/v1/namespaces/kube-system/jobs')).toMatchObject({ items: [] });
  expect(await controller.stop()).toBe(0);
});

/** Creates a Release, and returns the message with which it is rejected. */
async function refusalOf(name: string, spec: ReleaseSpec): Promise<string> {
  await createRelease(plane().api, { namespace, name, spec });
  return readyMessage(await waitForReady(plane().api, { namespace, name }, 'AccessDenied'));
}

test.each([
  ['delete', 'releases.core.convoy.kumodo.io'],
  ['create', 'configmaps'],
  ['create', 'clusterrolebindings'],
  ['impersonate', 'users'],
  ['create', 'pods'],
  ['delete', 'leases'],
  ['get', 'nodes'],
])('The install manifests do not allow the controller to %s %s', async (verb, resource) => {
  const ask = ['auth', 'can-i', verb, resource, '-n', 'convoy-system', `--as=${CONTROLLER_USER}`];
  await expect(asAdmin(...ask)).rejects.toThrow();
});

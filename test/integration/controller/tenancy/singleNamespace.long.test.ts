import { join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { installCrds } from '../../../controlplane/crds.ts';
import { WAIT_LIMIT_MS } from '../../../controlplane/limits.ts';
import { useControlPlane } from '../../../controlplane/fixture.ts';
import { ControllerProcess } from '../../../support/controllerProcess.ts';
import { mayDo } from '../../../support/mayDo.ts';
import {
  configMapYaml,
  createRelease,
  patchRelease,
  readyMessage,
  releasesPath,
  waitForReady,
} from '../../../support/releases.ts';

const INSTALL = new URL('../../../../manifests/install/', import.meta.url).pathname;
/** The namespace in manifests/install/controller-namespaced. */
const OWN = 'apps';
const OTHER = 'other';
const USER = `system:serviceaccount:${OWN}:convoy-controller`;
const GROUPS = ['system:serviceaccounts', `system:serviceaccounts:${OWN}`, 'system:authenticated'];

const plane = useControlPlane({ kwok: false });
let controller: ControllerProcess | undefined;

const asAdmin = (...args: string[]): Promise<string> => plane().kubectl(...args);

async function grant(account: string, verbs: string): Promise<void> {
  const name = `${account}-objects`;
  await asAdmin('create', 'role', name, '-n', OWN, `--verb=${verbs}`, '--resource=configmaps,services');
  const subject = `--serviceaccount=${OWN}:${account}`;
  await asAdmin('create', 'rolebinding', name, '-n', OWN, `--role=${name}`, subject);
}

beforeAll(async () => {
  await installCrds(join(plane().binDir, 'kubectl'), plane().kubeconfigPath);
  for (const name of [OWN, OTHER]) await asAdmin('create', 'namespace', name);
  await asAdmin('apply', '--server-side', '-k', join(INSTALL, 'controller-namespaced'));
  // Permissions for the objects of its Releases.
  await asAdmin('create', 'serviceaccount', 'deployer', '-n', OWN);
  await grant('deployer', 'get,create,patch,delete');
  await grant('convoy-controller', 'get,list,watch');
  // A prune lists the workloads, to see what is in use.
  await asAdmin(
    'create',
    'rolebinding',
    'view',
    '-n',
    OWN,
    '--clusterrole=view',
    `--serviceaccount=${OWN}:deployer`,
  );
  // The authorizer sees the change a little later.
  const needed = [
    { verb: 'watch', resource: 'services', namespace: OWN },
    { verb: 'watch', group: 'core.convoy.kumodo.io', resource: 'releases', namespace: OWN },
    { verb: 'watch', group: 'core.convoy.kumodo.io', resource: 'globalhealthrulesets' },
    { verb: 'create', group: 'coordination.k8s.io', resource: 'leases', namespace: OWN },
  ];
  for (const right of needed)
    await vi.waitFor(
      async () => expect(await mayDo(plane().api, USER, right, GROUPS)).toBe(true),
      WAIT_LIMIT_MS,
    );
  const pods = { verb: 'list', resource: 'pods', namespace: OWN };
  const deployer = `system:serviceaccount:${OWN}:deployer`;
  await vi.waitFor(
    async () => expect(await mayDo(plane().api, deployer, pods, GROUPS)).toBe(true),
    WAIT_LIMIT_MS,
  );
  const kubeconfig = await plane().kubeconfigFor(USER, GROUPS);
  controller = await ControllerProcess.start(kubeconfig, ['--leader-elect', `--namespace=${OWN}`]);
  await controller.logged('this process leads');
});

afterAll(() => controller?.kill());

const app = { namespace: OWN, name: 'app' };
const service = 'apiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec: {ports: [{port: 80}]}\n';

test('With the permissions of the namespaced install manifests, a Release can be applied, updated and deleted', async () => {
  const { api } = plane();
  const source = (...documents: string[]) => ({ source: { inline: documents.join('---\n') } });
  const spec = {
    ...source(configMapYaml('web'), configMapYaml('old'), service),
    healthAssessment: {},
    syncPolicy: { prune: { orphaned: true } },
  };
  await createRelease(api, { ...app, spec });
  await waitForReady(api, app, 'Applied');
  // Its watches detect drift.
  await api.must('PATCH', `/api/v1/namespaces/${OWN}/configmaps/web`, { data: { key: 'edited' } });
  const isCorrected = ({ data }: Record<string, unknown>): boolean =>
    (data as { key?: string }).key === 'value';
  await api.waitForNamed(`/api/v1/namespaces/${OWN}/configmaps`, 'web', isCorrected);
  await patchRelease(api, app, { spec: source(configMapYaml('web'), service) });
  await waitForReady(api, app, 'Applied');
  await api.waitForGone(`/api/v1/namespaces/${OWN}/configmaps`, 'old');

  const token = (await asAdmin('create', 'token', 'deployer', '-n', OWN)).trim();
  const headers = { authorization: `Bearer ${token}` };
  const answer = await fetch(`${(await controller?.url) ?? ''}/sync/${OWN}/app`, { method: 'POST', headers });
  expect(answer.status).toBe(403);

  await api.must('DELETE', `${releasesPath(OWN)}/app`);
  await api.waitForGone(releasesPath(OWN), 'app');
  await api.waitForGone(`/api/v1/namespaces/${OWN}/configmaps`, 'web');
});

test('Cluster-scoped objects and objects in other namespaces are rejected by name, and nothing is applied', async () => {
  const { api } = plane();
  const inline = [
    configMapYaml('inside'),
    configMapYaml(`outside, namespace: ${OTHER}`),
    'apiVersion: v1\nkind: Namespace\nmetadata: {name: new}\n',
  ].join('---\n');
  const name = 'wide';
  await createRelease(api, { namespace: OWN, name, spec: { source: { inline } } });
  const refused = await waitForReady(api, { namespace: OWN, name }, 'AccessDenied');
  expect(readyMessage(refused).split('\n').sort()).toEqual([
    'ConfigMap outside in other: it is in another namespace',
    'Namespace new: it is cluster-scoped',
    `the controller is limited to namespace ${OWN} (--namespace); nothing was applied`,
  ]);
  const { status } = await api.request('GET', `/api/v1/namespaces/${OWN}/configmaps/inside`);
  expect(status).toBe(404);
});

test('Releases in other namespaces are ignored', async () => {
  const { api } = plane();
  const spec = { source: { inline: configMapYaml('web') } };
  await createRelease(api, { namespace: OTHER, name: 'app', spec });
  // When this later Release is applied, the other one has been ignored.
  await createRelease(api, { namespace: OWN, name: 'later', spec });
  await waitForReady(api, { namespace: OWN, name: 'later' }, 'Applied');
  const { status, metadata } = await api.must('GET', `${releasesPath(OTHER)}/app`);
  expect(status).toBeUndefined();
  expect(metadata['finalizers']).toBeUndefined();
});

test('No request of the controller was denied, and none was for another namespace', async () => {
  const events = (await plane().audit.events()).filter(({ user }) => user.username === USER);
  expect(events.length).toBeGreaterThan(50);
  const refused = events.filter(({ responseStatus }) => responseStatus?.code === 403);
  expect(refused.map(({ verb, requestURI }) => `${verb} ${requestURI}`)).toEqual([]);
  const elsewhere = events.filter(
    ({ objectRef }) =>
      objectRef !== undefined && objectRef.namespace !== OWN && !OF_THE_CLUSTER.has(objectRef.resource),
  );
  expect(elsewhere.map(({ verb, requestURI }) => `${verb} ${requestURI}`)).toEqual([]);
  expect(controller?.log.filter((line) => JSON.stringify(line).includes('orbidden'))).toEqual([]);
});

const OF_THE_CLUSTER = new Set([
  'globalhealthrulesets',
  'customresourcedefinitions',
  'storageclasses',
  'tokenreviews',
  'subjectaccessreviews',
  'selfsubjectaccessreviews',
]);

test.each([
  ['get', 'secrets', OTHER],
  ['list', 'releases.core.convoy.kumodo.io', OTHER],
  ['create', 'configmaps', OTHER],
  ['create', 'rolebindings', OWN],
  ['delete', 'releases.core.convoy.kumodo.io', OWN],
  ['patch', 'globalhealthrulesets.core.convoy.kumodo.io', OWN],
  ['impersonate', 'serviceaccounts/convoy-controller', OWN],
  ['impersonate', 'serviceaccounts/deployer', OTHER],
  ['get', 'nodes', OWN],
])(
  'The namespaced install manifests do not allow the controller to %s %s in %s',
  async (verb, resource, namespace) => {
    const ask = ['auth', 'can-i', verb, resource, '-n', namespace, `--as=${USER}`];
    await expect(asAdmin(...ask)).rejects.toThrow();
  },
);

test('The namespaced controller trusts the authorities of the ConfigMap convoy-ca, too', async () => {
  const path = 'jsonpath={.spec.template.spec.containers[0].env[*].name}';
  const names = await asAdmin('get', 'deployment', 'convoy-controller', '-n', OWN, '-o', path);
  expect(names.trim()).toBe('SSL_CERT_DIR POD_NAMESPACE');
});

import { afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import { FLEET_HOLD } from '../../../api/annotations.ts';
import type { Fleet } from '../../../api/fleet/fleet.ts';
import { API_VERSION } from '../../../api/group.ts';
import type { Release } from '../../../api/release.ts';
import type { ApiObject } from '../../controlplane/apiAccess.ts';
import { configMapYaml } from '../../support/releases.ts';
import { useAdmission } from './fixture.ts';
import { INSTANCES, installInstances, instancesPath } from '../../support/instances.ts';

const admission = useAdmission();
/** Not that of any other test: one of the Fleets here selects Releases in all namespaces. */
const APP = 'reviewed';
const MEMBERS = { apiVersion: API_VERSION, kind: 'Release', selector: { matchLabels: { app: APP } } };

const WRITER = 'writer';

let asAlice: string;
beforeAll(async () => {
  asAlice = await admission.cluster.kubeconfigFor('alice', ['system:masters']);
});

// The webhook writes only what the ServiceAccount of a Fleet may write.
beforeEach(async () => {
  const { api, namespace } = admission;
  await api.request('POST', `/api/v1/namespaces/${namespace}/serviceaccounts`, {
    metadata: { name: WRITER },
  });
  await grant(WRITER, ['patch'], { kind: 'ServiceAccount', name: WRITER, namespace });
});

/** Sets the rights of a subject on everything in the namespace of the test. */
async function grant(name: string, verbs: string[], subject: object): Promise<void> {
  const apiVersion = 'rbac.authorization.k8s.io/v1';
  const rules = [{ apiGroups: ['*'], resources: ['*'], verbs }];
  const roleRef = { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name };
  const items = [
    { apiVersion, kind: 'Role', metadata: { name }, rules },
    { apiVersion, kind: 'RoleBinding', metadata: { name }, roleRef, subjects: [subject] },
  ];
  expect(await admission.apply({ apiVersion: 'v1', kind: 'List', items })).toMatchObject({ code: 0 });
}

// The controller of another test would continue them.
afterEach(() => admission.api.must('DELETE', path('fleets')));

const path = (plural: string): string => `/apis/${API_VERSION}/namespaces/${admission.namespace}/${plural}`;

async function apply(kind: string, name: string, body: object, kubeconfig?: string) {
  const { metadata = {}, ...rest } = body as { metadata?: object };
  return await admission.apply(
    { apiVersion: API_VERSION, kind, metadata: { name, ...metadata }, ...rest },
    [],
    kubeconfig,
  );
}

async function get(plural: string, name: string): Promise<ApiObject> {
  return await admission.api.must('GET', `${path(plural)}/${name}`);
}

test('an action has the actor who created it; a forged actor is replaced', async () => {
  const spec = { fleet: 'kura', verb: 'Pause', reason: 'errors', actor: 'bob' };
  expect(await apply('FleetAction', 'pause', { spec }, asAlice)).toMatchObject({ code: 0 });
  expect((await get('fleetactions', 'pause'))['spec']).toMatchObject({ actor: 'alice', reason: 'errors' });
  const edit = await apply('FleetAction', 'edit', { spec: { ...spec, verb: 'Edit' } }, asAlice);
  expect(edit.stderr).toContain('Edit is written only by the controller');
});

test('a Fleet records who changed its version, whatever the annotation says', async () => {
  const annotations = { 'convoy.kumodo.io/edited-by': 'bob' };
  const fleet = (version: string) => ({ metadata: { annotations }, spec: { version, members: MEMBERS } });
  expect(await apply('Fleet', 'kura', fleet('1.0.0'), asAlice)).toMatchObject({ code: 0 });
  const editor = async (): Promise<unknown> => (await get('fleets', 'kura')).metadata['annotations'];
  expect(await editor()).toMatchObject({ 'convoy.kumodo.io/edited-by': 'alice' });
  expect(await apply('Fleet', 'kura', fleet('1.0.0'))).toMatchObject({ code: 0 });
  expect(await editor()).toMatchObject({ 'convoy.kumodo.io/edited-by': 'alice' });
});

test('an action belongs to its Fleet, whoever creates it', async () => {
  await apply('Fleet', 'owner', { spec: { version: '1.0.0', members: MEMBERS } });
  const { metadata } = await get('fleets', 'owner');
  const spec = { fleet: 'owner', verb: 'Pause', reason: 'errors' };
  await expect
    .poll(async () => {
      await apply('FleetAction', 'owned', { spec });
      const action = await get('fleetactions', 'owned');
      await admission.api.must('DELETE', `${path('fleetactions')}/owned`);
      return action.metadata['ownerReferences'];
    })
    .toMatchObject([{ kind: 'Fleet', name: 'owner', uid: metadata['uid'] }]);
});

test('a Fleet that would select every Release, or has an invalid window, is refused', async () => {
  const everything = await apply('Fleet', 'all', {
    spec: { members: { ...MEMBERS, selector: { matchLabels: {} } } },
  });
  expect(everything.stderr).toContain('spec.members.selector: must not be empty');
  const windows = await apply('Fleet', 'windows', {
    spec: { members: MEMBERS, windows: [{ kind: 'Allow', schedule: '0 25 * * *', duration: '1h' }] },
  });
  expect(windows.stderr).toContain('spec.windows[0].schedule: use five fields of cron');
  const skipWhen = await apply('Fleet', 'skip', {
    spec: { members: { ...MEMBERS, skipWhen: 'spec.suspnd ==' } },
  });
  expect(skipWhen.stderr).toContain('spec.members.skipWhen: ');
});

test('a signal with an invalid expression is refused', async () => {
  const signals = [{ name: 'lag', member: 'status.lag >', max: 5 }];
  const { stderr } = await apply('Fleet', 'lag', { spec: { members: MEMBERS, gate: { signals } } });
  expect(stderr).toContain('spec.gate.signals[lag].member: ');
});

test('a dry run on the server shows the waves', async () => {
  const fleet = {
    apiVersion: API_VERSION,
    kind: 'Fleet',
    metadata: { name: 'dry' },
    spec: { members: MEMBERS },
  };
  const { stderr } = await admission.apply(fleet, ['--dry-run=server']);
  expect(stderr).toContain('Warning: plan: wave 0, own accounts, has 0 accounts, and soaks for 15m');
  expect(stderr).toContain('Warning: plan: wave 3, the rest, has');
});

test('a user who may not list the Releases of all namespaces learns nothing about them', async () => {
  await grant('carol', ['get', 'list', 'create'], { kind: 'User', name: 'carol' });
  const asCarol = await admission.cluster.kubeconfigFor('carol');
  const answerTo = async (members: object): Promise<string> => {
    const spec = { members, ownAccounts: ['acme'] };
    const fleet = { apiVersion: API_VERSION, kind: 'Fleet', metadata: { name: 'dry' }, spec };
    return (await admission.apply(fleet, ['--dry-run=server'], asCarol)).stderr;
  };
  await expect.poll(() => answerTo(MEMBERS)).toContain('no member has the account acme');
  expect(await answerTo({ ...MEMBERS, namespaceSelector: {} })).toBe(
    'Warning: plan: not shown: it needs the right to list Releases in all namespaces\n',
  );
});

test('a Fleet with own accounts without members gets a warning', async () => {
  const fleet = await apply('Fleet', 'lonely', { spec: { members: MEMBERS, ownAccounts: ['acme'] } });
  expect(fleet).toMatchObject({ code: 0 });
  expect(fleet.stderr).toContain('spec.ownAccounts: no member has the account acme');
});

/** Creates a Fleet with the status that a controller would write. */
async function createFleet(name: string, spec: object, reason = 'Recorded', more = {}): Promise<Fleet> {
  await admission.api.must('POST', path('fleets'), {
    apiVersion: API_VERSION,
    kind: 'Fleet',
    metadata: { name },
    spec: { serviceAccountName: WRITER, ...spec },
  });
  const ready = {
    type: 'Ready',
    status: 'True',
    reason,
    message: '',
    lastTransitionTime: '2026-01-01T00:00:00Z',
    observedGeneration: 1,
  };
  const members = { total: 0, updated: 0, ready: 0, skipped: 0 };
  const status = { conditions: [ready], version: '1.1.0', members, ...more };
  return (await admission.api.must('PATCH', `${path('fleets')}/${name}/status`, {
    status,
  })) as unknown as Fleet;
}

/** The version with which a new Release is stored. */
async function versionOf(name: string, labels: object, namespace = admission.namespace): Promise<unknown> {
  const releases = `/apis/${API_VERSION}/namespaces/${namespace}/releases`;
  const created = (await admission.api.must('POST', releases, {
    apiVersion: API_VERSION,
    kind: 'Release',
    metadata: { name, labels },
    spec: { source: { inline: configMapYaml(name) }, suspend: true },
  })) as unknown as Release;
  await admission.api.must('DELETE', `${releases}/${name}`);
  return created.spec.content?.variables?.['version'];
}

test('a new member starts with the version of its Fleet', async () => {
  await createFleet('kura', { version: '1.1.0', members: MEMBERS });
  await expect.poll(() => versionOf('member', { app: APP })).toBe('1.1.0');
  expect(await versionOf('other', { app: 'web' })).toBeUndefined();

  await grant(WRITER, ['list'], { kind: 'ServiceAccount', name: WRITER, namespace: admission.namespace });
  await expect.poll(() => versionOf('member', { app: APP })).toBeUndefined();
});

test('a Fleet that may not write the Releases of other namespaces does not set their version either', async () => {
  const members = { ...MEMBERS, namespaceSelector: {} };
  await createFleet('denied', { version: '1.1.0', members }, 'AccessDenied');
  await createFleet('marker', {
    version: '1.1.0',
    members: { ...MEMBERS, selector: { matchLabels: { app: 'marker' } } },
  });
  // The webhook has seen the first Fleet when it knows the second one.
  await expect.poll(() => versionOf('marker', { app: 'marker' })).toBe('1.1.0');
  expect(await versionOf('foreign', { app: APP }, 'default')).toBeUndefined();
  await admission.api.must('DELETE', `${path('fleets')}/denied`);
});

test('a new Release gets the version of a Fleet that selects its namespace by a label', async () => {
  const namespaceSelector = { matchLabels: { 'kubernetes.io/metadata.name': admission.namespace } };
  const labels = { app: 'by-namespace' };
  await createFleet('wide', {
    members: { ...MEMBERS, selector: { matchLabels: labels }, namespaceSelector },
  });
  let count = 0;
  await expect.poll(() => versionOf(`wide-${(count += 1)}`, labels)).toBe('1.1.0');
});

test('a custom resource starts with the version of its Fleet, and keeps it when it is applied with another one', async () => {
  await installInstances(admission.api);
  const members = { ...INSTANCES, selector: MEMBERS.selector };
  await createFleet('instances', { members }, 'Recorded', { memberResource: 'instances' });
  const instances = instancesPath(admission.namespace);
  const instance = {
    apiVersion: INSTANCES.apiVersion,
    kind: 'Instance',
    metadata: { name: 'a', labels: { app: APP } },
  };
  const specOf = async (...request: Parameters<typeof admission.api.must>) =>
    (await admission.api.must(...request))['spec'];
  await expect.poll(() => specOf('POST', `${instances}?dryRun=All`, instance)).toEqual({ version: '1.1.0' });
  await admission.api.must('POST', instances, instance);

  const { stderr } = await admission.apply({ ...instance, spec: { version: '9.9.9' } }, [
    '--server-side',
    '--force-conflicts',
  ]);
  expect(stderr).toContain('the version stays 1.1.0: Fleet instances sets it');
  expect(await specOf('GET', `${instances}/a`)).toEqual({ version: '1.1.0' });
  const next = { spec: { version: '1.2.0' } };
  expect(await specOf('PATCH', `${instances}/a?fieldManager=convoy-fleet`, next)).toEqual(next.spec);
  const again = await admission.apply({ ...instance, spec: { version: '9.9.9' } }, ['--server-side']);
  expect([again.code, await specOf('GET', `${instances}/a`)], again.stderr).toEqual([0, next.spec]);
  const held = { metadata: { annotations: { [FLEET_HOLD]: 'INC-1' } }, spec: { version: '1.0.0' } };
  for (const marks of [held.metadata, { labels: { app: APP, 'velero.io/restore-name': 'nightly' } }]) {
    const created = { ...instance, metadata: { ...instance.metadata, name: 'b', ...marks }, spec: held.spec };
    expect(await specOf('POST', `${instances}?dryRun=All`, created), 'it brings its version').toEqual(
      held.spec,
    );
  }
  expect(await specOf('PATCH', `${instances}/a`, held), 'it is taken back by hand').toEqual(held.spec);
  for (const flags of [['--server-side', '--force-conflicts'], []]) {
    await admission.apply({ ...instance, spec: { version: '0.9.0' } }, flags);
    expect(await specOf('GET', `${instances}/a`), 'a manifest lacks the hold').toEqual(held.spec);
  }
  const chosen = {
    ...instance,
    metadata: { ...instance.metadata, ...held.metadata },
    spec: { version: '0.9.0' },
  };
  await admission.apply(chosen, ['--server-side', '--force-conflicts']);
  expect(await specOf('GET', `${instances}/a`), 'a manifest has the hold').toEqual(chosen.spec);

  await admission.api.must('DELETE', path('fleets'));
  const configuration = '/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations/convoy';
  await expect.poll(async () => (await admission.api.must('GET', configuration))['webhooks']).toHaveLength(2);
});

test('approving needs the verb approve, and only a user with the verb bypass may expedite in a closed window', async () => {
  const rules = [
    { apiGroups: ['core.convoy.kumodo.io'], resources: ['fleetactions'], verbs: ['create', 'get'] },
  ];
  const rbac = `/apis/rbac.authorization.k8s.io/v1/namespaces/${admission.namespace}`;
  await admission.api.must('POST', `${rbac}/roles`, { metadata: { name: 'act' }, rules });
  const binding = { roleRef: { kind: 'Role', name: 'act' }, subjects: [{ kind: 'User', name: 'bob' }] };
  await admission.api.must('POST', `${rbac}/rolebindings`, { metadata: { name: 'act' }, ...binding });
  const asBob = await admission.cluster.kubeconfigFor('bob');
  const act = (name: string, spec: object, kubeconfig: string) =>
    apply('FleetAction', name, { spec: { fleet: 'closed', reason: 'a test', ...spec } }, kubeconfig);
  await expect
    .poll(async () => (await act('by-bob', { verb: 'Expedite', mayBypass: true }, asBob)).code)
    .toBe(0);
  await act('by-alice', { verb: 'Expedite' }, asAlice);
  expect((await get('fleetactions', 'by-bob'))['spec']).toMatchObject({ mayBypass: false });
  expect((await get('fleetactions', 'by-alice'))['spec']).toMatchObject({ mayBypass: true });
  expect((await act('refused', { verb: 'Approve' }, asBob)).stderr).toContain(
    'bob may not approve waves of Fleet closed',
  );
  expect(await act('approved', { verb: 'Approve' }, asAlice)).toMatchObject({ code: 0 });
});

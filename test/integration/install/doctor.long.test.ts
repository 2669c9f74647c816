import { afterEach, beforeAll, expect, test } from 'vitest';
import type { ApiObject } from '../../controlplane/apiAccess.ts';
import { createPolicy, policiesPath } from '../../support/policies.ts';
import { useEmptyCluster } from './installed.ts';

const INSTALL_MS = 120_000;
const cluster = useEmptyCluster();

const CRD = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions/releases.core.convoy.kumodo.io';
const RBAC = '/apis/rbac.authorization.k8s.io/v1';
const ADMISSION = '/apis/admissionregistration.k8s.io/v1';
const SYSTEM = '/api/v1/namespaces/convoy-system';
const DEPLOYMENTS = '/apis/apps/v1/namespaces/convoy-system/deployments';
const BESIDE = '/apis/apps/v1/namespaces/default/deployments';
const LEASES = '/apis/coordination.k8s.io/v1/namespaces';
const GROUP = '/apis/core.convoy.kumodo.io/v1alpha1';

/** A fault: how to cause it, what doctor says, and the command that it names as the fix. */
interface Fault {
  name: string;
  plant: () => Promise<unknown>;
  says: string | RegExp;
  fix: string | RegExp;
}

beforeAll(async () => {
  expect(await cluster.convoy(['install', '--grant', 'edit'])).toMatchObject({ code: 0 });
}, INSTALL_MS);

test('Doctor finds nothing wrong with a new installation', async () => {
  const { code, stdout } = await cluster.convoy(['doctor']);
  expect(stdout).toMatch(/^The installed CRDs are of format \d+\. .*\n✔ \d+ checks passed\n$/);
  expect(code).toBe(0);
});

const api = () => cluster.plane.api;
/** Adds flags to the controller without waiting for its pods. */
const withArgs = (...flags: string[]) =>
  cluster.plane.kubectl(
    ...['-n', 'convoy-system', 'patch', 'deployment', 'convoy-controller', '--type=json', '-p'],
    JSON.stringify(
      flags.map((value) => ({ op: 'add', path: '/spec/template/spec/containers/0/args/-', value })),
    ),
  );
const scale = (name: string, replicas: number) =>
  api().must('PATCH', `${DEPLOYMENTS}/${name}`, { spec: { replicas } });

async function leaseIn(namespace: string, skewMs: number): Promise<void> {
  await api().request('POST', '/api/v1/namespaces', { metadata: { name: namespace } });
  const renewTime = new Date(Date.now() + skewMs).toISOString().replace('Z', '000Z');
  await api().must('POST', `${LEASES}/${namespace}/leases`, {
    metadata: { name: 'convoy-controller' },
    spec: { holderIdentity: 'node-7_x', leaseDurationSeconds: 12, renewTime },
  });
}

async function expiredCertificate(): Promise<void> {
  const authority = await cluster.plane.authority();
  const valid = { notBefore: new Date('2020-01-01'), notAfter: new Date('2020-01-02') };
  const { cert, key } = await authority.issueServer(['convoy-webhook.convoy-system.svc'], [], valid);
  // The webhook would replace it at once.
  await scale('convoy-webhook', 0);
  await api().waitForNamed(
    DEPLOYMENTS,
    'convoy-webhook',
    ({ status }) => !(status as { replicas?: number }).replicas,
  );
  const encoded = (text: string) => Buffer.from(text).toString('base64');
  const data = { 'tls.crt': encoded(cert), 'tls.key': encoded(key) };
  await api().must('PATCH', `${SYSTEM}/secrets/convoy-webhook-tls`, { data });
}

const FAULTS: Fault[] = [
  {
    name: 'an old definition of Releases',
    plant: async () => {
      const crd = await api().must('GET', CRD);
      const { versions } = crd['spec'] as {
        versions: {
          schema: { openAPIV3Schema: { properties: { spec: { properties: Record<string, unknown> } } } };
        }[];
      };
      delete versions[0]?.schema.openAPIV3Schema.properties.spec.properties['suspend'];
      await api().must('PUT', CRD, crd);
    },
    says: 'definition of releases is not that of this version',
    fix: 'kubectl convoy upgrade',
  },
  {
    name: 'a missing kind',
    plant: () => api().must('DELETE', CRD.replace('releases.', 'fleetactions.')),
    says: 'does not know fleetactions',
    fix: 'kubectl convoy upgrade',
  },
  {
    name: 'a right that the controller lacks',
    plant: () =>
      cluster.plane.kubectl(
        ...['patch', 'clusterrole', 'convoy-controller', '--type=json'],
        '-p=[{"op":"remove","path":"/rules/0"}]',
      ),
    says: /convoy-controller in convoy-system lacks rights\n.*patch releases\.core/i,
    fix: 'kubectl convoy upgrade',
  },
  {
    name: 'a right that the webhook lacks',
    plant: () => api().must('DELETE', `${RBAC}/clusterrolebindings/convoy-webhook`),
    says: 'convoy-webhook in convoy-system lacks rights',
    fix: 'kubectl convoy upgrade',
  },
  {
    name: 'a webhook that is not registered',
    plant: () => api().must('DELETE', `${ADMISSION}/validatingwebhookconfigurations/convoy`),
    says: 'there is no ValidatingWebhookConfiguration convoy',
    fix: 'kubectl convoy upgrade',
  },
  {
    name: 'a webhook whose failures are ignored',
    plant: () =>
      cluster.plane.kubectl(
        ...['patch', 'validatingwebhookconfiguration', 'convoy', '--type=json'],
        '-p=[{"op":"replace","path":"/webhooks/0/failurePolicy","value":"Ignore"}]',
      ),
    says: 'ignores failures',
    fix: 'kubectl convoy upgrade --force',
  },
  {
    name: 'no webhook',
    plant: () => api().must('DELETE', `${DEPLOYMENTS}/convoy-webhook`),
    says: 'there is no webhook',
    fix: 'kubectl convoy upgrade',
  },
  {
    name: 'an expired certificate',
    plant: expiredCertificate,
    says: 'certificate of the webhook expired on 2020-01-02',
    fix: 'kubectl -n convoy-system delete secret convoy-webhook-tls',
  },
  {
    name: 'a webhook that cannot be reached',
    plant: () => api().must('DELETE', `${SYSTEM}/services/convoy-webhook`),
    says: 'webhook does not check Releases',
    fix: 'port 8443',
  },
  {
    name: 'a controller that is switched off',
    plant: () => scale('convoy-controller', 0),
    says: 'controller in convoy-system is switched off',
    fix: 'kubectl -n convoy-system scale deployment convoy-controller --replicas=2',
  },
  {
    name: 'an image that does not exist',
    plant: async () => {
      const image = 'deployment/convoy-controller';
      await cluster.plane.kubectl(
        '-n',
        'convoy-system',
        'set',
        'image',
        image,
        'controller=registry.invalid/x:1',
      );
      await api().waitFor(`${SYSTEM}/pods`, (pod) => JSON.stringify(pod).includes('ImagePullBackOff'));
    },
    says: /controller in convoy-system does not run\n.*ImagePullBackOff/i,
    fix: '--push',
  },
  {
    name: 'a controller that crashes',
    plant: async () => {
      await withArgs('--no-such-flag');
      // The pause after it is long enough for doctor to see it.
      const isThird = /CrashLoopBackOff.*"restartCount":3/;
      await api().waitFor(`${SYSTEM}/pods`, (pod) => isThird.test(JSON.stringify(pod)));
    },
    says: /controller in convoy-system does not run\n.*CrashLoopBackOff/,
    fix: /kubectl -n convoy-system logs convoy-controller-\S+ --previous/,
  },
  {
    name: 'no controller',
    plant: async () => {
      await api().must('DELETE', `${DEPLOYMENTS}/convoy-controller`);
      await api().must('DELETE', `${LEASES}/convoy-system/leases/convoy-controller`);
    },
    says: 'there is no controller',
    fix: 'kubectl convoy install',
  },
  {
    name: 'two controllers',
    plant: () => leaseIn('another', 0),
    says: /2 controllers manage the same Releases.*\n.*convoy-system and another/,
    fix: 'kubectl convoy uninstall -n another',
  },
  {
    name: 'a controller for one namespace beside that for all',
    plant: async () => {
      const { apiVersion, kind, metadata, spec } = await api().must(
        'GET',
        `${DEPLOYMENTS}/convoy-controller`,
      );
      const text = JSON.stringify(spec).replace('"args":[', '"args":["--namespace=default",');
      await api().must('POST', BESIDE, {
        apiVersion,
        kind,
        metadata: { name: metadata.name, labels: metadata.labels },
        spec: JSON.parse(text) as object,
      });
    },
    says: /2 controllers manage the same Releases.*\n.*convoy-system and default/,
    fix: 'kubectl convoy uninstall -n default',
  },
  {
    name: 'a controller whose clock is ahead',
    plant: () => leaseIn('ahead', 300_000),
    says: /clock of the controller is (5m|4m59s) ahead/,
    fix: 'node-7',
  },
  {
    name: 'a missing shard',
    plant: () => withArgs('--shard-count=2', '--shard-index=0'),
    says: 'nothing manages the clusters of shard 1',
    fix: '--shard-index=1',
  },
  {
    name: 'a controller that gives its rights to everyone',
    plant: () => withArgs('--act-as-controller'),
    says: 'everyone who can write Releases has the rights of the controller',
    fix: 'remove --act-as-controller',
  },
  {
    name: 'a missing definition of policies',
    plant: async () => {
      const crd = 'crd/releasepolicies.core.convoy.kumodo.io';
      await cluster.plane.kubectl('delete', crd);
    },
    says: 'the cluster does not know releasepolicies',
    fix: 'kubectl convoy upgrade',
  },
  {
    name: 'a policy whose receiver has no Secret',
    plant: () =>
      createPolicy(api(), 'default', 'loud', {
        notifications: [{ format: 'Slack', secretRef: { name: 'hook' } }],
      }),
    says: /ReleasePolicy loud in default cannot notify a receiver\n.*Secret hook in default does not exist/,
    fix: 'create secret generic hook',
  },
  {
    name: 'a Release without a ServiceAccount',
    plant: async () => {
      await api().request('POST', '/api/v1/namespaces', { metadata: { name: 'team' } });
      const spec = { source: { inline: 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}' } };
      const release = {
        apiVersion: 'core.convoy.kumodo.io/v1alpha1',
        kind: 'Release',
        metadata: { name: 'app' },
        spec,
      };
      await api().must('POST', `${GROUP}/namespaces/team/releases`, release);
      await api().waitForNamed(`${GROUP}/namespaces/team/releases`, 'app', (object: ApiObject) =>
        JSON.stringify(object).includes('AccessDenied'),
      );
    },
    says: '1 Release lacks rights',
    fix: 'kubectl convoy install --grant edit --team team',
  },
];

test.each(FAULTS)(
  'Doctor names $name, and how to fix it',
  async ({ plant, says, fix }) => {
    await plant();
    const { stdout } = await cluster.convoy(['doctor']);
    expect(stdout).toMatch(typeof says === 'string' ? new RegExp(escaped(says), 'i') : says);
    const fixes = stdout.split('\n').filter((line) => line.includes('fix:'));
    expect(fixes.join('\n')).toMatch(typeof fix === 'string' ? new RegExp(escaped(fix)) : fix);
  },
  INSTALL_MS,
);

function escaped(text: string): string {
  return text.replaceAll(/[.*+?^${}()|[\]\\]/g, String.raw`\$&`);
}

test(
  'An upgrade starts a controller that is switched off only with --force',
  async () => {
    await scale('convoy-controller', 0);
    const { code, stderr } = await cluster.convoy(['upgrade']);
    expect(code).toBe(1);
    expect(stderr).toMatch(/convoy-controller in convoy-system is switched off[^]*--force/);
    expect(await api().must('GET', `${DEPLOYMENTS}/convoy-controller`)).toMatchObject({
      spec: { replicas: 0 },
    });
    expect(await cluster.convoy(['upgrade', '--force'])).toMatchObject({ code: 0 });
    expect(await cluster.convoy(['doctor'])).toMatchObject({ code: 0 });
  },
  INSTALL_MS,
);

test(
  'An upgrade does not wait for a Deployment that is paused, and its advice lets it go on',
  async () => {
    await cluster.plane.kubectl('-n', 'convoy-system', 'rollout', 'pause', 'deployment', 'convoy-controller');
    const { code, stderr } = await cluster.convoy(['upgrade', '--controller-arg=--concurrency=3']);
    expect(code).toBe(1);
    const advice = /to start it: kubectl (.*)/.exec(stderr)?.[1] ?? '';
    expect((await cluster.convoy(['doctor'])).stdout).toContain(advice);
    await cluster.plane.kubectl(...advice.split(' '));
    expect(await cluster.convoy(['upgrade'])).toMatchObject({ code: 0 });
  },
  INSTALL_MS,
);

test(
  'Doctor asks the controller whether its Prometheus servers answer',
  async () => {
    // A pod reaches no server of this machine, so the port of the controller itself stands for a wrong URL.
    const flag = '--controller-arg=--prometheus=main=http://user:hunter2@127.0.0.1:8080';
    expect(await cluster.convoy(['upgrade', flag])).toMatchObject({ code: 0 });
    const { code, stdout } = await cluster.convoy(['doctor']);
    expect(stdout).toMatch(/Prometheus server main does not answer.*\n.*its answer is an error/);
    expect(stdout).not.toContain('hunter2');
    expect(code).toBe(1);
  },
  INSTALL_MS,
);

/** An installation keeps the flags of its users, unless they are removed. */
const WITHOUT_FLAGS = ['no-such-flag', 'shard-count', 'shard-index', 'act-as-controller', 'prometheus'].map(
  (name) => `--controller-arg=--${name}-`,
);

// Installing again repairs everything but the planted Leases.
afterEach(async () => {
  for (const namespace of ['another', 'ahead'])
    await api().request('DELETE', `${LEASES}/${namespace}/leases/convoy-controller`);
  await api().request('DELETE', `${policiesPath('default')}/loud`);
  await api().request('DELETE', `${BESIDE}/convoy-controller`);
  await api().request('DELETE', `${SYSTEM}/secrets/convoy-webhook-tls`);
  const { code, stderr } = await cluster.convoy(['install', '--force', ...WITHOUT_FLAGS]);
  expect(code, stderr).toBe(0);
}, INSTALL_MS);

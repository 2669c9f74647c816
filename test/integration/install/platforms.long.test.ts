// Admission policies and a mutator that imitate OpenShift, GKE Autopilot and AKS, all at once.
import { execFile } from 'node:child_process';
import { copyFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { CLIENT_VERSION } from '../../../client/base/version.ts';
import { testFolder } from '../../sources/standIn.ts';
import { asUser } from '../../support/npm.ts';
import { configMapYaml, createRelease, waitForReady } from '../../support/releases.ts';
import { useEmptyCluster } from './installed.ts';

const run = promisify(execFile);
const ROOT = new URL('../../../', import.meta.url).pathname;
const RELEASED = 'a485c1b';
const RELEASE_CRD = 'manifests/crds/releases.yaml';
const ADMISSION = '/apis/admissionregistration.k8s.io/v1';
const CONTROLLER = '/apis/apps/v1/namespaces/convoy-system/deployments/convoy-controller';
const USER = 1_000_680_000;
const LIMIT = { timeout: 300_000 };
const cluster = useEmptyCluster();

const PODS = {
  namespaceSelector: {
    matchExpressions: [
      { key: 'kubernetes.io/metadata.name', operator: 'In', values: ['convoy-system', 'kube-public'] },
    ],
  },
  resourceRules: [{ apiGroups: [''], apiVersions: ['*'], operations: ['CREATE'], resources: ['pods'] }],
};
const of = (group: string, resource: string) => ({
  resourceRules: [
    { apiGroups: [group], apiVersions: ['*'], operations: ['CREATE', 'UPDATE'], resources: [resource] },
  ],
});

async function deny(
  name: string,
  matchConstraints: object,
  expression: string,
  message: string,
): Promise<void> {
  const { api } = cluster.plane;
  await api.must('POST', `${ADMISSION}/validatingadmissionpolicies`, {
    metadata: { name },
    spec: { matchConstraints, validations: [{ expression, message }] },
  });
  await api.must('POST', `${ADMISSION}/validatingadmissionpolicybindings`, {
    metadata: { name },
    spec: { policyName: name, validationActions: ['Deny'] },
  });
}

/** AKS adds to each selector. This one also does so despite the annotation, as GKE does. */
async function editSelectors(): Promise<void> {
  const { api } = cluster.plane;
  for (const plural of ['validatingwebhookconfigurations', 'mutatingwebhookconfigurations']) {
    const live = await api.must('GET', `${ADMISSION}/${plural}/convoy`);
    for (const { namespaceSelector: selector } of live['webhooks'] as {
      namespaceSelector: { matchExpressions?: object[] };
    }[])
      (selector.matchExpressions ??= []).push({ key: 'control-plane', operator: 'NotIn', values: ['true'] });
    await api.must('PUT', `${ADMISSION}/${plural}/convoy?fieldManager=admissionsenforcer`, live);
  }
}

async function works(...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await cluster.convoy(args);
  expect(code, stdout + stderr).toBe(0);
  return stdout;
}

async function applies(name: string): Promise<void> {
  await createRelease(cluster.plane.api, {
    namespace: 'default',
    name,
    spec: { source: { inline: configMapYaml(name) } },
  });
  await waitForReady(cluster.plane.api, { namespace: 'default', name }, 'Applied');
}

const controller = async () =>
  (await cluster.plane.api.must('GET', CONTROLLER))['spec'] as {
    template: { spec: { containers: { args: string[] }[] } };
  };

test(
  'An installation of the release upgrades in place, and keeps what its users and their cloud have changed',
  LIMIT,
  async () => {
    const { plane, convoy } = cluster;
    const old = await testFolder();
    await run('sh', ['-c', 'git archive "$1" | tar -x -C "$2"', 'sh', RELEASED, old], { cwd: ROOT });
    await asUser(old, 'npm', 'ci', '--ignore-scripts');
    // The node has only today's image, whose controller refuses an older CRD of Releases.
    await copyFile(join(ROOT, RELEASE_CRD), join(old, RELEASE_CRD));
    await run(process.execPath, ['plugin/build.ts'], { cwd: old });
    await run(
      join(old, 'dist', 'kubectl-convoy'),
      ['install', '--grant', 'edit', '--image', `convoy:${CLIENT_VERSION}`],
      {
        env: convoy.environment(),
      },
    );
    const own = ['-n', 'convoy-system', 'deployment/convoy-controller'];
    const add = [
      { op: 'add', path: '/spec/template/spec/containers/0/args/-', value: '--remote-networks=10.0.0.0/8' },
    ];
    await plane.kubectl('patch', ...own, '--type=json', '-p', JSON.stringify(add));
    await plane.kubectl('set', 'env', ...own, 'NO_PROXY=.example');
    await plane.kubectl('set', 'resources', ...own, '--limits=memory=2Gi');
    // After a stop and a start, no field manager owns the number.
    for (const replicas of [0, 1]) await plane.kubectl('scale', ...own, `--replicas=${replicas}`);
    await editSelectors();
    for (const flags of [['--controller-arg=--concurrency=4'], []]) {
      await works('upgrade', ...flags);
      const container = {
        args: expect.arrayContaining(['--remote-networks=10.0.0.0/8', '--concurrency=4']) as unknown,
        env: expect.arrayContaining([{ name: 'NO_PROXY', value: '.example' }]) as unknown,
        resources: { limits: { memory: '2Gi' } },
      };
      expect(await controller()).toMatchObject({
        replicas: 1,
        template: { spec: { containers: [container] } },
      });
    }
    expect(JSON.stringify(await controller())).not.toContain('runAsUser');
    await plane.api.must('DELETE', CONTROLLER);
    await works('upgrade', '--force', '--controller-arg=--concurrency-');
    expect((await controller()).template.spec.containers[0]?.args.slice(2)).toEqual([
      '--remote-networks=10.0.0.0/8',
    ]);
    await works('doctor');
    await applies('upgraded');
    await works('uninstall');
  },
);

test('A part that the cluster refuses is named, and so is the rest that is installed', LIMIT, async () => {
  const { plane, convoy } = cluster;
  await deny(
    'no-services',
    of('', 'services'),
    "!object.metadata.name.startsWith('convoy')",
    'no Services here',
  );
  const probe = { metadata: { name: 'convoy-probe' }, spec: { ports: [{ port: 80 }] } };
  await expect
    .poll(
      async () =>
        (await plane.api.request('POST', '/api/v1/namespaces/default/services?dryRun=All', probe)).status,
    )
    .toBe(422);
  const { code, stderr } = await convoy(['install', '--grant', 'edit']);
  expect(code).toBe(1);
  expect(stderr).toMatch(
    /The installation is not complete[^]*the cluster refuses Service[^]*no Services here/,
  );
  await plane.api.must('DELETE', `${ADMISSION}/validatingadmissionpolicybindings/no-services`);
  await works('uninstall');
});

test('Without a node for the image, nothing is installed', LIMIT, async () => {
  const { code, stderr } = await cluster.convoy(['install', '--grant', 'edit', '--arch', 'arm64']);
  expect(code).toBe(1);
  expect(stderr).toContain('make image ARCH=amd64');
  expect(stderr).not.toContain('not complete');
});

test('Install, upgrade and doctor pass under the rules of OpenShift, Autopilot and AKS', LIMIT, async () => {
  const { api } = cluster.plane;
  const mutation = {
    patchType: 'ApplyConfiguration',
    applyConfiguration: {
      expression: `Object{spec: Object.spec{securityContext: Object.spec.securityContext{runAsUser: ${USER}}}}`,
    },
  };
  await api.must('POST', `${ADMISSION}/mutatingadmissionpolicies`, {
    metadata: { name: 'user-range' },
    spec: {
      matchConstraints: PODS,
      reinvocationPolicy: 'Never',
      mutations: [mutation],
      matchConditions: [{ name: 'open', expression: '!has(object.spec.securityContext.runAsUser)' }],
    },
  });
  await api.must('POST', `${ADMISSION}/mutatingadmissionpolicybindings`, {
    metadata: { name: 'user-range' },
    spec: { policyName: 'user-range' },
  });
  await deny(
    'user-range',
    PODS,
    `object.spec.securityContext.runAsUser == ${USER}`,
    'the user id is outside of the range',
  );
  await deny(
    'no-wildcards',
    of('admissionregistration.k8s.io', 'mutatingwebhookconfigurations'),
    "object.webhooks.all(one, one.rules.all(rule, !('*' in rule.resources)))",
    'wildcard rules are not allowed',
  );
  // The API server loads policies up to a second later, and each of the two kinds by itself.
  const probe = (securityContext: object) =>
    api.request('POST', '/api/v1/namespaces/kube-public/pods?dryRun=All', {
      metadata: { name: 'probe' },
      spec: { securityContext, containers: [{ name: 'main', image: 'main' }] },
    });
  await expect
    .poll(() => probe({}))
    .toMatchObject({ body: { spec: { securityContext: { runAsUser: USER } } } });
  await expect.poll(() => probe({ runAsUser: 1 })).toMatchObject({ status: 422 });
  expect(await works('install', '--grant', 'edit', '--webhook-port', '10250')).toMatch(
    /sync-wave webhook is left out.*wildcard rules/,
  );
  await editSelectors();
  await works('upgrade');
  await works('doctor');
  await applies('restricted');
  const field =
    '{.items[*].spec.securityContext.runAsUser} {.items[*].spec.containers[0].ports[0].containerPort}';
  expect(
    await cluster.plane.kubectl(
      'get',
      'pods',
      '-n',
      'convoy-system',
      '-l',
      'app.kubernetes.io/name=convoy-webhook',
      `-o=jsonpath=${field}`,
    ),
  ).toMatch(new RegExp(`${USER}.*10250`));
});

test(
  'Pushes are turned on and off by a flag, an upgrade keeps their secret, and doctor misses it',
  LIMIT,
  async () => {
    const system = '/api/v1/namespaces/convoy-system';
    const { api } = cluster.plane;
    const secret = async () => (await api.must('GET', `${system}/secrets/convoy-push`))['data'];
    await works('install', '--receive-pushes');
    const first = await secret();
    await works('upgrade');
    expect(await secret()).toEqual(first);
    expect((await controller()).template.spec.containers[0]?.args).toContain('--push-listen=:8081');
    await api.must('DELETE', `${system}/secrets/convoy-push`);
    expect((await cluster.convoy(['doctor'])).stdout).toContain('it needs the Secret convoy-push');
    await works('upgrade', '--receive-pushes=false');
    expect((await controller()).template.spec.containers[0]?.args).not.toContain('--push-listen=:8081');
    expect((await api.request('GET', `${system}/services/convoy-push`)).status).toBe(404);
    await works('uninstall');
  },
);

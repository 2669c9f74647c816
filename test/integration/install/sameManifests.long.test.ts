import { execFile } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { keyOf, keyString, type KubeObject } from '../../../api/object.ts';
import { writeChart } from '../../../tools/chart/chart.ts';
import { PLUGIN_FILE } from '../../../tools/plugin/build.ts';

const run = promisify(execFile);
const OVERLAY = new URL('../../../manifests/install/cluster', import.meta.url).pathname;
const SHARED = new Set(['CustomResourceDefinition', 'GlobalHealthRuleSet']);
let folder: string;
let chart: string;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'convoy-chart-'));
  chart = await writeChart(join(folder, 'convoy'));
});
afterAll(() => rm(folder, { recursive: true }));

/** The objects that a command prints, by their names. */
async function objectsOf(program: string, ...args: string[]): Promise<Map<string, KubeObject>> {
  const { stdout } = await run(program, args, { maxBuffer: 2 ** 26 });
  const objects = parseAllDocuments(stdout).flatMap(
    (document) => (document.toJS() as KubeObject | null) ?? [],
  );
  return new Map(
    objects.map((object) => [keyString(keyOf(object)), object]).toSorted() as [string, KubeObject][],
  );
}

const installed = (...args: string[]) => objectsOf(PLUGIN_FILE, 'install', '--dry-run', ...args);
const charted = (namespace: string, ...args: string[]) =>
  objectsOf(
    'helm',
    'template',
    'convoy',
    chart,
    '-n',
    namespace,
    '--include-crds',
    '--kube-version=1.30',
    ...args,
  );

function without(objects: Map<string, KubeObject>, kinds: ReadonlySet<string>): Map<string, KubeObject> {
  return new Map([...objects].filter(([, { kind }]) => !kinds.has(kind)));
}

test('The Kustomize overlay has the same objects as kubectl convoy install', async () => {
  const objects = await installed();
  expect(await objectsOf('kustomize', 'build', OVERLAY)).toEqual(without(objects, SHARED));
  expect(objects.size).toBeGreaterThan(60);
});

test('The Helm chart has the same objects as kubectl convoy install', async () => {
  const namespaces = new Set(['Namespace']);
  expect(await charted('convoy-system')).toEqual(without(await installed(), namespaces));
  const inTeam = await charted('team-a', '--set=namespaced=true,image=example.org/convoy:1');
  const flags = ['--namespaced', '-n', 'team-a', '--image', 'example.org/convoy:1'];
  expect(inTeam).toEqual(without(await installed(...flags), namespaces));
});

test.each([
  [['--grant', 'edit'], 'team-a', 'convoy-system'],
  [['--grant', 'edit', '--context', 'plain'], 'default', 'convoy-system'],
  [['--grant', 'edit', '--namespaced'], 'team-a', 'team-a'],
])(
  'install --dry-run %j uses the namespace of the context, as the real command does',
  async (flags, team, own) => {
    const kubeconfig = join(folder, 'kubeconfig');
    const contexts = [
      { name: 'a', context: { namespace: 'team-a' } },
      { name: 'plain', context: {} },
    ];
    await writeFile(kubeconfig, JSON.stringify({ 'current-context': 'a', contexts }));
    const keys = [...(await installed('--kubeconfig', kubeconfig, ...flags)).keys()];
    expect(keys.filter((key) => key.endsWith('|deployer'))).toEqual([`|ServiceAccount|${team}|deployer`]);
    expect(keys).toContain(`apps|Deployment|${own}|convoy-controller`);
  },
);

test('The values of the Helm chart change the Deployments', async () => {
  const values = 'replicas=1,controller.args[0]=--render-store=none,imagePullSecrets[0].name=registry';
  const objects = await charted('convoy-system', `--set=${values}`);
  const deployment = objects.get('apps|Deployment|convoy-system|convoy-controller');
  expect(deployment?.['spec']).toMatchObject({
    replicas: 1,
    template: {
      spec: {
        imagePullSecrets: [{ name: 'registry' }],
        containers: [{ args: expect.arrayContaining(['--render-store=none']) as unknown }],
      },
    },
  });
});

test('The Helm chart has the settings of the flags, and takes variables, volumes and a CA', async () => {
  const flags = [
    '--webhook-port=10250',
    '--arch=arm64',
    '--controller-arg=--concurrency=4',
    '--image-pull-secret=a',
    '--image-pull-secret=b',
    '--image-pull-secret=a',
  ];
  const values =
    'webhook.port=10250,architectures={arm64},controller.args={--concurrency=4},imagePullSecrets[0].name=a,imagePullSecrets[1].name=b';
  expect(await charted('convoy-system', `--set=${values}`)).toEqual(
    without(await installed(...flags), new Set(['Namespace'])),
  );
  const more =
    'ca=PEM,webhook.syncWave=false,controller.env[0].name=A,webhook.env[0].name=B,controller.volumes[0].name=c';
  const objects = [...(await charted('convoy-system', `--set=${more}`)).values()];
  const text = JSON.stringify(objects.filter(({ kind }) => !SHARED.has(kind)));
  for (const part of [
    '"ca.crt":"PEM"',
    ',{"name":"A"}]',
    '"env":[{"name":"B"}]',
    ',{"name":"c"}]',
    'sync-requests.convoy',
  ])
    expect(text).toContain(part);
  expect(text).not.toContain('sync-wave.convoy');
});

test.each(['--act-as-controller', '--default-service-account=robot'])(
  'In the Helm chart as in install, %s replaces the default ServiceAccount',
  async (flag) => {
    expect(await charted('convoy-system', `--set=controller.args={${flag}}`)).toEqual(
      without(await installed(`--controller-arg=${flag}`), new Set(['Namespace'])),
    );
  },
);

test('A pull secret that cannot be the name of a Secret is refused', async () => {
  await expect(installed('--image-pull-secret=a,b')).rejects.toThrow(
    'invalid value "a,b" for --image-pull-secret',
  );
});

test('The chart of a release has the image of that release', async () => {
  const released = await writeChart(join(folder, 'released'), 'registry.example/tools/convoy:1.2.3');
  const { stdout } = await run('helm', ['template', released, '--kube-version=1.30'], { maxBuffer: 2 ** 26 });
  expect(stdout.match(/image: .?registry\.example\/tools\/convoy:1\.2\.3/g)).toHaveLength(2);
});

test('An installation for one namespace has no rights to write in others', async () => {
  const objects = await installed('--namespaced', '-n', 'team-a', '--grant', 'edit');
  const writes = [...objects.values()]
    .filter(
      ({ kind, metadata }) =>
        kind === 'ClusterRole' && !['convoy-edit', 'convoy-view', 'convoy-approve'].includes(metadata.name),
    )
    .flatMap(({ rules }) => rules as { verbs: string[]; resources: string[] }[])
    .filter(({ verbs }) => verbs.some((verb) => !['get', 'list', 'watch'].includes(verb)))
    .flatMap(({ resources }) => resources);
  // To check callers of /sync and who approves a wave, and the webhook's own configurations.
  expect([...new Set(writes)].toSorted()).toEqual([
    'mutatingwebhookconfigurations',
    'subjectaccessreviews',
    'tokenreviews',
    'validatingwebhookconfigurations',
  ]);
});

test('All three ways install the same dashboard, and none without a group', async () => {
  const flags = [
    '--dashboard=https://convoy.example',
    '--oidc-issuer=https://login.example',
    '--oidc-secret=convoy-oidc',
  ];
  const values = '--set=dashboard.url=https://convoy.example,dashboard.oidcIssuer=https://login.example';
  await expect(installed(...flags)).rejects.toThrow('--dashboard-group');
  await expect(charted('a', values)).rejects.toThrow('set dashboard.groups');
  await expect(charted('a', values, '--set=dashboard.groups={system:masters}')).rejects.toThrow(
    'may not start with',
  );
  flags.push('--dashboard-group=sre', '--dashboard-group=shop');
  expect(await objectsOf('kustomize', 'build', join(OVERLAY, '../with-dashboard'))).toEqual(
    without(await installed(...flags), SHARED),
  );
  for (const isNamespaced of [false, true])
    expect(
      await charted(
        'team',
        values,
        `--set=dashboard.groups={sre,shop},namespaced=${String(isNamespaced)},controller.args={--allow-loopback-sources}`,
      ),
    ).toEqual(
      without(
        await installed(
          ...flags,
          '-n',
          'team',
          `--namespaced=${String(isNamespaced)}`,
          '--controller-arg=--allow-loopback-sources',
        ),
        new Set(['Namespace']),
      ),
    );
});

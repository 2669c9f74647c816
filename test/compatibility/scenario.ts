import { API_VERSION } from '../../api/group.ts';
import type { ReleaseSpec } from '../../api/release.ts';
import type { ApiAccess } from '../controlplane/apiAccess.ts';
import { tarGzOf } from '../support/archive.ts';
import { ANY_SCHEMA, crdOf } from '../support/crd.ts';
import { releasesPath } from '../support/releases.ts';
import { claimOf, configMapIn, deploymentIn, sourceOf } from '../support/wavedObjects.ts';
import type { Releases } from '../integration/controller/fixture.ts';

/** What the scenario needs of a cluster with a controller. */
export type Stage = Pick<
  Releases,
  'namespace' | 'create' | 'patch' | 'ready' | 'inline' | 'until' | 'requestSync' | 'createConfigMap'
>;

const JOB = {
  template: {
    metadata: { creationTimestamp: null },
    spec: {
      restartPolicy: 'Never',
      containers: [{ name: 'main', image: 'registry.example/job:1', env: null }],
    },
  },
};

/** A version of an application, with empty fields as charts write them. */
export function shop(version: string, fail?: 'crash'): string {
  const app = `shop-${version}`;
  return `apiVersion: v1
kind: ConfigMap
metadata: {name: ${app}, labels: null}
data: {version: "${version}", empty: null}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop, creationTimestamp: null}
spec:
  strategy:
  selector: {matchLabels: {app: shop}}
  template:
    metadata:
      labels: {app: shop}
      annotations: ${fail === undefined ? '' : `{convoy.kumodo.io/test-fail: ${fail}}`}
    spec:
      nodeSelector:
      containers:
        - {name: main, image: "registry.example/shop:${version}", imagePullPolicy: null, resources: {limits: null}}
`;
}

/** Releases in the states that an upgrade has to keep. */
export async function playReleases(stage: Stage): Promise<void> {
  await Promise.all([withHistory(stage), atGate(stage), rolledBack(stage), pinned(stage)]);
}

const ROLLS_BACK = {
  healthAssessment: { deadline: '1h' },
  failurePolicy: { rollback: 'OnReleaseFailure' },
} as const;

async function withHistory(stage: Stage): Promise<void> {
  const lifecycleHooks = {
    preSync: [{ name: 'migrate', job: JOB }],
    postSync: [{ name: 'check', job: JOB }],
  };
  const syncPolicy = { prune: { orphaned: true } };
  await stage.create(
    { source: { inline: shop('1') }, ...ROLLS_BACK, lifecycleHooks, syncPolicy },
    { name: 'shop' },
  );
  await stage.ready('Applied', 'shop');
  await stage.inline(shop('2'), 'shop');
  await stage.ready('Applied', 'shop');
}

/** A sync request has started it, and nothing else allows the next wave. */
async function atGate(stage: Stage): Promise<void> {
  const inline = sourceOf(
    deploymentIn({ wave: 0 }, 'database', { fail: 'unready' }),
    configMapIn({ wave: 1, strategy: 'waitForHealthy' }, 'frontend'),
  );
  await stage.create(
    { source: { inline }, healthAssessment: {}, syncPolicy: { mode: 'Manual' } },
    { name: 'gated' },
  );
  await stage.ready('WaitingForSync', 'gated');
  await stage.requestSync('first', {}, 'gated');
  await stage.ready('WaitingForWaveHealth', 'gated');
}

async function rolledBack(stage: Stage): Promise<void> {
  const name = 'rolled-back';
  await stage.create(
    { source: { inline: sourceOf(deploymentIn({ wave: 0 }, name)) }, ...ROLLS_BACK },
    { name },
  );
  await stage.ready('Applied', name);
  const inline = sourceOf(deploymentIn({ wave: 0 }, name, { fail: 'crash' }));
  await stage.patch({ spec: { source: { inline }, healthAssessment: { deadline: '2s' } } }, name);
  await stage.ready('RolledBack', name);
}

async function pinned(stage: Stage): Promise<void> {
  const name = 'pinned';
  await stage.create({ source: { inline: sourceOf(configMapIn({ wave: 1 }, name)) } }, { name });
  await stage.ready('Applied', name);
  await stage.inline(sourceOf(configMapIn({ wave: 2 }, name)), name);
  await stage.ready('Applied', name);
  await stage.patch({ spec: { pin: { history: 1 } } }, name);
  await stage.ready('Pinned', name);
}

/** What format 2 has added to Releases: a chart with a hook, and a Job that has run and is gone. */
export async function playChart(stage: Stage): Promise<void> {
  const job = (name: string, more: object, spec: object = {}): string =>
    sourceOf({ apiVersion: 'batch/v1', kind: 'Job', metadata: { name, ...more }, spec: { ...JOB, ...spec } });
  const files = {
    'Chart.yaml': 'apiVersion: v2\nname: chart\nversion: 1.0.0\n',
    'templates/app.yaml': sourceOf(deploymentIn({ wave: 0 }, 'chart')),
    'templates/hook.yaml': job('prepare', { annotations: { 'helm.sh/hook': 'pre-install,pre-upgrade' } }),
    'templates/seed.yaml': job('seed', {}, { ttlSecondsAfterFinished: 2 }),
  };
  const archive = tarGzOf(Object.entries(files).map(([path, content]) => ({ path, content })));
  await stage.createConfigMap('source', { binaryData: { 'chart.tgz': archive.toString('base64') } });
  const spec: ReleaseSpec = {
    source: { configMap: { name: 'source' } },
    content: { type: 'helm' },
    healthAssessment: {},
  };
  await stage.create(spec, { name: 'chart' });
  await stage.ready('Applied', 'chart');
}

const CHART_STATES = {
  stored: `apiVersion: v1
kind: Secret
metadata: {name: stored}
data:
  password: {{ dig "data" "password" (randAlpha 12 | b64enc) (lookup "v1" "Secret" .Release.Namespace "stored") }}
  token: {{ randAlpha 12 | b64enc }}
`,
  capable: `apiVersion: v1
kind: ConfigMap
metadata: {name: capable, annotations: null, labels: {empty: null}}
data:
  scale: {{ .Capabilities.APIVersions.Has "apps/v1/Scale" | quote }}
  form: {{ kindOf .Capabilities }}
`,
};

/** A chart whose output is stored, and one that each controller renders again. Both have a hook, and values with a comment. */
export async function playChartStates(stage: Stage): Promise<void> {
  await stage.createConfigMap('source-values', { data: { 'values.yaml': '# of the shop\nb: 2\na: 1\n' } });
  for (const [name, template] of Object.entries(CHART_STATES)) {
    const metadata = { name, annotations: { 'helm.sh/hook': 'pre-install,pre-upgrade' } };
    const archive = tarGzOf([
      { path: 'Chart.yaml', content: `apiVersion: v2\nname: ${name}\nversion: 1.0.0\n` },
      { path: 'templates/app.yaml', content: template },
      {
        path: 'templates/hook.yaml',
        content: sourceOf({ apiVersion: 'batch/v1', kind: 'Job', metadata, spec: JOB }),
      },
    ]);
    await stage.createConfigMap(`source-${name}`, {
      binaryData: { 'chart.tgz': archive.toString('base64') },
    });
    const spec: ReleaseSpec = {
      source: { configMap: { name: `source-${name}` } },
      content: { type: 'helm', helm: { valuesFrom: [{ kind: 'ConfigMap', name: 'source-values' }] } },
    };
    await stage.create(spec, { name });
    await stage.ready('Applied', name);
  }
}

/** A set with two Releases. */
export async function playSet(api: ApiAccess, stage: Stage): Promise<void> {
  const name = 'team-<< team.name >>';
  await api.must('POST', `/apis/${API_VERSION}/namespaces/${stage.namespace}/releasesets`, {
    ...{ apiVersion: API_VERSION, kind: 'ReleaseSet', metadata: { name: 'teams' } },
    spec: {
      generators: [{ as: 'team', list: [{ name: 'red' }, { name: 'blue' }] }],
      template: {
        metadata: { name },
        spec: { source: { inline: sourceOf(configMapIn({ wave: 0 }, name)) } },
      },
    },
  });
  for (const team of ['red', 'blue']) await stage.ready('Applied', `team-${team}`);
}

/** A set whose Fleet has completed a rollout, so that it has a record. */
export async function playSetWithFleet(api: ApiAccess, stage: Stage): Promise<void> {
  const name = 'region-<< region.name >>';
  const sets = `/apis/${API_VERSION}/namespaces/${stage.namespace}/releasesets`;
  await api.must('POST', sets, {
    ...{ apiVersion: API_VERSION, kind: 'ReleaseSet', metadata: { name: 'regions' } },
    spec: {
      generators: [{ as: 'region', list: [{ name: 'east' }, { name: 'west' }] }],
      template: {
        metadata: { name, labels: { 'convoy.kumodo.io/account': '<< region.name >>' } },
        spec: { source: { inline: sourceOf(configMapIn({ wave: 0 }, name)) }, healthAssessment: {} },
      },
      fleet: { ownAccounts: ['east'], canary: { soak: '1s' }, waves: [{ soak: '1s' }] },
    },
  });
  await api.waitForNamed(sets, 'regions', (set) => JSON.stringify(set).includes('"ReleasesReady"'));
}

/** A Release with a claim that waits for a confirmation, and a Secret that waits for a workload. */
export async function playWaiting(stage: Stage): Promise<void> {
  const name = 'waiting';
  const reader = sourceOf(deploymentIn({ wave: 0 }, name)).replace(
    '"image":',
    '"envFrom":[{"secretRef":{"name":"login"}}],"image":',
  );
  const login = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'login' } };
  const syncPolicy = { prune: { orphaned: true, confirm: ['PersistentVolumeClaim'] } };
  const inline = `${reader}\n---\n${sourceOf(login, claimOf('data'))}`;
  await stage.create({ source: { inline }, syncPolicy }, { name });
  await stage.ready('Applied', name);
  await stage.inline(reader, name);
  await stage.until(({ status }) => status?.unpruned?.count === 2, name);
}

/** The longest duration that the schema allows. */
const A_YEAR = '8760h';

/** A Release with a claim in its grace. */
export async function playGrace(stage: Stage): Promise<void> {
  const name = 'graced';
  const rest = configMapIn({ wave: 0 }, name);
  const syncPolicy = { prune: { orphaned: true, grace: A_YEAR } };
  await stage.create({ source: { inline: sourceOf(rest, claimOf(name)) }, syncPolicy }, { name });
  await stage.ready('Applied', name);
  await stage.inline(sourceOf(rest), name);
  await stage.until(({ status }) => status?.unpruned?.objects[0]?.for === 'Grace', name);
}

/**
 * What keeps running in a grace: a Release that its parent has removed, with a Secret that it needs, and one that its set has removed.
 * The parent has no grace of its own. A Secret from the source waits beside a claim.
 */
export async function playRemoved(api: ApiAccess, stage: Stage, format: number): Promise<void> {
  const graced = { prune: { orphaned: true, grace: A_YEAR } };
  const secret = (name: string) => ({ apiVersion: 'v1', kind: 'Secret', metadata: { name } });
  const database = (name: string) => sourceOf(deploymentIn({ wave: 0 }, name), claimOf(name));
  const rest = (name: string) => sourceOf(configMapIn({ wave: 0 }, name));
  const change = async (name: string, removed: string, syncPolicy: object, count: number) => {
    await stage.create({ source: { inline: `${rest(name)}---\n${removed}` }, syncPolicy }, { name });
    await stage.ready('Applied', name);
    if (name === 'parent') await stage.ready('Applied', 'child');
    await stage.inline(rest(name), name);
    await stage.until(({ status }) => status?.unpruned?.count === count, name);
  };
  const content = { variablesFrom: [{ kind: 'Secret', name: 'of-child' }] };
  const child = {
    ...{ apiVersion: API_VERSION, kind: 'Release', metadata: { name: 'child' } },
    spec: { source: { inline: database('child') }, content, syncPolicy: graced },
  };
  await change('parent', sourceOf(secret('of-child'), child), { prune: { orphaned: true } }, 2);
  const reader = database('beside').replace('"image":', '"envFrom":[{"secretRef":{"name":"key"}}],"image":');
  // Format 6 has deleted such a Secret at once.
  await change('beside', `${reader}---\n${sourceOf(secret('key'))}`, graced, format === 6 ? 1 : 2);

  const sets = `/apis/${API_VERSION}/namespaces/${stage.namespace}/releasesets`;
  const generators = (...names: string[]) => [
    { as: 'app', list: names.map((name) => ({ name, text: database(name) })) },
  ];
  await api.must('POST', sets, {
    ...{ apiVersion: API_VERSION, kind: 'ReleaseSet', metadata: { name: 'stores' } },
    spec: {
      generators: generators('member', 'former'),
      template: {
        metadata: { name: '<< app.name >>' },
        spec: { source: { inline: '<< app.text >>' }, syncPolicy: graced },
      },
      prune: { orphaned: true },
    },
  });
  for (const name of ['member', 'former']) await stage.ready('Applied', name);
  await api.must('PATCH', `${sets}/stores`, { spec: { generators: generators('member') } });
  await api.waitForNamed(sets, 'stores', ({ status }) => 'graces' in (status as object));
}

/** A Release whose preSync hook is still running. */
export async function playRunningHook(stage: Stage): Promise<void> {
  const name = 'migrating';
  const metadata = { annotations: { 'convoy.kumodo.io/test-fail': 'unready' } };
  const job = { template: { ...JOB.template, metadata } };
  await stage.create(
    {
      source: { inline: sourceOf(configMapIn({ wave: 0 }, name)) },
      lifecycleHooks: { preSync: [{ name: 'migrate', job, timeout: A_YEAR }] },
    },
    { name },
  );
  await stage.until(({ status }) => status?.hooks?.[0]?.message?.startsWith('1 active') === true, name);
}

const DROPPING = `apiVersion: v1
kind: Secret
metadata: {name: dropping}
data:
  admin: {{ randAlpha 12 | b64enc }}
  {{- if .Values.database }}
  database: {{ randAlpha 12 | b64enc }}
  {{- end }}
`;

/** A chart that is pinned to a version without one of its generated keys. Format 8 leaves that key in the Secret. */
export async function playDroppedKey(stage: Stage): Promise<void> {
  const name = 'dropping';
  const archive = tarGzOf([
    { path: 'Chart.yaml', content: `apiVersion: v2\nname: ${name}\nversion: 1.0.0\n` },
    { path: 'templates/app.yaml', content: DROPPING },
  ]);
  await stage.createConfigMap(`source-${name}`, { binaryData: { 'chart.tgz': archive.toString('base64') } });
  await stage.create(
    { source: { configMap: { name: `source-${name}` } }, content: { type: 'helm' } },
    { name },
  );
  await stage.ready('Applied', name);
  await stage.patch({ spec: { content: { helm: { values: { database: true } } } } }, name);
  await stage.ready('Applied', name);
  await stage.patch({ spec: { pin: { history: 1 } } }, name);
  await stage.ready('Pinned', name);
}

/** Format 8 does not know this kind, and later formats know it as harmless. */
const ALERT_RULES = crdOf({
  group: 'grafana.integreatly.org',
  kind: 'GrafanaAlertRuleGroup',
  schema: ANY_SCHEMA,
});

export async function installAlertRules(api: ApiAccess): Promise<void> {
  const crds = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
  await api.must('POST', crds, ALERT_RULES);
  await api.waitForNamed(crds, ALERT_RULES.metadata.name, (crd) =>
    JSON.stringify(crd).includes('"Established"'),
  );
}

/** A Release with a removed custom resource that waits for a decision. */
export async function playUndecided(api: ApiAccess, stage: Stage): Promise<void> {
  const name = 'undecided';
  await installAlertRules(api);
  const rules = {
    apiVersion: `${ALERT_RULES.spec.group}/v1`,
    kind: ALERT_RULES.spec.names.kind,
    metadata: { name, finalizers: ['example.com/operator'] },
  };
  const rest = configMapIn({ wave: 0 }, name);
  const syncPolicy = { prune: { orphaned: true } };
  await stage.create({ source: { inline: sourceOf(rest, rules) }, syncPolicy }, { name });
  await stage.ready('Applied', name);
  await stage.inline(sourceOf(rest), name);
  await stage.ready('PruneUndecided', name);
}

export const ACCOUNTS = ['own', 'a', 'b'] as const;

/** A Fleet whose members run 1.0.0, and whose canary holds the gate for an hour. */
export async function createFleet(api: ApiAccess, stage: Stage): Promise<void> {
  const { namespace } = stage;
  for (const account of ACCOUNTS) {
    const inline = sourceOf(deploymentIn({ wave: 0 }, account)).replace('main:1', 'main:${version}');
    await api.must('POST', releasesPath(namespace), {
      ...{ apiVersion: API_VERSION, kind: 'Release' },
      metadata: { name: account, labels: { app: 'kura', 'convoy.kumodo.io/account': account } },
      spec: { source: { inline }, content: { variables: { version: '1.0.0' } }, healthAssessment: {} },
    });
    await stage.ready('Applied', account);
  }
  await api.must('POST', `/apis/${API_VERSION}/namespaces/${namespace}/fleets`, {
    ...{ apiVersion: API_VERSION, kind: 'Fleet', metadata: { name: 'kura' } },
    spec: {
      version: '1.0.0',
      members: { apiVersion: API_VERSION, kind: 'Release', selector: { matchLabels: { app: 'kura' } } },
      ownAccounts: ['own'],
      canary: { soak: '1h' },
      waves: [{ soak: '1s' }],
    },
  });
}

/** Commands whose exit codes and JSON fields are recorded. They change nothing. */
export const COMMANDS: readonly string[] = [
  'release get',
  'release status shop',
  'release why gated',
  'release why rolled-back',
  'release diff pinned',
  'release history shop',
  'release history shop diff 1 2',
  'waves status gated',
  'waves plan shop',
  'cluster get',
  'cluster waves',
  'fleet get',
  'fleet status kura',
  'fleet plan kura',
  'fleet signals kura',
  'fleet rollouts kura',
  'fleet audit kura',
  'version --client',
  'lint -f manifests/examples/hello.yaml',
  'health check -f manifests/examples/shop/cart.yaml',
];

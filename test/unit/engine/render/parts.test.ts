import { expect, test } from 'vitest';
import { CHART_HOOK, HOOK, KEPT_FOR_CLAIMS, RELEASE_LABEL } from '../../../../api/annotations.ts';
import type { KubeObject } from '../../../../api/object.ts';
import { areOfAnotherTool, findingsOf, verdictOf, whyUpgrade } from '../../../../engine/chart/findings.ts';
import { partsIn, queriesAmong } from '../../../../engine/chart/parts.ts';

const labels = { app: 'shop' };
const objectOf = (kind: string, name: string, metadata = {}, rest = {}): KubeObject => ({
  apiVersion: kind === 'StatefulSet' ? 'apps/v1' : 'v1',
  kind,
  metadata: { name, namespace: 'a', labels, ...metadata },
  ...rest,
});
const spec = { selector: { matchLabels: labels }, volumeClaimTemplates: [{ metadata: { name: 'data' } }] };
const set = objectOf('StatefulSet', 'db', {}, { spec });
const stateless = objectOf('StatefulSet', 'db');
const settings = objectOf('ConfigMap', 'settings');
const kept = objectOf('Secret', 'kept', { annotations: { 'helm.sh/resource-policy': 'keep' } });
const account = objectOf('ServiceAccount', 'db');
const claim = objectOf('PersistentVolumeClaim', 'data-db-0');
const bare = objectOf('Secret', 'bare', { labels: {} });
const volumes = [{ persistentVolumeClaim: { claimName: 'data-db-0' } }];
const mounting = objectOf('StatefulSet', 'db', {}, { spec: { template: { spec: { volumes } } } });
const ALL = [set, settings, kept, account];

const withMetadata = (one: KubeObject, more: object) => ({ ...one, metadata: { ...one.metadata, ...more } });
const labelled = (one: KubeObject, more: object) =>
  withMetadata(one, { labels: { ...one.metadata.labels, ...more } });
const byVelero = (one: KubeObject) => labelled(one, { 'velero.io/restore-name': 'a' });
const by = (manager: string, one: KubeObject, release = 'app') =>
  withMetadata(labelled(one, { [RELEASE_LABEL]: release }), { managedFields: [{ manager }] });
const prepared = (one: KubeObject) =>
  withMetadata(one, { labels: { 'app.kubernetes.io/managed-by': 'Helm' } });
const left = (one: KubeObject) =>
  withMetadata(by('convoy', one), { annotations: { [KEPT_FOR_CLAIMS]: '{}' } });
const database = { ...objectOf('Database', 'db'), apiVersion: 'example.com/v1' };

const find = (live: KubeObject[], { render = ALL, hasRecord = false } = {}) =>
  findingsOf(partsIn(queriesAmong(render, 'a'), 'a'), live, { name: 'app', hasRecord });

test.each<[string, string | undefined, KubeObject[], { hasRecord?: boolean; render?: KubeObject[] }]>([
  ['nothing', undefined, [], {}],
  ['a ServiceAccount', undefined, [account], {}],
  ['a workload', 'its StatefulSet db exists', [set], {}],
  ['a workload that is being deleted', undefined, [withMetadata(set, { deletionTimestamp: 'now' })], {}],
  ['a ConfigMap', undefined, [by('convoy', settings)], {}],
  ['what a deletion has left', undefined, [by('convoy', kept), claim], {}],
  [
    'a claim that was kept with its Secret',
    'its claim data-db-0 was kept with its Secrets',
    [left(kept), claim],
    {},
  ],
  ['that Secret without the claim', undefined, [left(kept)], {}],
  ['that Secret, on a cluster that Velero once moved', undefined, [byVelero(left(kept))], {}],
  ['a prepared Secret', undefined, [bare], { render: [bare, set] }],
  ['a Secret from kubectl', 'its Secret kept was restored', [by('kubectl-create', kept)], {}],
  ['a Secret from Velero', 'its Secret kept was restored', [byVelero(by('convoy', kept))], {}],
  ['the restored Secret of another Release', undefined, [byVelero(by('convoy', kept, 'other'))], {}],
  ['a claim from Velero', 'its claim data-db-0 was restored', [byVelero(claim)], {}],
  ['a shared claim from Velero', undefined, [byVelero(claim)], { render: [mounting] }],
  ['a handmade claim', undefined, [prepared(claim)], {}],
  [
    'a handmade claim in a rebuilt target',
    'its claim data-db-0 was restored',
    [prepared(claim)],
    { hasRecord: true },
  ],
  ['a shared claim in a rebuilt target', undefined, [claim], { hasRecord: true, render: [mounting] }],
  ['a custom resource beside a missing workload', undefined, [database], { render: [database, set] }],
  [
    'the custom resource of a chart without workloads',
    'its Database db exists',
    [database],
    { render: [database, settings] },
  ],
  [
    'the ConfigMap of a chart without either',
    'its ConfigMap settings exists',
    [settings],
    { render: [settings] },
  ],
  ['the prepared ConfigMap of such a chart', undefined, [prepared(settings)], { render: [settings] }],
  ['the kept Secret of such a chart', undefined, [by('convoy', kept)], { render: [kept] }],
])('without a record, and with %s, the reason for an upgrade is: %s', (_, why, live, options) => {
  expect(whyUpgrade(find(live, options), { hasRecord: options.hasRecord ?? false })).toBe(why);
});

test.each<
  [string, string, KubeObject[], { hasCheckpoint?: boolean; hasVersion?: boolean; render?: KubeObject[] }]
>([
  ['nothing', 'Install', [], {}],
  ['a ServiceAccount, and a checkpoint', 'Install', [account], { hasCheckpoint: true }],
  ['a claim, and a checkpoint', 'Continue', [prepared(claim)], { hasCheckpoint: true }],
  ['another version than that of the checkpoint', 'Upgrade', ALL, { hasCheckpoint: true, hasVersion: false }],
  ['all workloads', 'Continue', [set], {}],
  ['all workloads, in another version', 'Upgrade', [set], { hasVersion: false }],
  ['no workload', 'Upgrade', [byVelero(settings)], {}],
  [
    'nothing but a checkpoint, with its data elsewhere',
    'Continue',
    [],
    { hasCheckpoint: true, render: [stateless] },
  ],
  ['nothing, with its data elsewhere', 'Install', [], { render: [stateless] }],
])(
  'a replaced namespace with %s: %s',
  (_, verdict, live, { hasCheckpoint = false, hasVersion = true, render }) => {
    expect(verdictOf(find(live, { hasRecord: true, render }), { hasCheckpoint, hasVersion })).toBe(verdict);
  },
);

test('objects that a Release has applied are not those of another tool, whatever its name was', () => {
  const candidates = [[set], [by('convoy', set)], [by('convoy', set, 'earlier-name')]];
  expect(candidates.map((live) => areOfAnotherTool(find(live)))).toEqual([true, false, false]);
});

test.each([
  ['Helm', { 'helm.sh/hook': 'pre-install' }],
  ['Argo CD', { 'argocd.argoproj.io/hook': 'PreSync', [CHART_HOOK]: 'preSync' }],
  ['Convoy', { [HOOK]: 'preSync' }],
])('a hook of %s shows no installation, and is no missing workload', (_, annotations) => {
  const hooks = [withMetadata(bare, { annotations }), withMetadata(stateless, { annotations })];
  const render = [settings, ...hooks];
  expect(find(hooks, { render }).workload).toBeUndefined();
  expect(find([settings], { render })).toMatchObject({ workload: settings, hasAllWorkloads: true });
});

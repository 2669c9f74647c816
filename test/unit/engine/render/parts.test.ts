import { expect, test } from 'vitest';
import { CHART_HOOK, HOOK, RELEASE_LABEL } from '../../../../api/annotations.ts';
import type { KubeObject } from '../../../../api/object.ts';
import { type Arrival, findingsOf, partsIn, soughtAmong, verdictOf } from '../../../../engine/chart/parts.ts';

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
const byVelero = (one: KubeObject) => withMetadata(one, { labels: { 'velero.io/restore-name': 'a' } });
const by = (manager: string, one: KubeObject) =>
  withMetadata(one, { labels: { [RELEASE_LABEL]: 'app' }, managedFields: [{ manager }] });
const prepared = (one: KubeObject) => withMetadata(one, { labels: {} });

test.each<[string, string, KubeObject[], { arrival?: Arrival; hasVersion?: boolean; render?: KubeObject[] }]>(
  [
    ['nothing', 'Install', [], {}],
    ['a ServiceAccount', 'Install', [account], { arrival: 'Checkpoint' }],
    ['what a deletion has left', 'Install', [by('convoy', kept), claim], {}],
    ['a prepared object', 'Install', [prepared(settings)], {}],
    ['a prepared claim in a rebuilt target', 'Install', [prepared(claim)], { arrival: 'Empty' }],
    ['a prepared object, if the render has no labels', 'Upgrade', [bare], { render: [bare, set] }],
    ['a mounted claim from Velero', 'Upgrade', [byVelero(claim)], { render: [mounting] }],
    ['a mounted claim in a rebuilt target', 'Install', [claim], { arrival: 'Empty', render: [mounting] }],
    ['a claim, and a checkpoint', 'Continue', [prepared(claim)], { arrival: 'Checkpoint' }],
    [
      'another version than that of the checkpoint',
      'Upgrade',
      ALL,
      { arrival: 'Checkpoint', hasVersion: false },
    ],
    ['all workloads', 'Continue', [set], {}],
    ['all workloads, in another version', 'Upgrade', [set], { hasVersion: false }],
    ['no workload', 'Upgrade', [settings], {}],
    ['a claim from Velero', 'Upgrade', [byVelero(claim)], {}],
    ['a kept Secret from kubectl', 'Upgrade', [by('kubectl-create', kept)], {}],
    [
      'a claim from a snapshot',
      'Upgrade',
      [{ ...prepared(claim), spec: { dataSource: {} } }],
      { arrival: 'Empty' },
    ],
    ['only parts that this version lacks', 'Upgrade', [], { arrival: 'Data' }],
    [
      'nothing, restored, with its data elsewhere',
      'Continue',
      [],
      { arrival: 'Restored', render: [stateless] },
    ],
    ['nothing, rebuilt, with its data elsewhere', 'Install', [], { arrival: 'Empty', render: [stateless] }],
  ],
)('%s: %s', (_, verdict, live, { arrival, hasVersion = true, render = ALL }) => {
  const findings = findingsOf(partsIn(soughtAmong(render, 'a'), 'a'), live, arrival);
  expect(verdictOf(findings, { arrival, hasVersion })).toBe(verdict);
});

test.each([
  ['Helm', { 'helm.sh/hook': 'pre-install' }],
  ['Argo CD', { 'argocd.argoproj.io/hook': 'PreSync', [CHART_HOOK]: 'preSync' }],
  ['Convoy', { [HOOK]: 'preSync' }],
])('a hook of %s shows no installation, and is no missing workload', (_, annotations) => {
  const hooks = [withMetadata(bare, { annotations }), withMetadata(stateless, { annotations })];
  const sought = partsIn(soughtAmong([settings, ...hooks], 'a'), 'a');
  const verdictWith = (...live: KubeObject[]) =>
    verdictOf(findingsOf(sought, live, undefined), { arrival: undefined, hasVersion: true });
  expect([verdictWith(bare), verdictWith(...hooks), verdictWith(settings)]).toEqual([
    'Install',
    'Install',
    'Continue',
  ]);
});

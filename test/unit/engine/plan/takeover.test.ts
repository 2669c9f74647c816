import { expect, test } from 'vitest';
import { ownerLabels } from '../../../../api/ownership.ts';
import type { Release } from '../../../../api/release.ts';
import { holderOf, needsConsent } from '../../../../engine/plan/takeover.ts';

const metadata = { name: 'shop', namespace: 'apps' };
const ofHelm = (name: string, namespace: string) => ({
  labels: { 'app.kubernetes.io/managed-by': 'Helm' },
  annotations: { 'meta.helm.sh/release-name': name, 'meta.helm.sh/release-namespace': namespace },
});
const OWN = { labels: ownerLabels({ metadata }) };
const OF_RELEASE = { labels: ownerLabels({ metadata: { ...metadata, name: 'other' } }) };
const OF_ARGO = { annotations: { 'argocd.argoproj.io/tracking-id': 'store:/Secret:apps/db' } };
const taken = ofHelm('shop', 'apps');

test.for<[string, object | undefined, object, chart: boolean, manifests: boolean]>([
  ['made by hand', {}, {}, true, false],
  ['of Argo CD', OF_ARGO, {}, true, false],
  ['of the Helm release of this name', ofHelm('shop', 'apps'), {}, false, true],
  ['of the Helm release of this name elsewhere', ofHelm('shop', 'prod'), {}, true, true],
  ['of another Helm release', ofHelm('other', 'apps'), {}, true, true],
  [
    'that another Release has taken from Helm',
    { ...taken, labels: { ...taken.labels, ...OF_RELEASE.labels } },
    {},
    true,
    true,
  ],
  ['with the own labels', { ...ofHelm('other', 'prod'), ...OWN }, { namespace: 'prod' }, false, false],
  ['in another namespace', {}, { namespace: 'prod' }, true, true],
  ['without a namespace', {}, { namespace: '' }, true, false],
  ['that is a shared CRD', ofHelm('other', 'prod'), { shared: {} }, false, false],
  ['that is always adopted', ofHelm('other', 'prod'), { adoptionPolicy: 'Always' }, false, false],
  ['that cannot be read', undefined, {}, true, true],
])('An object %s', ([, marks, given, chart, manifests]) => {
  const { namespace = 'apps', ...rest } = given as { namespace?: string };
  const planned = { key: { group: '', kind: 'Secret', namespace, name: 'db' }, ...rest } as Parameters<
    typeof needsConsent
  >[0];
  const needs = (type: string, namesNamespace = true) => {
    const release = { metadata, spec: { source: {}, content: { type } } } as Release;
    return needsConsent(
      planned,
      marks && { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'db', ...marks } },
      {
        release,
        namesNamespace,
      },
    );
  };
  expect([needs('helm'), needs('yaml'), needs('kustomize')]).toEqual([chart, manifests, manifests]);
  if (namespace === 'prod') expect(needs('yaml', false)).toBe(false);
});

test.for<[object, string | undefined]>([
  [{}, undefined],
  [OF_ARGO, 'the Argo CD application store'],
  [ofHelm('db', 'prod'), 'the Helm release db in prod'],
  [{ ...ofHelm('db', 'prod'), ...OF_RELEASE }, 'the Release other in apps'],
  [{ ownerReferences: [{ kind: 'Certificate', name: 'web' }] }, 'the Certificate web'],
])('The holder of %j', ([marks, holder]) => {
  expect(holderOf({ metadata: { name: 'db', ...marks } })).toBe(holder);
});

test.for([
  [undefined, true],
  [{}, false],
  [{ lastSuccessful: {} }, true],
])('The own Namespace in a chart whose Release has the status %j', ([status, needs]) => {
  const release = { metadata, spec: { source: {}, content: { type: 'helm' } }, status } as Release;
  const key = { group: '', kind: 'Namespace', namespace: '', name: 'apps' };
  expect(
    needsConsent(
      { key } as never,
      { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'apps' } },
      { release, namesNamespace: true },
    ),
  ).toBe(needs);
});

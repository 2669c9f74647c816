import { expect, test } from 'vitest';
import type { KubeObject, ObjectMeta } from '../../../../api/object.ts';
import type { Release } from '../../../../api/release.ts';
import { reasonToLeave } from '../../../../engine/plan/deletion.ts';

const RELEASE = {
  apiVersion: 'core.convoy.kumodo.io/v1alpha1',
  kind: 'Release',
  metadata: { name: 'app', namespace: 'apps', uid: 'release' },
  spec: { source: { inline: '' } },
} as Release;

const HOME = { name: 'apps', uid: 'home' };

const ours = { 'convoy.kumodo.io/release': 'app', 'convoy.kumodo.io/release-namespace': 'apps' };
const theirs = { ...ours, 'convoy.kumodo.io/release': 'other' };
const applied = [{ manager: 'convoy' }];
const byHand = [{ manager: 'kubectl-create' }];

function live(metadata: Partial<ObjectMeta>): KubeObject {
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'web', uid: 'live', ...metadata } };
}

test.each<[string, Partial<ObjectMeta>, string | undefined, RegExp | undefined]>([
  ['applied, with matching labels and UID', { labels: ours, managedFields: applied }, 'live', undefined],
  [
    'applied, with matching labels and no recorded UID',
    { labels: ours, managedFields: applied },
    undefined,
    undefined,
  ],
  [
    'applied, with matching labels and a different UID',
    { labels: ours, managedFields: applied },
    'old',
    undefined,
  ],
  ['applied, with a matching UID and no labels', { managedFields: applied }, 'live', undefined],
  [
    'applied, without labels and recorded UID',
    { managedFields: applied },
    undefined,
    /not applied by this Release/,
  ],
  ['applied, without labels and with a different UID', { managedFields: applied }, 'old', /created again/],
  ['a copy with the same labels', { labels: ours, managedFields: byHand }, undefined, /not applied by this/],
  [
    'a copy with the same labels, whose UID was added to the inventory',
    { labels: ours, managedFields: byHand },
    'live',
    /never applied/,
  ],
  [
    'a copy with the same labels that replaced the original',
    { labels: ours, managedFields: byHand },
    'old',
    /created again/,
  ],
  [
    'created by another client and added to the inventory',
    { managedFields: byHand },
    'live',
    /never applied/,
  ],
  [
    'owned by another Release and added to the inventory',
    { labels: theirs, managedFields: applied },
    'live',
    /another Release/,
  ],
  [
    'annotated with prune: disabled',
    { labels: ours, managedFields: applied, annotations: { 'convoy.kumodo.io/prune': 'disabled' } },
    'live',
    /prune: disabled/,
  ],
  ['the Release itself', { uid: 'release', managedFields: applied }, 'release', /this Release itself/],
])('An existing object is deleted or kept correctly if it is %s', (_, metadata, uid, left) => {
  const why = reasonToLeave(live(metadata), RELEASE, uid === undefined ? {} : { uid }, HOME);
  if (left === undefined) expect(why).toBeUndefined();
  else expect(why).toMatch(left);
});

const FLUX_PRUNE = 'kustomize.toolkit.fluxcd.io/prune';
const ARGO_OPTIONS = 'argocd.argoproj.io/sync-options';

test.each<['Flux' | 'ArgoCD', Partial<ObjectMeta>, boolean]>([
  ['Flux', { annotations: { [FLUX_PRUNE]: 'disabled' } }, true],
  ['Flux', { labels: { [FLUX_PRUNE]: 'Disabled' } }, true],
  ['Flux', { annotations: { 'kustomize.toolkit.fluxcd.io/reconcile': 'disabled' } }, true],
  ['Flux', { annotations: { [FLUX_PRUNE]: 'disabled', 'convoy.kumodo.io/prune': 'enabled' } }, false],
  ['Flux', { annotations: { [ARGO_OPTIONS]: 'Prune=false' } }, true],
  ['ArgoCD', { annotations: { [ARGO_OPTIONS]: 'Validate=false, Delete=false' } }, true],
  ['ArgoCD', { annotations: { [ARGO_OPTIONS]: 'Validate=false' } }, false],
  ['ArgoCD', { annotations: { 'kapp.k14s.io/delete-strategy': 'orphan' } }, true],
  ['ArgoCD', { annotations: { 'convoy.kumodo.io/prune': 'false' } }, true],
])('With the compatibility %s, a live object with %j is kept: %s', (tool, metadata, isKept) => {
  const release = { ...RELEASE, spec: { ...RELEASE.spec, content: { compatibility: [tool] } } };
  const why = reasonToLeave(live({ ...metadata, managedFields: applied }), release, { uid: 'live' }, HOME);
  expect(why !== undefined).toBe(isKept);
});

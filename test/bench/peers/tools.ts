// The same work in the terms of Convoy, Flux and Argo CD. All read one Git repository, and wait for health.
import { SYNC } from '../../../api/annotations.ts';
import { API_VERSION } from '../../../api/group.ts';
import type { KubeObject } from '../../../api/object.ts';

export const STEPS = Number(process.env['BENCH_STEPS'] ?? 20);

export interface Tool {
  /** Matches the user agents of its processes. */
  agent: RegExp;
  /** What a namespace needs first. It is not measured. */
  sources: () => KubeObject[];
  chart: (name: string, values: object, interval: string) => KubeObject;
  /** Applies the folder of that name. */
  folder: (name: string) => KubeObject;
  /** The object that a receiver of pushes annotates, to have that folder fetched. */
  pushed: (name: string, commit: string) => KubeObject;
  /** Applies the folders in `steps`, each after the one before is healthy. */
  steps: () => KubeObject[];
}

const secretRef = { name: 'login' };

export function convoyOn(url: string): Tool {
  const release = (name: string, content: object, interval = '1h'): KubeObject => ({
    ...{ apiVersion: API_VERSION, kind: 'Release', metadata: { name } },
    spec: {
      ...{ content, interval, source: { git: { url, branch: 'main', secretRef } } },
      ...{ healthAssessment: {}, syncPolicy: { prune: { orphaned: true } } },
    },
  });
  const folder = (name: string): KubeObject => release(name, { path: name });
  return {
    agent: /^convoy/,
    sources: () => [],
    chart: (name, values, interval) =>
      release(name, { path: 'web', type: 'helm', helm: { values } }, interval),
    folder,
    pushed: (name, id) => ({
      ...folder(name),
      metadata: { name, annotations: { [SYNC]: JSON.stringify({ id, force: false }) } },
    }),
    steps: () => [folder('steps')],
  };
}

export function fluxOn(url: string, namespace: string): Tool {
  const object = (apiVersion: string, kind: string, name: string, spec: object): KubeObject => ({
    ...{ apiVersion: apiVersion.replace('/', '.toolkit.fluxcd.io/'), kind, metadata: { name } },
    spec: { interval: '1h', ...spec },
  });
  const repository = object('source/v1', 'GitRepository', 'git', { url, ref: { branch: 'main' }, secretRef });
  const sourceRef = { kind: 'GitRepository', name: 'git' };
  const kustomization = (name: string, path: string, dependsOn: object[] = []): KubeObject =>
    object('kustomize/v1', 'Kustomization', name, {
      ...{ sourceRef, path, dependsOn },
      ...{ prune: true, wait: true, targetNamespace: namespace },
    });
  return {
    agent: /^(?:(?:source|kustomize|helm)-controller|Helm)/,
    sources: () => [repository, object('source/v1', 'HelmChart', 'web', { chart: 'web', sourceRef })],
    chart: (name, values, interval) =>
      object('helm/v2', 'HelmRelease', name, {
        chartRef: { kind: 'HelmChart', name: 'web' },
        values,
        interval,
      }),
    folder: (name) => kustomization(name, name),
    pushed: (_name, commit) => ({
      ...repository,
      metadata: { name: 'git', annotations: { 'reconcile.fluxcd.io/requestedAt': commit } },
    }),
    steps: () =>
      Array.from({ length: STEPS }, (_, step) =>
        kustomization(`step-${step}`, `steps/${step}`, step === 0 ? [] : [{ name: `step-${step - 1}` }]),
      ),
  };
}

export const ARGO_NAMESPACE = 'argocd';

/** Argo CD has one interval for all Applications, which stays at its default. */
export function argoOn(repoURL: string, namespace: string, syncOptions: readonly string[]): Tool {
  const application = (name: string, source: object, annotations = {}): KubeObject => ({
    ...{ apiVersion: 'argoproj.io/v1alpha1', kind: 'Application' },
    metadata: { name: `${namespace}-${name}`, namespace: ARGO_NAMESPACE, annotations },
    spec: {
      project: 'default',
      source: { repoURL, targetRevision: 'main', ...source },
      destination: { server: 'https://kubernetes.default.svc', namespace },
      syncPolicy: { automated: { prune: true, selfHeal: true }, syncOptions },
    },
  });
  return {
    agent: /^(?:argocd|kubectl)/,
    sources: () => [],
    chart: (name, valuesObject) =>
      application(name, { path: 'web', helm: { releaseName: name, valuesObject } }),
    folder: (name) => application(name, { path: name }),
    pushed: (name) => application(name, { path: name }, { 'argocd.argoproj.io/refresh': 'normal' }),
    steps: () => [application('steps', { path: 'sync-waves', directory: { recurse: true } })],
  };
}

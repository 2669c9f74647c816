import { expect, test } from 'vitest';
import { parse } from 'yaml';
import type { KubeObject } from '../../../../api/object.ts';
import type { Imported } from '../../../../engine/import/imported.ts';
import { importAll } from '../../../../engine/import/importAll.ts';

const object = (apiVersion: string, kind: string, rest: string, marks = ''): KubeObject =>
  parse(
    `{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: shop, namespace: ops, ${marks}}, ${rest}}`,
  ) as KubeObject;
const argo = (kind: string, spec: string) => object('argoproj.io/v1alpha1', kind, `spec: {${spec}}`);
const flux = (group: string, kind: string, spec: string) =>
  object(`${group}.toolkit.fluxcd.io/v1`, kind, `spec: {${spec}}`);
const secret = (type: string, data: string) =>
  object('v1', 'Secret', `stringData: {${data}}`, `labels: {argocd.argoproj.io/secret-type: ${type}}`);

const GIT = 'repoURL: "https://git.example/shop.git", path: deploy';
const specOf = (source = GIT, project = 'shop') =>
  `project: "${project}", source: {${source}}, destination: {name: in-cluster, namespace: store}`;
const APPLICATION = argo('Application', specOf());
const setOf = (spec: string, more = '') =>
  argo(
    'ApplicationSet',
    `generators: [{clusters: {}}], template: {metadata: {name: "{{name}}"}, spec: {${spec}}}, ${more}`,
  );

function imported(objects: KubeObject[]): Imported | undefined {
  const all = objects.map((one) => ({ object: one, file: '' }));
  return importAll({ all, repository: undefined, typeAt: () => 'yaml' }).at(-1);
}

/** The fields that need an edit. */
function editsOf(...objects: KubeObject[]): string {
  const one = imported(objects);
  expect(one?.release ?? one?.made).toBeDefined();
  expect(JSON.stringify(one?.findings)).not.toContain('hunter2');
  return (one?.findings ?? []).flatMap(({ fate, field }) => (fate === 'edit' ? field : [])).join();
}

const ALL = '[{group: "*", kind: "*"}]';
const STORE = 'destinations: [{server: "*", namespace: store}]';

test.each([
  ['syncWindows: [{kind: deny, applications: ["*"]}]', 'syncWindows[0]'],
  ['syncWindows: [{kind: allow, applications: [other], namespaces: ["st?re"]}]', 'syncWindows[0]'],
  ['syncWindows: [{kind: deny, applications: ["{shop,cart}"]}]', 'syncWindows[0]'],
  ['syncWindows: [{kind: deny, clusters: ["https://kubernetes.default.svc"]}]', 'syncWindows[0]'],
  ['destinationServiceAccounts: [{defaultServiceAccount: a}]', 'destinationServiceAccounts'],
  ['namespaceResourceBlacklist: [{kind: ResourceQuota}]', 'namespaceResourceBlacklist'],
  ['namespaceResourceWhitelist: [{group: apps, kind: "*"}]', 'namespaceResourceWhitelist'],
  ['clusterResourceBlacklist: [{kind: Namespace}]', 'clusterResourceBlacklist'],
  ['clusterResourceWhitelist: [{kind: Namespace}]', 'clusterResourceWhitelist'],
  [STORE, 'destinations'],
  ['future: true', 'future'],
  ['future: {}', 'future'],
])('An Application needs an edit if its project has %s', (spec, field) => {
  expect(editsOf(argo('AppProject', spec), APPLICATION)).toBe(`AppProject shop: spec.${field}`);
});

test.each([
  'description: a, sourceRepos: ["*"], destinations: [{server: "*", namespace: "*"}], syncWindows: []',
  `${STORE}, clusterResourceWhitelist: ${ALL}, namespaceResourceWhitelist: ${ALL}`,
  'sourceRepos: [a], sourceNamespaces: [a], roles: [{name: a}], orphanedResources: {warn: true}',
  'syncWindows: [{kind: deny, applications: ["cart-*"], namespaces: [other]}]',
])('An Application needs no edit if its project has %s', (spec) => {
  expect(editsOf(argo('AppProject', spec), APPLICATION)).toBe('');
});

const FROZEN = argo('AppProject', 'syncWindows: [{kind: deny, applications: ["*"]}]');
const GLOBAL = object('v1', 'ConfigMap', 'data: {globalProjects: "- projectName: shop"}');

test.each([
  ['a chart', [argo('Application', specOf('repoURL: "https://charts.example", chart: shop'))]],
  ['a set', [setOf(specOf())]],
  ['a set that computes its project', [setOf(specOf(GIT, '{{name}}'))]],
  ['the heir of a global project', [GLOBAL, argo('Application', specOf(GIT, 'other'))]],
])('Sync windows also count for %s', (_, objects) => {
  expect(editsOf(FROZEN, ...objects)).toContain('syncWindows');
});

test.each([
  ['repository', 'username: a, password: hunter2, type: git, name: a, project: a, insecure: "false"', ''],
  ['repository', 'type: git', ''],
  ['repository', 'username: git, sshPrivateKey: hunter2', ''],
  ['repository', 'githubAppID: "1", githubAppPrivateKey: hunter2', 'githubAppID, githubAppPrivateKey'],
  ['repo-creds', 'bearerToken: hunter2', 'bearerToken'],
  ['repo-creds', 'password: hunter2, tlsClientCertKey: hunter2', 'tlsClientCertKey'],
  ['repository', 'useAzureWorkloadIdentity: "true"', 'useAzureWorkloadIdentity'],
  ['repository', 'username: hunter2', 'username'],
  ['repository', 'proxy: "http://a:hunter2@proxy.example"', 'proxy'],
  ['repository', 'future: hunter2', 'future'],
])('A %s Secret with %s needs an edit for "%s"', (type, data, keys) => {
  const login = secret(type, `url: "https://git.example/shop", ${data}`);
  expect(editsOf(login, APPLICATION)).toBe(keys && `Secret shop: ${keys}`);
});

test.each([
  ['https://charts.example/', 'repoURL: "https://charts.example", chart: shop'],
  ['registry.example/team', 'repoURL: registry.example/team, chart: charts/shop'],
  ['oci://registry.example/shop', 'repoURL: "oci://registry.example/shop", path: .'],
])('The password of the repository %s is copied', (url, source) => {
  const login = secret('repository', `url: "${url}", password: hunter2`);
  const { chart, oci } = imported([login, argo('Application', specOf(source))])?.release?.spec.source ?? {};
  expect((chart ?? oci)?.secretRef).toEqual({ name: 'shop-login' });
});

test.each([
  ['name: in-cluster, config: hunter2, shard: "1"', ''],
  ['name: in-cluster, namespaces: store', 'Secret shop: namespaces'],
  ['server: "https://kubernetes.default.svc", future: a', 'Secret shop: future'],
  ['name: other, namespaces: store', ''],
])('A cluster Secret with %s needs an edit for "%s"', (data, field) => {
  expect(editsOf(secret('cluster', data), APPLICATION)).toBe(field);
});

const withOption = (option: string) =>
  argo('Application', `${specOf()}, syncPolicy: {syncOptions: [${option}]}`);
const LOGIN = secret('repository', 'url: "https://git.example/shop", password: hunter2');

test.each([
  ['Future=true', [withOption('Future=true')]],
  ['PrunePropagationPolicy', [withOption('PrunePropagationPolicy=orphan')]],
  ['passCredentials', [argo('Application', specOf(`${GIT}, helm: {passCredentials: true}`))]],
  ['applicationsSync', [setOf(specOf(), 'syncPolicy: {applicationsSync: create-only}')]],
  ['maxUpdate', [setOf(specOf(), 'strategy: {type: RollingSync, rollingSync: {steps: [{maxUpdate: 0}]}}')]],
  ['its source', [LOGIN, setOf(specOf('repoURL: "https://git.example/{{name}}", path: a'))]],
])('%s of Argo CD needs an edit', (field, objects) => {
  expect(editsOf(...objects)).toContain(field);
});

const kustomization = (kind: string, more = '') =>
  flux('kustomize', 'Kustomization', `sourceRef: {kind: ${kind}, name: shop}, ${more}`);
const helmRelease = (more = '', kind = 'HelmRepository') =>
  flux('helm', 'HelmRelease', `chart: {spec: {chart: a, sourceRef: {kind: ${kind}, name: shop}}}, ${more}`);
const HTTPS = 'url: "https://a.example/a"';
const SECRET = 'secretRef: {name: a}';

test.each([
  ['OCIRepository', 'url: "oci://acme.azurecr.us/a", provider: azure', 'provider'],
  ['OCIRepository', 'url: "oci://a.example/a", provider: future', 'provider'],
  ['OCIRepository', 'url: "oci://a.example/a", serviceAccountName: a', 'serviceAccountName'],
  ['OCIRepository', 'url: "oci://a.example/a", provider: generic', ''],
  ['GitRepository', `${HTTPS}, provider: azure`, 'provider'],
  ['GitRepository', `${HTTPS}, provider: github, ${SECRET}`, ''],
  ['GitRepository', `${HTTPS}, proxySecretRef: {name: a}`, 'proxySecretRef'],
  ['GitRepository', `${HTTPS}, verify: {mode: Future, ${SECRET}}`, 'verify.mode'],
  ['HelmRepository', `${HTTPS}, provider: aws`, ''],
  ['HelmRepository', `${HTTPS}, ${SECRET}, certSecretRef: {name: b}`, 'certSecretRef'],
  ['HelmRepository', `${HTTPS}, ${SECRET}, passCredentials: true`, 'passCredentials'],
])('A %s with %s needs an edit for "%s"', (kind, spec, field) => {
  const consumer = kind === 'HelmRepository' ? helmRelease() : kustomization(kind);
  expect(editsOf(flux('source', kind, spec), consumer)).toBe(field && `${kind} shop: spec.${field}`);
});

test.each([
  ['gcp', 'gcr.io', '', false],
  ['gcp', 'gcr.io', 'gcp.auth.fluxcd.io/workload-identity-provider: a', true],
  ['azure', 'a.azurecr.io', 'azure.workload.identity/client-id: a', true],
])('An identity of %s for %s with the annotations "%s" needs an edit: %s', (cloud, host, marks, isEdit) => {
  const edits = editsOf(
    object('v1', 'ServiceAccount', '', `annotations: {${marks}}`),
    flux('source', 'OCIRepository', `url: "oci://${host}/a", provider: ${cloud}, serviceAccountName: shop`),
    kustomization('OCIRepository'),
  );
  expect(edits.includes('serviceAccountName')).toBe(isEdit);
});

test.each([
  ['dependsOn: [{name: a, readyExpr: a}]', 'spec.dependsOn[0].readyExpr'],
  ['upgrade: {disableTakeOwnership: true}', 'spec.upgrade.disableTakeOwnership'],
  ['uninstall: {deletionPropagation: orphan}', 'spec.uninstall.deletionPropagation'],
  ['uninstall: {deletionPropagation: foreground}', ''],
])('A HelmRelease with %s needs an edit for "%s"', (spec, field) => {
  expect(editsOf(flux('source', 'HelmRepository', HTTPS), helmRelease(spec))).toBe(field);
});

test.each([
  ['GitRepository', 'enable: true', 3, 'spec.test'],
  ['GitRepository', 'enable: true, ignoreFailures: true', 3, ''],
  ['GitRepository', 'enable: true', 0, ''],
  ['HelmRepository', 'enable: true', 3, ''],
])('Tests of a chart in a %s with %s and %i retries need an edit for "%s"', (kind, spec, retries, field) => {
  const chart = helmRelease(`test: {${spec}}, upgrade: {remediation: {retries: ${retries}}}`, kind);
  expect(editsOf(flux('source', kind, HTTPS), chart)).toBe(field);
});

const instance = (sync: string, more = '') =>
  object(
    'fluxcd.controlplane.io/v1',
    'FluxInstance',
    `spec: {sync: {kind: GitRepository, name: shop, ${HTTPS}, ref: refs/heads/main, ${sync}}, ${more}}`,
  );
const LOCKED = object('apps/v1', 'Deployment', 'spec: {args: [--default-service-account=default]}');
const SIGNED = 'kustomize: {patches: [{target: {kind: GitRepository}, patch: "path: /spec/verify"}]}';

test.each([
  ['logs in to a cloud', [instance('provider: azure')], '', 'GitRepository shop: spec.provider'],
  ['patches signatures in', [instance('', SIGNED)], '', 'spec.sourceRef'],
  ['is for tenants', [instance('', 'cluster: {multitenant: true}')], '', 'spec.serviceAccountName'],
  ['has a default account', [instance(''), LOCKED], '', 'spec.serviceAccountName'],
  ['has an unused default account', [instance(''), LOCKED], 'serviceAccountName: a', ''],
])('The installation of Flux counts if it %s', (_, objects, spec, field) => {
  expect(editsOf(...objects, kustomization('GitRepository', spec))).toBe(field);
});

import { execFile } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { API_VERSION } from '../../../api/group.ts';
import { createNamespace } from '../../controlplane/fixture.ts';
import { chartArchive, WITH_PASSWORD } from '../../sources/chart.ts';
import { FileServer } from '../../sources/fileServer.ts';
import { Repository } from '../../sources/repository.ts';
import { serveRepository } from '../../sources/servedRepository.ts';
import { testFolder } from '../../sources/standIn.ts';
import { configMapYaml } from '../../support/releases.ts';
import { deploymentIn, sourceOf } from '../../support/wavedObjects.ts';
import { condition, documents, useReleases } from '../controller/fixture.ts';
import { useConvoy } from './plugin.ts';
import { LONG_ONLY } from '../../support/size.ts';
import { tarGzOf } from '../../support/archive.ts';

// The real helm installs its release. The controllers of Argo CD and Flux do not run: their objects, field managers and labels are set here.

const releases = useReleases(['--allow-loopback-sources']);
const convoy = useConvoy(releases.cluster);
const kubectl = (...words: string[]) => releases.cluster.kubectl(...words, '-n', releases.namespace);

const RANDOM = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: id}\ndata: {id: {{ randAlpha 9 }}}\n';

const TYPES = [
  ['argoproj.io', 'v1alpha1', 'Application'],
  ['kustomize.toolkit.fluxcd.io', 'v1', 'Kustomization'],
  ['helm.toolkit.fluxcd.io', 'v2', 'HelmRelease'],
] as const;
const nameOf = ([group, , kind]: (typeof TYPES)[number]) => `${kind.toLowerCase()}s.${group}`;

beforeAll(async () => {
  for (const type of TYPES) {
    const [group, name, kind] = type;
    const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
    await releases.cluster.api.must('POST', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
      metadata: { name: nameOf(type) },
      spec: {
        ...{ group, scope: 'Namespaced', names: { kind, plural: `${kind.toLowerCase()}s` } },
        versions: [{ name, served: true, storage: true, schema }],
      },
    });
  }
  await releases.cluster.kubectl('wait', '--for=condition=Established', 'crd', ...TYPES.map(nameOf));
});
afterAll(() => releases.cluster.kubectl('delete', 'crd', ...TYPES.map(nameOf)));

async function shell(command: string, cwd: string): Promise<string> {
  const env = convoy.environment();
  const PATH = `${releases.cluster.binDir}:${env['PATH'] ?? ''}`;
  return (await promisify(execFile)('sh', ['-ec', command], { cwd, env: { ...env, PATH } })).stdout;
}

async function identities(): Promise<string> {
  const columns = 'NAME:.metadata.name,UID:.metadata.uid,DATA:.data,POD:.spec.template';
  const all = ['deployments,replicasets,pods,configmaps,secrets', '-l', 'owner!=helm'];
  const lines = (await kubectl('get', ...all, '-o', `custom-columns=${columns}`)).split('\n');
  return lines
    .filter((line) => !/^(?:convoy-|shop-values|NAME)/.test(line))
    .join('\n')
    .replaceAll(/ +/g, ' ');
}

/** In place of `install --grant`, since this controller was not installed. */
async function grant(role = 'edit'): Promise<void> {
  const account = { kind: 'ServiceAccount', name: 'deployer', namespace: releases.namespace };
  const roleRef = { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: role };
  const binding = { apiVersion: `${roleRef.apiGroup}/v1`, kind: 'RoleBinding', metadata: { name: role } };
  await apply(
    documents(
      stringify({ apiVersion: 'v1', kind: account.kind, metadata: { name: account.name } }),
      stringify({ ...binding, roleRef, subjects: [account] }),
    ),
  );
}

/** Runs the commands that `import` prints. */
async function handOver(input: string, isVerified = true): Promise<void> {
  await kubectl('wait', '--for=condition=Available', 'deployments', '--all');
  const [before, folder] = [await identities(), await testFolder()];
  const text = await shell(input, folder);
  // The git server has a private CA.
  await writeFile(
    join(folder, 'releases.yaml'),
    text.replace(/^ {4}git:$/m, '$&\n      secretRef: {name: git}'),
  );
  for (const [, step = ''] of text.matchAll(/^# {6}(\S.*)/gm)) {
    if (step.includes(' --grant ')) await grant();
    else if (!step.endsWith(' --verify'))
      await shell(step.includes(' diff ') ? `${step} || [ $? = 1 ]` : step, folder);
    else if (isVerified)
      expect(await shell(`${input} --verify`, folder)).toContain('# note: on the cluster: verified');
  }
  await releases.ready('Applied', 'shop');
  for (const line of before.split('\n')) expect(await identities()).toContain(line);
  expect((await kubectl('get', 'replicasets,pods', '-o', 'name')).trim().split('\n')).toHaveLength(2);
  expect(await kubectl('get', TYPES.map(nameOf).join(), '-o', 'name')).toBe('');
}

async function apply(text: string, ...flags: string[]): Promise<void> {
  const file = join(await testFolder(), 'objects.yaml');
  await writeFile(file, text);
  await kubectl('apply', '-f', file, ...flags);
}

/** @returns the URL of a repository whose objects are applied */
async function appliedBy(...flags: string[]): Promise<string> {
  const objects = documents(configMapYaml('settings'), sourceOf(deploymentIn({ wave: 0 }, 'web')));
  const repository = await Repository.create();
  await repository.commit({ 'app/all.yaml': objects, 'app/kustomization.yaml': 'resources: [all.yaml]' });
  await apply(objects, ...flags);
  return (await serveRepository(releases, repository)).git.url;
}

test('An Application of Argo CD is handed over by the printed steps', async () => {
  const repoURL = await appliedBy('--field-manager=argocd-controller');
  await apply(
    stringify({
      ...{ apiVersion: 'argoproj.io/v1alpha1', kind: 'Application' },
      metadata: { name: 'shop', finalizers: ['resources-finalizer.argocd.argoproj.io'] },
      spec: {
        project: 'default',
        source: { repoURL, path: 'app', targetRevision: 'HEAD' },
        destination: { server: 'https://kubernetes.default.svc', namespace: releases.namespace },
        syncPolicy: { automated: { prune: true, selfHeal: true } },
      },
    }),
  );
  await handOver(
    `kubectl get applications -n ${releases.namespace} -o yaml | kubectl convoy import -f -`,
    false,
  );
});

test.each([
  ['Argo CD', ['--field-manager=argocd-controller']],
  ['Argo CD with server-side apply', ['--server-side', '--field-manager=argocd-controller']],
  ['kubectl', []],
])('An ignored field keeps the value that %s has given it', async (_, flags) => {
  await apply(configMapYaml('login', { password: 'running', dropped: 'old' }), ...flags);
  await releases.create({
    source: { inline: configMapYaml('login', { password: 'drawn again', user: 'shop' }) },
    syncPolicy: { ignoreFields: [{ target: { kind: 'ConfigMap' }, paths: ['/data/password'] }] },
  });
  await releases.ready('Applied');
  await releases.sync();
  expect(await releases.dataOf('login')).toEqual({ password: 'running', user: 'shop' });
});

test('A Kustomization of Flux is handed over by the printed steps', LONG_ONLY, async () => {
  const url = await appliedBy('--server-side', '--field-manager=kustomize-controller');
  await apply(
    stringify({
      ...{ apiVersion: 'kustomize.toolkit.fluxcd.io/v1', kind: 'Kustomization', metadata: { name: 'shop' } },
      spec: {
        interval: '10m',
        path: './app',
        prune: true,
        sourceRef: { kind: 'GitRepository', name: 'shop' },
      },
    }),
  );
  await handOver(
    `kubectl get kustomizations -n ${releases.namespace} -o yaml | kubectl convoy import -f - --repo ${url}`,
    false,
  );
});

/** @returns the address of the chart */
async function installedByHelm(...flags: string[]): Promise<string> {
  const server = await FileServer.start();
  server.files.set('/shop.tgz', chartArchive(documents(WITH_PASSWORD, RANDOM)));
  const entries = { shop: [{ name: 'shop', version: '1.0.0', urls: ['shop.tgz'] }] };
  server.files.set('/index.yaml', stringify({ entries }));
  const install = `helm install shop ${server.url}/shop.tgz ${flags.join(' ')}`;
  await shell(install, await testFolder());
  return server.url;
}

test('A release of Helm is handed over by the printed steps', LONG_ONLY, async () => {
  const url = await installedByHelm('-n', releases.namespace, '--set', 'apiToken=canary');
  await handOver(`kubectl convoy import helm/shop -n ${releases.namespace} --repo ${url}`);
  expect(await kubectl('get', 'secrets', '-l', 'owner=helm', '-o', 'name')).toBe('');
});

test(
  'A HelmRelease whose record is in another namespace is continued, and not installed again',
  LONG_ONLY,
  async () => {
    const url = await installedByHelm('-n', releases.namespace);
    const storageNamespace = await createNamespace(releases.cluster.api, 'storage');
    const records = `kubectl get secrets -n ${releases.namespace} -l owner=helm -o yaml`;
    await shell(
      `${records} | sed 's/${releases.namespace}/${storageNamespace}/' | kubectl create -f -`,
      await testFolder(),
    );
    await kubectl('delete', 'secrets', '-l', 'owner=helm');
    const spec = { chart: 'shop', version: '1.0.0', sourceRef: { kind: 'HelmRepository', name: 'shop' } };
    await apply(
      stringify({
        ...{ apiVersion: 'helm.toolkit.fluxcd.io/v2', kind: 'HelmRelease', metadata: { name: 'shop' } },
        spec: { storageNamespace, chart: { spec } },
      }),
    );
    await handOver(
      `kubectl get helmreleases -n ${releases.namespace} -o yaml | kubectl convoy import -f - --repo ${url}`,
      false,
    );
    expect(await kubectl('get', 'secrets', '-l', 'owner=helm', '-o', 'name')).toBe('');
  },
);

/** A HelmRelease with a password in its values, for which Flux has appended a digest to the version of the chart. */
async function installedByFlux(): Promise<string> {
  const server = await FileServer.start();
  const web = sourceOf(deploymentIn({ wave: 0 }, 'web')).replace(
    '"containers"',
    '"hostname":"{{ .Chart.Version | sha1sum }}","containers"',
  );
  const login =
    'apiVersion: v1\nkind: Secret\nmetadata: {name: login}\nstringData: {a: {{ .Values.db.password | quote }}, b: {{ .Values.db.user }}}';
  const folder = await testFolder();
  await shell('mkdir -p shop/templates', folder);
  await writeFile(join(folder, 'shop/Chart.yaml'), 'apiVersion: v2\nname: shop\nversion: 1.0.0\n');
  await writeFile(join(folder, 'shop/templates/all.yaml'), documents(web, login));
  const values = { db: { user: 'shop', password: 'canary "1"' } };
  await writeFile(join(folder, 'values.yaml'), stringify(values));
  await shell('helm package shop && helm package shop --version 1.0.0+0a1b2c', folder);
  await shell(`helm install shop shop-1.0.0+0a1b2c.tgz -f values.yaml -n ${releases.namespace}`, folder);
  server.files.set('/shop.tgz', await readFile(join(folder, 'shop-1.0.0.tgz')));
  server.files.set(
    '/index.yaml',
    stringify({ entries: { shop: [{ name: 'shop', version: '1.0.0', urls: ['shop.tgz'] }] } }),
  );
  const spec = { chart: 'shop', version: '1.0.0', sourceRef: { kind: 'HelmRepository', name: 'shop' } };
  await apply(
    stringify({
      apiVersion: 'helm.toolkit.fluxcd.io/v2',
      kind: 'HelmRelease',
      metadata: { name: 'shop' },
      spec: { chart: { spec }, values },
    }),
  );
  return `kubectl get helmreleases -n ${releases.namespace} -o yaml | kubectl convoy import -f - --repo ${server.url}`;
}

test(
  '--verify names what a handover would change, and one that it calls ready changes nothing',
  LONG_ONLY,
  async () => {
    const input = await installedByFlux();
    const verified = async () => await shell(`${input} --verify 2>&1 || echo "exit $?"`, await testFolder());
    expect(await verified()).toMatch(/the ServiceAccount deployer in \S+ does not exist: grant .*exit 1/s);
    await grant('view');
    expect(await verified()).toMatch(/may not .*create, patch, delete deployments.apps in .*exit 1/s);
    await grant();
    const other = input.replace(' | ', " | sed 's/user: shop/user: other/' | ");
    const said = await shell(`${other} --verify 2>&1 || echo "exit $?"`, await testFolder());
    expect(said).toMatch(/needs an edit: on the cluster: Secret login in \S+ would change: \/data\/b\n/);
    expect(said).toContain('1 Release: 0 ready, 1 to edit; 0 not imported\nexit 1');
    expect(said).not.toContain('canary');
    await handOver(input);
  },
);

test('A default that Flux owns as an empty field is no difference, but a field that the source lacks is', async () => {
  const web = sourceOf(deploymentIn({ wave: 0 }, 'web'));
  const { spec, ...object } = parse(web) as { spec: object };
  const typed = stringify({ ...object, spec: { ...spec, strategy: {}, minReadySeconds: 1 } });
  await apply(typed, '--server-side', '--field-manager=kustomize-controller');
  const folder = await testFolder();
  const release = { apiVersion: API_VERSION, kind: 'Release', metadata: { name: 'shop' } };
  await writeFile(join(folder, 'shop.yaml'), stringify({ ...release, spec: { source: { inline: web } } }));
  const diff = `kubectl convoy release diff shop -n ${releases.namespace} -f shop.yaml || [ $? = 1 ]`;
  const removed = (await shell(diff, folder)).split('\n').filter((line) => /^\s*- {2}/.test(line));
  expect(removed).toEqual([expect.stringContaining('minReadySeconds')]);
});

test.each([{}, { creationTimestamp: null }])(
  'A Job to whose template Flux has added the metadata %j is adopted with the labels that Kubernetes has generated',
  async (metadata) => {
    const spec = { restartPolicy: 'Never', containers: [{ name: 'main', image: 'migrate:1' }] };
    const job = (template: object) =>
      sourceOf({ apiVersion: 'batch/v1', kind: 'Job', metadata: { name: 'migrate' }, spec: { template } });
    await apply(job({ metadata, spec }), '--server-side', '--field-manager=kustomize-controller');
    const uid = () => kubectl('get', 'job/migrate', '-o', 'jsonpath={.metadata.uid}');
    const before = await uid();
    await releases.create({ source: { inline: job({ spec }) } });
    const { status } = await releases.until((release) =>
      ['Applied', 'ApplyFailed'].includes(condition(release, 'Ready')?.reason ?? ''),
    );
    expect(status?.lastSuccessful).toBeDefined();
    expect(await uid()).toBe(before);
  },
);

/** @returns the URL of a repository with a chart for each template */
async function serveCharts(templates: Record<string, string>): Promise<string> {
  const server = await FileServer.start();
  const entries = Object.entries(templates).map(([name, content]) => {
    const chart = { path: `${name}/Chart.yaml`, content: `{apiVersion: v2, name: ${name}, version: 1.0.0}` };
    server.files.set(`/${name}.tgz`, tarGzOf([chart, { path: `${name}/templates/a.yaml`, content }]));
    return [name, [{ name, version: '1.0.0', urls: [`${name}.tgz`] }]] as const;
  });
  server.files.set('/index.yaml', stringify({ entries: Object.fromEntries(entries) }));
  return server.url;
}

test('--verify compares the Releases of a set with its Applications, source by source', async () => {
  const { namespace } = releases;
  const templates = { web: configMapYaml('web', { a: 'b' }), db: configMapYaml('db', { a: 'b' }) };
  const [charts, repoURL] = [Object.keys(templates), await serveCharts(templates)];
  await apply(documents(...Object.values(templates)), '--field-manager=argocd-controller');
  const argo = { apiVersion: 'argoproj.io/v1alpha1' };
  const spec = {
    destination: { name: 'in-cluster', namespace },
    sources: charts.map((chart) => ({ repoURL, chart, targetRevision: '1.0.0' })),
  };
  const create = (name: string) => {
    const ownerReferences = [{ ...argo, kind: 'ApplicationSet', name: 'all', uid: 'all' }];
    const resources = charts.map((one) => ({ kind: 'ConfigMap', namespace, name: one }));
    return apply(
      stringify({
        ...argo,
        kind: 'Application',
        metadata: { name, ownerReferences },
        spec,
        status: { resources },
      }),
    );
  };
  const stdin = stringify({
    ...{ ...argo, kind: 'ApplicationSet', metadata: { name: 'all', namespace } },
    spec: {
      generators: [{ list: { elements: [{ name: 'shop' }] } }],
      template: { metadata: { name: '{{name}}' }, spec },
    },
  });
  const verify = async () => (await convoy(['import', '-f', '-', '--sets', '--verify'], { stdin })).stderr;

  await create('shop');
  await grant();
  expect(await verify()).toContain('2 ReleaseSets: 2 ready, 0 to edit;');
  await apply(configMapYaml('db', { a: 'c' }), '--field-manager=argocd-controller');
  expect(await verify()).toMatch(
    /Release shop: ConfigMap db in \S+ would change: \/data\/a.*1 ready, 1 to edit/s,
  );
  await create('forgotten');
  expect(await verify()).toContain('it makes no Release for the Applications forgotten');
});

test('The chart of a kustomization is fetched, and sees the cluster as under Argo CD', async () => {
  const template = configMapYaml('web', {
    a: `{{ .Values.a }} {{ .Capabilities.APIVersions.Has \`${API_VERSION}\` }}`,
  });
  const url = await serveCharts({ web: template });
  const helmCharts = [{ name: 'web', repo: url, version: '1.0.0', valuesInline: { a: 'b' } }];
  const repository = await Repository.create();
  await repository.commit({ 'kustomization.yaml': stringify({ namePrefix: 'live-', helmCharts }) });
  await releases.create({
    source: { git: (await serveRepository(releases, repository)).git },
    content: { type: 'kustomize', compatibility: ['ArgoCD'], leaveOut: ['ArgoCD'], remotes: [{ url }] },
    syncPolicy: { prune: { orphaned: true } },
  });
  await releases.ready('Applied');
  expect(await releases.dataOf('live-web')).toEqual({ a: 'b true' });

  // Only a Release without objects may be empty.
  await repository.commit({ 'kustomization.yaml': 'resources: []' });
  await convoy(['release', 'sync', 'app', '-n', releases.namespace]);
  await releases.ready('RenderFailed');
  expect(await releases.dataOf('live-web')).toEqual({ a: 'b true' });
});

// Runs the steps of the guides for Flux and Argo CD as they are printed. The other tool does not run: its objects and marks are made here.
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { WAIT_LIMIT_MS } from '../../controlplane/limits.ts';
import { tarGzOf } from '../../support/archive.ts';
import { FileServer } from '../../sources/fileServer.ts';
import {
  commandsIn,
  objectOf,
  printedCommands,
  runAll,
  type Setting,
  setting,
  TOKEN,
  yaml,
} from './moving.ts';

const OPTIONS = { timeout: 8 * WAIT_LIMIT_MS };
const SELDOM = { interval: 1_000 };
const TEMPLATE = `{apiVersion: v1, kind: ConfigMap, metadata: {name: shop}, data: {version: "{{ .Values.tag | default .Chart.Version }}"}}`;
const chartYaml = (version: string) => `{apiVersion: v2, name: shop, version: ${version}}`;
/** @param raise changes the version in the file of the Release `shop` */
async function move(given: Setting, page: string, raise: string) {
  const { shell } = given;
  const commands = commandsIn(`docs/guides/${page}`, 'The steps');
  const uids = () => shell(`kubectl -n shop get configmaps -o 'jsonpath={.items[*].metadata.uid}'`);
  const version = () => shell(`kubectl -n shop get configmap shop -o 'jsonpath={.data.version}'`);
  const before = await uids();
  for (const command of commands) {
    if (command.startsWith('git rm')) {
      expect(await version()).toBe('1.0.0');
      await shell(`sed -i '${raise}' convoy/production/shop/shop.yaml; git commit -qam raise; git push -q`);
      await shell('kubectl convoy release sync import-convoy-production -n convoy-system --wait');
      await expect.poll(version, SELDOM).toBe('1.1.0');
    }
    await runAll(given, [command]);
  }
  expect(await uids()).toBe(before);
  const shown = commands.map((one) => one.replace(/ > [\w.]+$/, ''));
  expect(shown).toEqual(expect.arrayContaining(await printedCommands(given)));
  expect(await shell('git log -p')).not.toMatch(new RegExp(`${TOKEN}|${btoa(TOKEN)}`));
}

test('A repository of Flux moves by the steps of its guide', OPTIONS, async () => {
  const given = await setting(['flux-system', 'shop']);
  const { shell, apply } = given;
  const charts = await FileServer.start();
  const shop = ['1.0.0', '1.1.0'].map((version) => {
    const files = { 'shop/Chart.yaml': chartYaml(version), 'shop/templates/all.yaml': TEMPLATE };
    charts.files.set(
      `/${version}.tgz`,
      tarGzOf(Object.entries(files).map(([path, content]) => ({ path, content }))),
    );
    return { name: 'shop', version, urls: [`${version}.tgz`] };
  });
  charts.files.set('/index.yaml', stringify({ entries: { shop } }));
  const flux = (group: string, kind: string, at: string, spec: object) =>
    objectOf(`${group}.toolkit.fluxcd.io/v1`, kind, at, { spec: { interval: '10m', ...spec } });
  const kustomization = (name: string, path: string) =>
    flux('kustomize', 'Kustomization', `flux-system/${name}`, {
      path,
      prune: true,
      sourceRef: { kind: 'GitRepository', name: 'flux-system' },
    });
  const source = flux('source', 'GitRepository', 'flux-system/flux-system', {
    url: given.url,
    ref: { branch: 'main' },
    secretRef: { name: 'flux-system' },
  });
  const [top, apps] = [
    kustomization('flux-system', './clusters/production'),
    kustomization('apps', './apps'),
  ];
  const repository = flux('source', 'HelmRepository', 'shop/shop', { url: charts.url });
  const chart = {
    spec: { chart: 'shop', version: '1.0.0', sourceRef: { kind: 'HelmRepository', name: 'shop' } },
  };
  const release = flux('helm', 'HelmRelease', 'shop/shop', { chart });
  const settings = objectOf('v1', 'ConfigMap', 'shop/settings', { data: { a: 'b' } });
  await given.checkOut({
    'clusters/production/flux-system.yaml': yaml(source, top),
    'clusters/production/apps.yaml': yaml(apps),
    'apps/settings.yaml': yaml(settings),
    'apps/shop.yaml': yaml(repository, release),
  });
  await given.define([source, top, repository, release]);
  const having = (one: object, ...ids: string[]) => ({
    ...one,
    status: { inventory: { entries: ids.map((id) => ({ id })) } },
  });
  const login = objectOf('v1', 'Secret', 'flux-system/flux-system', {
    stringData: { username: 'git', password: TOKEN },
  });
  await apply(
    [
      login,
      source,
      repository,
      release,
      settings,
      having(apps, 'shop_settings__ConfigMap'),
      having(top, 'flux-system_apps_kustomize.toolkit.fluxcd.io_Kustomization'),
    ],
    '--server-side --field-manager=kustomize-controller',
  );
  await shell(`helm install shop ${charts.url}/1.0.0.tgz -n shop`);

  await move(given, 'from-flux.md', 's/version: 1.0.0/version: 1.1.0/');
  const names = () => shell(`kubectl get releases -A -o 'jsonpath={.items[*].metadata.name}'`);
  await expect.poll(names, SELDOM).toBe('import-convoy-production apps shop');
  await shell('kubectl convoy release sync apps -n flux-system --wait');
  const warnings = () =>
    shell('kubectl -n flux-system get events --field-selector reason=ChangeLeftOut,involvedObject.name=apps');
  const commit = (await shell('git rev-parse HEAD')).trim();
  await expect.poll(warnings, SELDOM).toMatch(new RegExp(`${commit} removes HelmRelease shop in shop`));
});

test('A repository of Argo CD moves by the steps of its guide', OPTIONS, async () => {
  const given = await setting(['argocd', 'shop']);
  const application = objectOf('argoproj.io/v1alpha1', 'Application', 'argocd/shop', {
    spec: {
      project: 'default',
      source: { repoURL: given.url, path: 'apps/shop', helm: { valuesObject: { tag: '1.0.0' } } },
      destination: { server: 'https://kubernetes.default.svc', namespace: 'shop' },
      syncPolicy: { automated: { prune: true, selfHeal: true } },
    },
  });
  await given.checkOut({
    'argocd/shop.yaml': yaml(application),
    'apps/shop/Chart.yaml': chartYaml('0.1.0'),
    'apps/shop/templates/all.yaml': TEMPLATE,
  });
  const project = objectOf('argoproj.io/v1alpha1', 'AppProject', 'argocd/default', { spec: {} });
  await given.define([application, project, { ...project, kind: 'ApplicationSet' }]);
  const labels = { 'argocd.argoproj.io/secret-type': 'repository' };
  const login = {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: 'platform', namespace: 'argocd', labels },
  };
  await given.apply([
    project,
    { ...login, stringData: { url: given.url, username: 'git', password: TOKEN } },
    { ...application, status: { resources: [{ kind: 'ConfigMap', namespace: 'shop', name: 'shop' }] } },
  ]);
  await given.shell(
    'helm template shop apps/shop --set tag=1.0.0 | kubectl -n shop apply --field-manager=argocd-controller -f -',
  );
  await move(given, 'from-argo-cd.md', 's/tag: 1.0.0/tag: 1.1.0/');
});

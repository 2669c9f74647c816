import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import type { KubeObject } from '../../api/object.ts';
import type { Release, ReleaseSpec } from '../../api/release.ts';
import { BCRYPT } from '../../engine/chart/randomText.ts';
import { createNamespace, useOwnCluster } from '../controlplane/fixture.ts';
import { condition, Releases } from '../integration/controller/fixture.ts';
import { useConvoy } from '../integration/plugin/plugin.ts';
import { FileServer } from '../sources/fileServer.ts';
import { isApplied, releasesPath } from '../support/releases.ts';
import { useOwnController } from '../support/useController.ts';
import { ALLOCATED, differences, differing, fieldsOf } from './fields.ts';
import { chartsIn, type GivenChart } from './folder.ts';
import { Helm } from './helm.ts';
import { callerAmong, liveObjects, removeAll } from './live.ts';

// make test-charts CHARTS=FOLDER (docs/development/testing.md, "Public charts")

const cluster = useOwnCluster();
useOwnController(cluster, ['--act-as-controller', '--allow-loopback-sources']);
const convoy = useConvoy(cluster);

const COMPATIBILITIES = [['ArgoCD'], ['Flux'], []] as const;

test.for(chartsIn(process.env['CONVOY_TEST_CHARTS'] ?? ''))('$name agrees with helm', async (chart) => {
  const namespace = await createNamespace(cluster.api, 'chart');
  const folder = await mkdtemp(join(tmpdir(), 'convoy-chart-'));
  const helm = new Helm(chart, { cluster, namespace, folder });
  const releases = new Releases(cluster, () => namespace);
  const objects: KubeObject[] = [];
  onTestFinished(async () => {
    await cluster.api.must('DELETE', releasesPath(namespace), { propagationPolicy: 'Orphan' });
    await removeAll(cluster, namespace, objects);
    await rm(folder, { recursive: true });
  });

  // Convoy renders first, since it must know the types of `crds/` before the cluster does.
  await releases.create({ ...(await specOf(chart, await helm.archive(), releases)), suspend: true });
  const renders = [];
  for (const compatibility of COMPATIBILITIES) renders.push(await rendered(releases, compatibility));
  objects.push(...(await helm.createCrds()));
  const first = await helm.render();
  // A field with the time of day only differs in another second.
  await setTimeout(1_000);
  const second = await helm.render();
  objects.push(...first);
  const random = new Set(differing(fieldsOf(first), fieldsOf(second)));
  for (const [index, own] of renders.entries()) {
    const compatibility: readonly string[] = COMPATIBILITIES[index] ?? [];
    const compared = (some: KubeObject[]) =>
      fieldsOf(some.filter((object) => isInInstall(object, compatibility)));
    const found = differences(compared(objects), compared(own), (name) => random.has(name));
    expect(found, `the render with compatibility [${compatibility.join()}]`).toEqual([]);
  }

  const caller = callerAmong(objects);
  const blocker = caller === undefined ? await helm.install() : `its ${caller.kind} would be called`;
  if (blocker !== undefined) {
    console.log(`${chart.name} is only rendered: ${blocker.slice(0, 200)}`);
    return;
  }
  const live = async () => [
    ...(await liveObjects(cluster, namespace, objects.filter(isPersistent))).values(),
  ];
  const installed = await live();
  await helm.uninstall();
  const left = await live();
  await removeAll(cluster, namespace, objects);

  await releases.patch({ spec: { suspend: false } });
  const release = await releases.until(hasEnded);
  expect(isApplied(release), condition(release, 'Ready')?.message).toBe(true);
  const before = await live();
  const isRandom = (name: string) => random.has(name) || ALLOCATED.test(name);
  const withoutHooks = (some: KubeObject[]) => fieldsOf(some.map(outlineIfHook));
  expect(differences(withoutHooks(installed), withoutHooks(before), isRandom), 'the install').toEqual([]);

  const again = await releases.sync();
  const after = await live();
  const identities = (some: KubeObject[]) =>
    some.map(({ metadata: { name, uid, generation } }) => [name, uid, generation]);
  expect(differing(fieldsOf(before), fieldsOf(after)), 'the same again').toEqual([]);
  expect(identities(after), 'the same again').toEqual(identities(before));
  expect([again.status?.history?.length, again.status?.hooks], 'the same again').toEqual([1, undefined]);

  await releases.deleteAndWait();
  // An intended difference: a generated password stays beside the claims that both tools leave.
  const hasClaims = (await cluster.kubectl('get', 'pvc', '-n', namespace, '-o', 'name')) !== '';
  const isPassword = ({ kind, metadata: { name } }: KubeObject) =>
    kind === 'Secret' && [...random].some((field) => field.startsWith(`Secret ${name} .data.`));
  const rest = (some: KubeObject[]) => withoutHooks(some.filter((one) => !hasClaims || !isPassword(one)));
  expect(differences(rest(left), rest(await live()), isRandom), 'the deletion').toEqual([]);

  // With the defaults, a deletion leaves data, which must not block the next install.
  await removeAll(cluster, namespace, objects);
  await cluster.kubectl('delete', 'pvc', '--all', '-n', namespace);
  const values = chart.valuesFile === undefined ? [] : ['--values', chart.valuesFile];
  const run = async (...words: string[]) => {
    const { code, stdout, stderr } = await convoy([...words, '-n', namespace]);
    expect(code, `${words.join(' ')}: ${stdout}${stderr}`).toBe(0);
  };
  const apply = () => run('apply', 'app', '-f', chart.path, ...values, '--health=false');
  const secrets = async () =>
    fieldsOf((await live()).filter((one) => one.kind === 'Secret' && hookOf(one) === undefined));
  await apply();
  const generated = await secrets();
  await run('delete', 'app', '--yes');
  await apply();
  // The hash of a login from the values is no data, and gets a new salt.
  const isHash = (field: string) =>
    BCRYPT.test(Buffer.from(String(generated.get(field)), 'base64').toString());
  expect(
    differing(generated, await secrets()).filter((field) => field.includes(' .data.') && !isHash(field)),
    'the reinstall',
  ).toEqual([]);
  console.log(`${chart.name} is rendered, installed, applied again, deleted and installed again`);
});

async function specOf({ valuesFile }: GivenChart, archive: Buffer, releases: Releases): Promise<ReleaseSpec> {
  const server = await FileServer.start();
  server.files.set('/chart.tgz', archive);
  const values = valuesFile === undefined ? '{}' : await readFile(valuesFile, 'utf8');
  await releases.createConfigMap('values', { data: { 'values.yaml': values } });
  return {
    source: { http: { url: `${server.url}/chart.tgz` } },
    content: {
      type: 'helm',
      deleteHooks: true,
      helm: {
        valuesFrom: [{ kind: 'ConfigMap', name: 'values' }],
        postHooksAfter: 'Applied',
      },
    },
    syncPolicy: { prune: { orphaned: true, grace: '0s' } },
  };
}

async function rendered(releases: Releases, compatibility: readonly string[]): Promise<KubeObject[]> {
  await releases.patch({ spec: { content: { compatibility } } });
  const { code, stdout, stderr } = await convoy([
    'render',
    'app',
    '-n',
    releases.namespace,
    '--show-secrets',
    '-o',
    'json',
  ]);
  expect(code, `the render with compatibility [${compatibility.join()}]: ${stderr}`).toBe(0);
  return (JSON.parse(stdout) as { items: KubeObject[] }).items;
}

function hookOf({ metadata }: KubeObject, tool = 'helm.sh'): string | undefined {
  return metadata.annotations?.[`${tool}/hook`];
}

/** The render of an install has no hooks of upgrades. Argo CD's own hooks have rules of their own, which test/argo judges. */
function isInInstall(object: KubeObject, compatibility: readonly string[]): boolean {
  if (compatibility.includes('ArgoCD') && hookOf(object, 'argocd.argoproj.io') !== undefined) return false;
  return /(?:pre|post)-(?:install|delete|rollback)/.test(hookOf(object) ?? 'pre-install');
}

/** Whether it is not a matter of time if the object exists. */
function isPersistent({ spec }: KubeObject): boolean {
  return (spec as { ttlSecondsAfterFinished?: number } | undefined)?.ttlSecondsAfterFinished === undefined;
}

/** The Jobs of hooks get Convoy's variables and labels. */
function outlineIfHook(object: KubeObject): KubeObject {
  const { apiVersion, kind, metadata } = object;
  return hookOf(object) !== undefined && kind === 'Job'
    ? { apiVersion, kind, metadata: { name: metadata.name } }
    : object;
}

function hasEnded(release: Release): boolean {
  const { reason = '' } = condition(release, 'Ready') ?? {};
  return (
    release.status?.observedGeneration === release.metadata.generation &&
    (isApplied(release) || /Failed|Error|Conflict|Denied|Invalid/.test(reason))
  );
}

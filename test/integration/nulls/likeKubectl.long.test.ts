import { globSync, readFileSync } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import pMap from 'p-map';
import { expect, onTestFinished, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { API_VERSION } from '../../../api/group.ts';
import type { KubeObject } from '../../../api/object.ts';
import type { Release } from '../../../api/release.ts';
import { applyObject } from '../../../apply/object/object.ts';
import { reviewObject } from '../../../engine/admission/reviewObject.ts';
import { isMap } from '../../../engine/objects/value.ts';
import { runRender } from '../../../engine/render/job.ts';
import { MAP_FIELDS } from '../../../engine/render/nulls.ts';
import { isBuiltInGroup } from '../../../engine/objects/builtIn.ts';
import { releaseRenderOf, renderJobOf, scopesOf } from '../../../engine/render/releaseRender.ts';
import { checkHealth } from '../../../plugin/offline/health.ts';
import { lint } from '../../../plugin/offline/lint.ts';
import { planReport } from '../../../plugin/offline/plan.ts';
import { useCluster, useNamespace } from '../../controlplane/fixture.ts';
import { haveManifests, manifestsFolder } from '../../support/manifests.ts';
import { SEED, sized } from '../../support/size.ts';
import { useClient } from '../kube/clientFixture.ts';

const cluster = useCluster();
const namespace = useNamespace(cluster);
const api = useClient(cluster);

type Path = readonly (string | number)[];
interface Case {
  what: string;
  object: KubeObject;
}

/** Fields that Convoy reads, whether or not an object has them. */
const READ: readonly Path[] = [
  ...['labels', 'annotations', 'namespace', 'generateName', 'finalizers', 'ownerReferences'].map((field) => [
    'metadata',
    field,
  ]),
  ['metadata', 'labels', 'empty'],
  ['metadata', 'annotations', 'empty'],
  ['status'],
];

/** One object of each kind and shape, with the kinds of the installation and the example of the README. */
function realObjects(): KubeObject[] {
  const shared = haveManifests()
    ? (['podinfo', 'ingress-nginx', 'online-boutique'] as const).map(manifestsFolder)
    : [];
  const folders = ['manifests/examples/shop', 'manifests/install/webhook', ...shared];
  const objects = folders
    .flatMap((folder) => globSync(`${folder}/**/*.yaml`).sort())
    .flatMap((file) =>
      parseAllDocuments(readFileSync(file, 'utf8')).map((document) => document.toJS() as unknown),
    )
    .filter((object): object is KubeObject => isMap(object) && isMap(object['metadata']))
    // The name of a CRD follows from its spec, so it cannot tell cases apart.
    .filter(({ kind, apiVersion }) => kind !== 'CustomResourceDefinition' && !apiVersion.includes('example'));
  for (const { metadata } of objects) {
    delete metadata.namespace;
    // kubectl cannot judge its value. Convoy rejects an empty one, like any other that is not allowed.
    delete metadata.annotations?.['convoy.kumodo.io/health'];
  }
  return objects;
}

function pathsIn(value: unknown, path: Path = []): Path[] {
  const parts = Array.isArray(value) ? [...value.entries()] : isMap(value) ? Object.entries(value) : [];
  return parts.flatMap(([step, part]) => [[...path, step], ...pathsIn(part, [...path, step])]);
}

function withValue(value: unknown, [step, ...rest]: Path, empty: unknown): unknown {
  if (step === undefined) return empty;
  if (Array.isArray(value)) return value.with(Number(step), withValue(value[Number(step)], rest, empty));
  const map = isMap(value) ? value : {};
  return { ...map, [step]: withValue(map[step], rest, empty) };
}

/** Each path of each kind once, with each empty value. */
function allCases(): Case[] {
  const paths = new Map<string, { object: KubeObject; path: Path }>();
  for (const object of realObjects())
    for (const path of [...pathsIn(object), ...READ])
      paths.set(`${object.kind} ${path.join('.')}`, { object, path });
  return [...paths]
    .flatMap(([what, place]) => [null, {}, []].map((empty) => ({ what, empty, ...place })))
    .map(({ what, empty, object, path }, index) => ({
      what: `${what}: ${JSON.stringify(empty)}`,
      object: withValue(withValue(object, ['metadata', 'name'], `case-${index}`), path, empty) as KubeObject,
    }));
}

/** What `kubectl apply --server-side --dry-run=server` makes of the objects that it accepts, by name. */
async function byKubectl(cases: readonly Case[]): Promise<Map<string, unknown>> {
  const folder = await mkdtemp(join(tmpdir(), 'nulls-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const apply = async (some: readonly Case[], output: string): Promise<string> => {
    const files = await mkdtemp(join(folder, output));
    for (const [index, { object }] of some.entries())
      await writeFile(join(files, `${index}.json`), JSON.stringify(object));
    const args = ['apply', '--server-side', '--dry-run=server', '-n', namespace(), '-f', files, '-o', output];
    return await cluster.kubectl(...args).catch((error: unknown) => (error as { stdout: string }).stdout);
  };
  // kubectl prints objects only if it has accepted all of them.
  const names = new Set((await apply(cases, 'name')).split('\n').map((line) => line.split('/')[1]));
  const accepted = cases.filter(({ object }) => names.has(nameOf(object)));
  const { items } = JSON.parse(await apply(accepted, 'json')) as { items: KubeObject[] };
  return new Map(items.map((object) => [object.metadata.name, comparable(object)]));
}

function nameOf(object: { metadata: { name?: unknown } | null }): string {
  return typeof object.metadata?.name === 'string' ? object.metadata.name : 'without a name';
}

/** What the API server chooses for each request, and the labels of Convoy. */
const VARYING =
  /^(?:uid|creationTimestamp|managedFields|clusterIPs?|.*odePort|.*controller-uid|convoy\.kumodo\.io\/release.*|app\.kubernetes\.io\/managed-by)$/;

function comparable(object: KubeObject): unknown {
  // Kubernetes gives a Job without labels those of its pods, but an object of a Release always has labels.
  const metadata = { ...object.metadata, ...(object.kind === 'Job' && { labels: {} }) };
  return JSON.parse(JSON.stringify({ ...object, metadata }), (key, value: unknown) => {
    const isEmpty = key === 'labels' && isMap(value) && Object.keys(value).length === 0;
    return VARYING.test(key) || isEmpty ? undefined : value;
  });
}

/** Passes an object through each entrance. @returns what the API server makes of it, or why Convoy refuses it */
async function byConvoy({ object }: Case, isAccepted: boolean): Promise<unknown> {
  const { client, discovery } = api();
  const text = JSON.stringify(object);
  const texts = [{ path: 'case.yaml', text }];
  const metadata = { name: 'app', namespace: namespace() };
  const release: Release = {
    apiVersion: API_VERSION,
    kind: 'Release',
    metadata,
    spec: { source: { inline: text } },
  };
  checkHealth(texts, [], new Date());
  const problems = [
    ...((await reviewObject(release, namespace()))?.problems ?? []),
    ...(await lint(texts, namespace())).findings.filter(({ severity }) => severity === 'error'),
  ];
  const input = { source: { texts }, variables: { values: undefined, secret: new Set<string>() } };
  const outcome = runRender(renderJobOf(release, input, scopesOf((await discovery.all()).resources)));
  if ('refused' in outcome) return outcome;
  const { objects, bodies } = releaseRenderOf(outcome);
  problems.push(...planReport(objects, release, []).problems);
  const [[rendered], [body]] = [objects, [...bodies.values()]];
  if (!isAccepted || problems.length > 0 || rendered === undefined || body === undefined) return { problems };
  const target = { name: 'local', client, watcher: client, discovery, isHome: true };
  const options = { dryRun: true, signal: new AbortController().signal };
  return await applyObject(target, { object: rendered, body: body.text }, options).then(
    (sent) => comparable(sent.object),
    (error: unknown) => ({ rejected: String(error) }),
  );
}

test('With null, {} or [] at any path, Convoy accepts what kubectl accepts, with the same result, and never crashes', async () => {
  const all = allCases();
  const size = sized({ short: 400, long: all.length });
  const [cases = []] = await fc.sample(fc.subarray(all, { minLength: size, maxLength: size }), {
    seed: SEED,
    numRuns: 1,
  });
  const expected = await byKubectl(cases);
  expect(expected.size).toBeGreaterThan(size / 5);
  await pMap(
    cases,
    async (one) => {
      const wanted = expected.get(nameOf(one.object));
      const found = await byConvoy(one, wanted !== undefined).catch((cause: unknown) => {
        throw new Error(`${one.what}: ${String(cause)}`, { cause });
      });
      if (wanted !== undefined) expect.soft(found, one.what).toEqual(wanted);
    },
    { concurrency: 4 },
  );
}, 600_000);

interface Schema {
  properties?: Record<string, Schema>;
  additionalProperties?: unknown;
}

test('Each field of Kubernetes that users write and that is a map keeps its null values', async () => {
  const { paths } = (await cluster.api.must('GET', '/openapi/v3')) as unknown as { paths: object };
  const builtIn = Object.keys(paths).filter((path) => {
    const [, group] = /^apis\/([^/]+)\/v\d+$/.exec(path) ?? [];
    return (
      path === 'api/v1' || (group !== undefined && !API_VERSION.startsWith(group) && isBuiltInGroup(group))
    );
  });
  const maps: string[] = [];
  for (const path of builtIn) {
    const { components } = (await cluster.api.must('GET', `/openapi/v3/${path}`)) as unknown as {
      components: { schemas: Record<string, Schema> };
    };
    const written = Object.entries(components.schemas).filter(
      ([name]) => !/Status|Result|JSONSchemaProps/.test(name),
    );
    for (const [name, { properties = {} }] of written)
      for (const [field, schema] of Object.entries(properties))
        if (schema.additionalProperties !== undefined) maps.push(`${name}.${field}`);
  }
  expect(maps).toContain('io.k8s.api.core.v1.ConfigMap.data');
  expect(maps.filter((name) => !MAP_FIELDS.has(name.split('.').at(-1) ?? ''))).toEqual([]);
});

// The webhooks of operators and ingress controllers check an object against others, which they know from a cache.
import { setTimeout as delay } from 'node:timers/promises';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { KubeObject } from '../../../../api/object.ts';
import { valueAt } from '../../../../engine/objects/pointer.ts';
import { readyMessage } from '../../../support/releases.ts';
import { type Guard, ServiceWebhook } from '../../../support/serviceWebhook.ts';
import { deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { useReleases } from '../fixture.ts';

const releases = useReleases();
const convoy = useConvoy(releases.cluster);

const CONFIGURATIONS = '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations';
const NETWORKING = '/apis/networking.k8s.io/v1';
const syncPolicy = { prune: { orphaned: true } };

const ingress = (name: string, host = name, annotations = {}) => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'Ingress',
  metadata: { name, annotations },
  spec: { rules: [{ host }] },
});
const inWave = (wave: number) => ({ 'convoy.kumodo.io/sync-wave': String(wave) });
const secret = (name: string, annotations = {}) => ({
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name, annotations },
});
const hostOf = (object: unknown) => String(valueAt(object, '/spec/rules/0/host'));
const list = async (plural: string, api?: string) =>
  (await releases.find(plural, api))?.['items'] as KubeObject[];
const hosts = async () =>
  Object.fromEntries((await list('ingresses', NETWORKING)).map((one) => [one.metadata.name, hostOf(one)]));

let cached: KubeObject[] = [];
let stop: () => Promise<void>;

let code = 403;

const guard: Guard = (request) => {
  const message = objection(request);
  return message === undefined ? undefined : { code, message };
};

function objection({ name, object, dryRun }: Parameters<Guard>[0]) {
  if (object === null) return name === 'guarded' ? 'backup "last" not found' : undefined;
  const { needs } = object.metadata.annotations ?? {};
  if (name === 'strict' && dryRun) return 'CREATE denied in dry-run';
  if (needs !== undefined && cached.every(({ metadata }) => metadata.name !== needs))
    return `spec.ref: Not found: "${needs}"`;
  const other = cached.find((one) => one.metadata.name !== name && hostOf(one) === hostOf(object))?.metadata;
  return (
    other && `host "${hostOf(object)}" is already defined in ingress ${other.namespace ?? ''}/${other.name}`
  );
}

beforeEach(async () => {
  const { cluster, namespace } = releases;
  code = 403;
  cached = [];
  const webhook = await ServiceWebhook.start('guard', guard);
  const ended = new AbortController();
  const caching = (async () => {
    while (!ended.signal.aborted) {
      cached = [...(await list('secrets')), ...(await list('ingresses', NETWORKING))];
      await delay(200);
    }
  })();
  stop = async () => {
    ended.abort();
    await caching;
    await cluster.api.must('DELETE', `${CONFIGURATIONS}/${namespace}`);
    webhook.stop();
  };
  await cluster.api.must('POST', CONFIGURATIONS, {
    metadata: { name: namespace },
    webhooks: [
      {
        name: 'guard.example.com',
        sideEffects: 'None',
        admissionReviewVersions: ['v1'],
        clientConfig: { url: `https://${webhook.address}:${webhook.port}`, caBundle: webhook.caBundle },
        namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': namespace } },
        rules: [
          {
            apiGroups: ['*'],
            apiVersions: ['*'],
            resources: ['ingresses'],
            operations: ['CREATE', 'UPDATE', 'DELETE'],
          },
        ],
      },
    ],
  });
  const path = `${NETWORKING}/namespaces/${namespace}/ingresses?dryRun=All`;
  await expect
    .poll(async () => (await cluster.api.request('POST', path, ingress('strict'))).status)
    .toBe(403);
});
afterEach(() => stop());

/** The first result of the present spec. */
async function outcome() {
  const { status } = await releases.until(({ metadata, status: now }) =>
    (now?.conditions ?? []).some(
      ({ type, reason, observedGeneration }) =>
        type === 'Ready' && observedGeneration === metadata.generation && /Applied|Failed/.test(reason),
    ),
  );
  return status?.conditions?.find(({ type }) => type === 'Ready')?.reason;
}

async function install(objects: object[], spec = {}) {
  await releases.create({
    source: { inline: sourceOf(...objects) },
    syncPolicy,
    content: { compatibility: ['ArgoCD'] },
    ...spec,
  });
  expect(await outcome()).toBe('Applied');
  await expect
    .poll(() => cached.filter(({ spec: is }) => is))
    .toHaveLength(Object.keys(await hosts()).length);
}

const many = (length: number, needs: (index: number) => string) =>
  Array.from({ length }, (_, index) => ingress(`i-${index}`, undefined, { needs: needs(index) }));

test.each([
  ['needs a Secret of its wave', [ingress('a', 'a', { needs: 'key' }), secret('key')]],
  ['needs a Secret of an earlier wave', [ingress('a', 'a', { needs: 'key', ...inWave(1) }), secret('key')]],
  ['is one of 40 that need the last', [...many(40, () => 'z'), ingress('z')]],
  ['is in a chain', [...many(6, (index) => `i-${index + 1}`), secret('i-6')]],
  ['is denied in every dry run', [ingress('strict')]],
  ['is renamed', [ingress('new', 'shop')]],
  ['gets the host of another one', [ingress('a', 'shop'), ingress('old', 'other')]],
])('An object that %s is applied, as diff says', async (_, objects) => {
  await install([ingress('old', 'shop')]);
  await releases.patch({ spec: { source: { inline: sourceOf(...objects) }, suspend: true } });
  const diff = await convoy(['release', 'diff', 'app', '-n', releases.namespace]);

  await releases.patch({ spec: { suspend: null } });

  expect([diff.code, await outcome()]).toEqual([1, 'Applied']);
  const wanted = objects.filter(({ kind }) => kind === 'Ingress');
  expect(await hosts()).toEqual(Object.fromEntries(wanted.map((one) => [one.metadata.name, hostOf(one)])));
});

test.each([
  ['needs a Secret that nothing creates', [ingress('a', 'a', { needs: 'key' })], {}],
  ['needs a Secret of a later wave', [ingress('a', 'a', { needs: 'key' }), secret('key', inWave(1))], {}],
  [
    'repeats a host',
    [
      ingress('a', 'shop'),
      { ...ingress('old', 'shop'), metadata: { name: 'old', labels: { chart: 'shop-2' } } },
      secret('old'),
    ],
    {},
  ],
  ['is renamed without a prune', [ingress('new', 'shop')], { syncPolicy: null }],
  ['is renamed with a late prune', [ingress('new', 'shop')], { syncPolicy: { prune: { after: 'Healthy' } } }],
  ['is renamed, and nothing would bring the old one back', [ingress('new', 'shop')], { content: null }],
  ['takes the host of one that is kept', [ingress('new', 'kept')], {}],
])('Nothing is applied if an object %s', async (_, objects, spec) => {
  await install([ingress('old', 'shop'), ingress('kept', 'kept', { 'convoy.kumodo.io/prune': 'disabled' })]);

  const inline = sourceOf(...objects, secret('other'));
  await releases.patch({ spec: { source: { inline }, ...spec, healthAssessment: {} } });

  expect(await outcome()).toBe('DryRunFailed');
  expect([await hosts(), await releases.find('secrets/other')]).toEqual([
    { old: 'shop', kept: 'kept' },
    undefined,
  ]);
});

test.each([400, 404, 409, 422, 500])('A denial with the code %i means the same', async (status) => {
  await install([ingress('old', 'shop'), ingress('guarded')]);
  code = status;

  await releases.inline(sourceOf(ingress('new', 'shop', { needs: 'key' }), secret('key')));

  expect(await outcome()).toBe('PruneFailed');
  expect(await hosts()).toEqual({ new: 'shop', guarded: 'guarded' });
  expect(await releases.listed()).toContain('guarded');
});

test('A rollback takes a rename back', async () => {
  const well = { 'convoy.kumodo.io/health': 'ignore' };
  const failurePolicy = { rollback: 'OnReleaseFailure' };
  await install([ingress('old', 'shop', well)], {
    healthAssessment: { deadline: '10m' },
    failurePolicy,
    content: {},
  });
  await releases.inline(
    sourceOf(ingress('new', 'shop', well), deploymentIn({ wave: 0 }, 'web', { fail: 'unready' })),
  );
  await expect.poll(() => cached.some(({ metadata }) => metadata.name === 'new')).toBe(true);

  await releases.patch({ spec: { healthAssessment: { deadline: '1ms' } } });

  await releases.ready('RolledBack');
  expect(await hosts()).toEqual({ old: 'shop' });
});

test('In manual mode, drift is found without a dry run', async () => {
  await install([ingress('strict')]);
  await releases.restartController();
  await releases.patch({ spec: { syncPolicy: { mode: 'Manual' } } });
  expect(readyMessage(await releases.ready('Applied'))).toBe('1 object in 1 wave applied');

  const path = `${NETWORKING}/namespaces/${releases.namespace}/ingresses/strict`;
  await releases.cluster.api.must('PATCH', path, ingress('strict', 'other'));

  await releases.event('Warning', 'Drifted', '(changed');
});

import { expect, test } from 'vitest';
import type { FleetSpec } from '../../../api/fleet/fleet.ts';
import type { KubeObject } from '../../../api/object.ts';
import { memberOf, runs } from '../../../engine/fleet/members/member.ts';
import { adapterOf } from '../../../engine/members/adapters.ts';
import { reportIn } from '../../../engine/members/resource.ts';
import { slotPatch, slotPatches } from '../../../engine/members/field.ts';
import type { Report } from '../../../engine/reports/combine.ts';

const selector = { matchLabels: { app: 'a' } };
const RELEASES = { apiVersion: 'core.convoy.kumodo.io/v1alpha1', kind: 'Release', selector };
const DATABASES = {
  apiVersion: 'example.com/v1',
  kind: 'Database',
  selector,
  versionPath: '/spec/version',
  observedVersionPath: '/status/version',
};
const DEPLOYMENTS = { apiVersion: 'apps/v1', kind: 'Deployment', selector, container: 'main' };

function read(members: FleetSpec['members'], object: object, report?: Partial<Report>) {
  const { apiVersion, kind } = members;
  const sample = report && { report: { stale: false, pods: 1, reporting: 1, ...report }, seenMs: 0 };
  const now = {
    skippedBy: undefined,
    hasFailed: false,
    isReachable: true,
    sample,
    values: {},
    idle: new Set<string>(),
  };
  return memberOf({ apiVersion, kind, metadata: { name: 'a', generation: 2 }, ...object }, { members }, now);
}

const applied = (reason = 'Applied') => ({
  conditions: [{ type: 'Applied', status: 'True', reason, observedGeneration: 2 }],
});
const healthAssessment = { report: {} };

test.for([
  [
    'a tag with a v',
    RELEASES,
    { content: { variables: { version: 'v1.1.0' } }, healthAssessment },
    'v1.1.0',
    '1.1.0',
    true,
  ],
  [
    'a report with a v',
    RELEASES,
    { content: { variables: { version: '1.1.0' } }, healthAssessment },
    '1.1.0',
    'v1.1.0',
    true,
  ],
  [
    'pods of another version',
    RELEASES,
    { content: { variables: { version: '1.1.0' } }, healthAssessment },
    '1.1.0',
    '1.0.0',
    false,
  ],
  [
    'the version of a chart',
    { ...RELEASES, versionPath: '/spec/source/chart/version' },
    { source: { chart: { version: '1.1.0' } }, healthAssessment },
    '1.1.0',
    '7.0.0',
    true,
  ],
] as const)('A Release with %s', ([, members, spec, target, version, isRunning]) => {
  expect(runs(read(members, { spec, status: applied() }, { version }), target)).toBe(isRunning);
});

test('A Release that was rolled back does not run the version of its spec', () => {
  const spec = { content: { variables: { version: '1.1.0' } } };
  expect(read(RELEASES, { spec, status: applied('RolledBack') }).running).toBeUndefined();
});

const ready = (status: string, more = {}) => ({ conditions: [{ type: 'Ready', status, ...more }] });

test.for([
  [{ version: '2', ...ready('True') }, '2', true],
  [{ version: '2', observedGeneration: 1, ...ready('True') }, undefined, false],
  [{ version: '2', ...ready('True', { observedGeneration: 1 }) }, undefined, false],
  [{ version: '1', observedGeneration: 2, ...ready('False') }, '1', false],
  [{ version: '2', phase: 'Running' }, '2', true],
  [{ version: '2' }, '2', undefined],
  [{ version: 2, conditions: 'none' }, undefined, undefined],
] as const)(
  'A custom resource with the status %j runs %s, and its health is %s',
  ([status, running, isHealthy]) => {
    expect(read(DATABASES, { spec: { version: '2' }, status })).toMatchObject({
      version: '2',
      running,
      isHealthy,
    });
  },
);

test('Fields of a report that have another type count as missing, and an unknown pressure makes it stale', () => {
  const report = (fields: object) =>
    reportIn({ status: { report: { ready: true, ...fields } } } as unknown as KubeObject, {});
  expect(report({ outboxDepth: '3', serving: false })).toEqual({
    ready: true,
    serving: false,
    stale: false,
    pods: 1,
    reporting: 1,
  });
  expect([report({ memoryPressure: 2 })?.memoryPressure, report({ memoryPressure: 'Dire' })?.stale]).toEqual([
    'critical',
    true,
  ]);
});

test.for([
  ['app:1.0', '1.0', 'app:2'],
  ['registry:5000/team/app', undefined, 'registry:5000/team/app:2'],
  ['registry:5000/app:v1@sha256:00', 'v1', 'registry:5000/app:2'],
] as const)('The image %s has the version %s, and becomes %s', ([image, version, next]) => {
  const object = {
    spec: {
      template: {
        spec: {
          containers: [
            { name: 'proxy', image: 'proxy:9' },
            { name: 'main', image },
          ],
        },
      },
    },
  } as unknown as KubeObject;
  const slot = adapterOf(DEPLOYMENTS).slotOf(object, DEPLOYMENTS);
  expect([slot?.version, slot && slotPatch(slot, '2')]).toEqual([
    version,
    { op: 'add', path: '/spec/template/spec/containers/1/image', value: next },
  ]);
});

const CACHES = { ...DATABASES, versionPath: '/spec/image', observedVersionPath: '/status/observedImage' };

test.for([
  ['example.com/cache:1.0.0', '1.0.0', 'example.com/cache:2'],
  ['registry:5000/cache', undefined, 'registry:5000/cache:2'],
  ['cache:v1@sha256:00', 'v1', 'cache:2'],
  ['cache', undefined, 'cache:2'],
  ['1.0.0', '1.0.0', '2'],
] as const)('A custom resource with the image %s has and runs %s, and gets %s', ([image, version, next]) => {
  const object = { ...CACHES, metadata: { name: 'a' }, spec: { image }, status: { observedImage: image } };
  expect(read(CACHES, object)).toMatchObject({ version, running: version });
  expect(adapterOf(CACHES).patch(object, CACHES, { version: '2' })).toMatchObject({
    patch: { spec: { image: next } },
  });
});

test('A custom resource that leaves the image to its operator is not given a bare version', () => {
  const object = { ...CACHES, metadata: { name: 'a' }, spec: {} };
  expect(adapterOf(CACHES).patch(object, CACHES, { version: '2' })).toHaveProperty('refused');
});

test.for([
  ['/spec/workers/0/tag', { op: 'add', value: '2' }],
  ['/spec/workers/1/image/tag', { op: 'add', path: '/spec/workers/1/image', value: { tag: '2' } }],
  ['/spec/images/0', { op: 'replace', value: 'web:2' }],
  ['/spec/workers/2/tag', undefined],
  ['/spec/missing/0/tag', undefined],
] as const)('The version at %s leaves the rest of the list alone', ([versionPath, change]) => {
  const spec = { workers: [{ tag: '1' }, {}], images: ['web:1', 'db:1'] };
  for (const members of [RELEASES, DATABASES]) {
    const object = { ...members, metadata: { name: 'a', resourceVersion: '7' }, spec };
    const made = adapterOf(members).patch(object, { ...members, versionPath }, { version: '2' });
    const precondition = { op: 'replace', path: '/metadata/resourceVersion', value: '7' };
    expect('refused' in made ? undefined : Object.values(made.patch).slice(0, 2)).toEqual(
      change && [precondition, { path: versionPath, ...change }],
    );
  }
});

test('A workload without the container is not given one', () => {
  const object = { metadata: {}, spec: { template: { spec: { containers: [] } } } } as unknown as KubeObject;
  expect(adapterOf(DEPLOYMENTS).patch(object, DEPLOYMENTS, { version: '2' })).toHaveProperty('refused');
});

test.for([
  [{}, '/spec', { a: { 'b/c': '2' } }],
  [{ spec: {} }, '/spec/a', { 'b/c': '2' }],
  [{ spec: { a: { other: 1 } } }, '/spec/a/b~1c', '2'],
] as const)('The version is added to %j at %s', ([object, path, value]) => {
  const slot = adapterOf(DATABASES).slotOf(object as KubeObject, { versionPath: '/spec/a/b~1c' });
  expect(slot && slotPatch(slot, '2')).toEqual({ op: 'add', path, value });
});

test.each([
  [{ state: 'Degraded', message: 'a task has failed' }, false],
  [{ state: 'Healthy', message: '' }, true],
  [{ state: 'Unknown', message: '', fault: 'field not found' }, true],
] as const)(
  'a custom resource that is Ready, and %j by a health rule, is healthy: %s',
  (byRule, isHealthy) => {
    const object = { ...DATABASES, metadata: { name: 'a' }, status: ready('True') };
    expect(adapterOf(DATABASES).read(object, DATABASES, byRule).isHealthy).toBe(isHealthy);
  },
);

test.for([
  ['tag', '1.0@sha256:00', '1.0', '2'],
  ['imageTag', 'stable@sha256:00', 'stable', '2'],
  ['release', 'v1.0@sha256:00', 'v1.0', '2'],
  ['imageName', 'cache@sha256:00', undefined, 'cache:2'],
  ['image', '3proxy@sha256:00', undefined, '3proxy:2'],
] as const)('A member with %s: %s has %s, and gets %s', ([field, text, version, next]) => {
  const members = { ...DATABASES, versionPath: `/spec/${field}` };
  const object = { ...members, metadata: { name: 'a' }, spec: { [field]: text } };
  expect(read(members, object)).toMatchObject({ version });
  expect(adapterOf(members).patch(object, members, { version: '2' })).toMatchObject({
    patch: { spec: { [field]: next } },
  });
});

test.for([
  [false, { containers: [{ name: 'main', image: 'shop/web:2' }] }],
  [
    true,
    {
      containers: ['main', 'worker'].map((name) => ({ name, image: 'shop/web:2' })),
      initContainers: [{ name: 'migrate', image: 'shop/web:2' }],
    },
  ],
] as const)('With sameImage: %s, the update of a workload names its containers', ([sameImage, expected]) => {
  const images = { main: 'shop/web:1', worker: 'shop/web:1', proxy: 'shop/web-proxy:1' };
  const containers = Object.entries(images).map(([name, image]) => ({ name, image }));
  const spec = { containers, initContainers: [{ name: 'migrate', image: 'shop/web:0' }] };
  const object = { ...DEPLOYMENTS, metadata: { name: 'a' }, spec: { template: { spec } } };
  const members = { ...DEPLOYMENTS, sameImage };
  expect(adapterOf(members).patch(object, members, { version: '2' })).toHaveProperty(
    'patch.spec.template.spec',
    expected,
  );
  const slot = adapterOf(members).slotOf(object, members);
  expect(slot && slotPatches(slot, '2').map(({ path }) => path.slice('/spec/template/spec/'.length))).toEqual(
    ['containers/0/image', ...(sameImage ? ['containers/1/image', 'initContainers/0/image'] : [])],
  );
});

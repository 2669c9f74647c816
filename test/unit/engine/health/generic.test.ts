import { describe, expect, it } from 'vitest';
import type { KubeObject } from '../../../../api/object.ts';
import { assess } from '../../../../engine/health/assess.ts';
import { factsOf } from '../../../../engine/health/subject.ts';
import { ago, condition, decides, NOW, object, type Parts } from './support.ts';

const of = (...conditions: unknown[]): Parts => ({ status: { conditions } });
const ready = { conditions: [condition('Ready', 'True')] };

describe('An object of any other kind', () => {
  decides('example.com/v1', 'Widget', [
    ['Ready is True', of(condition('Ready', 'True', { message: 'all good' })), 'Healthy', 'all good'],
    ['Ready is False', of(condition('Ready', 'False', { reason: 'NoQuorum' })), 'Progressing', 'NoQuorum'],
    ['Ready is Unknown', of(condition('Ready', 'Unknown')), 'Progressing', 'condition Ready is Unknown'],
    [
      'Reconciling and Ready are True',
      of(condition('Ready', 'True'), condition('Reconciling', 'True', { reason: 'NewGeneration' })),
      'Progressing',
      'NewGeneration',
    ],
    [
      'Stalled and Ready are True',
      of(condition('Ready', 'True'), condition('Stalled', 'True', { message: 'bad spec' })),
      'Degraded',
      'bad spec',
    ],
    [
      'Stalled and Reconciling are True',
      of(condition('Reconciling', 'True'), condition('Stalled', 'True', { reason: 'BadSpec' })),
      'Degraded',
      'BadSpec',
    ],
    [
      'Stalled and Reconciling are False',
      of(condition('Reconciling', 'False'), condition('Stalled', 'False'), condition('Ready', 'True')),
      'Healthy',
      'Ready is True',
    ],
    [
      'Stalled describes an earlier generation',
      of(condition('Stalled', 'True', { observedGeneration: 1 })),
      'Progressing',
      'generation 2, observed 1',
    ],
    [
      'Ready describes an earlier generation',
      of(condition('Ready', 'True', { observedGeneration: 1 })),
      'Progressing',
      'generation 2, observed 1',
    ],
    [
      'generation 5, observedGeneration 4, Ready is True',
      {
        metadata: { generation: 5 },
        status: { observedGeneration: 4, conditions: [condition('Ready', 'True')] },
      },
      'Progressing',
      'generation 5, observed 4',
    ],
    [
      'the observed generation is a string',
      { status: { observedGeneration: '2', conditions: [condition('Ready', 'True')] } },
      'Healthy',
      'Ready is True',
    ],
    [
      'an earlier observed generation is a string',
      { status: { observedGeneration: '1' } },
      'Progressing',
      'observed 1',
    ],
    ['no status', {}, 'Healthy', 'exists'],
    [
      'it is being deleted, although Ready is True',
      { metadata: { deletionTimestamp: '2026-03-01T11:00:00Z' }, ...of(condition('Ready', 'True')) },
      'Progressing',
      'terminating',
    ],
  ]);

  const says = (status: object, spec = {}): Parts => ({ spec, status });
  decides('example.com/v1', 'Widget', [
    [
      'a phase says so',
      says({ phase: 'CreateFailed', message: 'no quota' }),
      'Degraded',
      'CreateFailed: no quota',
    ],
    ['work goes on', says({ certificateStatus: 'Provisioning' }), 'Progressing', 'certificateStatus is Prov'],
    ['a negated word', says({ state: 'NotReady' }), 'Progressing', 'state is NotReady'],
    ['a good word', says({ health: 'green' }), 'Healthy', 'health is green'],
    ['a word that is not known', says({ phase: 'Odd' }), 'Unknown', 'phase is Odd'],
    ['a word that a condition explains', says({ phase: 'Odd', ...ready }), 'Healthy', ''],
    ['an error', says({ ready: true, errorMessage: 'no such host' }), 'Degraded', 'no such host'],
    ['a flag', says({ ready: 'False' }), 'Progressing', 'ready is False'],
    ['missing replicas', says({ replicas: 3, readyReplicas: 1 }), 'Progressing', 'readyReplicas is 1 of 3'],
    ['missing replicas, by the spec', says({ readyReplicas: 2 }, { replicas: 3 }), 'Progressing', '2 of 3'],
    ['a share', says({ scale: { statusReplicas: '2/2' } }), 'Healthy', 'statusReplicas is 2 of 2'],
    [
      'a parent that rejects it',
      says({ parents: [{ conditions: [condition('Accepted', 'False', { message: 'no listener' })] }] }),
      'Degraded',
      'no listener',
    ],
    ['a failed part', says({ ...ready, tasks: [{ state: 'FAILED' }] }), 'Degraded', 'state is FAILED'],
    ['a failure in the past', says({ ...ready, history: [{ state: 'Failed' }] }), 'Healthy', ''],
    ['a status without health', says({ version: '1.2' }), 'Healthy', 'says nothing about health'],
    ['suspended by its spec', says({ phase: 'Paused' }, { paused: true }), 'Healthy', 'phase is Paused'],
    ['suspended otherwise', says({ phase: 'Paused' }), 'Unknown', 'phase is Paused'],
    [
      'failed before it was suspended',
      says({ phase: 'Failed' }, { suspend: true }),
      'Unknown',
      'suspended by',
    ],
  ]);

  it('is Progressing if it does not exist', () => {
    expect(assess(undefined, NOW)).toEqual({ state: 'Progressing', message: 'it does not exist' });
  });
});

describe('A kind whose status a controller writes', () => {
  const facts = { statusWithinMs: 300_000, declaresConditions: true };
  const created = (seconds: number) => ({ metadata: { creationTimestamp: ago(seconds) } });

  it.each([
    ['no status yet', {}],
    ['an empty status', { status: {} }],
    ['no conditions yet', { status: { conditions: [] } }],
    ['only an unrelated field', { status: { version: '1.2' } }],
  ])('is Progressing with %s, and Healthy after five minutes', (_, parts: Parts) => {
    const young = assess(object('example.com/v1', 'Widget', { ...created(60), ...parts }), NOW, facts);
    expect(young).toMatchObject({ state: 'Progressing', recheckAfterMs: 240_000 });
    expect(young.message).toBe('its controller has not written its status yet');
    const old = assess(object('example.com/v1', 'Widget', { ...created(301), ...parts }), NOW, facts);
    expect(old).toMatchObject({ state: 'Healthy' });
    expect(old.recheckAfterMs).toBeUndefined();
  });

  it.each([
    ['monitoring.coreos.com/v1', 'ServiceMonitor'],
    ['networking.istio.io/v1', 'VirtualService'],
    ['velero.io/v1', 'Schedule'],
    ['aws.upbound.io/v1beta1', 'ProviderConfig'],
  ])('is Healthy at once if controllers seldom write its status: %s %s', (apiVersion, kind) => {
    expect(assess(object(apiVersion, kind, created(1)), NOW, facts)).toMatchObject({ state: 'Healthy' });
  });

  const definition = (...versions: unknown[]) =>
    object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', { spec: { versions } });
  const version = (name: string, status: unknown) => ({
    name,
    schema: { openAPIV3Schema: { properties: { status } } },
    subresources: { status: {} },
  });
  const conditions = { properties: { conditions: { type: 'array' } } };

  it.each<[string, KubeObject, object]>([
    ['with conditions', definition(version('v1', conditions)), facts],
    [
      'without conditions',
      definition(version('v1', { properties: { phase: {} } })),
      { ...facts, declaresConditions: false },
    ],
    ['only in another version', definition(version('v2', conditions)), {}],
    ['without a subresource', definition({ ...version('v1', conditions), subresources: {} }), {}],
    ['without a field for it', definition(version('v1', undefined)), {}],
    ['without a schema', definition({ name: 'v1' }), {}],
    ['with a malformed schema', definition(version('v1', 'conditions')), {}],
  ])('is recognized by its CRD: %s', (_, crd, expected) => {
    expect(factsOf(crd, 'v1')).toEqual(expected);
  });
});

describe('A Healthy result', () => {
  const unconfirmed = (apiVersion: string, kind: string, parts: Parts) =>
    assess(object(apiVersion, kind, parts), NOW).unconfirmed;

  it.each<[string, string, string, Parts]>([
    ['a PersistentVolumeClaim', 'v1', 'PersistentVolumeClaim', { status: { phase: 'Bound' } }],
    ['a Job', 'batch/v1', 'Job', of(condition('Complete', 'True'))],
    ['Ready without a generation', 'example.com/v1', 'Widget', of(condition('Ready', 'True'))],
  ])(
    'has to be confirmed after an apply, because the status may be outdated: %s',
    (_, apiVersion, kind, parts) => {
      expect(unconfirmed(apiVersion, kind, parts)).toBe(true);
    },
  );

  it.each<[string, string, string, Parts]>([
    ['a ConfigMap', 'v1', 'ConfigMap', {}],
    ['a Service in the cluster', 'v1', 'Service', { status: { loadBalancer: {} } }],
    ['a Namespace', 'v1', 'Namespace', { status: { phase: 'Active' } }],
    ['a suspended Job', 'batch/v1', 'Job', { spec: { suspend: true }, status: { active: 0 } }],
    [
      'a status with an observed generation',
      'policy/v1',
      'PodDisruptionBudget',
      { status: { observedGeneration: 2 } },
    ],
    [
      'a condition with an observed generation',
      'example.com/v1',
      'Widget',
      of(condition('Ready', 'True', { observedGeneration: 2 })),
    ],
  ])('does not need to be confirmed: %s', (_, apiVersion, kind, parts) => {
    expect(assess(object(apiVersion, kind, parts), NOW).state).toBe('Healthy');
    expect(unconfirmed(apiVersion, kind, parts)).toBeUndefined();
  });
});

describe('An object whose conditions have unknown types', () => {
  const odd = (rest: Record<string, unknown>) => of(condition('Frobnicated', 'False', rest));
  decides('example.com/v1', 'Widget', [
    ['one is False', odd({}), 'Healthy', ''],
    ['one is False for an unknown reason', odd({ reason: 'AsExpected' }), 'Healthy', ''],
    ['one is about a part that is turned off', odd({ reason: 'Disabled' }), 'Healthy', ''],
    ['a reason says that it waits', odd({ reason: 'Pending' }), 'Progressing', 'Pending'],
    ['a reason reports a failure', odd({ reason: 'SyncFailed' }), 'Degraded', 'SyncFailed'],
    ['a message reports a failure', odd({ message: 'failed to connect' }), 'Degraded', 'failed to connect'],
    [
      'only the message beside a reason does',
      odd({ reason: 'Odd', message: 'failed to connect' }),
      'Unknown',
      'failed to connect',
    ],
  ]);
});

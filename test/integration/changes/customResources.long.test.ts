import * as fc from 'fast-check';
import { beforeAll, expect, test } from 'vitest';
import { useCluster, useNamespace } from '../../controlplane/fixture.ts';
import { ANY_SCHEMA, crdOf } from '../../support/crd.ts';
import { repeats, SEED } from '../../support/size.ts';
import { useClient } from '../kube/clientFixture.ts';
import { subject } from './subject.ts';

// The judge is the API server: after each change, a custom resource must be what an update with the whole manifest gives.

const cluster = useCluster();
const namespace = useNamespace(cluster);
const admin = useClient(cluster);

const RUNS = repeats({ short: 20, long: 200 });
const GROUP = 'changes.example.com';
const TEXT = { type: 'string' };
const MAP = { type: 'object', additionalProperties: TEXT };
const struct = (properties: object, required: string[] = []) => ({ type: 'object', properties, required });
const list = (items: object, type: string) => ({ type: 'array', items, 'x-kubernetes-list-type': type });
const SPEC = struct({
  size: { ...TEXT, default: 's' },
  labels: MAP,
  resources: struct({ limits: MAP, requests: MAP }),
  tls: struct({ mode: { ...TEXT, default: 'strict' }, secret: TEXT }),
  access: struct({ selector: MAP, hosts: list(TEXT, 'set') }, ['selector', 'hosts']),
  args: list(TEXT, 'atomic'),
  pools: {
    ...list(struct({ name: TEXT, zone: { ...TEXT, default: 'z' }, labels: MAP }, ['name']), 'map'),
    'x-kubernetes-list-map-keys': ['name'],
  },
  values: ANY_SCHEMA,
});

const some = (fields: Record<string, fc.Arbitrary<unknown>>) =>
  fc.record(fields, { requiredKeys: [], noNullPrototype: true });
const orBlank = (filled: fc.Arbitrary<object>) => fc.oneof(filled, filled, fc.constantFrom({}, null));
const text = fc.constantFrom('a', 'b');
const map = fc.constantFrom<object>({}, { a: '1' }, { b: '1' }, { a: '2', b: '1' });
const texts = fc.subarray(['a', 'b']);
const specs = some({
  size: text,
  labels: orBlank(map),
  resources: orBlank(some({ limits: orBlank(map), requests: map })),
  tls: orBlank(some({ mode: text, secret: text })),
  access: fc.record({ selector: map, hosts: texts }),
  args: texts,
  pools: fc
    .tuple(texts, some({ zone: text, labels: map }))
    .map(([names, rest]) => names.map((name) => ({ name, ...rest }))),
  values: orBlank(
    some({ image: fc.oneof(text, orBlank(map), texts), resources: orBlank(some({ limits: map })) }),
  ),
});

beforeAll(async () => {
  const crd = crdOf({ group: GROUP, kind: 'Widget', schema: struct({ spec: SPEC }) });
  await cluster.api.must('POST', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', crd);
  await cluster.kubectl('wait', '--for=condition=Established', `crd/${crd.metadata.name}`);
});

const widget = (spec: object) => ({
  apiVersion: `${GROUP}/v1`,
  kind: 'Widget',
  metadata: { name: '' },
  spec,
});

test.each(['apply', 'createAsHelm'] as const)(
  'A custom resource follows every change after %s',
  { timeout: RUNS * 2000 },
  async (create) => {
    const histories = fc.property(
      specs,
      fc.array(specs, { minLength: 1, maxLength: 3 }),
      async (first, changes) => {
        const live = await subject(
          { api: cluster.api, admin: admin(), namespace: namespace() },
          widget(first),
        );
        await live[create](widget(first));
        for (const next of changes.map(widget)) {
          expect(await live.apply(next)).toBeUndefined();
          // Kubernetes records no owner for an empty list with keys, so no apply can tell that it was dropped.
          const stays = 'pools' in next.spec ? '' : '"pools":[],';
          expect((await live.read()).replace(stays, '')).toBe(await live.replaced(next));
        }
      },
    );
    await fc.assert(histories, { numRuns: RUNS, seed: SEED });
  },
);

// The inputs of `bench-growth`. Each has one thing in great number, and its values are drawn.
import { hash } from 'node:crypto';
import { API_VERSION } from '../../api/group.ts';
import { SEED } from '../support/size.ts';

export interface Shape {
  /** The usual size. */
  size: number;
  /** Item `index` of a version, which is unique by `id` on its cluster. */
  objectsOf: (index: number, version: number, id: string) => object[];
  hasFileForEach?: boolean;
}

function drawn(length: number, ...from: unknown[]): string {
  const parts = Array.from({ length: Math.ceil(length / 64) }, (_, at) =>
    hash('sha256', JSON.stringify([SEED, at, from])),
  );
  return parts.join('').slice(0, length);
}

function configMap(name: string, version: number, metadata: object = {}, length = 32): object {
  return {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name, ...metadata },
    data: { value: drawn(length, name, version) },
  };
}

export const SHAPES: Readonly<Record<string, Shape>> = {
  secrets: {
    size: 30,
    objectsOf: (index, version) => [
      {
        apiVersion: 'v1',
        kind: 'Secret',
        metadata: { name: `s${index}` },
        stringData: { password: drawn(32, index, version) },
      },
      configMap(`c${index}`, version),
    ],
  },
  files: { size: 50, hasFileForEach: true, objectsOf: (index, version) => [configMap(`c${index}`, version)] },
  namespaces: {
    size: 3,
    objectsOf: (index, version, id) => [
      { apiVersion: 'v1', kind: 'Namespace', metadata: { name: `${id}-${index}` } },
      configMap('c', version, { namespace: `${id}-${index}` }),
    ],
  },
  waves: {
    size: 10,
    objectsOf: (index, version) => [
      configMap(`c${index}`, version, { annotations: { 'convoy.kumodo.io/sync-wave': String(index) } }),
    ],
  },
  hooks: {
    size: 2,
    objectsOf: (index, version) => {
      const metadata = { name: `h${index}`, annotations: { 'convoy.kumodo.io/hook': 'preSync' } };
      const pod = {
        restartPolicy: 'Never',
        containers: [{ name: 'work', image: `registry.example/work:${version}` }],
      };
      return [
        { apiVersion: 'batch/v1', kind: 'Job', metadata, spec: { template: { spec: pod } } },
        configMap(`c${index}`, version),
      ];
    },
  },
  crds: {
    size: 3,
    objectsOf: (index, version, id) => {
      const [group, plural, kind] = [`${id}.example.com`, `things${index}`, `Thing${index}`];
      const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
      const versions = [{ name: 'v1', served: true, storage: true, schema }];
      const spec = { group, scope: 'Namespaced', names: { plural, kind }, versions };
      return [
        {
          apiVersion: 'apiextensions.k8s.io/v1',
          kind: 'CustomResourceDefinition',
          metadata: { name: `${plural}.${group}` },
          spec,
        },
        {
          apiVersion: `${group}/v1`,
          kind,
          metadata: { name: 'a', annotations: { 'convoy.kumodo.io/health': 'ignore' } },
          spec: { version },
        },
      ];
    },
  },
  dependencies: {
    size: 10,
    objectsOf: (index, version) => {
      const source = { inline: JSON.stringify(configMap(`c${index}`, version)) };
      const syncPolicy = index === 0 ? {} : { dependsOn: [{ name: `r${index - 1}` }] };
      return [
        {
          apiVersion: API_VERSION,
          kind: 'Release',
          metadata: { name: `r${index}` },
          spec: { source, syncPolicy },
        },
      ];
    },
  },
  values: { size: 1, objectsOf: (index, version) => [configMap(`c${index}`, version, {}, 90_000)] },
};

/** A set whose second wave needs an approval. */
export function setOf(members: number, version: number): object {
  const metadata = { name: '<< one.name >>', labels: { 'convoy.kumodo.io/account': '<< one.name >>' } };
  const inline = `---\n${JSON.stringify({ ...configMap('c', version), metadata: { name: metadata.name } })}`;
  return {
    generators: [{ as: 'one', list: Array.from({ length: members }, (_, index) => ({ name: `m${index}` })) }],
    application: "'web'",
    template: { metadata, spec: { source: { inline } } },
    fleet: { ownAccounts: ['m0'], canary: { soak: '1s' }, waves: [{ soak: '1s', approval: 'Required' }] },
  };
}

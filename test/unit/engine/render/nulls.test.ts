import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { API_VERSION } from '../../../../api/group.ts';
import type { KubeObject } from '../../../../api/object.ts';
import type { Mutation } from '../../../../api/release.ts';
import { type RenderResult, runRender } from '../../../../engine/render/job.ts';
import { withoutNulls, withoutNullsAt } from '../../../../engine/render/nulls.ts';
import { render } from './renderFiles.ts';
import { file, OPTIONS } from './support.ts';

const objectOf = (apiVersion: string, fields: string) =>
  ({ apiVersion, kind: 'Thing', metadata: { name: 'a' }, ...(parse(fields) as object) }) as KubeObject;

test.each([
  ['metadata', 'v1', 'metadata: {name: a, annotations: null, finalizers: null}', 'metadata: {name: a}'],
  [
    'a label',
    'a.example/v1',
    'metadata: {name: a, labels: {b: null}}',
    'metadata: {name: a, labels: {b: ""}}',
  ],
  ['fields in lists', 'v1', 'spec: {ports: [{port: 1, nodePort: null}]}', 'spec: {ports: [{port: 1}]}'],
  ['a whole map', 'v1', 'spec: {resources: {limits: null}}', 'spec: {resources: {}}'],
  ['a list with the name of a map', 'v1', 'spec: {limits: [{max: null}]}', 'spec: {limits: [{}]}'],
  [
    'a Release',
    API_VERSION,
    'spec: {content: {helm: {values: null}, variables: {a: null}}}',
    'spec: {content: {helm: {}, variables: {}}}',
  ],
])('Null means "not set" in %s', (_, apiVersion, given, expected) => {
  const object = objectOf(apiVersion, given);
  expect(withoutNulls(object)).toEqual(objectOf(apiVersion, expected));
  expect(object).toEqual(objectOf(apiVersion, given));
});

test.each([
  ['the value of a map', 'v1', 'data: {a: null}'],
  ['an item of a list', 'v1', 'spec: {args: [null]}'],
  ['a schema', 'apiextensions.k8s.io/v1', 'spec: {openAPIV3Schema: {properties: {a: {default: null}}}}'],
  ['a custom resource', 'a.example/v1', 'spec: {values: {a: null}}'],
  ['Helm values', API_VERSION, 'spec: {content: {helm: {values: {a: {b: null}}}}}'],
  ['patches', API_VERSION, 'spec: {mutations: [{mergePatch: {a: null}}, {jsonPatch: [{value: null}]}]}'],
])('Null stays in %s', (_, apiVersion, given) => {
  const object = objectOf(apiVersion, given);
  expect(withoutNulls(object)).toBe(object);
});

test('Only the nulls that the API server names are dropped from a custom resource', () => {
  const value = { spec: { 'a.b': null, list: [{ c: null }, { c: null }], d: 1 } };
  expect(withoutNullsAt(value, new Set(['spec.a.b', 'spec.list[1].c', 'spec.d']))).toEqual({
    spec: { list: [{ c: null }, {}], d: 1 },
  });
});

test('Digests include the nulls, and what is sent does not', () => {
  const written =
    '{"apiVersion":"v1","kind":"Pod","metadata":{"labels":{},"name":"a","namespace":"apps"},"spec":null}';
  const { renderRef, bodies } = runRender({
    ...{
      source: { texts: [{ path: 'a.json', text: written }] },
      targetNamespace: 'apps',
      mutations: [],
      allowEmpty: false,
    },
    ...{
      variables: undefined,
      secret: new Set<string>(),
      scopes: new Map(),
      labels: { always: {}, defaults: {} },
    },
  }) as RenderResult;
  expect(renderRef).toBe(`sha256:${createHash('sha256').update(`[${written}]`).digest('hex')}`);
  const digest = createHash('sha256').update(written).digest('base64');
  expect(bodies).toEqual([{ text: written.replace(',"spec":null', ''), digest }]);
});

test('A patch can replace a null, and a null that it writes means "not set"', () => {
  const mutations: Mutation[] = [
    { type: 'jsonPatch', jsonPatch: [{ op: 'replace', path: '/data', value: { a: 'b' } }] },
    { type: 'jsonPatch', jsonPatch: [{ op: 'add', path: '/metadata/annotations', value: null }] },
  ];
  const { objects } = render(
    file('{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: null}'),
    {},
    { ...OPTIONS, mutations },
  );
  expect(objects).toEqual([
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a', namespace: 'apps' }, data: { a: 'b' } },
  ]);
});

test('A List without items has no objects', () => {
  const text = 'apiVersion: v1\nkind: List\nitems:\n';
  expect(render(file(text), {}, { ...OPTIONS, allowEmpty: true }).objects).toEqual([]);
});

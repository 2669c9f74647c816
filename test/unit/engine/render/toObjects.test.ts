import { describe, expect, test } from 'vitest';
import { toObjects } from '../../../../engine/render/toObjects.ts';
import { parseYaml } from '../../../../engine/yaml/yaml.ts';
import { messageOf } from './support.ts';

const objects = (text: string) => toObjects(parseYaml(text, 'f.yaml'), 'f.yaml');
const errorOf = (text: string) => messageOf(() => objects(text));
const named = (name: string) => `{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}}}`;

describe('A Kubernetes list', () => {
  test('is converted to its items, each with its position', () => {
    const found = objects(`apiVersion: v1\nkind: List\nitems:\n- ${named('a')}\n- ${named('b')}\n`);
    expect(found.map(({ object, where }) => [object.metadata.name, where])).toEqual([
      ['a', 'f.yaml:1 items[0]'],
      ['b', 'f.yaml:1 items[1]'],
    ]);
  });

  test('passes its apiVersion and kind on to items that omit them', () => {
    const found = objects('apiVersion: v1\nkind: ConfigMapList\nitems:\n- metadata: {name: a}\n');
    expect(found.map(({ object }) => object)).toEqual([
      { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } },
    ]);
  });

  test('can contain another list', () => {
    const inner = `{apiVersion: v1, kind: List, items: [${named('a')}]}`;
    expect(objects(`apiVersion: v1\nkind: List\nitems: [${inner}, ${named('b')}]\n`)).toHaveLength(2);
  });

  test('of Kubernetes may have a name, as charts write it', () => {
    expect(
      objects(`apiVersion: v1\nkind: List\nmetadata: {name: all}\nitems: [${named('a')}, ${named('b')}]\n`),
    ).toHaveLength(2);
  });

  test('is not recognized if it has a name, because some custom kinds end in List', () => {
    const [found] = objects('apiVersion: x.io/v1\nkind: AllowList\nmetadata: {name: a}\nitems: [1]\n');
    expect(found?.object.kind).toBe('AllowList');
  });

  test('may be empty', () => {
    expect(objects('apiVersion: v1\nkind: List\nitems: []\n')).toEqual([]);
  });

  test('is rejected if it is nested too deeply', () => {
    const nested = Array.from({ length: 10 }).reduce<string>(
      (inner) => `{apiVersion: v1, kind: List, items: [${inner}]}`,
      named('a'),
    );
    expect(errorOf(nested)).toMatch(/lists are nested too deeply/);
  });
});

test.each([
  ['- a\n', /^f\.yaml:1: this document is not a Kubernetes object: write a map/],
  ['text\n', /^f\.yaml:1: this document is not a Kubernetes object/],
  ['kind: A\nmetadata: {name: a}\n', /^f\.yaml:1: apiVersion is missing: add it$/],
  ['apiVersion: v1\nmetadata: {name: a}\n', /^f\.yaml:1: kind is missing/],
  ['apiVersion: v1\nkind: ConfigMap\n', /^f\.yaml:1: metadata\.name is missing/],
  ['apiVersion: v1\nkind: ConfigMap\nmetadata: {}\n', /^f\.yaml:1: metadata\.name is missing/],
  ['apiVersion: v1\nkind: ConfigMap\nmetadata: a\n', /^f\.yaml:1: metadata is not a map/],
  [
    'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: 1}\n',
    /metadata\.name is a number, not a string: put it in quotes/,
  ],
  ['apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a/b}\n', /metadata\.name "a\/b" is invalid/],
  ['apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ..}\n', /metadata\.name "\.\." is invalid/],
  [
    'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, namespace: A|b}\n',
    /metadata\.namespace "A\|b" is invalid/,
  ],
  ['apiVersion: a/b/c\nkind: ConfigMap\nmetadata: {name: a}\n', /apiVersion "a\/b\/c" is invalid/],
  ['apiVersion: v1\nkind: Config Map\nmetadata: {name: a}\n', /kind "Config Map" is invalid/],
  [
    'apiVersion: v1\nkind: Job\nmetadata: {generateName: a-}\n',
    /generateName would create a new object with each apply: use metadata\.name/,
  ],
  [
    'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, labels: {x: yes}}\n',
    /metadata\.labels "x" is a boolean, not a string/,
  ],
  [
    'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, annotations: {convoy.kumodo.io/sync-wave: 1}}\n',
    /sync-wave" is a number, not a string/,
  ],
  ['apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, labels: [x]}\n', /metadata\.labels is not a map/],
])('The document %j is rejected', (text, message) => {
  expect(errorOf(text)).toMatch(message);
});

test('Names with special characters are accepted if Kubernetes allows them', () => {
  expect(
    objects('apiVersion: rbac.authorization.k8s.io/v1\nkind: ClusterRole\nmetadata: {name: "system:a|b"}\n'),
  ).toHaveLength(1);
});

test('Errors in up to 20 documents are listed, and the others are counted', () => {
  const lines = errorOf('kind: A\nmetadata: {name: a}\n---\n'.repeat(25)).split('\n');
  expect(lines).toHaveLength(21);
  expect(lines.at(-1)).toBe('and 5 more');
});

test('A source with too many objects is rejected', () => {
  const documents = parseYaml(`${named('a')}\n---\n`.repeat(3), 'f');
  expect(messageOf(() => toObjects(documents, 'f', { objects: 2 }))).toMatch(
    /^f: there are more than 2 objects/,
  );
});

test.each([
  ['apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\n', 'x.yaml'],
  ['resources: [a.yaml]\n', 'deploy/kustomization.yaml'],
])('A kustomization is skipped with a warning', (text, path) => {
  const warnings: string[] = [];
  expect(toObjects(parseYaml(text, path), path, undefined, warnings)).toEqual([]);
  expect(warnings).toEqual([
    `${path}:1: skipped: this is a kustomization, but the files are rendered without kustomize: set spec.content.type: kustomize to build it`,
  ]);
});

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { KubeObject } from '../../../../api/object.ts';
import { canonicalJson, sortObjects } from '../../../../engine/objects/canonical.ts';
import { digestOf } from '../../../../api/digest.ts';
import { parseJson } from '../../../../engine/yaml/json.ts';
import { render } from './renderFiles.ts';
import { OPTIONS } from './support.ts';

const refOf = (objects: readonly KubeObject[]) => digestOf(canonicalJson(sortObjects(objects)));

const NAMES = ['a', 'b', 'c', 'd'];
const data = fc.dictionary(fc.stringMatching(/^[a-z]{1,4}$/), fc.jsonValue({ maxDepth: 2 }), {
  maxKeys: 5,
  noNullPrototype: true,
});
const objects = fc.uniqueArray(fc.constantFrom(...NAMES), { minLength: 1 }).chain((names) =>
  fc.tuple(
    ...names.map((name) =>
      data.map((fields): KubeObject => ({
        ...fields,
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name },
      })),
    ),
  ),
);

/** Returns the same value with its keys in reverse order. */
function reversed(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(reversed);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value)
      .reverse()
      .map(([key, field]) => [key, reversed(field)]),
  );
}

test('The digest of a render does not depend on the order of keys or objects', async () => {
  await fc.assert(
    fc.property(objects, (list) => {
      expect(refOf(list.toReversed().map((object) => reversed(object) as KubeObject))).toBe(refOf(list));
    }),
  );
});

test('The digest of a render does not depend on the files that contain the objects', () => {
  const documents = NAMES.map((name) => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\n`);
  const oneFile = [{ path: 'x.yaml', content: documents.join('---\n') }];
  const manyFiles = documents.map((content, i) => ({ path: `${9 - i}.yaml`, content }));
  const ref = (files: typeof oneFile) => refOf(render(files, {}, OPTIONS).objects);
  expect(ref(manyFiles)).toBe(ref(oneFile));
});

test('The digest of a render changes with every value', async () => {
  await fc.assert(
    fc.property(objects, fc.nat(), data, (list, index, fields) => {
      const changed = list.map((object, i) =>
        i === index % list.length ? { ...object, ...fields } : object,
      );
      const same = canonicalJson(changed) === canonicalJson(list);
      expect(refOf(changed) === refOf(list)).toBe(same);
    }),
  );
});

test('The digest of a render distinguishes numbers that are equal as doubles', () => {
  const refWith = (number: string) =>
    refOf([parseJson(`{"apiVersion":"v1","kind":"A","metadata":{"name":"a"},"n":${number}}`) as KubeObject]);
  expect(refWith('9007199254740993')).not.toBe(refWith('9007199254740992'));
});

test('Canonical JSON represents the same value with sorted keys', async () => {
  expect(
    canonicalJson(parseJson('{"b": [1, {"z": null, "a": 2}], "B": "x", "é": 12345678901234567890}')),
  ).toBe('{"B":"x","b":[1,{"a":2,"z":null}],"é":12345678901234567890}');
  await fc.assert(
    fc.property(fc.jsonValue(), (value) => {
      expect(JSON.parse(canonicalJson(value))).toEqual(JSON.parse(JSON.stringify(value)));
    }),
  );
});

test('The format of a digest never changes', () => {
  expect(refOf([])).toBe('sha256:4f53cda18c2baa0c0354bb5f9a3ecbe5ed12ab4d8e11ba873c2f11161202b945');
  expect(refOf([{ kind: 'ConfigMap', apiVersion: 'v1', metadata: { name: 'a' } }])).toMatch(
    /^sha256:[0-9a-f]{64}$/,
  );
});

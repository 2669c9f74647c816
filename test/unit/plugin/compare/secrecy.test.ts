import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { keyOf, keyString, type KubeObject } from '../../../../api/object.ts';
import type { Pair } from '../../../../client/compare/mask.ts';
import { Secrecy } from '../../../../client/compare/secrecy.ts';

const PASSWORD = 'hunter2-hunter2';

function map(data: object, more: object = {}): KubeObject {
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a', namespace: 'shop' }, data, ...more };
}

function secret(data: object, annotations: Record<string, string> = {}): KubeObject {
  return { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'a', namespace: 'shop', annotations }, data };
}

interface Case {
  before: KubeObject | undefined;
  after: KubeObject;
  rendered?: KubeObject;
  /** The render with replaced secret values; by default the same, so that nothing comes from Secrets. */
  blind?: KubeObject;
  values?: string[];
}

function masked({ before, after, rendered = after, blind = rendered, values = [PASSWORD] }: Case): Pair {
  const id = keyString(keyOf(rendered));
  return new Secrecy({ secrets: values, blind: { objects: [blind] } }).mask(id, { before, after }, rendered);
}

const dataOf = (value: unknown): unknown => (value as KubeObject)['data'];

describe('in an object with a value from a Secret', () => {
  const rendered = map({ url: `db://${PASSWORD}@db`, level: 'debug' });
  const blind = map({ url: 'db://xxxxxxxxxxxxxxx@db', level: 'debug' });

  test('the field is hidden in both states, even if its old value is no longer in any Secret', () => {
    const { before, after } = masked({
      before: map({ url: 'db://old@db', level: 'info' }),
      after: rendered,
      blind,
    });
    expect(dataOf(before)).toEqual({ url: '(hidden, before)', level: 'info' });
    expect(dataOf(after)).toEqual({ url: '(hidden, after)', level: 'debug' });
  });

  test('equal values are marked as equal', () => {
    const { before, after } = masked({ before: rendered, after: rendered, blind });
    expect([dataOf(before), dataOf(after)]).toEqual(Array(2).fill({ url: '(hidden)', level: 'debug' }));
  });

  test('a field that a sync would remove is hidden, because it may contain an old value', () => {
    const { before } = masked({
      before: map({ ...(dataOf(rendered) as object), old: 'older' }),
      after: rendered,
      blind,
    });
    expect(dataOf(before)).toMatchObject({ old: '(hidden)', level: 'debug' });
  });

  test('a field that another manager has set is shown', () => {
    const live = map({ ...(dataOf(rendered) as object) }, { theirs: 'kept' });
    expect(
      masked({ before: live, after: { ...rendered, theirs: 'kept' }, rendered, blind }).after,
    ).toMatchObject({
      theirs: 'kept',
    });
  });

  test('everything is hidden if there is no render with replaced values', () => {
    const secrecy = new Secrecy({ secrets: [PASSWORD], blind: undefined });
    const id = keyString(keyOf(rendered));
    expect(secrecy.mask(id, { before: map({}), after: rendered }, rendered)).toEqual({
      before: '(hidden, before)',
      after: '(hidden, after)',
    });
    expect(secrecy.hasSecretName(id)).toBe(true);
  });
});

test.each([
  ['the value', PASSWORD],
  ['a text around it', `--password=${PASSWORD}`],
  ['its base64', Buffer.from(PASSWORD).toString('base64')],
])('%s of a Secret is hidden in a live object that no longer uses the Secret', (_, text) => {
  const { before, after } = masked({ before: map({ old: text, level: 'a' }), after: map({ level: 'b' }) });
  expect(dataOf(before)).toEqual({ old: '(hidden)', level: 'a' });
  expect(dataOf(after)).toEqual({ level: 'b' });
});

test('a value that is in plain text in the source is shown, even if a Secret contains it too', () => {
  const { before, after } = masked({
    before: map({ user: 'shop' }),
    after: map({ user: 'shop' }),
    values: ['shop'],
  });
  expect([dataOf(before), dataOf(after)]).toEqual([{ user: 'shop' }, { user: 'shop' }]);
});

describe('in a Secret', () => {
  test('keys are shown and changes are marked, but values are hidden', () => {
    const { before, after } = masked({
      before: secret({ a: 'b25l', b: 'eA==', gone: 'eA==' }),
      after: secret({ a: 'dHdv', b: 'eA==' }),
    });
    expect(dataOf(before)).toEqual({ a: '(hidden, before)', b: '(hidden)', gone: '(hidden)' });
    expect(dataOf(after)).toEqual({ a: '(hidden, after)', b: '(hidden)' });
  });

  test('only annotations from the source are shown, because others may contain copies of the values', () => {
    const { before } = masked({
      before: secret({}, { own: '1', copied: '{"data":{"a":"b25l"}}' }),
      after: secret({}, { own: '1', copied: '{"data":{"a":"b25l"}}' }),
      rendered: secret({}, { own: '1' }),
    });
    expect((before as KubeObject).metadata.annotations).toEqual({ own: '1', copied: '(hidden)' });
  });

  test.each([
    ['.data.pin: expected string, got &value.valueUnstructured{Value:12}', { pin: 12 }, '12'],
    [
      '.data.a: expected string, got &value.valueUnstructured{Value:map[string]interface {}{"z":"pw1"}}; .data.b: no',
      { a: { z: 'pw1' } },
      'pw1',
    ],
    ['invalid value "hunter2"', { password: 'aHVudGVyMg==' }, 'hunter2'],
    ['invalid value "aHVudGVyMg=="', { password: 'aHVudGVyMg==' }, 'aHVudGVyMg'],
  ])('the value is removed from the error message: %s', (message, data, value) => {
    expect(new Secrecy({ secrets: [], blind: undefined }).say(message, [secret(data)])).not.toContain(value);
  });
});

test('values of Secrets are hidden wherever the render uses them', async () => {
  const place = fc.constantFrom('data', 'spec', 'items', 'nested');
  const put = (at: string, text: string): KubeObject =>
    at === 'items'
      ? map(
          {},
          {
            items: [
              { name: 'a', value: text },
              { name: 'b', value: 'open' },
            ],
          },
        )
      : at === 'nested'
        ? map({}, { spec: { list: [['open', `x ${text}`]] } })
        : map(at === 'data' ? { k: text } : {}, at === 'spec' ? { spec: { k: `(${text})` } } : {});
  await fc.assert(
    fc.property(fc.uuid(), fc.uuid(), place, place, (now, then, at, before) => {
      const rendered = put(at, now);
      const pair = masked({
        before: put(before, before === at ? then : now),
        after: rendered,
        blind: put(at, now.replaceAll(/./g, 'x')),
        values: [now],
      });
      const told = JSON.stringify(pair);
      expect(told).not.toContain(now);
      expect(told).not.toContain(then);
    }),
  );
});

test('the annotations of an exported Secret show neither its values nor earlier ones', () => {
  const copy = JSON.stringify({ stringData: { password: 'hunter1' } });
  const annotations = {
    'kubectl.kubernetes.io/last-applied-configuration': copy,
    'kapp.k14s.io/original': copy,
    note: `is ${PASSWORD}`,
    team: 'payments',
  };
  const after = secret({ password: btoa(PASSWORD) }, annotations);
  const shown = JSON.stringify(masked({ before: undefined, after, values: [] }));
  expect(shown).not.toContain('hunter');
  expect(shown).toContain('payments');
});

const secretYaml = (password: string) =>
  `apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  password: ${password}\n`;
const childWith = (inline: string) => ({
  apiVersion: 'a/v1',
  kind: 'Release',
  metadata: { name: 'child' },
  spec: { source: { inline } },
});

test.each<[string, (password: string) => object]>([
  [
    'an inline source',
    (password) => childWith(`kind: ConfigMap\ndata: {a: b}\n---\n${secretYaml(password)}`),
  ],
  ['the source of a grandchild', (password) => childWith(JSON.stringify(childWith(secretYaml(password))))],
  [
    'a list',
    (password) =>
      childWith(JSON.stringify({ kind: 'List', items: [{ kind: 'Secret', data: { password } }] })),
  ],
  ['a text that is no YAML', (password) => childWith(`${secretYaml(password)}{{ end`)],
  ['a script', (password) => childWith(`cat <<E "kind":"Secret","data":"${password}"`)],
  [
    'the values of a chart',
    (password) => ({ spec: { values: { extra: [{ kind: 'Secret', stringData: { password } }] } } }),
  ],
])('The value of a Secret in %s is hidden, and its change is still seen', (_, objectWith) => {
  const [before, after] = ['hunter-one', 'hunter-two'].map((password) => ({
    ...childWith(''),
    ...objectWith(password),
  }));
  const shown = JSON.stringify(
    new Secrecy({ secrets: [], blind: undefined }).mask('', { before, after }, after as KubeObject),
  );
  expect([shown.includes('hunter'), shown.includes('(hidden, after)')]).toEqual([false, true]);
});

test('An inline source that only names a Secret stays as it is', () => {
  const after = childWith('kind: ConfigMap\ndata: {a: b}\n---\nvariablesFrom: [{kind: Secret, name: db}]\n');
  expect(
    new Secrecy({ secrets: [], blind: undefined }).mask('', { before: undefined, after }, after).after,
  ).toEqual(after);
});

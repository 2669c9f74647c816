import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import type { KubeObject } from '../../../../api/object.ts';
import { withAssignments } from '../../../../engine/chart/assignments.ts';
import { isRecorded, type Recorded } from '../../../../engine/chart/helmRecord.ts';
import { RandomValues } from '../../../../engine/chart/randomValues.ts';
import { takenOver } from '../../../../engine/chart/takeover.ts';
import { SEED } from '../../../support/size.ts';

const secret = (value: string, name = 'db') => ({
  ...{ apiVersion: 'v1', kind: 'Secret', metadata: { name } },
  data: { key: btoa(value) },
});
const pods = (template: object) => ({
  ...{ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' } },
  spec: { template },
});
const textOf = (objects: object[]) => objects.map((one) => JSON.stringify(one)).join('\n---\n');

/** @param chart gives the objects for a random value */
function takeOver(
  chart: (random: string) => object[],
  ofHelm: object[],
  { running = [] as object[], isSame = false, randoms = ['Aq7wEr1tY5', 'Zx9cVb3nM2'] } = {},
) {
  const [first = [], second = []] = randoms.map((random) => [
    { path: 'a.yaml', text: textOf(chart(random)) },
  ]);
  const recorded = { manifest: textOf(ofHelm) } as Recorded;
  const { texts, notes } = takenOver(new RandomValues(first, second, 'apps'), recorded, {
    running: running as KubeObject[],
    isSame,
  });
  const objects = parseAllDocuments(texts[0]?.text ?? '').map((one) => one.toJS() as object);
  return { objects, notes };
}

const pem = (body: string) => `-----BEGIN KEY-----\nMIIE/AQAB+${body}\n${body}==\n-----END KEY-----\n`;

test.each([
  ['alone', (random: string) => random, 'helm-made', 'helm-made'],
  [
    'in a URL with a new host',
    (random: string) => `db://app:${random}@new/a`,
    'db://app:old1@b/a',
    'db://app:old1@new/a',
  ],
  [
    'in a path',
    (random: string) => `https://new/hook/${random}`,
    'https://b/hook/old1',
    'https://new/hook/old1',
  ],
  [
    'twice in a file with a new line',
    (random: string) => `a=${random}\nhost=new\nb=${random.toLowerCase()}\n`,
    'a=old1\nb=old2\n',
    'a=old1\nhost=new\nb=old2\n',
  ],
  ['in base64', (random: string) => btoa(random), btoa('old'), btoa('old')],
  ['as a key', pem, pem('old1'), pem('old1')],
])('A takeover with other values keeps a random value %s', (_, text, before, expected) => {
  expect(takeOver((random) => [secret(text(random))], [secret(before)]).objects).toMatchObject([
    secret(expected),
  ]);
});

test('A password keeps its value, whatever signs it has', async () => {
  const password = fc.string({ minLength: 16, maxLength: 16, unit: 'grapheme-ascii' }).map((text) =>
    // fast-check prefers a few texts, and real ones share nothing.
    Array.from(text, (sign, at) => String.fromCharCode(33 + ((sign.charCodeAt(0) * 31 + at * 17) % 94))).join(
      '',
    ),
  );
  await fc.assert(
    fc.property(password, password, password, (first, second, old) => {
      fc.pre(Array.from(first).filter((sign, at) => sign === second[at]).length < 3);
      const randoms = [first, second];
      expect(takeOver((random) => [secret(random)], [secret(old)], { randoms }).objects).toMatchObject([
        secret(old),
      ]);
    }),
    { seed: SEED, numRuns: 300 },
  );
});

test('The live value counts, and a new object gets it too', () => {
  const chart = (random: string) => [secret(random), secret(`user:${random}`, 'new')];
  expect(takeOver(chart, [secret('failed')], { running: [secret('running')] }).objects).toMatchObject([
    secret('running'),
    secret('user:running', 'new'),
  ]);
});

test('What a post-renderer has changed is not taken from Helm', () => {
  const chart = (random: string) => [pods({ args: ['serve', '--verbose', `--token=${random}`] })];
  expect(takeOver(chart, [pods({ args: ['serve', '--token=old1'] })], { isSame: true }).objects).toEqual(
    chart('old1'),
  );
});

test.each([
  ['stays', 'a', 'old2'],
  ['changes with what the pods read', 'b', 'sumAq7wEr1tY5'],
])('A checksum of the pods %s', (_, host, expected) => {
  const made = (password: string, sum: string, at: string) => [
    secret(`${password}@${at}`),
    pods({ metadata: { annotations: { sum } } }),
  ];
  const { objects } = takeOver((random) => made(random, `sum${random}`, host), made('old1', 'old2', 'a'));
  expect(objects).toMatchObject(made('old1', expected, host));
});

test('A value that cannot be kept stops the takeover, and the error does not have it', () => {
  const run = () => takeOver((random) => [secret(`pass=${random};`)], [secret('{"word": "old1"}')]);
  expect(run).toThrow(/^Secret db: the random value in data.key cannot be found.*--rerender/);
  expect(run).not.toThrow(/old1|Aq7/);
});

test('After a value that is not found, the next one is not taken from a wrong place', () => {
  const map = (a: string) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' }, data: { a } });
  const { objects } = takeOver((random) => [map(`two ${random} x${random}`)], [map('one old1 old2')]);
  expect(objects).toEqual([map('two Aq7wEr1tY5 xAq7wEr1tY5')]);
});

test('A number from --set stays, and objects that the chart has dropped are named', () => {
  const ofHelm = [pods({ args: ['10485760'] }), secret('a', 'debug')];
  const { objects, notes } = takeOver(() => [pods({ args: ['1.048576e+07'] })], ofHelm, { isSame: true });
  expect(objects).toEqual(ofHelm.slice(0, 1));
  expect(notes).toEqual([expect.stringContaining('helm.set'), expect.stringContaining('Secret debug')]);
});

test.each([
  [['--set=a.b=10,c=null'], { a: { b: 10, x: 1 }, c: null }],
  [['--set=a\\.b=x\\,y', '--set-string=l[1].n=1'], { a: { x: 1 }, 'a.b': 'x,y', l: [null, { n: '1' }] }],
  [['--set=a={1,2}'], { a: [1, 2] }],
  [['--set=a={1'], undefined],
])('After %j, helm records %j', (flags, expected) => {
  expect(withAssignments({ a: { x: 1 } }, flags)).toEqual(expected);
});

test.each([
  ['stays if the Secret does', 'old', 'a'],
  ['changes with the Secret', 'new', 'b'],
])('The checksum of a looked-up Secret %s', (_, password, expected) => {
  const web = (digit: string) => pods({ metadata: { annotations: { 'checksum/secret': digit.repeat(64) } } });
  const { objects } = takeOver(() => [secret(password), web('b')], [secret('old'), web('a')], {
    isSame: true,
  });
  expect(objects[1]).toEqual(web(expected));
});

test('A chart with `requirements.yaml` is the same as its record', () => {
  const dependencies = [{ name: 'db', version: '1.0.0' }];
  const files = Object.entries({
    'Chart.yaml': { name: 'shop', version: '1.0.0' },
    'requirements.yaml': { dependencies },
    'requirements.lock': { dependencies },
  }).map(([path, content]) => ({ path, content: JSON.stringify(content) }));
  const metadata = { name: 'shop', version: '1.0.0', dependencies };
  const chart = { metadata, lock: { dependencies }, templates: [], files: [], values: {} };
  expect(isRecorded({ chart }, files, { folder: '.', values: [] })).toBe(true);
});

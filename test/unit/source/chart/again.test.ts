import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { KubeObject } from '../../../../api/object.ts';
import { unpackRender } from '../../../../api/storedRender.ts';
import { answerOf } from '../../../../engine/chart/lookups.ts';
import { objectsIn, readable } from '../../../../engine/chart/output.ts';
import type { TextFile } from '../../../../engine/source/files.ts';
import { chartSteps } from '../../../../source/chart/steps.ts';
import type { TemplateStep } from '../../../../source/chart/stepData.ts';
import { ensurePrograms } from '../../../../tools/programs/go.ts';

const program = join(await ensurePrograms('render', (line) => console.log(line)), 'helm');
const steps = chartSteps(new AbortController().signal);

/** Renders one template. @param live the values of the Secret `db` on the cluster */
async function render(template: string, live?: Record<string, string>, more: Partial<TemplateStep> = {}) {
  const files = [
    { path: 'Chart.yaml', content: 'apiVersion: v2\nname: shop\nversion: 1.0.0\n' },
    { path: 'templates/a.yaml', content: template },
  ];
  const input = {
    ...{ releaseName: 'shop', namespace: 'apps', values: [], valueNames: [], includeCRDs: true },
    ...{ kubeVersion: undefined, apiVersions: [] },
  };
  const data = Object.fromEntries(Object.entries(live ?? {}).map(([key, text]) => [key, btoa(text)]));
  const running: KubeObject[] = live
    ? [{ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'db' }, data }]
    : [];
  const answers = new Map<string, string>();
  const step = { source: { files, archives: [] }, work: { program, path: '.', valuesFiles: [], input } };
  for (;;) {
    const made = await steps.template({
      ...step,
      revision: 1,
      record: undefined,
      secrets: [],
      answers,
      running,
      ...more,
    });
    if ('question' in made) answers.set(made.question.key, answerOf(running[0] ?? {}));
    if (!('output' in made)) continue;
    const objects = objectsIn(JSON.parse((await unpackRender(made.output)).text) as TextFile[]).map(readable);
    const values = Object.assign({}, ...objects.map((object) => object['data'])) as Record<string, string>;
    return { ...made, values, names: objects.map(({ metadata }) => metadata.name).sort() };
  }
}

const secret = (name: string, fields: string) =>
  `\n---\napiVersion: v1\nkind: Secret\nmetadata: {name: "${name}"}\nstringData: { ${fields} }\n`;
const OLD = '(lookup "v1" "Secret" "apps" "db")';
const KEEPS = `{{ $p := dig "data" "p" (randAlpha 12 | b64enc) ${OLD} | b64dec }}${secret('db', 'p: {{ $p }}, user: app')}`;

async function afterEdit(
  template: string,
  edit: Record<string, string> = { p: 'rotated' },
  overwritten: string[] = [],
) {
  const first = await render(template);
  const earlier = { output: first.output, lookups: ['Secret'], isRevert: false, overwritten };
  return { first, second: await render(template, { ...first.values, ...edit }, { earlier }) };
}

test.each([
  ['by a lookup', KEEPS],
  [
    'by a lookup in upgrades only',
    secret(
      'db',
      `p: {{ if .Release.IsInstall }}{{ randAlpha 12 }}{{ else }}{{ ${OLD}.data.p | b64dec }}{{ end }}`,
    ),
  ],
  ['by leaving its Secret out', `{{ if not ${OLD} }}${secret('db', 'p: {{ randAlpha 12 }}')}{{ end }}`],
])('If a chart keeps a password %s, an edit of it stays, and nothing else changes', async (_, template) => {
  const others =
    'token: {{ randAscii 24 | quote }}, key: {{ randBytes 32 }}, at: {{ now | quote }}, first: "{{ .Release.IsInstall }}"';
  const { first, second } = await afterEdit(template + secret('x-{{ randAlpha 8 | lower }}', others));
  expect(second.values).toEqual({ ...first.values, p: 'rotated' });
  expect(second.names).toEqual(first.names);
});

test.each([
  ['a fixed value', KEEPS, { user: 'root' }],
  [
    'a random value that no sync would overwrite',
    KEEPS.replace('app }', '{{ randAlpha 9 }} }'),
    { user: 'root' },
  ],
  ['a key that the chart does not have', KEEPS, { more: 'x' }],
])('An edit of %s gives no new output', async (_, template, edit) => {
  const { first, second } = await afterEdit(template, edit);
  expect(second.output.renderRef).toBe(first.output.renderRef);
});

const RANDOM = `{{ $p := randAlpha 12 }}${secret('db', 'p: {{ $p }}')}${secret('web', 'url: "db://app:{{ $p }}@db"')}`;

test('An edit of a random value stays if a sync would overwrite it, also where another Secret repeats it', async () => {
  const { second } = await afterEdit(RANDOM, { p: 'rotated-by-hand' }, ['db/p']);
  expect(second.values).toEqual({ p: 'rotated-by-hand', url: 'db://app:rotated-by-hand@db' });
});

test('An upgrade keeps a live password, but renews a certificate and a date', async () => {
  const fields = 'p: {{ randAlpha 12 }}, at: {{ now | quote }}, crt: {{ (genCA "a" 1).Cert | quote }}';
  const { values: live } = await render(secret('db', fields));
  const { values } = await render(secret('db', fields), live, {
    revision: 2,
    upgrade: { renews: [], isOfApply: false },
  });
  expect(Object.keys(values).filter((key) => values[key] === live[key])).toEqual(['p']);
});

/** @param text gets the input, and is a template of the key `p` */
async function upgradeOf(text: (input: string) => string, beside = '') {
  const chartOf = (input: string) =>
    `{{ define "p" }}${text(input)}{{ end }}${secret('db', 'p: {{ include "p" . | quote }}')}${beside}`;
  const { values: live } = await render(chartOf('first'));
  const { values, notes } = await render(
    chartOf('other'),
    { p: live['p'] ?? '' },
    { revision: 2, upgrade: { renews: [], isOfApply: false } },
  );
  return { before: live['p'] ?? '', after: values['p'] ?? '', notes };
}

const R = '{{ randAlphaNum 24 }}';
const HASH = '$2a$10$2b2cU8CPhOTaGrs1HRQuAueS7JTT5ZHsHSzYiFPm1leZck7Mc8T4W';

test.each<[string, (input: string) => string]>([
  [
    'a key that ends like another',
    (v) => `HOST=${v}\nOAUTH_SECRET=given\nSESSION_SECRET=${R}\nCSRF_KEY=${R}\n`,
  ],
  [
    'the same key in two sections',
    (v) => `smtp:\n  host: ${v}\n  password: ${v}\nadmin:\n  password: ${R}\n`,
  ],
  ['a literal hash', (v) => `database: ${v}\nhash: "${HASH}"\nkey: ${R}\n`],
  ['a line of JSON', (v) => `{"host":"${v}","key":"${R}","db":{"user":"${v}","password":"${R}"}}`],
  ['a URL with another user', (v) => `pg://${v}:${R}@${v}:5432/shop`],
  ['a line of htpasswd', (v) => `{{ htpasswd "${v}" (randAlphaNum 24) }}`],
  ['a UUID', (v) => `${v}-id={{ uuidv4 }}`],
])('An upgrade of a text with %s follows its input, and keeps its random parts', async (_, text) => {
  const { before, after, notes } = await upgradeOf(text);
  expect([after, notes]).toEqual([before.replaceAll('first', 'other'), []]);
});

test.each(['Basic ', ''])(
  'An upgrade follows the user in %jbase64, and keeps the password',
  async (start) => {
    const { before, after } = await upgradeOf((v) => `${start}{{ print "${v}:" (randAlpha 24) | b64enc }}`);
    expect(atob(after.slice(start.length))).toBe(atob(before.slice(start.length)).replace('first', 'other'));
  },
);

test.each(['\n', ' '])(
  'Beside a kept password, an upgrade renews the hash of a value and a certificate',
  async (gap) => {
    const parts = (v: string) => [
      `hash={{ bcrypt "${v}" }}`,
      `key=${R}`,
      'ca={{ (genCA "a" 1).Cert | b64enc }}',
    ];
    const { before, after } = await upgradeOf((v) => parts(v).join(gap));
    expect(after.split(gap).map((part, at) => part === before.split(gap)[at])).toEqual([false, true, false]);
  },
);

test('An upgrade keeps a private key, unless it is that of a certificate', async () => {
  const bundle = secret('trust', 'ca: {{ (genCA "a" 1).Cert | quote }}');
  const alone = await upgradeOf(() => '{{ genPrivateKey "ecdsa" }}', bundle);
  const paired = await upgradeOf(() => '{{ $ca := genCA "a" 1 }}{{ $ca.Key }}{{ $ca.Cert }}');
  expect([alone.after, paired.after.slice(0, 300) === paired.before.slice(0, 300)]).toEqual([
    alone.before,
    false,
  ]);
});

test('A new section gets a new password, and an upgrade stops if it cannot tell which one to keep', async () => {
  const section = (name: string) => `${name}:\n  password: ${R}\n`;
  const { before, after } = await upgradeOf((v) => (v === 'first' ? '' : section('new')) + section('admin'));
  expect(after).toMatch(new RegExp(`^new:\n  password: \\w{24}\n${before}$`));
  const renamed = (v: string) => (v === 'first' ? section('a') : section('b') + section('c'));
  await expect(upgradeOf(renamed)).rejects.toThrow('so the upgrade would replace it');
});

test('An upgrade stops if a field occurs twice and what names it changes, as when a user is replaced', async () => {
  const twice = (v: string) => `a: ${v}\npassword: ${R}\nb: ${v}\npassword: ${R}`;
  const inJson = (v: string) => `{"host":"${v}","key":"${R}","db":{"user":"${v}","key":"${R}"}}`;
  for (const text of [twice, inJson]) await expect(upgradeOf(text)).rejects.toThrow('secret/db/p --rerender');
});

const SHARED = (key: string) =>
  `{{ $key := ${key} }}${secret('db', `p: ${R}, key: {{ $key }}, url: "https://web/?key={{ $key }}", api: "sk-${R}"`)}`;

test('A key that was fixed and is now random stops an upgrade, until it is renewed with all that repeats it', async () => {
  const { values: live } = await render(SHARED('"changeme"'));
  const fixed = { 'db/key': 'changeme', 'db/url': live['url'] ?? '' };
  const upgrade = (...renews: string[]) =>
    render(SHARED('randAlpha 24'), live, { revision: 2, upgrade: { renews, isOfApply: false }, fixed });
  await expect(upgrade()).rejects.toThrow('release sync NAME secret/db/key secret/db/url --rerender');
  await expect(upgrade('db/typo')).rejects.toThrow('nothing to renew');
  const { values } = await upgrade('db/key');
  expect(values['key']).toMatch(/^\w{24}$/);
  expect(values).toEqual({ ...live, key: values['key'], url: `https://web/?key=${values['key']}` });
});

test('Only the keys of a mixed Secret that the input gives count as fixed', async () => {
  const { output } = await render(SHARED('"changeme"'));
  const { origins } = await render(SHARED('"changeme"'), undefined, { secretsIn: output });
  expect(origins?.steadySecrets.sort()).toEqual(['db/key', 'db/url']);
});

test('A Job gets a new random name, although a Secret keeps that value', async () => {
  const job = '---\n{apiVersion: batch/v1, kind: Job, metadata: {name: "migrate-{{ $id }}"}}';
  const template = `{{ $id := randAlpha 12 | lower }}${secret('db', 'p: {{ $id }}')}${job}`;
  const first = await render(template);
  const second = await render(template, first.values, {
    revision: 2,
    upgrade: { renews: [], isOfApply: false },
  });
  expect([second.values, second.names[1] === first.names[1]]).toEqual([first.values, false]);
});

test('The keys that a chart looks up or generates are told from those of its input', async () => {
  const template =
    KEEPS + secret('web', 'token: {{ randAlpha 12 }}, hash: {{ bcrypt "fixed" }}') + secret('plain', 'a: b');
  const { output } = await render(template);
  expect((await render(template, undefined, { secretsIn: output })).origins).toEqual({
    ...{ lookedUp: ['db/p'], random: ['web/token'], steadySecrets: ['plain', 'db/user', 'web/hash'] },
  });
});

test('What is made of a rotated password follows it, and the random values beside it stay', async () => {
  const fields =
    'url: "db://app:{{ $p }}@db?session={{ $t }}", hash: {{ bcrypt $p }}, other: {{ bcrypt $t }}';
  const { first, second } = await afterEdit(`${KEEPS}{{ $t := randAlpha 12 }}${secret('web', fields)}`);
  expect(second.values['url']).toBe(first.values['url']?.replace(first.values['p'] ?? '', 'rotated'));
  expect(second.values['hash']).not.toBe(first.values['hash']);
  expect(second.values['other']).toBe(first.values['other']);
});

test('A revert is an upgrade with fresh lookups, and has the random values of its first render', async () => {
  const template = `${KEEPS}{{ $t := randAlpha 12 }}
${secret('web', 'token: {{ $t }}, key: {{ genPrivateKey "ecdsa" | quote }}, flags: "first={{ .Release.IsInstall }} id={{ uuidv4 }}"')}
{{ if .Release.IsUpgrade }}${secret('migration', 'copy: {{ $t }}')}{{ end }}
---
apiVersion: v1
kind: List
items: [{apiVersion: v1, kind: ConfigMap, metadata: {generateName: in-list-}, data: {listed: {{ randAlpha 12 }} }}]`;
  const { output, values } = await render(template);
  const second = await render(
    template,
    { p: 'rotated' },
    { revision: 3, earlier: { output, lookups: ['Secret'], isRevert: true, overwritten: [] } },
  );
  expect(second.values).toEqual({
    ...values,
    p: 'rotated',
    copy: values['token'],
    flags: values['flags']?.replace('true', 'false'),
  });
});

test('The keys of a map have the same order in each render', async () => {
  const { values, isRepeatable } = await render(secret('a', 'a: "{{ keys .Release | join " " }}"'));
  expect([values['a'], isRepeatable]).toEqual(['IsInstall IsUpgrade Name Namespace Revision Service', true]);
});

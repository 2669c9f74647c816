import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { API_VERSION } from '../../../../api/group.ts';
import type { ReleaseSet } from '../../../../api/set.ts';
import { reviewSet } from '../../../../engine/admission/set.ts';
import { type Element, expand } from '../../../../engine/sets/expand.ts';
import { pathMatcher } from '../../../../engine/sets/paths.ts';
import { compileTemplate } from '../../../../engine/sets/template.ts';
import { Budget } from '../../../../engine/sets/budget.ts';

const APP = { name: 'Web_1', size: 3, on: true, none: null, tags: ['a'], labels: { env: 'prod' } };
const filled = (value: unknown, app: object = APP) =>
  compileTemplate(value, 'spec', { names: ['app'], budget: new Budget() })({ app });

describe('An expression', () => {
  test.each<[unknown, unknown]>([
    ['<< app.size >>', 3],
    ['n=<< app.size >>, << app.on >>', 'n=3, true'],
    ['<< app.labels >>', { env: 'prod' }],
    [
      { a: '<< app.none >>', b: null, c: ['<< app.none >>', 1] },
      { b: null, c: [1] },
    ],
    [{ '<< app.labels.env >>': 1 }, { prod: 1 }],
    ['cat \\<<EOF >> << app.size >>', 'cat <<EOF >> 3'],
    ["<< 'a >> b' >>", 'a >> b'],
    ['<< normalize(app.name) >>', 'web-1'],
    ["<< normalize('Acme Inc. (EU) a..b v1.2') >>", 'acme-inc---eu--a--b-v1.2'],
    ["<< app.name.trimPrefix('Web').trimSuffix('1') >>", '_'],
    ["<< app.labels.get('zone', 'eu') >>", 'eu'],
    ["<< yaml('[1, true]') >>", [1, true]],
  ])('%j gives %j', (template, result) => {
    expect(filled(template)).toEqual(result);
  });

  test.each<[unknown, string]>([
    [{ a: '<< app.missing >>' }, 'spec.a: app.missing: field not found: missing'],
    ['x<< app.tags >>', 'a list cannot be part of a text'],
    ['x<< app.none >>', 'null cannot be part of a text'],
    ['<< now >>', 'unknown variable now'],
    ['cat <<EOF', 'write \\<<'],
    [{ prod: 1, '<< app.labels.env >>': 2 }, 'is there twice'],
    ["<< duration('1s') >>", 'convert it with string()'],
    ["<< yaml('[') >>", 'spec: '],
  ])('%j fails: %s', (template, message) => {
    expect(() => filled(template)).toThrow(message);
  });

  test('never makes structure or another expression of a text', async () => {
    const text = fc.oneof(fc.string(), fc.constantFrom('a\nb: c', '<< 1 >>', '__proto__', '{"a":1}'));
    await fc.assert(
      fc.property(text, (name) => {
        const result = filled(
          { a: '<< app.name >>', b: 'x<< app.name >>', c: { '<< app.name >>': 1 } },
          { name },
        );
        expect(JSON.stringify(result)).toBe(
          JSON.stringify({ a: name, b: `x${name}`, c: Object.fromEntries([[name, 1]]) }),
        );
      }),
      { seed: 1 },
    );
  });
});

const setOf = (spec: object, template: object = {}): ReleaseSet => ({
  apiVersion: API_VERSION,
  kind: 'ReleaseSet',
  metadata: { name: 'addons', namespace: 'ops' },
  spec: {
    generators: [
      { as: 'cluster', clusters: {} },
      { as: 'app', list: [{ name: 'web' }, { name: 'gpu', of: '<< cluster.name >>' }] },
    ],
    template: {
      metadata: { name: '<< app.name >>-<< cluster.name >>' },
      spec: { source: { inline: '' } },
      ...template,
    },
    ...spec,
  },
});

function expanded(set: ReleaseSet, clusters: Element[] = [{ name: 'eu' }, { name: 'us' }]) {
  const steps = expand(set);
  let step = steps.next([]);
  while (step.done !== true) step = steps.next(clusters);
  return step.value.map(({ release }) => release);
}

test('Generators multiply, where selects, and overrides are merged in their order', () => {
  const overrides = [
    { when: "cluster.name == 'us'", values: { size: { cpu: 2 } } },
    { when: 'values.size.cpu == 2', values: { size: { memory: '<< values.size.cpu * 4 >>' } } },
  ];
  const spec = { where: "app.get('of', '') != 'eu'", values: { size: { cpu: 1, disk: 1 } }, overrides };
  const releases = expanded(setOf(spec, { spec: { content: { helm: { values: '<< values.size >>' } } } }));
  expect(releases.map(({ metadata, spec: { content } }) => [metadata.name, content?.helm?.values])).toEqual([
    ['web-eu', { cpu: 1, disk: 1 }],
    ['web-us', { cpu: 2, disk: 1, memory: 8 }],
    ['gpu-us', { cpu: 2, disk: 1, memory: 8 }],
  ]);
});

test.each<[object, object, string]>([
  [
    {},
    { metadata: { name: '<< app.name >>' } },
    'element eu × web and element us × web both get the name web',
  ],
  [{}, { metadata: { name: 'A' } }, 'normalize(TEXT) makes one'],
  [{}, { metadata: { name: 'a', namespace: 'other' } }, 'use spec.targetNamespace'],
  [
    {},
    { metadata: { name: 'a', ownerReferences: [] } },
    'metadata.ownerReferences: a set does not write this field',
  ],
  [{}, { spec: { suspend: true } }, 'spec.suspend: a set does not write this field'],
  [{}, { spec: { a: '<< app.of >>' } }, 'element eu × web: spec.template.spec.a: app.of'],
  [{ where: 'app.name' }, {}, 'spec.where: the result is not true or false'],
  [{ where: 'false' }, {}, 'they give no element'],
])('A set with %j and %j is not expanded: %s', (spec, template, message) => {
  expect(() => expanded(setOf(spec, template))).toThrow(message);
});

test('More than 10,000 Releases are refused', () => {
  const clusters = Array.from({ length: 5_001 }, (_, index) => ({ name: `c${index}` }));
  expect(() => expanded(setOf({}), clusters)).toThrow('more than 10000 Releases');
});

test('Admission says what the soak of a canary does in a set without own accounts', async () => {
  const { warnings } = await reviewSet(setOf({ fleet: { canary: { soak: '1m' } } }));
  expect(warnings.join('\n')).toMatch(/spec.fleet.canary only holds back new applications/);
  expect(warnings.join('\n')).not.toContain('has no effect');
});

test('Admission checks the expressions, and warns of what passes the waves by', async () => {
  expect((await reviewSet(setOf({ where: "clster.name == 'a'" }))).problems).toEqual([
    expect.stringContaining('did you mean cluster?'),
  ]);
  const template = { spec: { source: { configMap: { name: 'a' } } } };
  expect(await reviewSet(setOf({}, template))).toEqual({ problems: [], warnings: [] });
  expect((await reviewSet(setOf({ fleet: {} }, template))).warnings).toContainEqual(
    expect.stringContaining('source.configMap: a change'),
  );
});

test.each([
  ['apps/*', 'apps/web', true],
  ['apps/*', 'apps/web/prod', false],
  ['./apps/*/', 'apps/web', true],
  ['apps/**/config.json', 'apps/config.json', true],
  ['apps/**/config.json', 'apps/a/b/config.json', true],
  ['**.yaml', 'a/b.yaml', true],
  ['*.yaml', 'a/b.yaml', false],
])('The pattern %s matches %s: %s', (pattern, path, matches) => {
  expect(pathMatcher([pattern])(path)).toBe(matches);
});

test('Admission warns that a set cannot wait for another Fleet', async () => {
  const { warnings } = await reviewSet(setOf({ fleet: { requires: [{ fleet: 'staging' }] } }));
  expect(warnings).toContainEqual(expect.stringMatching(/^spec.fleet.requires: /));
});

test.each([
  [{ fleet: {} }, '<< app.name >>', true],
  [{ fleet: {} }, 'shop', false],
  [{ fleet: {}, application: 'app.name' }, '<< app.name >>', false],
  [{}, '<< app.name >>', false],
])(
  'Admission warns that the set %j with the path %s has to guess its applications: %s',
  async (spec, path, warns) => {
    const { problems, warnings } = await reviewSet(
      setOf(spec, { spec: { source: { inline: '' }, content: { path } } }),
    );
    expect([problems, warnings.some((one) => one.startsWith('spec.application is not set'))]).toEqual([
      [],
      warns,
    ]);
  },
);

import { describe, expect, it } from 'vitest';
import { plain } from '../../../../plugin/cli/paint.ts';
import { lintPage } from '../../../../plugin/offline/commands.ts';
import { lint } from '../../../../plugin/offline/lint.ts';
import { NOW } from '../release.ts';

const RELEASE = `
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: Release
metadata: {name: shop}
`;
const file = (text: string, path = 'a.yaml') => ({ path, text });
const messages = async (text: string) =>
  (await lint([file(text)], 'apps')).findings.map(({ severity, message }) => `${severity}: ${message}`);

const WEB =
  '{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {template: {spec: {containers: [{name: web}]}}}}';

it.each([
  ['a loose workload', WEB, 1],
  ['one in a Release', `${RELEASE}spec: {source: {inline: '${WEB}'}}`, 1],
  ['one with a probe', WEB.replace('[{name: web', '[{readinessProbe: {}, name: web'), 0],
  [
    'one in a Release with stableFor',
    `${RELEASE}spec: {healthAssessment: {stableFor: 5s}, source: {inline: '${WEB}'}}`,
    0,
  ],
])('lint warns of pods that are ready as soon as they start: %s', async (_, text, count) => {
  const warning: unknown = expect.stringMatching(
    /^warning: .* has neither a readiness probe nor minReadySeconds/,
  );
  expect(await messages(text)).toEqual(Array.from({ length: count }, (): unknown => warning));
});

const MISSPELLED = '{apiVersion: apps/v1, kind: Deploymnet, metadata: {name: web}}';

it.each([MISSPELLED, `${RELEASE}spec: {source: {inline: '${MISSPELLED}'}}`])(
  'lint warns of a misspelled built-in kind: %s',
  async (text) => {
    expect(await messages(text)).toEqual([
      expect.stringMatching(/^warning: .*the kind Deploymnet is not known in apps\/v1/),
    ]);
  },
);

describe('lint', () => {
  it.each([
    ['nothing for a valid Release', `${RELEASE}spec: {source: {configMap: {name: shop}}}`, []],
    [
      'an unknown field',
      `${RELEASE}spec: {suspent: true, source: {configMap: {name: shop}}}`,
      [expect.stringMatching(/^error: spec\.suspent: unknown field.*did you mean suspend/)],
    ],
    [
      'a missing field that another field requires',
      `${RELEASE}spec: {source: {configMap: {name: shop}}, failurePolicy: {rollback: OnReleaseFailure}}`,
      [expect.stringContaining('needs healthAssessment.deadline')],
    ],
    [
      'invalid inline manifests',
      `${RELEASE}spec: {source: {inline: "{apiVersion: v1, kind: ConfigMap}"}}`,
      [expect.stringMatching(/^error: spec\.source\.inline/)],
    ],
    [
      'a warning about a valid Release',
      `${RELEASE}spec: {source: {configMap: {name: shop}}, healthAssessment: {deadline: 5m}, failurePolicy: {rollback: OnReleaseFailure}, syncPolicy: {prune: {orphaned: false}}}`,
      [expect.stringMatching(/^warning: spec\.failurePolicy\.rollback/)],
    ],
    [
      'an invalid Convoy annotation on another object',
      'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, annotations: {convoy.kumodo.io/sync-wave: first}}',
      [expect.stringMatching(/^warning: .*sync-wave/)],
    ],
    ['invalid YAML', 'a: [', [expect.stringMatching(/^error: /)]],
  ])('reports %s', async (_, text, expected: unknown[]) => {
    expect(await messages(text)).toEqual(expected);
  });

  it('continues after an invalid file and ends with a summary', async () => {
    const good = file(`${RELEASE}spec: {source: {configMap: {name: shop}}}`, 'b.yaml');
    const report = await lint([file('a: ['), good, file(`${RELEASE}spec: {}`, 'c.yaml')], 'apps');
    const page = lintPage(report, { now: NOW, width: 80, paint: plain });
    expect(page.at(-1)).toBe('2 objects in 3 files: 2 errors, 0 warnings');
    expect(page.some((line) => line.includes('c.yaml') && line.includes('Release shop'))).toBe(true);
    expect(Math.max(...page.map((line) => line.length))).toBeLessThanOrEqual(80);
  });
});

it.each([
  ['v1', 'ConfigMap', [expect.stringMatching(/^error: .*only a Job/) as unknown]],
  ['batch/v1', 'Job', []],
])('lint judges a loose hook as a Release would: %s %s', async (apiVersion, kind, expected) => {
  const metadata = { name: 'a', annotations: { 'convoy.kumodo.io/hook': 'preSync' } };
  expect(await messages(JSON.stringify({ apiVersion, kind, metadata }))).toEqual(expected);
});

const POLICY = RELEASE.replace('kind: Release', 'kind: ReleasePolicy');

it.each([
  ['windows: [{kind: Allow, schedule: "0 9 * * 1-4", duration: 7h, timeZone: Europe/Berlin}]', undefined],
  ['windows: [{kind: Allow, schedule: "0 25 * * *", duration: 7h}]', 'spec.windows[0].schedule'],
  ['windows: [{kind: Deny, schedule: "0 9 * * *", duration: 7h, timeZone: Berlin}]', 'is not a time zone'],
  ['windows: [{kind: Deny, schedule: "0 9 * * *"}]', 'either schedule and duration'],
  ['selector: {matchExpressions: [{key: a, operator: In}]}', 'spec.selector'],
  ['namespaces: ["*-prod"]', 'spec.namespaces[0]'],
  ['window: []', 'spec.window'],
])('lint checks a policy with %s', async (spec, expected) => {
  const found = await messages(`${POLICY}spec: {${spec}}`);
  expect(found).toEqual(expected === undefined ? [] : [expect.stringContaining(expected)]);
});

it.each([
  ['sum(rate(errors_total[1m]))', undefined],
  ['sum(rate(errors_total[1m])', 'a ) is missing'],
  ['rate(errors_total[$__rate_interval])', 'it has a variable'],
  ['rate(errors_total[2h])', 'use at most [1h]'],
])('lint checks the query %s of a signal', async (query, expected) => {
  const signal = `{name: errors, max: 1, prometheus: {server: main, query: "${query}"}}`;
  const source = 'source: {git: {url: "https://git.example/shop.git"}}';
  const found = await messages(`${RELEASE}spec: {${source}, healthAssessment: {signals: [${signal}]}}`);
  expect(found).toEqual(expected === undefined ? [] : [expect.stringContaining(expected)]);
});

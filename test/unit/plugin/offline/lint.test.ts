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
      `${RELEASE}spec: {source: {configMap: {name: shop}}, healthAssessment: {deadline: 5m}, failurePolicy: {rollback: OnReleaseFailure}}`,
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

describe('lint warns of storage that is pruned without a grace or a confirmation', () => {
  const claim = (name: string) => `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: ${name}}}`;
  const PRUNES = 'syncPolicy: {prune: {orphaned: true}}';
  const GIT = 'source: {git: {url: "https://git.example/a", branch: main}}';
  const inGit = (name: string, path: string) =>
    file(
      `${RELEASE.replace('shop', name)}spec: {${GIT}, content: {path: ${path}}, ${PRUNES}}`,
      `${name}.yaml`,
    );
  const set = (spec: string) =>
    file(`
apiVersion: core.convoy.kumodo.io/v1alpha1
kind: ReleaseSet
metadata: {name: shops}
spec:
  generators: [{as: item, list: [{name: a}, {name: b}]}]
  prune: {orphaned: true}
  template:
    metadata: {name: << item.name >>}
    spec: {${spec}}`);

  it.each([
    [
      'in an inline source',
      [file(`${RELEASE}spec: {${PRUNES}, source: {inline: '${claim('data')}'}}`)],
      [/^Release shop: .* delete PersistentVolumeClaim data in apps with/],
    ],
    [
      'not in files beside an inline source',
      [
        file(
          `${RELEASE}spec: {${PRUNES}, source: {inline: '{apiVersion: v1, kind: Secret, metadata: {name: a}}'}}`,
        ),
        file(claim('data')),
      ],
      [],
    ],
    ['not without a Release', [file(claim('data'))], []],
    [
      'in any file beside one Release',
      [inGit('shop', 'deploy'), file(claim('data'), 'stdin')],
      [/^Release shop: .* delete PersistentVolumeClaim data in apps with/],
    ],
    [
      'in the folder of each Release',
      [
        inGit('db', './apps/db/'),
        inGit('web', 'apps/web'),
        file(claim('data'), 'repo/apps/db/a.yaml'),
        file(claim('other'), 'repo/apps/db2/a.yaml'),
      ],
      [/^Release db: .* delete PersistentVolumeClaim data in apps with/],
    ],
    [
      'in a Namespace that gets the claims without one',
      [
        file(`${RELEASE}spec: {${GIT}, targetNamespace: db, ${PRUNES}}`),
        file(`${claim('data')}\n---\n{apiVersion: v1, kind: Namespace, metadata: {name: db}}`),
      ],
      [/delete PersistentVolumeClaim data in db, Namespace db with/],
    ],
    [
      'once for all Releases of a set',
      [set(`source: {inline: '${claim('<< item.name >>')}'}`)],
      [
        /ReleaseSet shops: .* PersistentVolumeClaim a in apps, PersistentVolumeClaim b in apps .* set spec\.template\.spec\.syncPolicy\.prune\.grace: 24h/,
      ],
    ],
    [
      'in the files of a set',
      [set(`${GIT}, content: {path: << item.name >>}`), file(claim('data'), 'b/a.yaml')],
      [/ReleaseSet shops: .* delete PersistentVolumeClaim data in apps with/],
    ],
    [
      'not if the template has a grace',
      [set(`syncPolicy: {prune: {grace: 24h}}, source: {inline: '${claim('<< item.name >>')}'}`)],
      [],
    ],
  ])('%s', async (_, files, expected) => {
    const { findings } = await lint(files, 'apps');
    expect(findings.filter(({ severity }) => severity === 'error')).toEqual([]);
    expect(findings.map(({ object = '', message }) => `${object.replace(/^\S+\//, '')}: ${message}`)).toEqual(
      expected.map((pattern): unknown => expect.stringMatching(pattern)),
    );
  });
});

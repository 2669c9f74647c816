// The live Secret wins over what a chart has generated without a lookup.
import { expect, test } from 'vitest';
import type { ReleaseSpec } from '../../../../api/release.ts';
import { createChart, ROUND, setRound } from '../../../sources/chart.ts';
import { readyMessage } from '../../../support/releases.ts';
import { LONG_ONLY } from '../../../support/size.ts';
import { ends, folderWith } from '../../apply/fixture.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { useReleases } from '../fixture.ts';

const releases = useReleases(['--log-level=info']);
const convoy = useConvoy(releases.cluster);
const kubectl = (line: string) => releases.cluster.kubectl(...line.split(' '), '-n', releases.namespace);
const password = async () => atob(await kubectl('get secret db -o jsonpath={.data.password}'));
const url = async () => atob(await kubectl('get secret client -o jsonpath={.data.url}'));
const rotate = (to: string) => kubectl(`patch secret db -p {"stringData":{"password":"${to}"}}`);
const versions = async () => (await releases.get()).status?.history?.length;

const chartOf = (annotations = '') => `{{ $password := randAlphaNum 20 }}
${ROUND}---
{apiVersion: v1, kind: Secret, metadata: {name: db, annotations: {${annotations}}}, stringData: {password: {{ $password }} }}
---
{apiVersion: v1, kind: Secret, metadata: {name: client}, stringData: {url: "pg://app:{{ $password }}@db-{{ .Values.round }}"}}
`;

async function setPin(history: number | undefined) {
  await releases.patch({ spec: { pin: history === undefined ? null : { history } } });
  await releases.ready(history === undefined ? 'Applied' : 'Pinned');
}

test('A random password survives an upgrade, and its rotation survives a correction, a pin and an unpin', async () => {
  await createChart(releases, chartOf());
  await releases.ready('Applied');
  const first = await password();
  await setRound(releases, 2);
  await releases.ready('Applied');
  expect([await password(), await url()]).toEqual([first, `pg://app:${first}@db-2`]);
  await rotate('rotated-once');
  await expect.poll(url).toBe('pg://app:rotated-once@db-2');
  await setPin(1);
  expect([await password(), await url()]).toEqual(['rotated-once', 'pg://app:rotated-once@db-1']);
  await rotate('rotated-in-the-pin');
  await releases.sync();
  await setPin(undefined);
  await expect.poll(url).toBe('pg://app:rotated-in-the-pin@db-2');
  expect(await password()).toBe('rotated-in-the-pin');
});

const OPTIONAL_KEYS = `${ROUND}---
{{ $old := dig "data" "found" (randAlphaNum 20 | b64enc) (lookup "v1" "Secret" .Release.Namespace "db") }}
apiVersion: v1
kind: Secret
metadata: {name: db}
data:
  user: YXBw
  {{- if has (int .Values.round) (list 2 5) }}
  password: {{ randAlphaNum 20 | b64enc }}
  found: {{ $old }}
  plain: YQ==
  url: {{ print "pg://app:" (randAlphaNum 20) "@db" | b64enc }}
  {{- end }}
`;

const dataOf = async (name = 'db') =>
  (await releases.find(`secrets/${name}`))?.['data'] as Record<string, string> | undefined;
const USER = { user: 'YXBw' };

async function ship(round: number) {
  await setRound(releases, round);
  await releases.ready('Applied');
  return (await dataOf()) ?? {};
}

test('A generated key leaves its Secret with the versions and the pin that drop it, and returns with its value', async () => {
  await createChart(releases, OPTIONAL_KEYS);
  await releases.ready('Applied');
  const all = await ship(2);
  const { plain: _, user: __, ...generated } = all;
  expect(Object.keys(generated)).toEqual(['found', 'password', 'url']);
  await setPin(1);
  expect([await dataOf(), await dataOf('db.convoy-parked')]).toEqual([USER, generated]);
  await releases.event('Warning', 'NotUpdated', 'lacks found, password, url');
  await setPin(undefined);
  expect(await ship(4)).toEqual(USER);
  expect(await ship(5)).toEqual(all);
  expect(await ship(6)).toEqual(USER);
});

test('A rollback to a version with a dropped key gives it the value that was rotated since', async () => {
  await createChart(releases, OPTIONAL_KEYS);
  await releases.ready('Applied');
  await ship(2);
  await rotate('rotated-by-hand');
  await expect.poll(versions).toBe(3);
  await ship(3);
  await setPin(2);
  await releases.sync();
  expect(await password()).toBe('rotated-by-hand');
});

test('Going back keeps a key in its Secret if a quota refuses the parked Secret', async () => {
  await createChart(releases, OPTIONAL_KEYS, { historyLimit: 2 });
  await releases.ready('Applied');
  const all = await ship(2);
  await kubectl('create quota secrets --hard=secrets=0');
  await expect.poll(() => kubectl('get quota secrets -o jsonpath={.status.used.secrets}')).not.toBe('');
  await setPin(1);
  expect({ ...(await dataOf()), plain: all['plain'] }).toEqual(all);
  await kubectl('delete quota secrets');
  await releases.patch({ spec: { pin: null, content: { helm: { values: { round: 3 } } } } });
  await releases.ready('Applied');
  expect([await dataOf(), await ship(5)]).toEqual([USER, all]);
});

test('A Secret with parked values outlasts its Release, and a reinstall parks the keys that it lacks', async () => {
  await createChart(releases, OPTIONAL_KEYS);
  const all = await ship(2);
  const { spec } = await releases.get();
  const reinstall = async (round: number) => {
    await releases.deleteAndWait();
    await releases.create({ ...spec, content: { ...spec.content, helm: { values: { round } } } });
    await releases.ready('Applied');
    return await dataOf();
  };
  expect(await reinstall(3)).toEqual(USER);
  expect(await reinstall(4)).toEqual(USER);
  expect(await reinstall(5)).toEqual(all);
  await ends(0, convoy(['delete', 'app', '--with-data', '-n', releases.namespace]));
  await releases.untilGone('secrets', 'db.convoy-parked');
});

test.for([
  ['is a hook', 'helm.sh/hook: "pre-install,pre-upgrade"', ''],
  ['is immutable, and recreated', 'convoy.kumodo.io/update-policy: Recreate', 'immutable: true\n'],
])('A dropped key returns to a Secret that %s', async ([, annotation = '', more = '']) => {
  const chart = OPTIONAL_KEYS.replace('{name: db}\n', `{name: db, annotations: {${annotation}}}\n${more}`);
  await createChart(releases, chart.replace('YXBw', '{{ print .Values.round | b64enc }}'));
  const { user: _, ...all } = await ship(2);
  for (const round of [3, 4]) expect(Object.keys(await ship(round))).toEqual(['user']);
  expect(await ship(5)).toMatchObject(all);
});

test('A generated key outlasts a version that has stopped at a gate, and the next one, which stops before its Secret', async () => {
  const inWave = (wave: number) => `annotations: {convoy.kumodo.io/apply-order: "${wave}"}`;
  const unbound = (round: number, wave: number) => `{{ if eq (int .Values.round) ${round} }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: claim-${round}, ${inWave(wave)}}
spec: {storageClassName: "", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
{{ end }}
`;
  const parts = [
    OPTIONAL_KEYS.replace('{name: db}', `{name: db, ${inWave(1)}}`),
    `{apiVersion: v1, kind: ConfigMap, metadata: {name: last, ${inWave(2)}}}\n`,
    ...[unbound(2, 1), unbound(3, 0)],
  ];
  await createChart(releases, parts.join('---\n'), { healthAssessment: {} });
  await releases.ready('Applied');
  for (const round of [2, 3]) {
    await setRound(releases, round);
    await releases.ready('WaitingForWaveHealth');
  }
  const { plain: _, user: __, ...generated } = (await dataOf()) ?? {};
  expect(Object.keys(generated)).toEqual(['found', 'password', 'url']);
  await setRound(releases, 4);
  await releases.applied();
  expect(await dataOf()).toEqual(USER);
  expect(await dataOf('db.convoy-parked')).toMatchObject(generated);
});

test('With a grace of 0s, a generated key goes with its version', async () => {
  await createChart(releases, OPTIONAL_KEYS, { syncPolicy: { prune: { grace: '0s' } } });
  for (const round of [2, 3]) {
    await setRound(releases, round);
    await releases.ready('Applied');
  }
  expect([await dataOf(), await dataOf('db.convoy-parked')]).toEqual([USER, undefined]);
});

test('`apply` stops at a fixed key that becomes random, and its advice renews only that key', async () => {
  const apply = async (key: string, ...words: string[]) => {
    const chart = await folderWith({
      'Chart.yaml': '{apiVersion: v2, name: app, version: 1.0.0}',
      'templates/db.yaml': `{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: {{ randAlpha 20 }}, key: ${key} }}`,
    });
    return await convoy(['apply', 'app', '-f', chart, ...words, '-n', releases.namespace]);
  };
  await ends(0, apply('changeme'));
  const before = await dataOf();
  expect(await ends(1, apply('{{ randAlpha 20 }}'))).toMatch(
    /nothing was changed[^]*repeat\s+this\s+command\s+with\s+secret\/db\/key\s+--rerender/,
  );
  await ends(0, apply('{{ randAlpha 20 }}', 'secret/db/key', '--rerender'));
  const { key = '', ...others } = (await dataOf()) ?? {};
  expect([atob(key).length, others]).toEqual([20, { password: before?.['password'] }]);

  // Going back restores the fixed value, which must not outlast the pin.
  await ends(0, convoy(['rollback', 'app', '-n', releases.namespace]));
  expect(await dataOf()).toEqual(before);
  expect(await ends(1, apply('{{ randAlpha 21 }}'))).toContain('is random now');
  await setPin(undefined);
  expect(await dataOf()).toEqual({ ...others, key });
});

test('`rollback` in a pipeline does not restore a password that `valuesFrom` has replaced, unless it has --yes', async () => {
  await releases.createSecret('values', { 'values.yaml': 'password: the-first-one' });
  const chart = `${ROUND}---\n{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: {{ .Values.password }} }}`;
  await createChart(releases, chart);
  await releases.patch({ spec: { content: { helm: { valuesFrom: [{ kind: 'Secret', name: 'values' }] } } } });
  await expect.poll(password).toBe('the-first-one');
  const { history = [] } = (await releases.ready('Applied')).status ?? {};
  await kubectl('patch secret values -p {"stringData":{"values.yaml":"{password:\\u0020the-second-one}"}}');
  await expect.poll(password).toBe('the-second-one');
  await releases.ready('Applied');
  const words = ['rollback', 'app', '--to', String(history[0]?.number), '-n', releases.namespace];
  expect(await ends(1, convoy(words))).toContain('has a newer value from the Secret values');
  await ends(0, convoy([...words, '--yes']));
  expect(await password()).toBe('the-first-one');
});

test('A hook does not overwrite a Secret that was made by hand', async () => {
  await releases.createSecret('db', { password: 'by-hand' });
  await createChart(releases, chartOf('helm.sh/hook: pre-install').replace('{{ $password }} }}', 'other }}'));
  expect(readyMessage(await releases.ready('HookFailed'))).toContain('was made by hand');
  expect(await password()).toBe('by-hand');
});

test('--rerender renews a random password, and going back undoes that', LONG_ONLY, async () => {
  await createChart(releases, chartOf());
  await releases.ready('Applied');
  const first = await password();
  await releases.requestSyncAndWait('again', { rerender: true });
  expect(await password()).not.toBe(first);
  await setPin(1);
  expect(await password()).toBe(first);
});

test('A rotation while no controller runs stays, and `release diff` knows that', LONG_ONLY, async () => {
  await createChart(releases, chartOf());
  await releases.ready('Applied');
  await releases.suspend();
  await rotate('rotated-meanwhile');
  const { stdout } = await convoy(['release', 'diff', 'app', '-n', releases.namespace]);
  expect([/Secret client/.test(stdout), /Secret db/.test(stdout), stdout.includes('rotated-')]).toEqual([
    true,
    false,
    false,
  ]);
  await releases.restartController();
  await releases.patch({ spec: { suspend: null } });
  await expect.poll(url).toBe('pg://app:rotated-meanwhile@db-1');
});

const target = { kind: 'Secret', name: 'db' };

test.each<[string, string, Partial<ReleaseSpec>]>([
  ['update-policy: Once', 'convoy.kumodo.io/update-policy: Once', {}],
  ['ignoreFields', '', { syncPolicy: { ignoreFields: [{ target, paths: ['/data/password'] }] } }],
  [
    'a mutation',
    '',
    { mutations: [{ type: 'mergePatch', target, mergePatch: { stringData: { password: 'differs' } } }] },
  ],
])(
  'A live value that differs because of %s makes no new version after a restart',
  async (_, annotations, spec) => {
    await createChart(releases, chartOf(annotations), spec);
    await releases.ready('Applied');
    await rotate('differs');
    await releases.restartController();
    await releases.sync();
    expect([await password(), await versions()]).toEqual(['differs', 1]);
  },
);

// The live Secret wins over what a chart has generated without a lookup.
import { expect, test } from 'vitest';
import type { ReleaseSpec } from '../../../../api/release.ts';
import { createChart, ROUND, setRound } from '../../../sources/chart.ts';
import { LONG_ONLY } from '../../../support/size.ts';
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
  {{- end }}
`;

test('A generated key outlasts the versions and the pin that drop it, and returns with its value', async () => {
  const data = async () => (await releases.find('secrets/db'))?.['data'] as Record<string, string>;
  const ship = async (round: number) => {
    await setRound(releases, round);
    await releases.ready('Applied');
    return await data();
  };
  await createChart(releases, OPTIONAL_KEYS);
  await releases.ready('Applied');
  const { plain, ...kept } = await ship(2);
  expect(Object.keys(kept)).toEqual(['found', 'password', 'user']);
  await releases.suspend();
  await setRound(releases, 3);
  const { stdout } = await convoy(['release', 'diff', 'app', '-n', releases.namespace]);
  expect([/^-\s+plain/m.test(stdout), /^-\s+password/m.test(stdout)], stdout).toEqual([true, false]);
  await releases.patch({ spec: { suspend: null } });
  await setPin(1);
  expect(await data()).toEqual(kept);
  await releases.event('Warning', 'NotUpdated', 'lacks found, password');
  await setPin(undefined);
  expect(await ship(4)).toEqual(kept);
  expect(await ship(5)).toEqual({ ...kept, plain });
  expect(await ship(6)).toEqual(kept);
});

test('A generated key outlasts a version that has stopped at a gate, and the next one, which stops before its Secret', async () => {
  const data = async () => (await releases.find('secrets/db'))?.['data'] as Record<string, string>;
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
  const { plain: _, ...kept } = await data();
  expect(Object.keys(kept)).toEqual(['found', 'password', 'user']);
  await setRound(releases, 4);
  await releases.applied();
  expect(await data()).toEqual(kept);
});

test('With a grace of 0s, a generated key goes with its version', async () => {
  await createChart(releases, OPTIONAL_KEYS, { syncPolicy: { prune: { grace: '0s' } } });
  for (const round of [2, 3]) {
    await setRound(releases, round);
    await releases.ready('Applied');
  }
  expect((await releases.find('secrets/db'))?.['data']).toEqual({ user: 'YXBw' });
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

import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { READY_MEANINGS } from '../../../api/conditions.ts';
import { ensurePrometheus } from '../../../tools/programs/debian.ts';

const run = promisify(execFile);
const RULES = ['fleet', 'release'].map((name) =>
  resolve(import.meta.dirname, `../../../manifests/alerts/${name}.yaml`),
);
const FLEET = 'namespace="shop", fleet="kura"';
const ACTIVE = `convoy_fleet_rollout_active{${FLEET}, pod="a"}`;
const TICK = `convoy_fleet_last_tick_timestamp_seconds{${FLEET}, pod="a"}`;
const paused = (wave: number): string =>
  `convoy_fleet_rollout_paused{${FLEET}, version="1.43.0", wave="${wave}", pod="a"}`;

let folder = '';
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'convoy-alerts-'));
});
afterAll(async () => {
  await rm(folder, { recursive: true });
});

/** @returns what promtool says about one test with a value for each minute */
async function promtool(series: Record<string, string>, expectations: object): Promise<string> {
  const file = join(folder, `${expect.getState().currentTestName?.replace(/\W/g, '-').slice(0, 100)}.yaml`);
  const input = Object.entries(series).map(([name, values]) => ({ series: name, values }));
  const tests = [{ interval: '1m', input_series: input, ...expectations }];
  await writeFile(file, stringify({ rule_files: RULES, evaluation_interval: '30s', tests }));
  const program = join(await ensurePrometheus(() => undefined), 'promtool');
  return await run(program, ['test', 'rules', file]).then(
    ({ stdout }) => stdout,
    (error: unknown) => {
      const { stdout, stderr } = error as { stdout: string; stderr: string };
      return stdout + stderr;
    },
  );
}

const notReady = (state: string, reason: string): string =>
  `convoy_release_not_ready{namespace="shop", release="web", state="${state}", reason="${reason}", pod="a"}`;

const WEB = 'namespace="shop", release="web", pod="a"';
const held = (by: string): string => `convoy_release_held{${WEB}, by="${by}"}`;
const BEHIND = `convoy_revision_wait_seconds{${WEB}}`;
const OPENS = `convoy_release_window_opens_timestamp_seconds{${WEB}, policy="shop/freeze"}`;

const CASES: readonly [string, string, Record<string, string>, Record<string, 0 | 1>][] = [
  [
    'pages when a Release fails for 5 minutes, also with changing reasons',
    'ConvoyReleaseFailed',
    {
      [notReady('Degraded', 'Degraded')]: '_x2 1x2 stale',
      [notReady('Failed', 'WaveFailed')]: '_x5 1x10 stale',
    },
    { '4m': 0, '6m': 0, '8m': 1, '20m': 0 },
  ],
  [
    'is silent about a failure that passes',
    'ConvoyReleaseFailed',
    { [notReady('Failed', 'SourceFailed')]: '1x2 stale' },
    { '2m': 0, '6m': 0 },
  ],
  [
    'warns of a revision that has not reached a stage for a day',
    'ConvoyPromotionStuck',
    { 'convoy_revision_wait_seconds{namespace="shop", release="web", pod="a"}': '86100+60x10 stale' },
    { '2m': 0, '8m': 1, '14m': 0 },
  ],
  [
    'pages for a signal that has failed',
    'ConvoyReleaseFailed',
    { [notReady('Failed', 'SignalFailed')]: '1x10' },
    { '2m': 0, '6m': 1 },
  ],
  [
    'pages for signals without a verdict',
    'ConvoyReleaseFailed',
    { [notReady('Failed', 'SignalsUndecided')]: '1x10' },
    { '2m': 0, '6m': 1 },
  ],
  [
    'is silent about waiting for a window, for a verdict and for signals',
    'ConvoyReleaseStuck',
    {
      [notReady('Waiting', 'WaitingForWindow')]: '1x69 stale',
      [notReady('Waiting', 'WaitingForVerdict')]: '_x70 1x69 stale',
      [notReady('Updating', 'WaitingForSignals')]: '_x140 1x70',
    },
    { '65m': 0, '135m': 0, '205m': 0 },
  ],
  [
    'gives a parent a whole hour after the window of its child has opened',
    'ConvoyReleaseStuck',
    { [notReady('Updating', 'Progressing')]: '1x140', [held('Window')]: '1x70 stale' },
    { '65m': 0, '125m': 0, '135m': 1 },
  ],
  [
    'gives a stage a whole day after a closed window',
    'ConvoyPromotionStuck',
    { [BEHIND]: '200000+60x1500', [held('Window')]: '1x10 stale' },
    { '5m': 0, '24h': 0, '24h20m': 1 },
  ],
  [
    'about a stage is ended by long signals, but not by short ones',
    'ConvoyPromotionStuck',
    { [BEHIND]: '200000+60x200', [held('Signals')]: '1x5 stale _x80 1x100' },
    { '3m': 1, '180m': 0 },
  ],
  [
    'warns of a window with no opening in sight',
    'ConvoyWindowStaysClosed',
    { [OPENS]: '0x20 stale' },
    { '10m': 0, '18m': 1, '23m': 0 },
  ],
  [
    'is silent about a window that is going to open',
    'ConvoyWindowStaysClosed',
    { [OPENS]: '250000x30' },
    { '25m': 0 },
  ],
  [
    'gives a rollout 3 hours after a closed window',
    'ConvoyFleetLong',
    {
      [`convoy_fleet_rollout_started_timestamp_seconds{${FLEET}}`]: '1x400',
      [`convoy_fleet_rollout_held{${FLEET}}`]: '1x200 0x200',
    },
    { '3h10m': 0, '6h10m': 0, '6h30m': 1 },
  ],
  [
    'warns of a rollback',
    'ConvoyReleaseRolledBack',
    { [notReady('RolledBack', 'RolledBack')]: '1x5 stale' },
    { '1m': 1, '8m': 0 },
  ],
  [
    'warns of a Release that waits for an hour, unless it waits for a person',
    'ConvoyReleaseStuck',
    { [notReady('Waiting', 'WaitingForHook')]: '1x70', [notReady('Waiting', 'WaitingForSync')]: '1x70' },
    { '50m': 0, '65m': 1 },
  ],
  [
    'warns of a running version that is not healthy for an hour while the next one waits for a person',
    'ConvoyReleaseStuck',
    { [notReady('Updating', 'WaitingForSync')]: '1x70' },
    { '50m': 0, '65m': 1 },
  ],
  [
    'warns of a Release that is not ready for an hour, also with changing reasons',
    'ConvoyReleaseStuck',
    {
      [notReady('Waiting', 'Retrying')]: '1x30 stale',
      [notReady('Updating', 'Progressing')]: '_x31 1x40 stale',
    },
    { '50m': 0, '65m': 1, '75m': 0 },
  ],
  [
    'is silent about a Release that was ready in between',
    'ConvoyReleaseStuck',
    { [notReady('Updating', 'Progressing')]: '1x40 stale 1x40' },
    { '65m': 0, '80m': 0 },
  ],
  [
    'warns of a set that does not get on, also with changing reasons',
    'ConvoySetFailed',
    {
      'convoy_set_ready{namespace="a", set="b", reason="Rejected"}': '0x8 stale',
      'convoy_set_ready{namespace="a", set="b", reason="Conflict"}': '_x9 0x10 stale',
    },
    { '10m': 0, '18m': 1, '23m': 0 },
  ],
  [
    'warns of a set whose commits no longer ship',
    'ConvoySetFailed',
    { 'convoy_set_ready{namespace="a", set="b", reason="RolloutStopped"}': '0x20' },
    { '10m': 0, '18m': 1 },
  ],
  [
    'warns of a set that cannot be expanded',
    'ConvoySetFailed',
    { 'convoy_set_ready{namespace="a", set="b", reason="ExpansionFailed"}': '0x20' },
    { '10m': 0, '18m': 1 },
  ],
  [
    'pages when no controller leads, or none answers',
    'ConvoyControllerAbsent',
    { 'convoy_leader{pod="a"}': '1x10 stale', 'convoy_leader{pod="b"}': '0x10 1x10 0x10 stale' },
    { '20m': 0, '30m': 1, '2h': 1 },
  ],
  [
    'pages while one shard has no leader',
    'ConvoyControllerAbsent',
    {
      'convoy_shards{pod="a"}': '2x40',
      'convoy_leader{pod="a"}': '1x40',
      'convoy_leader{pod="b"}': '1x10 stale _x10 1x18',
    },
    { '10m': 0, '20m': 1, '30m': 0 },
  ],
  [
    'pages when a rollout is paused for 3 minutes, until it continues',
    'ConvoyFleetPaused',
    { [paused(2)]: '0x5 1x10 0x5' },
    { '5m': 0, '8m': 0, '10m': 1, '15m': 1, '18m': 0 },
  ],
  [
    'is silent about a pause that somebody ends within 3 minutes',
    'ConvoyFleetPaused',
    { [paused(2)]: '0x5 1x1 0x10' },
    { '7m': 0, '10m': 0 },
  ],
  [
    'warns of a rollout that is active for 3 hours, a forgotten pause included',
    'ConvoyFleetLong',
    { [`convoy_fleet_rollout_started_timestamp_seconds{${FLEET}}`]: '0x9 600x200 0x10' },
    { '9m': 0, '3h9m': 0, '3h11m': 1, '3h35m': 0 },
  ],
  [
    'pages when the controller is killed in the middle of a rollout',
    'ConvoyFleetSilent',
    { [ACTIVE]: '1x10 stale', [TICK]: '0+60x10 stale' },
    { '10m': 0, '14m': 0, '17m': 1, '10h': 1 },
  ],
  [
    'is silent if another pod of the controller takes over, and the rollout ends there',
    'ConvoyFleetSilent',
    {
      [ACTIVE]: '1x10 stale',
      [ACTIVE.replace('"a"', '"b"')]: '_x11 1x10 0x10 stale',
      [TICK.replace('"a"', '"b"')]: '_x11 660+60x20 stale',
    },
    { '12m': 0, '20m': 0, '50m': 0 },
  ],
  [
    'is silent if the controller is stopped while no rollout is active',
    'ConvoyFleetSilent',
    { [ACTIVE]: '1x10 0x10 stale' },
    { '30m': 0 },
  ],
  [
    'pages when a tick hangs for 2 minutes while the controller still answers',
    'ConvoyFleetSilent',
    { [ACTIVE]: '1x30', [TICK]: '0+60x10 600x20' },
    { '11m': 0, '12m': 0, '13m': 1 },
  ],
  [
    'is silent about a Fleet whose last rollout has ended, however long ago the last tick is',
    'ConvoyFleetSilent',
    { [ACTIVE]: '0x30', [TICK]: '0x30' },
    { '20m': 0 },
  ],
];

test.for(CASES)('An alert %s', async ([, alert, series, expected]) => {
  const expr = `count(ALERTS{alertname="${alert}", alertstate="firing"}) or vector(0)`;
  const samples = Object.entries(expected).map(([at, firing]) => ({
    eval_time: at,
    expr,
    exp_samples: [{ value: firing }],
  }));
  expect(await promtool(series, { promql_expr_test: samples })).toContain('SUCCESS');
});

test('The page says which Fleet is paused, in which wave, and which command explains it', async () => {
  const expected = {
    exp_labels: { severity: 'page', namespace: 'shop', fleet: 'kura', version: '1.43.0', wave: '2' },
    exp_annotations: {
      summary: 'Fleet kura in shop is paused in wave 2 of 1.43.0',
      description:
        'The rollout continues only when somebody decides. To see why it is paused and what to do: kubectl convoy fleet why kura -n shop',
      dashboard: '/d/convoy-fleet?var-namespace=shop&var-fleet=kura',
    },
  };
  const alert = { eval_time: '10m', alertname: 'ConvoyFleetPaused', exp_alerts: [expected] };
  expect(await promtool({ [paused(2)]: '1x20' }, { alert_rule_test: [alert] })).toContain('SUCCESS');
});

test('Each reason that a Release can have while it is not ready has the page that its alert names', () => {
  const isReady = ['Applied', 'AllHealthy', 'NotAssessed'];
  const pageOf = (reason: string) => resolve(import.meta.dirname, `../../../docs/on-call/${reason}.md`);
  expect(
    Object.keys(READY_MEANINGS).filter((reason) => !isReady.includes(reason) && !existsSync(pageOf(reason))),
  ).toEqual([]);
});

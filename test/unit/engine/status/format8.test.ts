import { Readable } from 'node:stream';
import { expect, test } from 'vitest';
import type { Release } from '../../../../api/release.ts';
import { changedDefaults, migratedStatus } from '../../../../engine/migrate/migrate.ts';
import { prunesAlready } from '../../../../engine/prune/pruning.ts';
import { confirmNewDefaults } from '../../../../plugin/install/newDefaults.ts';

const releaseOf = (spec: object, status: object | undefined, annotations = {}) =>
  ({
    metadata: { name: 'shop', namespace: 'apps', annotations },
    spec: { source: {}, ...spec },
    status,
  }) as Release;
const RAN = { lastAttempted: { renderRef: 'a' }, lastSuccessful: { renderRef: 'a' } };
const STARTING = 'apps/Deployment web in apps (Progressing: 0 of 1 replica ready)';
const NO_ADDRESS = 'Service web in apps (Progressing: waiting for the address of the load balancer)';

test.each([
  [STARTING, undefined],
  ['batch/Job seed in apps (Progressing: running)', undefined],
  [NO_ADDRESS, 'a'],
  [`${STARTING}; ${NO_ADDRESS}`, 'a'],
  ['example.com/Tenant shop (Unknown: its conditions are not known)', 'a'],
  [
    'apps/StatefulSet vault in apps (Progressing: waiting for pods to be deleted manually (OnDelete): 1 pod)',
    'a',
  ],
  ['apps/Deployment web in apps (Unknown: paused: set spec.paused to false to continue the rollout)', 'a'],
])('At the upgrade, a version has hung or not if it waits for %s', (unhealthy, hungRender) => {
  const conditions = [{ type: 'Healthy', message: `1 of 2 objects healthy: ${unhealthy}` }];
  expect(migratedStatus(releaseOf({}, { ...RAN, conditions, format: 8 })).hungRender).toBe(hungRender);
  expect(migratedStatus(releaseOf({}, { ...RAN, conditions, format: 9 })).hungRender).toBeUndefined();
});

const pruning = (orphaned: boolean) => ({ syncPolicy: { prune: { orphaned } } });

test.each([
  ['is new', {}, undefined, true],
  ['was only applied by an earlier Convoy', {}, RAN, false],
  ['was applied since the upgrade', {}, { ...RAN, knownSince: '2027-01-01T00:00:00Z' }, true],
  ['has always pruned', pruning(true), RAN, true],
  ['has turned that off', pruning(false), undefined, false],
])('A Release prunes or not if it %s', (_, spec, status, prunes) => {
  expect(prunesAlready(releaseOf(spec, status))).toBe(prunes);
});

const HEALTH_OFF = { 'convoy.kumodo.io/command': '{"began":1,"generation":1,"health":false}' };

test.each([
  ['no settings', releaseOf({}, { format: 8 }), ['prune', 'wait']],
  ['no settings, and an older format', releaseOf({}, {}), ['prune', 'wait']],
  ['only healthAssessment', releaseOf({ healthAssessment: {} }, { format: 8 }), ['prune']],
  ['pruning turned off', releaseOf(pruning(false), { format: 8 }), ['wait']],
  ['the mark of --health=false', releaseOf(pruning(true), { format: 8 }, HEALTH_OFF), []],
  ['the current format', releaseOf({}, { format: 9 }), []],
  ['no status', releaseOf({}, undefined), []],
])('upgrade and doctor say what changes for a Release with %s', (_, release, changes) => {
  const found = changedDefaults([release]).map(({ what, releases }) => [
    /prune|wait/.exec(what)?.[0],
    releases,
  ]);
  expect(found).toEqual(changes.map((change) => [change, ['shop in apps']]));
});

test.each([
  ['a pipeline', {}, false],
  ['a pipeline with --yes', { yes: true }, true],
  ['a terminal with the answer y', { answer: 'y' }, true],
  ['a terminal without an answer', { answer: '' }, false],
])(
  'In %s, upgrade lists the Releases, and goes on or not',
  async (_, how: { yes?: boolean; answer?: string }, goesOn) => {
    let said = '';
    const stream = { write: (text: string) => (said += text), isTTY: how.answer !== undefined };
    const stdin = Readable.from([`${how.answer ?? ''}\n`]);
    const io = { stdout: stream, stderr: stream, stdin, env: {}, hasKeyboard: () => true };
    const asked = confirmNewDefaults({ io, flags: how } as never, [releaseOf({}, { format: 8 })]);
    expect(await asked.then(() => '', String)).toMatch(goesOn ? /^$/ : /nothing was changed/);
    expect(said).toContain('shop in apps');
  },
);

import { expect, test } from 'vitest';
import { useConvoy } from '../../plugin/plugin.ts';
import { stateOf, useFleet } from './fixture.ts';

const fleet = useFleet();
const { cluster } = fleet.releases;
const convoy = useConvoy(cluster);

async function run(...words: string[]): Promise<{ code: number; stdout: string; stderr: string }> {
  return await convoy(['fleet', ...words, '-n', fleet.releases.namespace]);
}

test('a blocked peer port on one updated member pauses the rollout; the record and `fleet why` together name wave, member and signal', async () => {
  let failures = 0;
  fleet.members.behaviour = (version, member) =>
    version === '1.1.0' && member === 'own' ? { peer_connection_failure_count: (failures += 1) } : {};
  await fleet.edit({ version: '1.1.0' });
  const { status } = await fleet.rollout('1.1.0', 'Paused');
  const member = `${fleet.releases.namespace}/own`;
  expect(status?.pause).toMatchObject({ wave: 0, member, signal: 'peerConnectionFailures', baseline: 0 });
  const why = await run('why', 'kura');
  expect(why.stdout).toContain('waits for a decision: wave 0 is paused');
  expect(why.stdout).toMatch(
    new RegExp(`${member}: peerConnectionFailures \\d+, was 0 before the update; no growth is allowed`),
  );
  expect(why.stdout).toContain(
    `kubectl convoy fleet set-version kura 1.0.0 --expedite -n ${fleet.releases.namespace}`,
  );
  const page = await run('status', 'kura');
  expect(page.stdout).toContain('is paused: wave 0 did not complete within 20s');
  expect(page.stdout).toMatch(/1\.0\.0 → 1\.1\.0 \(kura-2, attempt 1\), on 1 of 5 members/);
  expect(page.stdout).toMatch(/0 own accounts +Paused +1 +1\/1 +1 /);
});

test('`set-version` and `kubectl wait --for=condition=Ready fleet/kura` end before wave 0 has passed', async () => {
  fleet.members.behaviour = (version) => ({ ready: version !== '1.1.0' });
  await fleet.edit({ pace: { waveDeadline: '10m' } });
  const set = await run('set-version', 'kura', '1.1.0', '--reason', 'a new version');
  expect(set).toMatchObject({ code: 0, stderr: '' });
  await cluster.kubectl(
    'wait',
    '-n',
    fleet.releases.namespace,
    '--for=condition=Ready',
    'fleet/kura',
    '--timeout=5s',
  );
  expect((await fleet.rollout('1.1.0', 'Running')).status?.wave).toBe(0);
});

test('an Expedited Fleet updates all at once and records its rollout; `fleet gate` ends with 0, 1 and 124 as specified', async () => {
  await fleet.edit({ version: '1.1.0', mode: 'Expedited' });
  const passed = await run('gate', 'kura', '--version', '1.1.0', '--timeout', '30s');
  expect(passed).toMatchObject({ code: 0 });
  expect((await fleet.rollout('1.1.0', 'Completed')).status?.mode).toBe('Expedited');
  const late = await run('gate', 'kura', '--version', '7.0.0', '--timeout', '1s');
  expect(late.code).toBe(124);
  expect(late.stderr).toContain('no rollout of 7.0.0 is recorded');
  await fleet.edit({ mode: 'Progressive', canary: { soak: '10m' }, version: '1.2.0' });
  await fleet.rollout('1.2.0', 'Running');
  expect(await run('abort', 'kura', '--reason', 'a test')).toMatchObject({ code: 0 });
  expect(await run('gate', 'kura', '--version', '1.2.0')).toMatchObject({ code: 1 });
  expect(await run('gate', 'kura', '--version', '1.1.0')).toMatchObject({ code: 1 });
});

test('`fleet gate` never ends with 0 for a Fleet without members', async () => {
  expect(await run('gate', 'kura', '--version', '1.0.0')).toMatchObject({ code: 0 });
  await fleet.releases.deleteAndWait('own', 'a', 'b', 'c', 'd');
  await fleet.until(({ status }) => status?.members?.total === 0);
  expect(await run('gate', 'kura', '--version', '1.0.0', '--timeout', '1s')).toMatchObject({ code: 124 });
});

test('a decision needs a reason, and one that is refused says why', async () => {
  expect(await run('pause', 'kura')).toMatchObject({ code: 2 });
  const late = await run('resume', 'kura', '--reason', 'a test');
  expect(late.code).toBe(1);
  expect(late.stderr).toContain('kura-1 has ended');
  expect((await run('get')).stdout).toMatch(/^kura +True +1\.0\.0 +Completed +\d +5\/5/m);
  expect(stateOf(await fleet.until(() => true))).toBe('Completed');
});

test('`plan`, `signals`, `rollouts` and `audit` show what comes, what is checked, what was and who decided', async () => {
  const { stdout: plan } = await run('plan', 'kura');
  expect(plan).toMatch(/^0 own accounts +1 +1 +1s +own$/m);
  expect(plan).toMatch(/^2 the rest +3 +3 +1s +b, c, d$/m);
  const { stdout: signals } = await run('signals', 'kura');
  expect(signals).toMatch(/^outboxDepth +standard +at most 100 or 10 % more than before are allowed/m);
  expect(signals.trim().split('\n')).toHaveLength(9);
  expect((await run('set-version', 'kura', '1.1.0', '--reason', 'CHG-7')).code).toBe(0);
  expect((await run('rollouts', 'kura')).stdout).toMatch(/^kura-2 +1\.1\.0 +1\.0\.0 +Running/m);
  expect((await run('audit', 'kura')).stdout).toMatch(/ SetVersion +1\.1\.0 +Done +CHG-7/);
});

import { expect, test } from 'vitest';
import { useFleet } from './fixture.ts';
import { RUNS } from './runs.ts';

const fleet = useFleet({ pace: {} }, [], 'Instance');

test.for(RUNS)('With custom resources as members, %s', async ([, run]) => {
  await run(fleet);
});

test('`failedWhen` pauses the rollout, and the failure that is left over does not stop the fix', async () => {
  fleet.members.behaviour = (version) => (version === '1.0.0' ? {} : { phase: 'Failed' });
  await fleet.edit({ version: '1.1.0' });
  const { status } = await fleet.rollout('1.1.0', 'Paused');
  expect(status?.pause).toMatchObject({
    signal: 'FailedWhen',
    message: expect.stringContaining('own failed: it is Failed') as string,
  });
  await fleet.edit({ version: '1.1.1' });
  await fleet.runs('own', '1.1.1');
  fleet.members.behaviour = () => ({});
  expect((await fleet.rollout('1.1.1', 'Completed')).status?.attempt).toBe(1);
});

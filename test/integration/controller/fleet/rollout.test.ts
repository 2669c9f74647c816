import { expect, test } from 'vitest';
import { useFleet } from './fixture.ts';
import { RUNS } from './runs.ts';
import { expectWithin } from '../../../support/timeLimits.ts';
import { LONG_ONLY, sized } from '../../../support/size.ts';

const fleet = useFleet({ pace: {} });

// All of them also run with custom resources, which takes far less time.
const QUICK = RUNS.filter(([name]) => /^a (version goes out|degraded version)/.test(name));

test.for(sized({ short: QUICK, long: RUNS }))('%s', async ([, run]) => {
  await run(fleet);
});

test(
  'a report that shows a hard signal pauses the rollout, without waiting for the soak',
  LONG_ONLY,
  async () => {
    await fleet.edit({ version: '1.1.0', canary: { soak: '10m' } });
    const isUpdated = ({ status }: { status?: { report?: { version?: string } } }) =>
      status?.report?.version === '1.1.0';
    await fleet.releases.until(isUpdated, 'own');
    await fleet.rollout('1.1.0', 'Running');
    let reportedMs = 0;
    fleet.members.behaviour = (version) => {
      if (version !== '1.1.0') return {};
      reportedMs ||= performance.now();
      return { memory_pressure_state: 2 };
    };
    const { status } = await fleet.rollout('1.1.0', 'Paused');
    const tookMs = performance.now() - reportedMs;
    expect(status?.pause).toMatchObject({
      signal: 'memoryPressure',
      member: `${fleet.releases.namespace}/own`,
    });
    expectWithin('from the report to Paused (ms)', tookMs, 2_000);
  },
);

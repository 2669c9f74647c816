import { expect, test } from 'vitest';
import { useAuditedCluster } from '../controlplane/fixture.ts';
import { killedReleases } from '../faults/killedReleases.ts';
import { repeats, SEED } from '../support/size.ts';

const KILLS = repeats({ short: 4, long: 12 });
/** With the restart and the comparison, on a slow machine. */
const KILL_MS = 30_000;

const cluster = useAuditedCluster();

test(
  `A controller that is killed while it applies, prunes and deletes reaches the same state as one that is not (CONVOY_TEST_SEED=${SEED})`,
  async () => {
    const plan = { kills: KILLS, seed: SEED };
    const { problems, kills, undisturbed } = await killedReleases(cluster, plan, () => undefined);
    expect(problems).toEqual([]);
    expect(kills).toBeGreaterThanOrEqual(KILLS);
    expect(Object.keys(undisturbed.apply.state).length).toBeGreaterThan(40);
  },
  (KILLS + 10) * KILL_MS,
);

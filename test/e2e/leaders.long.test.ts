import { expect, test } from 'vitest';
import { useAuditedCluster } from '../controlplane/fixture.ts';
import { drawFaults, leaderKills } from '../faults/leaderKills.ts';
import { repeats, SEED } from '../support/size.ts';

const PLANS = [
  { fault: 'freeze', after: 90, isLetGoEarly: false } as const,
  { fault: 'kill', after: 70, isLetGoEarly: false } as const,
  ...(await drawFaults(repeats({ short: 0, long: 2 }), SEED)),
];

const cluster = useAuditedCluster();

test(`When the leader is frozen or killed, the other controller takes over, and only one acts at a time (CONVOY_TEST_SEED=${SEED})`, async () => {
  const { terms, usurped, repeated } = await leaderKills(cluster, PLANS, () => undefined);
  expect({ usurped, repeated }).toEqual({ usurped: [], repeated: [] });
  expect(terms).toHaveLength(PLANS.length + 1);
  for (const [index, { by }] of terms.entries()) expect(by).not.toBe(terms[index - 1]?.by);
  expect(terms.filter(({ wrote }) => wrote === undefined)).toEqual([]);
});

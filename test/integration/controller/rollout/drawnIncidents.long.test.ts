// Drawn steps of an incident. Only the test knows which versions are good, and it reads the objects, not the status.
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { repeats, SEED } from '../../../support/size.ts';
import { sampleUnbiased } from '../../../support/unbiased.ts';
import { reconciles } from '../drift/reconcileRequests.ts';
import { condition, useReleases } from '../fixture.ts';
import { Incident, STEPS, whole } from './incident.ts';

const releases = useReleases();

type Step = keyof typeof STEPS;

const INCIDENTS = await sampleUnbiased(
  fc.tuple(
    fc.constantFrom<Step>('bad', 'badGated'),
    fc.array(fc.constantFrom(...(Object.keys(STEPS) as Step[])), { minLength: 2, maxLength: 7 }),
  ),
  { seed: SEED, numRuns: repeats({ short: 1, long: 15 }) },
);

test.each(INCIDENTS)('After %s and %j, a good version runs at the deadline', async (first, steps) => {
  const incident = new Incident(releases);
  await releases.create({
    source: { inline: incident.version() },
    healthAssessment: { deadline: '10m' },
    failurePolicy: { rollback: 'OnReleaseFailure' },
    syncPolicy: { prune: { orphaned: true } },
  });
  await releases.ready('Applied');
  for (const step of [first, ...steps]) {
    await STEPS[step](incident);
    await incident.observed();
  }

  await incident.deadline('1ms');

  let count = 0;
  await vi.waitFor(
    async () => {
      const [before, state, release] = [count, await incident.onCluster(), await releases.get()];
      count = await reconciles(releases);
      const facts = JSON.stringify({ state, status: release.status });
      // A switch to manual mode can stop the apply of a fix, which then needs a request.
      const isWaiting =
        incident.isManual &&
        condition(release, 'Healthy')?.status !== 'True' &&
        release.status?.stranded === undefined;
      expect(incident.bad.has(state.web) && !isWaiting, facts).toBe(false);
      // ConfigMaps are pruned after the pods are ready, which may be left to the next apply.
      if (!incident.isManual)
        expect(state, facts).toEqual({
          ...whole(state.web),
          only: expect.arrayContaining([state.web]) as unknown,
        });
      expect(condition(release, 'Ready')?.reason, facts).not.toBe('UnexpectedError');
      expect(count, `reconciles at rest: ${facts}`).toBe(before);
    },
    { interval: 500, timeout: 60_000 },
  );
  await incident.end();
});

// Drawn steps of an incident. Only the test knows which versions are good, and it reads the objects, not the status.
import fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { repeats, SEED } from '../../../support/size.ts';
import { configMapIn, deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { reconciles } from '../drift/reconcileRequests.ts';
import { condition, documents, useReleases } from '../fixture.ts';
import { hookYaml } from '../hookObjects.ts';

const releases = useReleases();

class Incident {
  readonly sources: string[] = [];
  readonly bad = new Set<number>();
  isManual = false;
  requests = 0;

  version({ isBad = false, isGated = false, more = [] as string[] } = {}) {
    const number = this.sources.length + 1;
    if (isBad) this.bad.add(number);
    const objects = sourceOf(
      deploymentIn({ wave: 0 }, 'web', { delay: `${number}ms`, ...(isBad && { fail: 'unready' }) }),
      configMapIn({ wave: 0 }, `only-${number}`),
      {
        ...configMapIn(isGated ? { wave: 1, strategy: 'waitForHealthy' } : { wave: 0 }, 'front'),
        data: { version: String(number) },
      },
    );
    const text = documents(objects, ...more);
    this.sources.push(text);
    return text;
  }
}

const observed = () =>
  releases.until(({ metadata, status }) => status?.observedGeneration === metadata.generation);
const deadline = (time: string) => releases.patch({ spec: { healthAssessment: { deadline: time } } });
const TYPO = sourceOf({ ...configMapIn({ wave: 0 }, 'typo'), typo: true });

const STEPS = {
  good: (one) => releases.inline(one.version()),
  goodGated: (one) => releases.inline(one.version({ isGated: true })),
  bad: (one) => releases.inline(one.version({ isBad: true })),
  badGated: (one) => releases.inline(one.version({ isBad: true, isGated: true })),
  rejected: (one) => releases.inline(one.version({ more: [TYPO] })),
  failingHook: (one) =>
    releases.inline(one.version({ more: [hookYaml('migrate', 'preSync', { fail: 'exit' })] })),
  noRender: () => releases.inline('kind: ['),
  latest: (one) => releases.inline(one.sources.at(-1) ?? ''),
  revert: (one) => releases.inline(one.sources.at(-2) ?? ''),
  mode: (one) => {
    one.isManual = !one.isManual;
    return releases.patch({ spec: { syncPolicy: { mode: one.isManual ? 'Manual' : 'Automatic' } } });
  },
  dependency: () => releases.patch({ spec: { syncPolicy: { dependsOn: [{ name: 'missing' }] } } }),
  sync: (one) => releases.requestSync(`request-${++one.requests}`),
  kill: () => releases.restartController(),
  deadline: async () => {
    await deadline('1ms');
    await observed();
    await deadline('10m');
  },
} satisfies Record<string, (one: Incident) => Promise<unknown>>;
type Step = keyof typeof STEPS;

async function onCluster() {
  const live = await releases.find('deployments/web', '/apis/apps/v1');
  const maps = JSON.stringify(await releases.find('configmaps'));
  return {
    web: Number(/test-delay":"(\d+)ms/.exec(JSON.stringify(live?.['spec']))?.[1]),
    front: Number(/"version":"(\d+)"/.exec(maps)?.[1]),
    only: [...maps.matchAll(/"name":"only-(\d+)"/g)].map(([, number]) => Number(number)),
  };
}

const whole = (number: number) => ({ web: number, front: number, only: [number] });

const INCIDENTS = fc.sample(
  fc.tuple(
    fc.constantFrom<Step>('bad', 'badGated'),
    fc.array(fc.constantFrom(...(Object.keys(STEPS) as Step[])), { minLength: 2, maxLength: 7 }),
  ),
  { seed: SEED, numRuns: repeats({ short: 1, long: 15 }), unbiased: true },
);

test.each(INCIDENTS)('After %s and %j, a good version runs at the deadline', async (first, steps) => {
  const incident = new Incident();
  await releases.create({
    source: { inline: incident.version() },
    healthAssessment: { deadline: '10m' },
    failurePolicy: { rollback: 'OnReleaseFailure', stranded: 'RollBack' },
    syncPolicy: { prune: { orphaned: true } },
  });
  await releases.ready('Applied');
  for (const step of [first, ...steps]) {
    await STEPS[step](incident);
    await observed();
  }

  await deadline('1ms');

  let count = 0;
  await vi.waitFor(
    async () => {
      const [before, state, release] = [count, await onCluster(), await releases.get()];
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
  await releases.patch({
    spec: {
      source: { inline: incident.version() },
      healthAssessment: { deadline: '10m' },
      syncPolicy: { mode: null, dependsOn: null },
    },
  });
  await releases.ready('Applied');
  await expect.poll(onCluster).toEqual(whole(incident.sources.length));
});

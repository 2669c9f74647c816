// After each drawn step of an incident, what Convoy says is compared with the objects on the cluster.
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import type { ReleaseInventorySpec } from '../../../../api/inventory.ts';
import type { KubeObject } from '../../../../api/object.ts';
import type { Release } from '../../../../api/release.ts';
import { entriesOf } from '../../../../apply/stored/inventoryShards.ts';
import { whyReport } from '../../../../client/why/whyReport.ts';
import { valueAt } from '../../../../engine/objects/pointer.ts';
import { clusterWaveStatusOf } from '../../../../engine/waves/clusterWave.ts';
import { releasePage } from '../../../../plugin/release/statusPage.ts';
import { repeats, SEED } from '../../../support/size.ts';
import { sampleUnbiased } from '../../../support/unbiased.ts';
import { reconciles } from '../drift/reconcileRequests.ts';
import { condition, useReleases } from '../fixture.ts';
import { hookYaml } from '../hookObjects.ts';
import { Incident, STEPS, whole } from './incident.ts';

// The Release `lower` is broken on purpose, and never says whether it wants an object.
const releases = useReleases(['--prune-wait=1s']);

const patch = (spec: object) => releases.patch({ spec });
const kubectl = (...args: string[]) => releases.cluster.kubectl(...args, '-n', releases.namespace);

async function markPods(fate: string | null) {
  const { items } = (await releases.find('pods?labelSelector=app')) as unknown as { items: KubeObject[] };
  const metadata = { annotations: { 'convoy.kumodo.io/test-fail': fate } };
  for (const pod of items) {
    const path = `/api/v1/namespaces/${releases.namespace}/pods/${pod.metadata.name}`;
    expect([200, 404]).toContain((await releases.cluster.api.request('PATCH', path, { metadata })).status);
  }
}

const ALL_STEPS = {
  ...STEPS,
  failingCheck: (one) =>
    releases.inline(one.version({ more: [hookYaml('check', 'postSync', { fail: 'exit' })] })),
  slowHook: (one) => releases.inline(one.version({ more: [hookYaml('slow', 'preSync', { delay: '1h' })] })),
  pin: () => patch({ pin: { history: 1 } }),
  lostPin: () => patch({ pin: { history: 99 } }),
  unpin: () => patch({ pin: null }),
  free: () => patch({ syncPolicy: { dependsOn: null, waveStrategy: null } }),
  clusterWave: () => patch({ syncPolicy: { waveStrategy: { wave: 1, strategy: 'waitForHealthy' } } }),
  suspension: async () => {
    await releases.suspend();
    await patch({ suspend: null });
  },
  force: (one) => releases.requestSync(`request-${++one.requests}`, { force: true }),
  podsFail: () => markPods('unready'),
  podsRecover: () => markPods(null),
  deletion: () => kubectl('delete', 'deployment', 'web', '--ignore-not-found', '--wait=false'),
} satisfies Record<string, (one: Incident) => Promise<unknown>>;
type Step = keyof typeof ALL_STEPS;

async function isUp() {
  const live = await releases.find('deployments/web', '/apis/apps/v1');
  return ['replicas', 'updatedReplicas', 'availableReplicas'].every(
    (field) => valueAt(live, `/status/${field}`) === 1,
  );
}

/** The statements that are false. */
async function lies(incident: Incident, release: Release) {
  const [state, up] = [await incident.onCluster(), await isUp()];
  const inventory = entriesOf((await releases.inventory()).map(({ spec }) => spec as ReleaseInventorySpec));
  const now = new Date();
  const page = releasePage(release, { inventory, now, wide: false, width: 200, paint: (text) => text });
  const { objects, waves } = whyReport(release, inventory, now);
  const named = objects.some(({ key }) => key.name === 'web');
  const wanted = release.spec.pin?.history ?? incident.sources.indexOf(release.spec.source.inline ?? '') + 1;
  const [ready, healthy] = [condition(release, 'Ready'), condition(release, 'Healthy')];
  const source = incident.sources[state.web - 1] ?? '';
  const said = {
    'Ready, but not all of the wanted version runs':
      ready?.status === 'True' && (!up || JSON.stringify(state) !== JSON.stringify(whole(wanted))),
    'Healthy, but the Deployment is not': healthy?.status === 'True' && !up,
    'Healthy blames a Deployment that is well': up && healthy?.message?.includes('Deployment') === true,
    'not Healthy, although all of one version is well':
      up && state.web === state.front && !source.includes('typo') && healthy?.status === 'False',
    '`why` does not name the Deployment': !up && !named,
    '`why` blames a Deployment that is well': up && named,
    '`status` does not list the Deployment': !up && !page.some((line) => /^\w+ +0 .*Deployment/.test(line)),
    'its wave is shown as done': !up && waves[0]?.progress.phase === 'done',
    'the inventory lacks an object': state.only.some(
      (n) => !inventory.some(({ name }) => name === `only-${n}`),
    ),
    'a version has skipped its preSync hook': source.includes('preSync'),
    'Ready although a postSync hook fails': ready?.reason === 'Applied' && source.includes('postSync'),
    'RolledBack, but the wanted version runs': ready?.reason === 'RolledBack' && state.web === wanted,
    'Healthy for a generation that is not applied':
      clusterWaveStatusOf(release)?.isHealthy === true &&
      state.web !== wanted &&
      !incident.isManual &&
      ready?.reason !== 'RolledBack',
    'a pin is not applied, although no hook runs':
      release.spec.pin?.history === 1 && state.web !== 1 && ready?.reason !== 'WaitingForHook',
    'the controller has failed': ready?.reason === 'UnexpectedError',
  };
  return Object.entries(said).flatMap(([lie, is]) => (is ? lie : []));
}

const POLICIES = {
  none: undefined,
  never: { rollback: 'Never' },
  deadline: { rollback: 'OnReleaseFailure' },
  all: { rollback: 'OnWaveFailure', stranded: 'RollBack', postSync: 'FailRollout' },
} as const;

const COMMON = fc.constantFrom<Step>(
  'good',
  'bad',
  'badGated',
  'revert',
  'deadline',
  'kill',
  'podsFail',
  'podsRecover',
  'mode',
  'sync',
);

const INCIDENTS = await sampleUnbiased(
  fc.tuple(
    fc.constantFrom(...(Object.keys(POLICIES) as (keyof typeof POLICIES)[])),
    fc.array(fc.oneof(fc.constantFrom(...(Object.keys(ALL_STEPS) as Step[])), COMMON), {
      minLength: 6,
      maxLength: 10,
    }),
  ),
  { seed: SEED, numRuns: repeats({ short: 1, long: 15 }) },
);

test.each(INCIDENTS)('With the policy %s, the reports are true after each of %j', async (policy, steps) => {
  const incident = new Incident(releases);
  const failurePolicy = POLICIES[policy];
  await releases.create({ source: { inline: 'kind: [' } }, { name: 'lower' });
  await releases.create({
    source: { inline: incident.version() },
    healthAssessment: { deadline: '10m' },
    syncPolicy: { prune: { orphaned: true } },
    ...(failurePolicy && { failurePolicy }),
  });
  await releases.ready('Applied');

  for (const [index, step] of steps.entries()) {
    await ALL_STEPS[step](incident);
    await incident.observed();
    let count = -1;
    await vi.waitFor(
      async () => {
        const [before, release] = [count, await releases.get()];
        const found = await lies(incident, release);
        count = await reconciles(releases);
        const facts = `after ${policy} ${steps.slice(0, index + 1).join()} (${condition(release, 'Ready')?.reason ?? ''}): ${found.join('; ')}\n${JSON.stringify(release.status)}`;
        expect(found, facts).toEqual([]);
        expect(count, `reconciles at rest ${facts}`).toBe(before);
      },
      { interval: 300, timeout: 60_000 },
    );
  }

  // The next version would wait for a slow hook.
  await releases.inline('kind: [');
  await incident.observed();
  await kubectl('delete', 'jobs', '--all');
  await incident.end();
});

import { expect, test } from 'vitest';
import type { Release } from '../../../../api/release.ts';
import { LONG_ONLY } from '../../../support/size.ts';
import { configMapIn, deploymentIn, type Fate, sourceOf } from '../../../support/wavedObjects.ts';
import { condition, rolloutIs, useReleases } from '../fixture.ts';

const releases = useReleases();

const FAIL = 'convoy.kumodo.io/test-fail';
const pods = (): string => `/api/v1/namespaces/${releases.namespace}/pods`;

/** Each delay makes another template. */
function web(version: number, fate: Fate = {}, replicas = 1): string {
  return sourceOf(deploymentIn({ wave: 0 }, 'web', { delay: `${version}ms`, ...fate }, replicas));
}

async function succeeds(inline: string, isFirst = false): Promise<string> {
  if (isFirst)
    await releases.create({
      source: { inline },
      healthAssessment: { deadline: '10m' },
      failurePolicy: { rollback: 'OnReleaseFailure' },
      syncPolicy: { prune: { orphaned: true } },
    });
  else await releases.inline(inline);
  const { status } = await releases.until(rolloutIs('Succeeded'));
  expect(status?.probation?.renderRef).toBe(status?.lastHealthy?.renderRef);
  return status?.lastHealthy?.renderRef ?? '';
}

async function passDeadline(): Promise<void> {
  await releases.patch({ spec: { healthAssessment: { deadline: '1ms' } } });
}

async function podOf(version: number): Promise<string> {
  const { metadata } = await releases.cluster.api.waitFor(pods(), (pod) =>
    JSON.stringify(pod.metadata).includes(`test-delay":"${version}ms`),
  );
  return metadata.name;
}

async function fail(version: number, how: string, until: string): Promise<void> {
  const { api } = releases.cluster;
  const name = await podOf(version);
  await api.must('PATCH', `${pods()}/${name}`, { metadata: { annotations: { [FAIL]: how } } });
  await api.waitForNamed(pods(), name, ({ status }) => JSON.stringify(status).includes(until));
}

/** The pod stays ready, as between two crashes. */
async function restart(version: number, { runsMs }: { runsMs: number }): Promise<void> {
  const at = new Date(Date.now() - runsMs).toISOString().replace(/\.\d+/, '');
  const container = {
    ...{ name: 'main', image: 'main', imageID: '', ready: true, restartCount: 3 },
    state: { running: { startedAt: at } },
    lastState: { terminated: { exitCode: 1, reason: 'Error', startedAt: at, finishedAt: at } },
  };
  const status = { containerStatuses: [container] };
  await releases.cluster.api.must('PATCH', `${pods()}/${await podOf(version)}/status`, { status });
}

const isFinal = ({ status }: Release): boolean => status?.probation === undefined;
/** So that a slow machine does not let the container recover. */
const JUST_STARTED = { runsMs: -600_000 };

test('A version that crashes after it was healthy is rolled back at its deadline, even if it is ready then', async () => {
  const good = await succeeds(web(1), true);
  await succeeds(web(2));
  await restart(2, JUST_STARTED);
  await passDeadline();
  const back = await releases.ready('RolledBack');
  expect(back.status?.lastHealthy?.renderRef).toBe(good);
  expect(back.status?.lastSuccessful?.renderRef).toBe(good);
  expect(back.status?.rollout?.message).toContain(
    'its pods keep crashing: 1 pod: restarting, exit code 1, 3 restarts',
  );
  expect(back.status?.unfinished).toMatchObject([{ outcome: 'RolledBack' }]);
});

test('With stableFor, a wave waits until the one before it has stayed healthy', async () => {
  const gated = configMapIn({ wave: 1, strategy: 'waitForHealthy' }, 'behind');
  await releases.create({
    source: { inline: `${web(1)}---\n${sourceOf(gated)}` },
    healthAssessment: { stableFor: '1h' },
  });
  await releases.until((release) => JSON.stringify(release).includes('healthy, but not for 1h0m0s yet'));
  expect(await releases.find('configmaps/behind')).toBeUndefined();
  await releases.patch({ spec: { healthAssessment: { stableFor: '500ms' } } });
  await releases.ready('Applied');
  expect(await releases.find('configmaps/behind')).toBeDefined();
});

test(
  'A crashing version that is replaced before its deadline is not what the next rollback returns to',
  LONG_ONLY,
  async () => {
    const good = await succeeds(web(1), true);
    await succeeds(web(2));
    await fail(2, 'oom', 'CrashLoopBackOff');
    await releases.patch({
      spec: { source: { inline: web(3, { fail: 'image-pull' }) }, healthAssessment: { deadline: '10m' } },
    });
    await releases.event('Warning', 'PodsCrashing', 'no rollback returns to it');
    await passDeadline();
    const back = await releases.ready('RolledBack');
    expect(back.status?.lastSuccessful?.renderRef).toBe(good);
  },
);

test(
  'A first version that keeps crashing is not ready between its crashes, until it has recovered',
  LONG_ONLY,
  async () => {
    await succeeds(web(1), true);
    await restart(1, JUST_STARTED);
    await passDeadline();
    const failed = await releases.until(rolloutIs('Failed'));
    expect(failed.status?.lastHealthy).toBeUndefined();
    expect(condition(failed, 'Ready')).toMatchObject({ status: 'False', reason: 'Degraded' });
    await releases.restartController();
    expect(condition(await releases.sync(), 'Ready')?.status).toBe('False');
    await restart(1, { runsMs: 60_000 });
    await releases.until((release) => rolloutIs('Succeeded')(release) && isFinal(release));
  },
);

test.for<[string, () => Promise<unknown>]>([
  ['a pod that has recovered', () => restart(2, { runsMs: 60_000 })],
  ['a pod that is not ready, as on a node that fails', () => fail(2, 'unready', 'ContainersNotReady')],
  [
    'crashes of pods that it has not brought',
    async () => {
      await podOf(2);
      await succeeds(web(2, {}, 2));
      await restart(2, JUST_STARTED);
    },
  ],
])('A version stays healthy with %s', LONG_ONLY, async ([, happen]) => {
  await succeeds(web(1), true);
  await succeeds(web(2));
  await happen();
  await passDeadline();
  const { status } = await releases.until((release) => rolloutIs('Succeeded')(release) && isFinal(release));
  expect(status?.lastHealthy?.renderRef).toBe(status?.rollout?.renderRef);
});

test('After the deadline, Succeeded is final', LONG_ONLY, async () => {
  await succeeds(web(1), true);
  const second = await succeeds(web(2));
  await passDeadline();
  await releases.until(isFinal);
  await fail(2, 'crash', 'CrashLoopBackOff');
  const { status } = await releases.sync();
  expect(status).toMatchObject({ rollout: { state: 'Succeeded' }, lastHealthy: { renderRef: second } });
});

test('A version whose pods keep crashing does not become healthy when the next one is rejected', async () => {
  await succeeds(web(1), true);
  await restart(1, JUST_STARTED);
  await passDeadline();
  await releases.until((release) => condition(release, 'Healthy')?.status === 'False');
  await releases.inline('no: {yaml');
  expect(condition(await releases.ready('RenderFailed'), 'Healthy')?.status).toBe('False');
});

test.each(['Keep', 'RollBack'])(
  'With stranded: %s, Healthy is not True for crashing pods behind a rejected version',
  LONG_ONLY,
  async (stranded) => {
    await succeeds(web(1), true);
    await succeeds(web(2));
    await restart(2, JUST_STARTED);
    const inline = sourceOf({ ...configMapIn({ wave: 0 }, 'typo'), typo: true });
    await releases.patch({ spec: { source: { inline }, failurePolicy: { stranded } } });
    expect(condition(await releases.ready('DryRunFailed'), 'Healthy')).toMatchObject({
      status: 'Unknown',
      message: expect.stringContaining('kept crashing') as unknown,
    });
  },
);

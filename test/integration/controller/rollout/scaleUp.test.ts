import { expect, test } from 'vitest';
import { readyMessage } from '../../../support/releases.ts';
import { configMapIn, deploymentIn, type Fate, sourceOf } from '../../../support/wavedObjects.ts';
import { condition, useReleases } from '../fixture.ts';
import { LONG_ONLY } from '../../../support/size.ts';

const releases = useReleases();

const LIMIT = '5s';

const AUTOSCALERS = (): string =>
  `/apis/autoscaling/v2/namespaces/${releases.namespace}/horizontalpodautoscalers`;

/** Scales with an autoscaler of another user, to this number of pods independent of their load. */
async function scaleTo(replicas: number): Promise<void> {
  const { status } = await releases.cluster.api.request('GET', `${AUTOSCALERS()}/web`);
  if (status === 404) {
    await releases.cluster.api.must('POST', AUTOSCALERS(), {
      metadata: { name: 'web' },
      spec: {
        minReplicas: replicas,
        maxReplicas: 10,
        scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' },
      },
    });
  } else {
    await releases.cluster.api.must('PATCH', `${AUTOSCALERS()}/web`, { spec: { minReplicas: replicas } });
  }
  await deployed(({ spec }) => spec.replicas === replicas);
}

interface Deployment {
  spec: { replicas?: number };
  status?: { readyReplicas?: number };
}

async function deployed(predicate: (deployment: Deployment) => boolean): Promise<void> {
  const path = `/apis/apps/v1/namespaces/${releases.namespace}/deployments`;
  await releases.cluster.api.waitForNamed(path, 'web', (object) =>
    predicate(object as unknown as Deployment),
  );
}

/** A Deployment without replicas, followed by another wave. */
function source(fate: Fate, gate = {}): string {
  const { spec, ...rest } = deploymentIn({ wave: 0 }, 'web', fate) as { spec: Record<string, unknown> };
  delete spec['replicas'];
  return sourceOf({ ...rest, spec }, configMapIn({ wave: 1, ...gate }, 'behind'));
}

test('Scaling up during a rollout does not restart its deadline', async () => {
  await releases.create({
    source: { inline: source({ fail: 'unready' }) },
    healthAssessment: { deadline: LIMIT },
    failurePolicy: { rollback: 'Never' },
  });
  const begun = await releases.until(({ status }) => status?.waves?.length === 2);
  await scaleTo(2);
  await scaleTo(4);
  const failed = await releases.until(({ status }) => status?.rollout?.state === 'Failed');
  expect(failed.status?.rollout?.startedAt).toBe(begun.status?.rollout?.startedAt);
});

test('Scaling up while a wave waits for health does not restart its timeout', LONG_ONLY, async () => {
  const gate = { strategy: 'waitForHealthyWithTimeout', timeout: LIMIT };
  await releases.create({ source: { inline: source({ fail: 'unready' }, gate) }, healthAssessment: {} });
  const held = await releases.ready('WaitingForWaveHealth');
  const [wave] = held.status?.waves ?? [];
  await scaleTo(2);
  await scaleTo(4);
  const failed = await releases.until((release) => condition(release, 'Applied')?.reason === 'WaveFailed');
  expect(readyMessage(failed)).toContain('Deployment web');
  expect(failed.status?.waves?.[0]?.startedAt).toBe(wave?.startedAt);
});

test('Scaling up after a rollout does not start a new one, and does not fail', async () => {
  await releases.create({
    source: { inline: source({ fail: 'unready' }) },
    healthAssessment: { deadline: '2s' },
    failurePolicy: { rollback: 'OnReleaseFailure' },
  });
  await releases.healPod();
  const done = await releases.until(({ status }) => status?.rollout?.state === 'Succeeded');
  await scaleTo(3);
  await releases.until((release) => condition(release, 'Healthy')?.status === 'False');
  await releases.healPod();
  await releases.healPod();
  const scaled = await releases.until((release) => condition(release, 'Healthy')?.status === 'True');
  expect(scaled.status?.rollout).toEqual(done.status?.rollout);
  expect(scaled.status?.history).toEqual(done.status?.history);
  await deployed(({ spec, status }) => spec.replicas === 3 && status?.readyReplicas === 3);
});

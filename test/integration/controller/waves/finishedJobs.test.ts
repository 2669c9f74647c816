import { expect, test } from 'vitest';
import type { Release } from '../../../../api/release.ts';
import { JudgingWebhook } from '../../../support/admissionWebhook.ts';
import { configMapYaml } from '../../../support/releases.ts';
import { condition, documents, useAuditedReleases } from '../fixture.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { LONG_ONLY } from '../../../support/size.ts';

const { releases, audit } = useAuditedReleases();
const convoy = useConvoy(releases.cluster);
const JOBS = '/apis/batch/v1';

interface Job {
  image?: string;
  delay?: string;
  fail?: string;
}

/** A Job that is deleted as soon as it has finished, like the two Jobs of ingress-nginx. */
function jobYaml({ image = 'one', delay = '0s', fail }: Job = {}): string {
  const annotations = {
    'convoy.kumodo.io/test-delay': delay,
    ...(fail === undefined ? {} : { 'convoy.kumodo.io/test-fail': fail }),
  };
  const job = {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name: 'migrate' },
    spec: {
      ttlSecondsAfterFinished: 0,
      backoffLimit: 0,
      template: {
        metadata: { annotations },
        spec: { restartPolicy: 'Never', containers: [{ name: 'main', image }] },
      },
    },
  };
  return `${JSON.stringify(job)}\n`;
}

async function create(...texts: string[]): Promise<void> {
  await releases.create({ source: { inline: documents(...texts) }, healthAssessment: {} });
}

/** Waits until the Healthy condition has this reason for the current source. */
async function healthIs(reason: string): Promise<Release> {
  return await releases.until((release) => {
    const healthy = condition(release, 'Healthy');
    const { observedGeneration, attempt } = release.status ?? {};
    const isNow = observedGeneration === release.metadata.generation && attempt === undefined;
    return isNow && healthy?.reason === reason && condition(release, 'Applied')?.status === 'True';
  });
}

/** How often Kubernetes has created a pod for the Job. */
async function runs(): Promise<number> {
  const created = (await audit.events()).filter(
    ({ stage, verb, objectRef, responseStatus }) =>
      stage === 'ResponseComplete' &&
      verb === 'create' &&
      objectRef?.resource === 'pods' &&
      objectRef.subresource === undefined &&
      objectRef.namespace === releases.namespace &&
      responseStatus?.code === 201,
  );
  return created.length;
}

test('A Job that Kubernetes deletes after it finished runs once, and the Release is healthy', async () => {
  await create(jobYaml(), configMapYaml('web'));
  const done = await healthIs('AllHealthy');
  expect(done.status?.jobs).toMatchObject([{ name: 'migrate', result: 'Complete' }]);
  await releases.untilGone('jobs', 'migrate');
  await releases.sync('one');
  await releases.restartController();
  await releases.sync('two');
  await healthIs('AllHealthy');
  expect(await releases.find('jobs/migrate', JOBS)).toBeUndefined();
  expect(await runs()).toBe(1);
});

test('A Job runs again if a render changes it, but not if an earlier render is restored', async () => {
  await create(jobYaml(), configMapYaml('web'));
  await healthIs('AllHealthy');
  await releases.inline(documents(jobYaml(), configMapYaml('other')));
  await healthIs('AllHealthy');
  expect(await runs()).toBe(1);
  await releases.inline(documents(jobYaml({ image: 'two' }), configMapYaml('other')));
  await healthIs('AllHealthy');
  expect(await runs()).toBe(2);
  await releases.inline(configMapYaml('other'));
  await healthIs('AllHealthy');

  await releases.patch({ spec: { pin: { history: 1 } } });
  await healthIs('AllHealthy');
  expect(await runs()).toBe(2);
});

test('A rollback does not run Jobs again that were complete in the previous render', async () => {
  await releases.create({
    source: { inline: documents(jobYaml(), configMapYaml('web')) },
    healthAssessment: { deadline: '5s' },
    failurePolicy: { rollback: 'OnReleaseFailure' },
  });
  await releases.until(({ status }) => status?.rollout?.state === 'Succeeded');
  await releases.inline(documents(jobYaml({ image: 'two', fail: 'exit' }), configMapYaml('web')));
  const back = await releases.until(({ status }) => status?.rollout?.state === 'RolledBack');
  expect(condition(back, 'Healthy')).toMatchObject({ status: 'True', reason: 'AllHealthy' });
  expect(await runs()).toBe(2);
});

test.for([
  ['has failed', { fail: 'exit' }, true],
  ['still runs', { delay: '1h' }, false],
] as const)(
  'A rollback does not repeat a Job in the place of one that %s',
  LONG_ONLY,
  async ([, fate, stays]) => {
    const lasting = (job: Job) =>
      jobYaml(job)
        .replace('"ttlSecondsAfterFinished":0,', '')
        .replace('"migrate"', '"migrate","annotations":{"convoy.kumodo.io/update-policy":"Recreate"}');
    await releases.create({
      source: { inline: lasting({}) },
      healthAssessment: { deadline: '5m' },
      failurePolicy: { rollback: 'OnReleaseFailure' },
    });
    await releases.until(({ status }) => status?.rollout?.state === 'Succeeded');
    await releases.inline(lasting({ image: 'two', ...fate }));
    await expect.poll(runs).toBe(2);
    await healthIs(stays ? 'Degraded' : 'Progressing');
    await releases.patch({ spec: { healthAssessment: { deadline: '1s' } } });
    await releases.ready('RolledBack');
    await releases.restartController();
    const diff = await convoy(['release', 'diff', 'app', '--to', '1', '-n', releases.namespace]);
    expect(diff).toMatchObject({ code: 0 });
    await releases.patch({ spec: { pin: { history: 1 } } });
    await releases.ready('Pinned');
    if (stays) expect(await releases.find('jobs/migrate', JOBS)).toBeDefined();
    else await releases.untilGone('jobs', 'migrate');
    expect(await runs()).toBe(2);
  },
);

test(
  'A pin is not ready while the running Job of the later version cannot be deleted',
  LONG_ONLY,
  async () => {
    const { api } = releases.cluster;
    const recreated = (job: Job) =>
      jobYaml(job).replace(
        '"migrate"',
        '"migrate","annotations":{"convoy.kumodo.io/update-policy":"Recreate"}',
      );
    await create(recreated({}));
    await healthIs('AllHealthy');
    await releases.untilGone('jobs', 'migrate');
    await releases.inline(recreated({ image: 'two', delay: '1h' }));
    await healthIs('Progressing');
    let refusal: { code: number; reason: string; message: string } | undefined;
    const watched = { group: 'batch', resource: 'jobs', operation: 'DELETE' };
    const webhook = await JudgingWebhook.start(api, releases.namespace, watched, ({ dryRun }) =>
      dryRun ? undefined : refusal,
    );
    try {
      await webhook.inUse(() =>
        api.must('DELETE', `${JOBS}/namespaces/${releases.namespace}/jobs/migrate?dryRun=All`),
      );
      refusal = { code: 400, reason: 'BadRequest', message: 'it has to stay' };
      await releases.patch({ spec: { pin: { history: 1 } } });
      const isOver = (release: Release) =>
        ['Pinned', 'PruneFailed'].includes(condition(release, 'Ready')?.reason ?? '');
      expect(condition(await releases.until(isOver), 'Ready')?.message).toContain('it has to stay');
      refusal = undefined;
      await releases.ready('Pinned');
      await releases.untilGone('jobs', 'migrate');
    } finally {
      await webhook.end();
    }
  },
);

test('A forced sync does not make a pin repeat a purged Job', LONG_ONLY, async () => {
  const purged = jobYaml().replace(
    '"migrate"',
    '"migrate","annotations":{"convoy.kumodo.io/purge-order":"0"}',
  );
  await create(purged, configMapYaml('one'));
  await healthIs('AllHealthy');
  await releases.inline(documents(purged, configMapYaml('two')));
  await healthIs('AllHealthy');
  await releases.requestSync('forced', { force: true });
  await releases.until(({ status }) => status?.sync?.recent?.[0]?.id === 'forced');
  await releases.patch({ spec: { pin: { history: 1 } } });
  await releases.ready('Pinned');
  expect(await runs()).toBe(2);
});

test('A Job that is deleted while it runs has an unknown result, and runs again in a forced sync', async () => {
  await create(jobYaml({ delay: '1h' }), configMapYaml('web'));
  await healthIs('Progressing');
  await expect.poll(runs).toBe(1);
  await releases.cluster.api.must('DELETE', `${JOBS}/namespaces/${releases.namespace}/jobs/migrate`, {
    propagationPolicy: 'Background',
  });
  const unknown = await healthIs('AssessmentUnknown');
  expect(condition(unknown, 'Healthy')?.message).toContain(
    'removed before Convoy saw how it ended; a forced sync runs it again',
  );
  expect(await runs()).toBe(1);

  await releases.requestSync('forced', { force: true });
  await healthIs('Progressing');
  expect(await releases.find('jobs/migrate', JOBS)).toBeDefined();
  await expect.poll(runs).toBe(2);
});

test('A Job that failed and was deleted is Degraded, and does not run again by itself', async () => {
  await create(jobYaml({ fail: 'exit' }), configMapYaml('web'));
  // It is Degraded even before it is deleted.
  await releases.until((release) => {
    const { reason, message = '' } = condition(release, 'Healthy') ?? {};
    return reason === 'Degraded' && message.includes('failed, and removed since');
  });
  await releases.sync();
  expect(await runs()).toBe(1);
});

test('A forced sync that is interrupted after its Job ran does not run it again', LONG_ONLY, async () => {
  const HOLD = 'example.com/hold';
  const account = 'apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: old}\n';
  const accounts = `/api/v1/namespaces/${releases.namespace}/serviceaccounts`;
  const hold = (finalizers: string[] | null) =>
    releases.cluster.api.must('PATCH', `${accounts}/old`, { metadata: { finalizers } });
  await releases.create({
    source: { inline: documents(jobYaml(), account) },
    healthAssessment: {},
    syncPolicy: { prune: { orphaned: true } },
  });
  await healthIs('AllHealthy');
  await hold([HOLD]);
  // The prune of the ServiceAccount keeps the reconcile open.
  await releases.patch({
    metadata: { annotations: { 'convoy.kumodo.io/sync': '{"id": "once", "force": true}' } },
    spec: { source: { inline: jobYaml() } },
  });
  await releases.cluster.api.waitForNamed(
    accounts,
    'old',
    ({ metadata }) => metadata['deletionTimestamp'] !== undefined,
  );
  await expect.poll(runs).toBe(2);
  await releases.untilGone('job', 'migrate');
  await releases.patch({ metadata: { labels: { touched: 'yes' } } });
  await hold(null);
  await releases.until(({ status }) => status?.sync?.recent?.[0]?.result === 'Applied');
  expect(await runs()).toBe(2);
});

test(
  'A Job that finishes while the next version is being applied does not run again',
  LONG_ONLY,
  async () => {
    const { api } = releases.cluster;
    const path = `/api/v1/namespaces/${releases.namespace}/configmaps`;
    const later = jobYaml({ delay: '4s' }).replace(
      '"name":"migrate"',
      '"name":"migrate","annotations":{"convoy.kumodo.io/sync-wave":"1"}',
    );
    const arrived = Promise.withResolvers<undefined>();
    const answer = Promise.withResolvers<undefined>();
    const watched = { resource: 'configmaps', operation: 'CREATE' };
    const webhook = await JudgingWebhook.start(api, releases.namespace, watched, async ({ name, dryRun }) => {
      if (name !== 'slow' || dryRun) return undefined;
      arrived.resolve(undefined);
      await answer.promise;
      return undefined;
    });
    try {
      await webhook.inUse(() => api.must('POST', `${path}?dryRun=All`, { metadata: { name: 'probe' } }));
      await releases.create({ source: { inline: later } });
      await releases.ready('Applied');
      await releases.inline(documents(later, configMapYaml('slow')));
      await arrived.promise;
      await releases.untilGone('job', 'migrate');
      answer.resolve(undefined);
      await releases.ready('Applied');
      expect(await runs()).toBe(1);
    } finally {
      await webhook.end();
    }
  },
);

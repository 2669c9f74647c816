// A migration that outlasts its timeout.
import { expect, test } from 'vitest';
import { configMapYaml, readyMessage } from '../../../support/releases.ts';
import { LONG_ONLY } from '../../../support/size.ts';
import { useReleases } from '../fixture.ts';
import { hook, hookNamed, jobNamed, jobs, untilHook } from '../hookObjects.ts';
import { createTenant } from '../tenancy/tenantObjects.ts';

const releases = useReleases();

const web = (key: string) => configMapYaml('web', { key });

/** @returns the name of the Job, which has timed out */
async function timeOut(fail: 'unready' | 'image-pull', spec = {}) {
  const lifecycleHooks = {
    preSync: [hook('migrate', { fail }, { timeout: '2s' })],
    syncFailed: [hook('restore')],
  };
  await releases.create({ source: { inline: web('1') }, lifecycleHooks, ...spec });
  return hookNamed(await releases.ready('HookFailed'), 'migrate').job ?? '';
}

const pushFix = () => releases.patch({ spec: { source: { inline: web('2') }, lifecycleHooks: null } });
const untilAwaited = () => releases.until((release) => readyMessage(release).includes('after its timeout'));

test('Without the right to list pods, neither a syncFailed hook nor the next sync starts beside it', async () => {
  await createTenant(releases, 'no-pods', [
    { apiGroups: ['', 'batch'], resources: ['configmaps', 'jobs'], verbs: ['*'] },
  ]);
  const job = await timeOut('unready', { serviceAccountName: 'no-pods' });
  await pushFix();
  expect(readyMessage(await untilAwaited())).toContain('--force');
  expect(await jobs(releases)).toMatchObject([{ metadata: { name: job }, status: { active: 1 } }]);
  expect(await jobNamed(releases, job)).not.toHaveProperty('spec.activeDeadlineSeconds');

  await releases.healPod();

  await releases.ready('Applied');
  expect(await releases.dataOf('web')).toEqual({ key: '2' });
});

test('The syncFailed hook starts when it has ended', async () => {
  await timeOut('unready');
  expect(hookNamed(await releases.get(), 'restore').state).toBe('Pending');
  await releases.healPod();
  const after = await untilHook(releases, 'restore', 'Succeeded');
  expect(hookNamed(after, 'migrate')).toMatchObject({
    state: 'Failed',
    message: expect.stringContaining('it has succeeded since') as unknown,
  });
});

test('One whose pod cannot start is stopped', LONG_ONLY, async () => {
  const job = await timeOut('image-pull');
  await untilHook(releases, 'restore', 'Succeeded');
  await expect.poll(async () => JSON.stringify(await jobNamed(releases, job))).toContain('DeadlineExceeded');
});

test('A forced sync stops it', LONG_ONLY, async () => {
  await timeOut('unready');
  await pushFix();
  await untilAwaited();
  await releases.requestSync('now', { force: true });
  await releases.ready('Applied');
  await releases.event('Normal', 'HookEnded', 'preSync hook migrate was stopped');
});

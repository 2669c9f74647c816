import { describe, expect, test } from 'vitest';
import type { FailurePolicy, Release, ReleaseSpec } from '../../../../api/release.ts';
import type { ApiObject } from '../../../controlplane/apiAccess.ts';
import { readyMessage } from '../../../support/releases.ts';
import { configMapIn, deploymentIn, type Fate, type Place, sourceOf } from '../../../support/wavedObjects.ts';
import { condition, rolloutIs, useReleases } from '../fixture.ts';
import { LONG_ONLY, someOf } from '../../../support/size.ts';

const releases = useReleases();

/** Deadline of the versions that fail. Version 1 has a long one. */
const DEADLINE = '3s';
const LONG = '10m';
type Rollback = NonNullable<FailurePolicy['rollback']>;

/** Version 1 is healthy. Later versions fail as `fate` says, and each has a ConfigMap of its own. */
const version = (number: number, fate: Fate = {}, gate: Place = { wave: 1 }): string =>
  sourceOf(
    configMapIn({ wave: 0 }, 'settings'),
    deploymentIn({ wave: 0 }, 'store', { ...fate, delay: '100ms' }),
    configMapIn(gate, 'front'),
    configMapIn({ wave: 0 }, `only-${number}`),
  );

const gate = (timeout: string): Place => ({ wave: 1, strategy: 'waitForHealthyWithTimeout', timeout });

function specOf(rollback: Rollback | undefined, changes: Partial<ReleaseSpec> = {}): ReleaseSpec {
  return {
    source: { inline: version(1, {}, gate(LONG)) },
    healthAssessment: { deadline: DEADLINE },
    ...(rollback === undefined ? {} : { failurePolicy: { rollback } }),
    ...changes,
  };
}

/** Applies version 1 and waits until it is healthy, however long that takes. @returns its digest */
async function healthy(spec: ReleaseSpec): Promise<string> {
  await releases.create({ ...spec, healthAssessment: { deadline: LONG } });
  const { status } = await releases.until(({ status: now }) => now?.lastHealthy !== undefined);
  await releases.patch({ spec: { healthAssessment: spec.healthAssessment } });
  return status?.lastHealthy?.renderRef ?? '';
}

async function deployed(): Promise<string> {
  const found = await releases.find('deployments/store', '/apis/apps/v1');
  const { template } = found?.['spec'] as {
    template: { metadata: { annotations?: Record<string, string> } };
  };
  return template.metadata.annotations?.['convoy.kumodo.io/test-fail'] ?? 'well';
}

/** Deletes the stored renders of the namespace by force. */
async function loseRenders(): Promise<void> {
  const secrets = `/api/v1/namespaces/${releases.namespace}/secrets`;
  const list = await releases.cluster.api.must('GET', secrets);
  for (const { metadata } of list['items'] as ApiObject[]) {
    const path = `${secrets}/${metadata.name}`;
    await releases.cluster.api.must('DELETE', path);
    await releases.cluster.api.must('PATCH', path, { metadata: { finalizers: null } });
  }
}

describe('A rollout', () => {
  test('starts with a new render and succeeds when all objects are healthy', async () => {
    await releases.create(specOf('Never', { source: { inline: version(1, { fail: 'unready' }) } }));
    const open = await releases.until(rolloutIs('Progressing'));
    expect(condition(open, 'RolloutSucceeded')).toEqual({
      type: 'RolloutSucceeded',
      status: 'Unknown',
      reason: 'Progressing',
      message: 'waiting for all objects to become healthy, within 3s',
    });
    await releases.inline(version(1));
    const done = await releases.until(rolloutIs('Succeeded'));
    expect(condition(done, 'RolloutSucceeded')).toMatchObject({ status: 'True', reason: 'Succeeded' });
    expect(done.status?.rollout?.renderRef).toBe(done.status?.lastHealthy?.renderRef);
    await releases.event('Normal', 'RolloutSucceeded', 'all objects became healthy');
  });

  test('ends when its policy is removed, and its condition is kept', async () => {
    await healthy(specOf('Never'));
    await releases.until(rolloutIs('Succeeded'));
    await releases.patch({ spec: { failurePolicy: null } });
    const without = await releases.until(rolloutIs(undefined));
    expect(condition(without, 'RolloutSucceeded')).toMatchObject({ status: 'True', reason: 'Succeeded' });
  });

  test('that failed succeeds if its objects become healthy later', async () => {
    await releases.create(specOf('Never', { source: { inline: version(1, { fail: 'unready' }) } }));
    const failed = await releases.until(rolloutIs('Failed'));
    expect(condition(failed, 'Applied')).toMatchObject({ status: 'True', reason: 'Applied' });
    expect(failed.status?.lastAttempted?.failure?.stage).toBe('Rollout');
    await releases.healPod();
    const done = await releases.until(rolloutIs('Succeeded'));
    expect(done.status?.lastAttempted?.failure).toBeUndefined();
  });

  test('of the first render cannot be rolled back, and reports this', async () => {
    await releases.create(specOf('OnReleaseFailure', { source: { inline: version(1, { fail: 'crash' }) } }));
    const failed = await releases.until(rolloutIs('Failed'));
    expect(failed.status?.rollout?.message).toContain(
      'release did not become healthy within 3s; not rolled back: no render of this Release has been healthy before',
    );
    expect(await deployed()).toBe('crash');
  });
});

describe('A deadline that expires', () => {
  test('with policy Never keeps the failed render', async () => {
    const first = await healthy(specOf('Never'));
    await releases.inline(version(2, { fail: 'crash' }));
    const failed = await releases.until(rolloutIs('Failed'));
    expect(failed.status?.lastHealthy?.renderRef).toBe(first);
    expect(condition(failed, 'Applied')).toMatchObject({ status: 'True', reason: 'Applied' });
    expect(condition(failed, 'RolloutSucceeded')).toMatchObject({ status: 'False', reason: 'Failed' });
    expect(failed.status?.rollout?.message).toMatch(
      /^release did not become healthy within 3s; .*Never\napps\/Deployment store/,
    );
    expect(await deployed()).toBe('crash');
    await releases.event('Warning', 'RolloutFailed', 'did not become healthy within 3s');
  });

  test.each(someOf(['OnReleaseFailure', 'OnWaveFailure'] as const, { short: 1, long: 2 }))(
    'with policy %s rolls back to the last healthy render',
    async (rollback) => {
      const prune = { syncPolicy: { prune: { orphaned: true } } };
      const first = await healthy(specOf(rollback, prune));
      await releases.inline(version(2, { fail: 'crash' }));
      const back = await releases.until(rolloutIs('RolledBack'));
      expect(await deployed()).toBe('well');
      await releases.ready('RolledBack');
      expect(await releases.find('configmaps/only-1')).toBeDefined();
      expect(await releases.find('configmaps/only-2')).toBeUndefined();
      expect(back.status).toMatchObject({
        lastSuccessful: { renderRef: first },
        lastHealthy: { renderRef: first },
        lastAttempted: { renderRef: back.status?.rollout?.renderRef, failure: { stage: 'Rollout' } },
      });
      expect(back.status?.waves).toBeUndefined();
      expect(back.status?.history?.map(({ number }) => number)).toEqual([2, 1]);
      const message = back.status?.rollout?.message ?? '';
      expect(message).toMatch(
        new RegExp(
          `^release did not become healthy within 3s; rolled back to ${first}\napps/Deployment store`,
        ),
      );
      expect(condition(back, 'Applied')).toEqual({
        type: 'Applied',
        status: 'True',
        reason: 'RolledBack',
        message,
      });
      expect((await releases.listed()).sort()).toEqual(['front', 'only-1', 'settings', 'store']);
      await releases.event('Warning', 'RolledBack', `rolled back to ${first}`);
      expect(readyMessage(await releases.ready('RolledBack'))).toBe(message);
    },
  );

  test('rolls back without prune, and names the objects of the failed render', LONG_ONLY, async () => {
    await healthy(specOf('OnReleaseFailure', { syncPolicy: { prune: { orphaned: false } } }));
    await releases.inline(version(2, { fail: 'crash' }));
    await releases.ready('RolledBack');
    expect(await releases.find('configmaps/only-2')).toBeDefined();
    await releases.untilPruneWaits('ConfigMap only-2');
  });
});

describe('A failed wave', () => {
  const failing = version(2, { fail: 'crash' }, gate('1s'));
  const late = { healthAssessment: { deadline: LONG } };

  test.each([
    [undefined, 'WaveFailed', undefined, 'crash'],
    ['Never', 'RolloutFailed', 'Failed', 'crash'],
    ['OnReleaseFailure', 'RolloutFailed', 'Failed', 'crash'],
    ['OnWaveFailure', 'RolledBack', 'RolledBack', 'well'],
  ] as const)(
    'with policy %s sets Applied to %s and the rollout state to %s',
    async (rollback, applied, state, fate) => {
      await healthy(specOf(rollback, late));
      await releases.inline(failing);
      const failed = await releases.until(
        (release) => condition(release, 'Applied')?.reason === applied && rolloutIs(state)(release),
      );
      const isBack = state === 'RolledBack';
      expect(condition(failed, 'Applied')?.status).toBe(isBack ? 'True' : 'False');
      expect(failed.status?.lastAttempted?.failure?.stage).toBe(isBack ? 'Rollout' : 'Wave');
      expect(failed.status?.rollout?.message ?? '').toContain(state === undefined ? '' : 'a wave failed; ');
      expect(await deployed()).toBe(fate);
    },
  );

  test('with policy OnReleaseFailure is rolled back at the deadline', LONG_ONLY, async () => {
    const first = await healthy(specOf('OnReleaseFailure'));
    await releases.inline(failing);
    const back = await releases.until(rolloutIs('RolledBack'));
    expect(back.status?.rollout?.message).toContain(`within 3s; rolled back to ${first}`);
    expect(await deployed()).toBe('well');
  });

  test('of the first render with policy OnWaveFailure cannot be rolled back, and reports this', async () => {
    await releases.create(specOf('OnWaveFailure', { source: { inline: failing } }));
    const failed = await releases.until(rolloutIs('Failed'));
    expect(condition(failed, 'Applied')).toMatchObject({ status: 'False', reason: 'RolloutFailed' });
    expect(failed.status?.rollout?.message).toMatch(
      /^a wave failed; not rolled back: no render of this Release has been healthy before/,
    );
  });
});

describe('A Release that is rolled back', () => {
  async function rolledBack(spec: ReleaseSpec = specOf('OnReleaseFailure')): Promise<Release> {
    await healthy(spec);
    await releases.inline(version(2, { fail: 'crash' }));
    return await releases.until(rolloutIs('RolledBack'));
  }

  test('stays at the previous render, and corrects drift', async () => {
    const back = await rolledBack();
    await releases.patchConfigMap('settings', { data: { wave: 'other' } });
    const path = `/api/v1/namespaces/${releases.namespace}/configmaps`;
    await releases.cluster.api.waitForNamed(
      path,
      'settings',
      (object) => (object['data'] as Record<string, string>)['wave'] === '0',
    );
    expect((await releases.get()).status?.rollout).toEqual(back.status?.rollout);
    expect(await deployed()).toBe('well');
  });

  test('does not apply the failed render again when a sync is requested', LONG_ONLY, async () => {
    const back = await rolledBack();
    await releases.requestSync('again');
    const asked = await releases.until(({ status }) => status?.sync?.recent?.[0]?.result !== undefined);
    expect(asked.status?.sync?.recent?.[0]?.result).toMatch(/^RolledBack: release did not become healthy/);
    expect(asked.status?.rollout).toEqual(back.status?.rollout);
    expect(await deployed()).toBe('well');
  });

  test('applies the failed render again when a sync is forced', LONG_ONLY, async () => {
    const back = await rolledBack();
    await releases.requestSync('again', { force: true });
    const begun = await releases.until(rolloutIs('Progressing'));
    expect(begun.status?.rollout?.renderRef).toBe(back.status?.rollout?.renderRef);
    await expect.poll(deployed).toBe('crash');
    const again = await releases.until(rolloutIs('RolledBack'));
    expect(again.status?.rollout?.startedAt).not.toBe(back.status?.rollout?.startedAt);
    expect(await deployed()).toBe('well');
  });

  test('applies a new render', async () => {
    await rolledBack();
    await releases.inlineWithin(LONG, version(3));
    const done = await releases.until(rolloutIs('Succeeded'));
    expect(done.status?.lastHealthy?.renderRef).toBe(done.status?.lastAttempted?.renderRef);
    expect(done.status?.history?.map(({ number }) => number)).toEqual([3, 2, 1]);
    expect(condition(done, 'Applied')).toMatchObject({ status: 'True', reason: 'Applied' });
  });

  test(
    'whose stored render is lost reports both errors, keeps its state and applies nothing',
    LONG_ONLY,
    async () => {
      const back = await rolledBack();
      await loseRenders();
      await releases.restartController();
      const failed = await releases.ready('ApplyFailed');
      expect(condition(failed, 'Applied')).toMatchObject({ status: 'False', reason: 'ApplyFailed' });
      expect(readyMessage(failed)).toMatch(
        /^rollback to sha256:\S+ failed: render \S+: the render store does not hold all of it [^\n]+\nrelease did not become healthy/,
      );
      expect(failed.status?.rollout).toEqual(back.status?.rollout);
      expect(await deployed()).toBe('well');
    },
  );
});

test(
  'A Release whose last healthy render is lost is not rolled back, and reports this',
  LONG_ONLY,
  async () => {
    await healthy(specOf('OnReleaseFailure'));
    await loseRenders();
    await releases.inline(version(2, { fail: 'crash' }));
    const failed = await releases.until(rolloutIs('Failed'));
    expect(failed.status?.rollout?.message).toContain('not rolled back: render sha256:');
    expect(failed.status?.rollout?.message).toContain('the render store does not hold all of it');
    expect(await deployed()).toBe('crash');
  },
);

import { expect, test } from 'vitest';
import type { Release, ReleaseSpec } from '../../../../api/release.ts';
import { readyMessage } from '../../../support/releases.ts';
import { configMapIn, deploymentIn, type Fate, sourceOf } from '../../../support/wavedObjects.ts';
import { condition, NAME, rolloutIs, useReleases } from '../fixture.ts';
import { LONG_ONLY } from '../../../support/size.ts';

const releases = useReleases();

const version = (fate: Fate, ...others: object[]): string =>
  sourceOf(deploymentIn({ wave: 0 }, 'store', fate), ...others);

const SPEC: Omit<ReleaseSpec, 'source'> = {
  healthAssessment: { deadline: '4s' },
  failurePolicy: { rollback: 'OnReleaseFailure' },
  syncPolicy: { prune: { orphaned: true } },
};

async function applyFirstVersion(...others: object[]): Promise<Release> {
  await releases.create({ source: { inline: version({}, ...others) }, ...SPEC });
  return await releases.until(rolloutIs('Succeeded'));
}

async function deployed(): Promise<{ fate: string; generation: unknown }> {
  const found = await releases.find('deployments/store', '/apis/apps/v1');
  const { template } = found?.['spec'] as {
    template: { metadata: { annotations?: Record<string, string> } };
  };
  const fate = template.metadata.annotations?.['convoy.kumodo.io/test-fail'] ?? 'well';
  return { fate, generation: found?.metadata['generation'] };
}

test('A deadline that expires while no controller is running ends the rollout when one is started', async () => {
  await applyFirstVersion();
  await releases.inline(version({ fail: 'crash' }));
  const open = await releases.until(rolloutIs('Progressing'));
  await releases.restartController();
  const back = await releases.until(rolloutIs('RolledBack'));
  expect(back.status?.rollout?.startedAt).toBe(open.status?.rollout?.startedAt);
  expect((await deployed()).fate).toBe('well');
});

test('A restarted controller keeps a rollback, and does not write to objects that are up to date', async () => {
  await applyFirstVersion();
  await releases.inline(version({ fail: 'crash' }));
  const back = await releases.until(rolloutIs('RolledBack'));
  const before = await deployed();
  await releases.restartController();
  await releases.patch({ metadata: { annotations: { touched: 'once' } } });
  await releases.patch({ spec: { interval: '7m' } });
  const after = await releases.until(rolloutIs('RolledBack'));
  expect(after.status?.rollout).toEqual(back.status?.rollout);
  expect(await deployed()).toEqual(before);
});

test('A new version replaces a failing one at once', async () => {
  await applyFirstVersion();
  await releases.inline(version({ fail: 'crash' }));
  await releases.until(rolloutIs('Progressing'));
  await releases.inline(version({ delay: '100ms' }));
  const done = await releases.until(rolloutIs('Succeeded'));
  expect(done.status?.rollout?.renderRef).toBe(done.status?.lastAttempted?.renderRef);
  expect((await deployed()).fate).toBe('well');
});

test('A paused Deployment does not fail the rollout at its deadline', async () => {
  await applyFirstVersion();
  const paused = deploymentIn({ wave: 0 }, 'store', { fail: 'crash' }) as { spec: object };
  await releases.inline(sourceOf({ ...paused, spec: { ...paused.spec, paused: true } }));
  const open = await releases.until(({ status }) => status?.rollout?.pausedAt !== undefined);
  // A rollout that starts later fails at the same deadline.
  const later = { ...SPEC, source: { inline: version({ fail: 'crash' }).replaceAll('store', 'other') } };
  await releases.create({ ...later, failurePolicy: { rollback: 'Never' } }, { name: 'later' });
  await releases.until(rolloutIs('Failed'), 'later');
  const still = await releases.get();
  expect(still.status?.rollout).toEqual(open.status?.rollout);
  expect(condition(still, 'Healthy')).toMatchObject({ status: 'Unknown', reason: 'AssessmentUnknown' });
});

test('A rollback restores objects that the failed version deleted, and their Namespace', async () => {
  const own = `${releases.namespace}-own`;
  const namespaced = (name: string): object => {
    const object = configMapIn({ wave: 2 }, name) as { metadata: object };
    return { ...object, metadata: { ...object.metadata, namespace: own } };
  };
  const place = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: own } };
  await applyFirstVersion(place, namespaced('inner'));
  await releases.inline(version({ fail: 'crash' }, configMapIn({ wave: 0 }, 'fresh')));
  await releases.ready('RolledBack');
  expect(await releases.findAt(`/api/v1/namespaces/${own}/configmaps/inner`)).toBeDefined();
  expect(await releases.find('configmaps/fresh')).toBeUndefined();
  expect((await releases.listed()).sort()).toEqual(['inner', own, 'store'].sort());
});

test('A rollback does not run a purged Job again', LONG_ONLY, async () => {
  const job = (image: string): object => ({
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name: 'migrate', annotations: { 'convoy.kumodo.io/purge-order': '0' } },
    spec: {
      template: {
        metadata: { annotations: { 'convoy.kumodo.io/test-delay': '100ms' } },
        spec: { restartPolicy: 'Never', containers: [{ name: 'main', image }] },
      },
    },
  });
  await applyFirstVersion(job('registry.example/one'));
  await releases.inline(version({ fail: 'crash' }, job('registry.example/two')));
  await releases.until(rolloutIs('RolledBack'));
  expect(await releases.find('jobs/migrate', '/apis/batch/v1')).toBeUndefined();
  const { status } = await releases.ready('RolledBack');
  expect(status?.health).toEqual({ healthy: 2, progressing: 0, degraded: 0, unknown: 0 });
});

test('A rollback does not take back an object that another Release took over, and reports both errors', async () => {
  await releases.create({
    source: { inline: version({}, configMapIn({ wave: 0 }, 'shared')) },
    ...SPEC,
    syncPolicy: {},
  });
  await releases.until(rolloutIs('Succeeded'));
  await releases.inline(version({ fail: 'crash' }));
  await releases.until(rolloutIs('Progressing'));
  await releases.create(
    {
      source: {
        inline: sourceOf(configMapIn({ wave: 0 }, 'shared, annotations')).replace(
          '"shared, annotations","annotations":{',
          '"shared","annotations":{"convoy.kumodo.io/adoption-policy":"Always",',
        ),
      },
    },
    { name: 'heir' },
  );
  await releases.ready('Applied', 'heir');
  const failed = await releases.until(
    (release) => condition(release, 'Ready')?.reason === 'ApplyFailed' && rolloutIs('RolledBack')(release),
  );
  expect(readyMessage(failed)).toMatch(
    /^rollback to sha256:\S+ failed: [\s\S]*ConfigMap shared[\s\S]*\nrelease did not become healthy within 4s/,
  );
  const event = await releases.event('Warning', 'ApplyFailed', 'rollback to');
  expect(event['note']).toContain('release did not become healthy');
  expect(failed.metadata.name).toBe(NAME);
  expect((await deployed()).fate).toBe('well');
});

test('A rollback goes on without an object that has moved to another Release, and does not prune it', async () => {
  const moved = { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'moved' } };
  await applyFirstVersion(moved);
  await releases.create({ source: { inline: sourceOf(moved) } }, { name: 'heir' });
  await releases.ready('OwnershipConflict', 'heir');
  await releases.inline(version({ fail: 'crash' }, configMapIn({ wave: 0 }, 'extra')));
  await releases.ready('Applied', 'heir');
  const { metadata } = (await releases.find('serviceaccounts/moved')) ?? {};

  const failed = await releases.ready('ApplyFailed');
  expect(readyMessage(failed)).toMatch(
    /ServiceAccount moved.* belongs to the Release heir.*\nthe other objects have gone back/,
  );
  expect((await deployed()).fate).toBe('well');
  await releases.untilGone('configmaps', 'extra');
  expect((await releases.find('serviceaccounts/moved'))?.metadata).toEqual(metadata);
});

import { expect, test } from 'vitest';
import type { Release } from '../../../../api/release.ts';
import { readyMessage } from '../../../support/releases.ts';
import { configMapIn, deploymentIn, type Fate, sourceOf } from '../../../support/wavedObjects.ts';
import { condition, documents, useReleases } from '../fixture.ts';
import { boatCrdYaml, boatYaml } from '../objects.ts';

const releases = useReleases();

const GATED = { strategy: 'waitForHealthy' } as const;
const ASSESSED = { healthAssessment: {} };

function shop(fate: Fate, timeout?: string): string {
  const gate = timeout === undefined ? GATED : { strategy: 'waitForHealthyWithTimeout' as const, timeout };
  return sourceOf(
    configMapIn({ wave: 0 }, 'settings'),
    deploymentIn({ wave: 1 }, 'store', fate),
    configMapIn({ wave: 2, ...gate }, 'front'),
  );
}

function waves({ status }: Release) {
  return (status?.waves ?? []).map(({ number, healthy }) => [number, healthy]);
}

test('A wave waits until the one before it is healthy, and reports which objects are not', async () => {
  await releases.create({ source: { inline: shop({ fail: 'crash' }) }, ...ASSESSED });
  const held = await releases.ready('WaitingForWaveHealth');
  expect(readyMessage(held)).toMatch(
    /^wave 2 waits for wave 1 to be healthy, without limit: apps\/Deployment store in \S+ \(Progressing/,
  );
  expect(condition(held, 'Applied')).toMatchObject({ status: 'False', reason: 'WaitingForWaveHealth' });
  expect(condition(held, 'Healthy')).toMatchObject({ status: 'False', reason: 'Progressing' });
  expect(waves(held)).toEqual([
    [0, true],
    [1, false],
  ]);
  expect(held.status?.lastSuccessful).toBeUndefined();
  expect(held.status?.lastHealthy).toBeUndefined();
  expect(await releases.find('configmaps/front')).toBeUndefined();
});

test('A wave is applied as soon as the one before it is fixed', async () => {
  await releases.create({ source: { inline: shop({ fail: 'crash' }) }, ...ASSESSED });
  await releases.ready('WaitingForWaveHealth');
  await releases.inline(shop({}));
  const done = await releases.ready('Applied');
  expect(waves(done)).toEqual([
    [0, true],
    [1, true],
    [2, true],
  ]);
  expect(condition(done, 'Healthy')).toMatchObject({ status: 'True', reason: 'AllHealthy' });
  expect(done.status?.health).toEqual({ healthy: 3, progressing: 0, degraded: 0, unknown: 0 });
  expect(done.status?.lastHealthy?.renderRef).toBe(done.status?.lastAttempted?.renderRef);
});

test('Drift is corrected while a wave waits', async () => {
  await releases.create({ source: { inline: shop({ fail: 'unready' }) }, ...ASSESSED });
  await releases.ready('WaitingForWaveHealth');
  await releases.patchConfigMap('settings', { data: { wave: 'edited' } });
  await releases.cluster.api.waitForNamed(
    `/api/v1/namespaces/${releases.namespace}/configmaps`,
    'settings',
    (object) => (object['data'] as { wave: string }).wave === '0',
  );
});

test('A wave that is not healthy in time fails and blocks the next one until it is healthy', async () => {
  await releases.create({ source: { inline: shop({ fail: 'unready' }, '2s') }, ...ASSESSED });
  const failed = await releases.ready('WaveFailed');
  expect(readyMessage(failed)).toMatch(
    /^wave 1 did not become healthy within 2s, so wave 2 is not applied: apps\/Deployment store/,
  );
  expect(failed.status?.lastAttempted?.failure).toMatchObject({ stage: 'Wave' });
  expect(await releases.find('configmaps/front')).toBeUndefined();
  await releases.inline(shop({}, '2s'));
  await releases.ready('Applied');
  expect(await releases.find('configmaps/front')).toBeDefined();
});

test('With wait: false, no wave waits', async () => {
  await releases.create({ source: { inline: shop({ fail: 'crash' }) }, healthAssessment: { wait: false } });
  expect(condition(await releases.applied(), 'Ready')).toMatchObject({ status: 'False' });
  expect(await releases.find('configmaps/front')).toBeDefined();
});

function lateClaim(name: string) {
  const storageClass = {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: { name },
    provisioner: 'example.com/none',
    volumeBindingMode: 'WaitForFirstConsumer',
  };
  const claim = {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'data' },
    spec: {
      storageClassName: name,
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: '1Gi' } },
    },
  };
  return { storageClass, claim };
}

test('A claim becomes healthy when its StorageClass, which binds on first use, comes later', async () => {
  const { storageClass, claim } = lateClaim(releases.namespace);
  await releases.create({ source: { inline: sourceOf(claim) }, ...ASSESSED });
  await releases.until(
    (release) => condition(release, 'Ready')?.message?.includes('waiting for a volume') === true,
  );
  await releases.cluster.api.must('POST', '/apis/storage.k8s.io/v1/storageclasses', storageClass);
  await releases.ready('Applied');
});

test('A claim that is bound on first use does not block its wave', async () => {
  const { storageClass, claim } = lateClaim(releases.namespace);
  const source = sourceOf(storageClass, claim, configMapIn({ wave: 1, ...GATED }, 'front'));
  await releases.create({ source: { inline: source }, ...ASSESSED });
  const done = await releases.ready('Applied');
  expect(waves(done)).toEqual([
    [0, true],
    [1, true],
  ]);
});

test('A custom resource with conditions blocks the next wave until its controller has set them', async () => {
  const group = `${releases.namespace}.example.com`;
  const crd = {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `boats.${group}` },
    spec: {
      group,
      scope: 'Namespaced',
      names: { kind: 'Boat', plural: 'boats' },
      versions: [
        {
          name: 'v1',
          served: true,
          storage: true,
          subresources: { status: {} },
          schema: {
            openAPIV3Schema: {
              type: 'object',
              properties: {
                status: {
                  type: 'object',
                  properties: {
                    conditions: {
                      type: 'array',
                      items: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true },
                    },
                  },
                },
              },
            },
          },
        },
      ],
    },
  };
  const boat = { apiVersion: `${group}/v1`, kind: 'Boat', metadata: { name: 'ferry' } };
  const source = sourceOf(crd, boat, configMapIn({ wave: 1, ...GATED }, 'front'));
  await releases.create({ source: { inline: source }, ...ASSESSED });
  const held = await releases.ready('WaitingForWaveHealth');
  expect(readyMessage(held)).toContain('its controller has not written its status yet');
  const path = `/apis/${group}/v1/namespaces/${releases.namespace}/boats/ferry/status`;
  await releases.cluster.api.must('PATCH', path, {
    status: { conditions: [{ type: 'Ready', status: 'True' }] },
  });
  await releases.ready('Applied');
});

test('An object that could not be applied is not reported as healthy', async () => {
  const group = `${releases.namespace}.example.com`;
  const inline = documents(boatCrdYaml(group), boatYaml(group, 'ferry', '{masts: many}'));
  await releases.create({ source: { inline } });
  // The dry run rejects it as soon as its type exists.
  const failed = await releases.until((release) =>
    ['ApplyFailed', 'DryRunFailed'].includes(condition(release, 'Ready')?.reason ?? ''),
  );
  expect(['False', 'Unknown']).toContain(condition(failed, 'Healthy')?.status);
});

/** An object of the stage Late, which waits until the rest of its wave is healthy. */
function policyOf(name: string): object {
  return {
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingAdmissionPolicy',
    metadata: { name, annotations: { 'convoy.kumodo.io/sync-wave': '1' } },
    spec: {
      failurePolicy: 'Ignore',
      matchConstraints: {
        resourceRules: [
          {
            apiGroups: ['none.example.com'],
            apiVersions: ['v1'],
            operations: ['CREATE'],
            resources: ['none'],
          },
        ],
      },
      validations: [{ expression: 'true' }],
    },
  };
}

test('A wave that is not healthy in time fails even if some of its objects wait for its health, too', async () => {
  const bounded = { strategy: 'waitForHealthyWithTimeout', timeout: '3s' } as const;
  const source = sourceOf(
    configMapIn({ wave: 0 }, 'settings'),
    deploymentIn({ wave: 1, ...GATED }, 'store', { fail: 'unready' }),
    policyOf(releases.namespace),
    configMapIn({ wave: 2, ...bounded }, 'front'),
  );
  await releases.create({ source: { inline: source }, ...ASSESSED });
  await releases.ready('WaitingForStage');
  const failed = await releases.ready('WaveFailed');
  expect(readyMessage(failed)).toMatch(/^wave 1 did not become healthy within 3s, so wave 2 is not applied/);
});

test('A wave that is not healthy in time fails even if a purge waits for its health, too', async () => {
  const bounded = { strategy: 'waitForHealthyWithTimeout', timeout: '3s' } as const;
  const purged = configMapIn({ wave: 1 }, 'purged') as { metadata: { annotations: Record<string, string> } };
  purged.metadata.annotations['convoy.kumodo.io/purge-order'] = '1';
  const source = sourceOf(
    deploymentIn({ wave: 1 }, 'store', { fail: 'unready' }),
    purged,
    configMapIn({ wave: 2, ...bounded }, 'front'),
  );
  await releases.create({ source: { inline: source }, ...ASSESSED });
  await releases.ready('WaveFailed');
  expect(await releases.find('configmaps/purged')).toBeDefined();
});

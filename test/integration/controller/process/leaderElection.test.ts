import { expect, test } from 'vitest';
import type { Lease } from '../../../../kube/lease/record.ts';
import { useCluster, useNamespace } from '../../../controlplane/fixture.ts';
import { ControllerProcess } from '../../../support/controllerProcess.ts';
import { configMapYaml, createRelease, waitForReady } from '../../../support/releases.ts';
import { LONG_ONLY } from '../../../support/size.ts';

const cluster = useCluster();
const namespace = useNamespace(cluster);

const leasesPath = (): string => `/apis/coordination.k8s.io/v1/namespaces/${namespace()}/leases`;

async function start(...flags: string[]): Promise<ControllerProcess> {
  return await ControllerProcess.start(cluster.kubeconfigPath, [
    '--act-as-controller',
    '--leader-elect',
    '--leader-elect-namespace',
    namespace(),
    ...flags,
  ]);
}

async function lease(): Promise<Lease> {
  return (await cluster.api.must('GET', `${leasesPath()}/convoy-controller`)) as Lease;
}

/** Sets the holder like another client, which keeps the Lease for a long time. */
async function giveTo(holderIdentity: string): Promise<void> {
  const patch = JSON.stringify({ spec: { holderIdentity, leaseDurationSeconds: 3600 } });
  await cluster.kubectl(
    'patch',
    'lease',
    'convoy-controller',
    '-n',
    namespace(),
    '--type=merge',
    '-p',
    patch,
  );
}

async function readiness(controller: ControllerProcess): Promise<number> {
  return (await fetch(`${await controller.url}/readyz`)).status;
}

async function releaseIsApplied(name: string): Promise<void> {
  const release = { namespace: namespace(), name };
  await createRelease(cluster.api, {
    ...release,
    spec: { source: { inline: configMapYaml(`${name}-web`) } },
  });
  await waitForReady(cluster.api, release, 'Applied');
}

test('Only one of two controllers acts while both are ready, and the other one takes over at once when it stops', async () => {
  // The Lease does not expire during the test.
  const times = ['--leader-elect-lease-duration', '1h'];
  const first = await start(...times);
  await first.logged('this process leads');
  const second = await start(...times);
  await second.logged('leader changed');
  await releaseIsApplied('before');
  expect(await readiness(first)).toBe(200);
  expect(await readiness(second)).toBe(200);
  const { spec: held } = await lease();
  expect(held).toMatchObject({ leaseDurationSeconds: 3600, leaseTransitions: 0 });

  expect(await first.stop()).toBe(0);
  await second.logged('this process leads');
  await releaseIsApplied('after');
  const { spec } = await lease();
  expect(spec?.leaseTransitions).toBe(1);
  expect(spec?.holderIdentity).not.toBe(held?.holderIdentity);

  expect(await second.stop()).toBe(0);
  expect((await lease()).spec).toMatchObject({ holderIdentity: '', leaseDurationSeconds: 1 });
});

test(
  'A leader that loses its Lease stops acting, and acts again when it gets the Lease back',
  LONG_ONLY,
  async () => {
    const times = ['--leader-elect-lease-duration', '3s', '--leader-elect-renew-deadline', '2s'];
    const controller = await start(...times, '--leader-elect-retry-period', '200ms');
    await controller.logged('this process leads');
    await releaseIsApplied('manual');
    const own = (...words: string[]) => cluster.kubectl(...words, '-n', namespace());
    await own('patch', 'release/manual', '--type=merge', '-p', '{"spec":{"syncPolicy":{"mode":"Manual"}}}');
    await own('wait', 'release/manual', '--for=jsonpath={.status.observedGeneration}=2');
    await own('delete', 'configmap/manual-web');
    await expect.poll(() => controller.metrics()).toMatch(/^convoy_drifted_objects 1$/m);
    await giveTo('somebody');
    await controller.logged('this process leads no longer');
    await expect.poll(() => controller.metrics()).toMatch(/^convoy_drifted_objects 0$/m);
    await controller.logged('leader changed', 2);

    await giveTo('');
    await controller.logged('this process leads', 3);
    await releaseIsApplied('again');

    await cluster.api.must('DELETE', `${leasesPath()}/convoy-controller`);
    const made = await cluster.api.waitForNamed(leasesPath(), 'convoy-controller', () => true);
    expect((made as Lease).spec?.holderIdentity).not.toBe('');
    await releaseIsApplied('deleted');
    expect(await controller.stop()).toBe(0);
  },
);

test('The namespace of the Lease is created if it does not exist', LONG_ONLY, async () => {
  const missing = `${namespace()}-ops`;
  const controller = await start('--leader-elect-namespace', missing);
  await controller.logged('this process leads');
  expect(await controller.stop()).toBe(0);
  await cluster.api.must('DELETE', `/api/v1/namespaces/${missing}`);
});

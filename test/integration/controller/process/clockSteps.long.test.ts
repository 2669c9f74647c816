import { expect, test } from 'vitest';
import type { ReleaseSpec } from '../../../../api/release.ts';
import type { Lease } from '../../../../kube/lease/record.ts';
import { useAuditedCluster, useNamespace } from '../../../controlplane/fixture.ts';
import { tied } from '../../../controlplane/processes.ts';
import { writesOfConvoy } from '../../../support/auditOrder.ts';
import { ControllerProcess } from '../../../support/controllerProcess.ts';
import { configMapIn, deploymentIn, sourceOf } from '../../../support/wavedObjects.ts';
import { Releases, rolloutIs } from '../fixture.ts';

const cluster = useAuditedCluster();
const releases = new Releases(cluster, useNamespace(cluster));

/** What sets the clock of the controller, see test/support/steppedClock.ts. */
const STEPS = { forward: 'SIGUSR2', back: 'SIGHUP' } as const;
const ASSESSED = { healthAssessment: {}, failurePolicy: {} };
const MOST_OF_AN_HOUR_MS = 3_000_000;
const CLOCK = new URL('../../../support/steppedClock.ts', import.meta.url).href;

/**
 * Starts a leader whose clock can be set, for the Releases of the test: those of other files may wait. It renews its Lease several times
 * per second.
 */
async function lead(): Promise<ControllerProcess> {
  const flags = ['--act-as-controller', '--leader-elect', `--namespace=${releases.namespace}`];
  const times = ['--leader-elect-lease-duration=3s', '--leader-elect-renew-deadline=2s'];
  const often = '--leader-elect-retry-period=200ms';
  return await ControllerProcess.start(cluster.kubeconfigPath, [...flags, ...times, often], (program, args) =>
    tied('env', [`NODE_OPTIONS=--import=${CLOCK}`, program, ...args]),
  );
}

async function lease(): Promise<Lease> {
  const path = `/apis/coordination.k8s.io/v1/namespaces/${releases.namespace}/leases/convoy-controller`;
  return (await cluster.api.must('GET', path)) as Lease;
}

/** Sets the clock of the controller, and waits until its Lease shows the new time. */
async function setClock(controller: ControllerProcess, direction: keyof typeof STEPS): Promise<void> {
  process.kill(controller.pid, STEPS[direction]);
  await expect
    .poll(async () => Math.abs(Date.parse((await lease()).spec?.renewTime ?? '') - Date.now()))
    .toBeGreaterThan(MOST_OF_AN_HOUR_MS);
}

/** Applies a healthy version, and then one whose last wave waits for a Deployment that is not ready. */
async function waitAtGate(deadline: string): Promise<void> {
  const spec: Omit<ReleaseSpec, 'source'> = {
    healthAssessment: { deadline },
    failurePolicy: { rollback: 'OnReleaseFailure' },
  };
  const settings = configMapIn({ wave: 0 }, 'settings');
  await releases.create({ source: { inline: sourceOf(settings) }, ...spec });
  await releases.until(rolloutIs('Succeeded'));
  const store = deploymentIn({ wave: 1 }, 'store', { fail: 'unready' });
  const front = configMapIn({ wave: 2, strategy: 'waitForHealthy' }, 'front');
  await releases.inline(sourceOf(settings, store, front));
  await releases.ready('WaitingForWaveHealth');
}

/** Changes an object, and waits until the controller has corrected it, so that it has looked at the Release again. */
async function correctDrift(): Promise<void> {
  await releases.patchConfigMap('settings', { data: { wave: 'changed' } });
  await expect.poll(() => releases.dataOf('settings')).toEqual({ wave: '0' });
}

test.each(['forward', 'back'] as const)(
  'If the clock is set %s by an hour while a wave waits, the Release goes on as before, and the leader keeps its Lease',
  async (direction) => {
    const controller = await lead();
    await waitAtGate('10m');
    const before = (await lease()).spec;
    await setClock(controller, direction);
    await correctDrift();
    expect((await releases.get()).status?.rollout?.state).toBe('Progressing');

    await releases.healPod();
    await releases.until(rolloutIs('Succeeded'));
    const writes = writesOfConvoy(await cluster.audit.events()).filter(
      ({ namespace, name }) => namespace === releases.namespace && ['store', 'front'].includes(name),
    );
    expect(writes.map(({ verb, name }) => `${verb} ${name}`)).toEqual(['patch store', 'patch front']);
    const { holderIdentity, acquireTime, leaseTransitions } = before ?? {};
    expect((await lease()).spec).toMatchObject({ holderIdentity, acquireTime, leaseTransitions });
    expect(controller.log.filter(({ msg }) => msg === 'this process leads')).toHaveLength(1);
    await controller.stop();
  },
);

test('If the clock is set back by an hour, a rollout that does not become healthy still fails at its deadline', async () => {
  const controller = await lead();
  await waitAtGate('5s');
  await setClock(controller, 'back');
  await correctDrift();
  await releases.until(rolloutIs('RolledBack'));
  await controller.stop();
});

test('If the clock is set forward while no Release waits, the next rollout has the new time', async () => {
  const controller = await lead();
  await releases.create({ source: { inline: sourceOf(configMapIn({ wave: 0 }, 'settings')) }, ...ASSESSED });
  await releases.until(rolloutIs('Succeeded'));
  await setClock(controller, 'forward');
  await releases.inline(sourceOf(configMapIn({ wave: 1 }, 'settings')));
  const { status } = await releases.until(rolloutIs('Succeeded'));
  expect(Date.parse(status?.rollout?.startedAt ?? '') - Date.now()).toBeGreaterThan(MOST_OF_AN_HOUR_MS);
  await controller.stop();
});

import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Release, ReleaseSpec } from '../../api/release.ts';
import type { AuditEvent } from '../controlplane/audit.ts';
import { useAuditedCluster, useNamespace } from '../controlplane/fixture.ts';
import { useConvoy } from '../integration/plugin/plugin.ts';
import { type Write, writesOfConvoy } from '../support/auditOrder.ts';
import { useController } from '../support/useController.ts';
import { firstAvailable } from '../support/gateOrder.ts';
import { NEEDS_DATA, manifestsFolder } from '../support/manifests.ts';
import { createRelease, patchRelease, readyMessage, waitForReady } from '../support/releases.ts';

/** Deployments by wave: the store of the cart, the services behind the frontend, the frontend, and its simulated users. */
const WAVES = [
  ['redis-cart'],
  [
    'adservice',
    'cartservice',
    'checkoutservice',
    'currencyservice',
    'emailservice',
    'paymentservice',
    'productcatalogservice',
    'recommendationservice',
    'shippingservice',
  ],
  ['frontend'],
  ['loadgenerator'],
] as const;
const BROKEN = 'paymentservice';

type Mutation = NonNullable<ReleaseSpec['mutations']>[number];

/** Selects the objects of a wave by name: a Deployment, its Service and its ServiceAccount have the same one. */
const WAVE_MUTATIONS: readonly Mutation[] = WAVES.flatMap((names, wave) =>
  (wave === 2 ? ['frontend*'] : names).map((name): Mutation => ({
    type: 'syncWave',
    target: { name },
    waveStrategy: { wave, strategy: 'waitForHealthyWithTimeout', timeout: '5m' },
  })),
);

/** A version whose pods crash. */
const CRASH: Mutation = {
  type: 'mergePatch',
  target: { kind: 'Deployment', name: BROKEN },
  mergePatch: {
    spec: { template: { metadata: { annotations: { 'convoy.kumodo.io/test-fail': 'crash' } } } },
  },
};

describe('Online Boutique in gated waves', NEEDS_DATA, () => {
  const cluster = useAuditedCluster();
  useController(cluster);
  const namespace = useNamespace(cluster);
  const convoy = useConvoy(cluster);

  test('holds back the frontend while a service crashes, reports why, and continues when the service is fixed', async () => {
    await ship();
    await expectHold();
    await fix();
    expectOrder(await cluster.audit.events());
  });

  async function ship(): Promise<void> {
    const folder = join(manifestsFolder('online-boutique'), 'kustomize/base');
    await cluster.kubectl('create', 'configmap', 'boutique', '-n', namespace(), `--from-file=${folder}`);
    await createRelease(cluster.api, {
      namespace: namespace(),
      name: 'boutique',
      spec: {
        source: { configMap: { name: 'boutique' } },
        healthAssessment: {},
        mutations: [...WAVE_MUTATIONS, CRASH],
      },
    });
  }

  async function expectHold(): Promise<void> {
    await waitForReady(cluster.api, id(), 'WaitingForWaveHealth');
    const crashed = (object: object): boolean => JSON.stringify(object).includes('CrashLoopBackOff');
    await cluster.api.waitFor(`/api/v1/namespaces/${namespace()}/pods`, crashed);
    await untilOneHoldsWave2();
    const { code, stdout } = await convoy(['release', 'why', 'boutique', '-n', namespace()]);
    expect(code).toBe(0);
    expect(stdout).toContain('Wave 2 starts when wave 1 is healthy.');
    expect(stdout).toMatch(/Waiting +for \d+s, \d+m\d*s? left of 5m/);
    expect(stdout).toMatch(/Then +the wave fails \(WaveFailed\)/);
    expect(stdout).toMatch(
      new RegExp(`^apps/Deployment ${BROKEN} in ${namespace()}: Progressing for \\d+s$`, 'm'),
    );
    expect(stdout).toContain('1 pod: CrashLoopBackOff, exit code 1');
    const frontend = await cluster.api.request(
      'GET',
      `/apis/apps/v1/namespaces/${namespace()}/deployments/frontend`,
    );
    expect(frontend.status).toBe(404);
  }

  async function untilOneHoldsWave2(): Promise<void> {
    await cluster.api.waitForNamed(
      `/apis/core.convoy.kumodo.io/v1alpha1/namespaces/${namespace()}/releases`,
      'boutique',
      (object) => {
        const release = object as unknown as Release;
        const { progressing = 0, degraded = 0 } = release.status?.health ?? {};
        return progressing + degraded === 1 && readyMessage(release).includes('wave 2 waits for wave 1');
      },
    );
  }

  async function fix(): Promise<void> {
    await patchRelease(cluster.api, id(), { spec: { mutations: WAVE_MUTATIONS } });
    await giveAddress();
    await waitForReady(cluster.api, id(), 'Applied');
  }

  /** Assigns an address to the Service, like the load balancer of a cloud. */
  async function giveAddress(): Promise<void> {
    const services = `/api/v1/namespaces/${namespace()}/services`;
    await cluster.api.waitForNamed(services, 'frontend-external', () => true);
    await cluster.api.must('PATCH', `${services}/frontend-external/status`, {
      status: { loadBalancer: { ingress: [{ ip: '192.0.2.1' }] } },
    });
  }

  function id() {
    return { namespace: namespace(), name: 'boutique' };
  }

  /** Expects from the audit log that nothing was applied before the previous wave was available. */
  function expectOrder(events: readonly AuditEvent[]): void {
    const sent = firstWrites(writesOfConvoy(events).filter((write) => write.namespace === namespace()));
    const available = firstAvailable(events);
    for (const [wave, names] of WAVES.entries()) {
      const begin = Math.min(...names.map((name) => sent.get(name) ?? NaN));
      expect(begin, `wave ${wave}`).not.toBeNaN();
      const before = (WAVES[wave - 1] ?? []).map((name) => available.get(`${namespace()}/${name}`) ?? NaN);
      if (before.length === 0) continue;
      const gap = begin - Math.max(...before);
      expect(gap, `wave ${wave}`).toBeGreaterThan(0);
    }
  }

  function firstWrites(writes: readonly Write[]): Map<string, number> {
    const first = new Map<string, number>();
    for (const { resource, name, at } of writes)
      if (resource === 'deployments' && !first.has(name)) first.set(name, at);
    return first;
  }
});

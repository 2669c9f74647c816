import { afterEach, expect, test } from 'vitest';
import type { FleetRollout } from '../../../../api/fleet/rollout.ts';
import { API_VERSION } from '../../../../api/group.ts';
import type { KubeObject } from '../../../../api/object.ts';
import { useReleases } from '../fixture.ts';
import { Fleets } from './fixture.ts';

const releases = useReleases();
const fleet = new Fleets(releases);
afterEach(() => fleet.stop());

test(
  'A Deployment that crashes after its update pauses the rollout, long before its progress deadline',
  { timeout: 180_000 },
  async () => {
    const { api } = releases.cluster;
    const labels = { app: 'kura', 'convoy.kumodo.io/account': 'own' };
    const template = {
      metadata: { labels },
      spec: { containers: [{ name: 'main', image: 'example.com/kura:1.0.0' }] },
    };
    await api.must('POST', `/apis/apps/v1/namespaces/${releases.namespace}/deployments`, {
      metadata: { name: 'own', labels },
      spec: { selector: { matchLabels: labels }, template },
    });
    await fleet.declare(
      { apiVersion: 'apps/v1', kind: 'Deployment', container: 'main' },
      { pace: { waveDeadline: '30m' } },
    );

    await fleet.edit({ version: '1.1.0', canary: { soak: '10m' } });
    await expect
      .poll(async () => (await fleet.rollout('1.1.0', 'Running')).status?.waiting?.for, { timeout: 30_000 })
      .toBe('Soak');
    const pods = `/api/v1/namespaces/${releases.namespace}/pods`;
    for (const { metadata } of (await api.must('GET', pods))['items'] as KubeObject[])
      if (metadata.deletionTimestamp === undefined)
        await api.must('PATCH', `${pods}/${metadata.name}`, {
          metadata: { annotations: { 'convoy.kumodo.io/test-fail': 'crash' } },
        });

    const rollouts = `/apis/${API_VERSION}/namespaces/${releases.namespace}/fleetrollouts`;
    const pause = async () =>
      ((await api.must('GET', rollouts))['items'] as FleetRollout[]).at(-1)?.status?.pause;
    await expect.poll(pause, { timeout: 120_000, interval: 2_000 }).toMatchObject({ signal: 'Degraded' });
  },
);

import { expect, test } from 'vitest';
import type { FleetRollout } from '../../../../api/fleet/rollout.ts';
import { API_VERSION } from '../../../../api/group.ts';
import { oneSignal } from '../../../prometheus/fake.ts';
import { useFakePrometheus } from '../../../prometheus/useFake.ts';
import { createPolicy, denyFor } from '../../../support/policies.ts';
import { useFleet } from './fixture.ts';

const prometheus = useFakePrometheus();
const fleet = useFleet({}, [prometheus.flag]);

test('A Fleet waits for the policy of its members, and only a user with the verb bypass expedites past it', async () => {
  const { cluster, namespace } = fleet.releases;
  await createPolicy(cluster.api, namespace, 'sale', { windows: [denyFor(3_600)] });
  await fleet.edit({ version: '1.1.0' });
  const waitsForWindow = (mode: string) =>
    cluster.api.waitFor(`/apis/${API_VERSION}/namespaces/${namespace}/fleetrollouts`, (object) => {
      const { status } = object as unknown as FleetRollout;
      return status?.waiting?.for === 'Window' && status.mode === mode;
    });
  await waitsForWindow('Progressive');
  await fleet.act('Expedite', { skipCanary: true });
  await waitsForWindow('Expedited');
  await fleet.releases.ready('WaitingForWindow', 'd');

  await fleet.act('Expedite', { skipCanary: true, mayBypass: true });
  await fleet.rollout('1.1.0', 'Completed');
  expect((await fleet.releases.get('d')).status?.sync?.recent?.[0]?.bypass).toContain('is expedited');
});

test('The deadlines of a Fleet grow by the signals of a member, and a failed signal pauses it', async () => {
  await fleet.patchMember('own', { spec: { healthAssessment: oneSignal('15s', 'rate(a[2s])') } });
  await fleet.releases.ready('Applied', 'own');
  await fleet.edit({ version: '1.1.0', pace: { memberDeadline: '10s', waveDeadline: '12s' } });
  await fleet.rollout('1.1.0', 'Completed');

  await fleet.edit({ version: '1.2.0' });
  await fleet.releases.ready('WaitingForSignals', 'own');
  prometheus.answer(9);
  expect((await fleet.rollout('1.2.0', 'Paused')).status?.pause?.signal).toBe('SignalFailed');
  expect(await fleet.having('1.2.0')).toEqual(['own']);
});

import { expect, test } from 'vitest';
import type { Fleet } from '../../../../api/fleet/fleet.ts';
import { conditionOf } from '../../../../engine/status/conditions.ts';
import { usePrometheus } from '../../../prometheus/server.ts';
import { useFleet } from './fixture.ts';

const prometheus = usePrometheus();
const fleet = useFleet({}, ['--prometheus', () => `main=${prometheus().url}`]);

test('an application that serves no `/status/rollout` is stopped in wave 0 by a signal of its own', async () => {
  fleet.members.report = {};
  fleet.members.behaviour = (version) => ({ queue: { depth: version === '1.1.0' ? 250 : 40 } });
  const queue = { name: 'queue', pods: { field: '/queue/depth' }, tolerance: { percent: 10, floor: 100 } };
  await fleet.edit({ gate: { signals: [queue] } });
  await fleet.releases.until(({ status }) => status?.report?.fields?.['Sum /queue/depth'] === 40, 'own');
  await fleet.edit({ version: '1.1.0' });
  const { status } = await fleet.rollout('1.1.0', 'Paused');
  expect(status?.pause).toMatchObject({ wave: 0, signal: 'queue', value: 250, baseline: 40 });
  expect(await fleet.having('1.1.0')).toEqual(['own']);
});

test('a query for Prometheus, one for all members, stops a version with more errors', async () => {
  await prometheus().scrape(fleet.members.address);
  fleet.members.metrics = (version, member) =>
    `errors_ratio{member="${member}", where="${fleet.releases.namespace}"} ${version === '1.1.0' ? 0.2 : 0.01}`;
  const errors = {
    name: 'errors',
    prometheus: {
      server: 'main',
      query: 'errors_ratio',
      join: { member: 'metadata.name', where: 'metadata.namespace' },
    },
    max: 0.05,
    onBreach: 'Pause',
  };
  const member = { name: 'entries', member: 'status.inventory.entries', min: 1 };
  await expect.poll(() => prometheus().query('errors_ratio')).toHaveLength(5);
  await fleet.edit({ gate: { signals: [errors, member] }, pace: { waveDeadline: '10m' }, version: '1.1.0' });
  const { status } = await fleet.rollout('1.1.0', 'Paused');
  expect(status?.pause).toMatchObject({ wave: 0, signal: 'errors', value: 0.2, baseline: 0.01 });
  expect(await fleet.having('1.1.0')).toEqual(['own']);
});

test('a Fleet that names an unknown Prometheus server says how to add it', async () => {
  const signal = { name: 'up', prometheus: { server: 'other', query: 'up', scope: 'Fleet' }, min: 1 };
  await fleet.edit({ gate: { signals: [signal] } });
  const readyOf = ({ status }: Fleet) => conditionOf(status?.conditions, 'Ready');
  const found = await fleet.until((now) => readyOf(now)?.reason === 'Unsupported');
  expect(readyOf(found)?.message).toContain('start it with --prometheus other=URL');
});

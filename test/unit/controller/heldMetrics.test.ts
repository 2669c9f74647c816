import { expect, test } from 'vitest';
import { ownerLabels } from '../../../api/ownership.ts';
import type { Release } from '../../../api/release.ts';
import { FleetMetrics, type FleetView } from '../../../controller/base/fleetMetrics.ts';
import { ReleaseMetrics } from '../../../controller/base/releaseMetrics.ts';
import { Meter } from '../../../runtime/program/meter.ts';

interface More {
  syncPolicy?: object;
  status?: object;
  parent?: string;
}

function release(name: string, reason: string, { syncPolicy, status, parent }: More = {}): Release {
  const labels = parent && ownerLabels({ metadata: { name: parent, namespace: 'shop' } });
  const conditions = [{ type: 'Ready', status: reason === 'Applied' ? 'True' : 'False', reason }];
  const metadata = { name, namespace: 'shop', ...(labels && { labels }) };
  return {
    metadata,
    spec: { source: {}, syncPolicy },
    status: { conditions, ...status },
  } as unknown as Release;
}

async function linesOf(meter: Meter, metric: string): Promise<string[]> {
  const lines = (await meter.registry.metrics()).split('\n').filter((line) => line.startsWith(`${metric}{`));
  return lines.map((line) => line.slice(metric.length).replace('namespace="shop",', '')).sort();
}

async function series(metric: string, ...releases: Release[]): Promise<string[]> {
  const meter = new Meter();
  new ReleaseMetrics(meter).show(() => releases);
  return await linesOf(meter, metric);
}

const after = (name: string) => ({ promoteFrom: [{ name }] });
const BEHIND = { behindSince: '2027-03-05T18:00:00Z' };

test.each([
  ['WaitingForWindow', 'Window'],
  ['WaitingForSignals', 'Signals'],
  ['WaitingForVerdict', 'Signals'],
])('A Release with %s holds the Releases that wait for it, and no others', async (reason, by) => {
  const found = await series(
    'convoy_release_held',
    release('last', 'Applied', { syncPolicy: after('later'), status: BEHIND }),
    release('later', 'Applied', { syncPolicy: after('first'), status: BEHIND }),
    release('current', 'Applied', { syncPolicy: after('first') }),
    release('first', reason, { parent: 'parent' }),
    release('parent', 'Progressing', { parent: 'failed' }),
    release('failed', 'ApplyFailed'),
    release('dependent', 'WaitingForDependency', { syncPolicy: { dependsOn: [{ name: 'first' }] } }),
    release('slow', 'Progressing', { syncPolicy: { dependsOn: [{ name: 'first' }] } }),
    release('elsewhere', 'WaitingForDependency', {
      syncPolicy: { dependsOn: [{ name: 'first', namespace: 'a' }] },
    }),
  );
  expect(found).toEqual(
    ['dependent', 'first', 'last', 'later', 'parent'].map((name) => `{release="${name}",by="${by}"} 1`),
  );
});

test('Signals that need a person count as failed, and hold nothing', async () => {
  const releases = [release('a', 'SignalFailed'), release('b', 'SignalsUndecided')];
  expect(await series('convoy_release_held', ...releases)).toEqual([]);
  expect(await series('convoy_release_not_ready', ...releases)).toEqual([
    '{release="a",state="Failed",reason="SignalFailed"} 1',
    '{release="b",state="Failed",reason="SignalsUndecided"} 1',
  ]);
});

test('The opening of a window is 0 if none is in sight', async () => {
  const waiting = (name: string, window: object) => release(name, 'WaitingForWindow', { status: { window } });
  expect(
    await series(
      'convoy_release_window_opens_timestamp_seconds',
      waiting('a', { policy: 'shop/hours', opensAt: '1970-01-01T00:01:00Z' }),
      waiting('b', { policy: 'shop/hours' }),
      waiting('c', {}),
      release('d', 'Applied'),
    ),
  ).toEqual([
    '{release="a",policy="shop/hours"} 60',
    '{release="b",policy="shop/hours"} 0',
    '{release="c",policy=""} 0',
  ]);
});

test.each([
  ['Running', { for: 'Window', until: '2027-03-08T09:00:00Z' }, false, 1],
  ['Running', { for: 'Window' }, true, 1],
  ['Running', { for: 'Window' }, false, 0],
  ['Running', { for: 'Approval' }, true, 0],
  ['Paused', { for: 'Window' }, true, 0],
])(
  'A rollout that is %s and waits with %j, with a waiting member: %s',
  async (state, waiting, awaitsWindow, value) => {
    const meter = new Meter();
    const view = {
      fleet: { metadata: { name: 'kura', namespace: 'shop' }, spec: {} },
      rollout: {
        metadata: { name: 'kura-1' },
        spec: { version: '2', waves: [] },
        status: { state, waiting },
      },
      members: [{ awaitsWindow }],
      tickedAt: new Date(),
    };
    new FleetMetrics(meter, { perMember: false }).show(() => [view as unknown as FleetView]);
    expect(await linesOf(meter, 'convoy_fleet_rollout_held')).toEqual([`{fleet="kura"} ${value}`]);
  },
);

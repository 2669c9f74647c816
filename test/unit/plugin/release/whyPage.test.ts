import { describe, expect, it } from 'vitest';
import type { ConditionReason } from '../../../../api/conditions.ts';
import type { InventoryEntry } from '../../../../api/inventory.ts';
import type { Release } from '../../../../api/release.ts';
import type { PodGroup } from '../../../../engine/pods/podGroups.ts';
import { plain } from '../../../../plugin/cli/paint.ts';
import { whyData, whyPage } from '../../../../plugin/release/whyPage.ts';
import { type WhyObject, whyReport } from '../../../../client/why/whyReport.ts';
import { applied, before, condition, digest, entry, health, NOW, release, waiting } from '../release.ts';

const { release: held, entries } = waiting();
const PAGE = { now: NOW, width: 80, paint: plain };
const CRASH: PodGroup = {
  ...{ severity: 'failing', reason: 'CrashLoopBackOff', exitCode: 1, pods: 2, restarts: [4, 4] },
  ...{ message: 'back-off 40s', pod: 'web-1', container: 'web' },
};

function why(of: Release, of_: readonly InventoryEntry[], found: Partial<WhyObject> = {}): string[] {
  const report = whyReport(of, of_, NOW);
  return whyPage({ ...report, objects: report.objects.map((object) => ({ ...object, ...found })) }, PAGE);
}

const withPolicy = (rollback: 'Never' | 'OnWaveFailure'): Release => ({
  ...held,
  spec: { ...held.spec, failurePolicy: { rollback } },
});

describe('release why', () => {
  it('says that the commands for objects on another cluster need its context', () => {
    const remote = { ...held, spec: { ...held.spec, clusterRef: { name: 'prod' } } };
    expect(why(remote, entries)).toContain('Run the commands below with the context of the Cluster prod:');
  });

  it('shows the objects of the running version that are not healthy while the next one waits for a sync', () => {
    const { lastAttempted } = held.status ?? {};
    const status = {
      ...held.status,
      conditions: [condition('Ready', 'False', 'WaitingForSync')],
      health: { healthy: 1, progressing: 1, degraded: 0, unknown: 0 },
      lastSuccessful: { renderRef: lastAttempted?.renderRef ?? '', revision: 'r', at: before(900) },
      running: { renderRef: lastAttempted?.renderRef ?? '' },
      lastAttempted: { renderRef: digest('c'), revision: 's', at: before(60) },
    };
    const page = why({ ...held, status }, entries);
    expect(page[0]).toContain('Updating (WaitingForSync');
    expect(page).toContain('1 object of the running version is not healthy:');
    expect(page).toContain('apps/Deployment web in apps: Progressing for 90s');
  });

  it('shows the gate, the time limit and its consequence, the objects, their pods, and the next command', () => {
    const pods = [
      CRASH,
      { ...CRASH, severity: 'fine', reason: 'ready', pods: 1, restarts: [0, 0] } as PodGroup,
    ];
    expect(why(held, entries, { pods })).toEqual([
      'Release podinfo in apps: Waiting (WaitingForWaveHealth, for 2m10s)',
      'Wave 1 starts when wave 0 is healthy.',
      '',
      'Applied     1 of 3 waves',
      'Waiting     for 100s, 20s left of 2m',
      'Then        the wave fails (WaveFailed); wave 1 is still applied if wave 0',
      '            becomes healthy later',
      '',
      '1 of 2 objects of wave 0 is not healthy:',
      '',
      'apps/Deployment web in apps: Progressing for 90s',
      '  1 of 3 replicas is available',
      '  2 pods: CrashLoopBackOff, exit code 1, 4 restarts',
      '      back-off 40s',
      '  1 pod: ready, exit code 1',
      '  kubectl -n apps logs web-1 -c web --previous',
    ]);
  });

  it.each<[string, Release, string]>([
    ['without a policy', held, 'the wave fails (WaveFailed)'],
    [
      'in manual mode',
      { ...held, spec: { ...held.spec, syncPolicy: { mode: 'Manual' } } },
      'the wave fails (WaveFailed); wave 1 is still applied if wave 0 becomes healthy later and you request a sync again',
    ],
    [
      'without a rollback',
      withPolicy('Never'),
      'the rollout fails (RolloutFailed) and nothing is rolled back',
    ],
    [
      'if there is no version to roll back to',
      withPolicy('OnWaveFailure'),
      'the rollout fails (RolloutFailed)',
    ],
    [
      'with a rollback',
      {
        ...withPolicy('OnWaveFailure'),
        status: { ...held.status, lastHealthy: { renderRef: digest('c'), revision: 'r', at: before(900) } },
      },
      'the Release is rolled back to the last healthy version, sha256:cccccccccccc',
    ],
  ])('shows what happens at the time limit %s', (_, of, then) => {
    expect(why(of, entries).join(' ').replace(/ +/g, ' ')).toContain(`Then ${then}`);
  });

  it('shows that the time limit has passed and that the next wave can still be applied', () => {
    const late = { ...PAGE, now: new Date(NOW.getTime() + 60_000) };
    expect(whyPage(whyReport(held, entries, late.now), late).slice(0, 7)).toEqual([
      'Release podinfo in apps: Waiting (WaitingForWaveHealth, for 3m10s)',
      'Wave 1 starts when wave 0 is healthy.',
      '',
      'Applied     1 of 3 waves',
      'Waiting     for 2m40s, the limit of 2m passed 40s ago',
      'Now         wave 1 is applied when wave 0 is healthy',
      '',
    ]);
  });

  it('shows why pods and logs cannot be read', () => {
    const lines = { unreadable: 'pods/log is forbidden' };
    const page = why(held, entries, { pods: [CRASH], logs: { pod: 'web-1', container: 'web', lines } });
    expect(page).toContain('  the log of web in web-1 cannot be read: pods/log is forbidden');
    const blind = why(held, entries, { pods: { unreadable: 'pods is forbidden' } });
    expect(blind).toContain('  its pods cannot be read: pods is forbidden');
    expect(blind.at(-1)).toBe('  kubectl -n apps describe deployment.apps web');
  });

  it('removes control characters from logs', () => {
    const logs = { pod: 'web-1', container: 'web', lines: ['panic: \u001b[31mred\u0007', 'second'] };
    expect(why(held, entries, { pods: [CRASH], logs })).toEqual(
      expect.arrayContaining(['  last lines of web in web-1:', '      panic: red\ufffd', '      second']),
    );
  });

  it('shows ten objects and counts the others', () => {
    const many = Array.from({ length: 25 }, (_, index) =>
      entry({ name: `o${index}`, health: health('Degraded') }),
    );
    const of = release(
      {
        conditions: [condition('Ready', 'False', 'Degraded')],
        lastAttempted: { renderRef: digest('a'), at: before(100) },
        waves: [applied(0)],
      },
      { spec: { source: { inline: 'x' }, healthAssessment: {} } },
    );
    const page = why(of, many);
    expect(page).toContain('25 objects are not healthy:');
    expect(page.at(-1)).toBe('and 15 more: kubectl convoy release status podinfo -n apps -o wide');
    expect(page.filter((line) => line.startsWith('ConfigMap'))).toHaveLength(10);
  });

  it.each<[ConditionReason, 'True' | 'False', RegExp]>([
    ['Applied', 'True', /^Release podinfo in apps: Healthy \(Applied, for 2m10s\) a message$/],
    ['SourceFailed', 'False', /: Failed \(SourceFailed, for 2m10s\).*What to do.*Fix the source/],
    ['WaitingForSync', 'False', /kubectl convoy release sync podinfo -n apps --wait/],
    ['Suspended', 'False', /Suspended, for 2m10s.*release resume podinfo/],
  ])('explains the reason %s', (reason, status, expected) => {
    const page = why(release({ conditions: [condition('Ready', status, reason)] }), []);
    expect(page.join(' ').replace(/ $/, '')).toMatch(expected);
    expect(page.join()).not.toContain('release why');
  });

  it('explains that the controller has not reconciled the Release yet', () => {
    expect(why(release(undefined), [])).toEqual([
      'Release podinfo in apps: Not known',
      'No status yet: the controller has not reconciled this Release.',
      '',
      'What to do',
      '  Check that the controller is running, and read its logs. To find a controller',
      '  in this cluster:',
      '  kubectl convoy version',
    ]);
  });
});

it('release why -o json contains the gate, the objects and the next command', () => {
  const report = whyReport(held, entries, NOW);
  const data = whyData({
    ...report,
    objects: report.objects.map((object) => ({ ...object, pods: [CRASH] })),
  });
  expect(JSON.parse(JSON.stringify(data))).toMatchObject({
    namespace: 'apps',
    name: 'podinfo',
    ready: { reason: 'WaitingForWaveHealth' },
    waves: { applied: 1, total: 3 },
    gate: {
      ...{ wave: 1, afterWave: 0, failed: false, limit: '2m0s', until: '2026-03-01T12:00:20.000Z' },
      onFailure: { applied: 'WaveFailed' },
    },
    objects: [
      {
        ...{ kind: 'Deployment', name: 'web', wave: 0, state: 'Progressing' },
        pods: [{ reason: 'CrashLoopBackOff', exitCode: 1, pods: 2 }],
        nextStep: 'kubectl -n apps logs web-1 -c web --previous',
      },
    ],
  });
});

it.each(['RenderFailed', 'Suspended', 'AccessDenied'] as const)(
  'The advice for %s is shown although objects are not healthy',
  (reason) => {
    const conditions = [condition('Ready', 'False', reason)];
    expect(why({ ...held, status: { ...held.status, conditions } }, entries)).toContain('What to do');
  },
);

it.each(['Progressing', 'Degraded'] as const)(
  'A rollback that is %s gets its advice beside the objects',
  (reason) => {
    const rollout = { state: 'RolledBack', renderRef: digest('c'), message: '', startedAt: before(60) };
    const status = { ...held.status, conditions: [condition('Ready', 'False', reason)], rollout };
    const page = why({ ...held, status } as Release, entries);
    expect(page).toContain('1 object is not healthy:');
    expect(page.join(' ').replace(/ +/g, ' ')).toContain('the cause is outside the source');
  },
);

import { describe, expect, it } from 'vitest';
import type { ConditionReason } from '../../../../api/conditions.ts';
import type { Release } from '../../../../api/release.ts';
import { plain } from '../../../../plugin/cli/paint.ts';
import { releasePage, type ReleasePageOptions } from '../../../../plugin/release/statusPage.ts';
import { textWidth } from '../../../../client/text/text.ts';
import { before, condition, digest, entry, NOW, release } from '../release.ts';
import { migratedStatus } from '../../../../engine/migrate/migrate.ts';

function page(of: Release, options: Partial<ReleasePageOptions> = {}): string[] {
  return releasePage(of, { now: NOW, width: 80, paint: plain, inventory: [], wide: false, ...options });
}

const REFUSED = 'apps/Deployment web in apps: spec.template.spec.containers[0].image: Required value';
const failed = release({
  conditions: [
    condition('Ready', 'False', 'ApplyFailed', REFUSED),
    condition('Applied', 'False', 'ApplyFailed', REFUSED),
    condition('Healthy', 'True', 'NotAssessed', 'health is not assessed'),
  ],
  source: { revision: digest('b'), fetchedAt: before(300) },
  lastAttempted: {
    renderRef: digest('c'),
    revision: digest('b'),
    at: before(130),
    failure: { stage: 'Apply', message: REFUSED },
  },
  lastSuccessful: { renderRef: digest('d'), revision: digest('e'), at: before(7000) },
  waves: [
    {
      number: 0,
      resources: 2,
      applied: true,
      healthy: true,
      state: 'Completed',
      startedAt: before(131),
      completedAt: before(130),
    },
  ],
  history: [
    { number: 1, renderRef: digest('d'), revision: digest('e'), appliedAt: before(7000), by: 'jane' },
  ],
});

describe('the page of a Release', () => {
  it('starts with the state, the reason and what to do', () => {
    expect(page(failed, { inventory: [entry()] })).toEqual([
      'Release podinfo in apps: not ready (ApplyFailed, for 2m10s)',
      '  apps/Deployment web in apps: spec.template.spec.containers[0].image: Required',
      '  value',
      '',
      'What to do',
      '  Fix the cause above in the source or on the cluster.',
      '  To retry now:',
      '  kubectl convoy release sync podinfo -n apps',
      '',
      'Source      inline, 7 bytes',
      '            revision sha256:bbbbbbbbbbbb, fetched 5m ago',
      "Target      the controller's own cluster; default namespace apps",
      'Sync        automatic, checked at least every 10m',
      'Render      tried    sha256:cccccccccccc, 2m10s ago, failed at Apply',
      '            applied  sha256:dddddddddddd, 116m ago',
      '',
      'CONDITION   STATUS   REASON        SINCE   MESSAGE',
      'Ready       False    ApplyFailed   2m10s   as above',
      'Applied     False    ApplyFailed   2m10s   as above',
      'Healthy     True     NotAssessed   2m10s   health is not assessed',
      '',
      'WAVE   OBJECTS   APPLIED   HEALTHY   STARTED     GATE   STATE',
      '0      2         2         2/2       2m11s ago   -      done',
      '',
      'Objects     1 object: 1 ConfigMap',
      '            health not assessed',
      '',
      'HISTORY   RENDER                REVISION              APPLIED    BY',
      '1         sha256:dddddddddddd   sha256:eeeeeeeeeeee   116m ago   jane',
    ]);
  });

  it('is short for a Release that the controller has not reconciled yet', () => {
    expect(page(release(undefined))).toEqual([
      'Release podinfo in apps: unknown',
      '  no status yet: the controller has not reconciled this Release',
      '',
      'What to do',
      '  Check that the controller is running, and read its logs. To find a controller',
      '  in this cluster:',
      '  kubectl convoy version',
      '',
      'Source      inline, 7 bytes',
      "Target      the controller's own cluster; default namespace apps",
      'Sync        automatic, checked at least every 10m',
      '',
      'Objects     none',
    ]);
  });

  it('suggests nothing if the Release is ready', () => {
    const ready = release({ conditions: [condition('Ready', 'True', 'Applied', 'applied')] });
    expect(page(ready).slice(0, 4)).toEqual([
      'Release podinfo in apps: ready (Applied, for 2m10s)',
      '  applied',
      '',
      'Source      inline, 7 bytes',
    ]);
  });

  it('shows the failure of the last attempt if the message of Ready is about something else', () => {
    const other = release({
      conditions: [condition('Ready', 'False', 'Suspended', 'suspended')],
      lastAttempted: {
        at: before(10),
        failure: { stage: 'Source', message: 'no such ConfigMap\nsecond line' },
      },
    });
    expect(page(other)).toEqual(
      expect.arrayContaining(['Failed at Source', '  no such ConfigMap', '  second line']),
    );
  });

  it('shows a deletion, a suspension and another target cluster', () => {
    const going = release(
      { conditions: [condition('Ready', 'False', 'Deleting', 'waits for a finalizer')] },
      {
        spec: {
          source: { inline: '' },
          suspend: true,
          clusterRef: { name: 'prod' },
          targetNamespace: 'shop',
        },
      },
    );
    going.metadata.deletionTimestamp = before(60);
    const lines = page(going);
    expect(lines[0]).toBe('Release podinfo in apps: not ready (Deleting, for 60s), being deleted for 60s');
    expect(lines).toContain('Target      Cluster prod; default namespace shop');
    expect(lines).toContain('Suspended   changes are not applied, drift is not corrected, nothing is pruned');
  });

  it('does not report a change of the spec when a deletion has just started', () => {
    const going = release({
      conditions: [condition('Ready', 'True', 'Applied', 'applied')],
      observedGeneration: 1,
    });
    Object.assign(going.metadata, { generation: 2, deletionTimestamp: before(1) });
    expect(page(going).slice(0, 2)).toEqual([
      'Release podinfo in apps: unknown, being deleted for 1s',
      '  the controller has not reported yet which objects remain to be deleted',
    ]);
  });

  it('shows no healthy render whose health was not assessed', () => {
    const record = { renderRef: digest('d'), revision: digest('e') };
    const healthy = (reason: ConditionReason) =>
      release({
        conditions: [condition('Healthy', 'True', reason, '')],
        lastHealthy: { ...record, at: before(10) },
        history: [{ ...record, number: 1, appliedAt: before(10) }],
      });
    const line = 'Render      healthy  sha256:dddddddddddd, 10s ago';
    const stored = healthy('NotAssessed');
    expect(page({ ...stored, status: migratedStatus(stored) })).not.toContain(line);
    expect(page(healthy('AllHealthy'))).toContain(line);
  });

  it('counts the older entries of the history that it omits', () => {
    const history = Array.from({ length: 8 }, (_, index) => ({
      number: 8 - index,
      renderRef: digest('a'),
      revision: 'main',
      appliedAt: before(index),
    }));
    expect(page(release({ history })).slice(-2)).toEqual([
      '4         sha256:aaaaaaaaaaaa   main       4s ago    -',
      '  and 3 older',
    ]);
  });

  it('works if the inventory cannot be read', () => {
    expect(page(failed, { inventory: { unreadable: 'forbidden' } })).toContain(
      'Objects     cannot be read: forbidden',
    );
  });

  it.each([60, 80, 120])('fits %i columns, even with long messages and control characters', (width) => {
    const message = `web: ${'x'.repeat(300)} ${'word '.repeat(80)}\u001b[31m`;
    const long = release({
      conditions: [condition('Ready', 'False', 'ApplyFailed', message)],
      lastAttempted: { at: before(5), failure: { stage: 'Apply', message: `${message}, and more` } },
    });
    const health = { state: 'Degraded', message, since: before(9), renderRef: digest('a') } as const;
    const lines = page(long, { width, inventory: [entry({ name: 'n'.repeat(200), health })] });
    expect(Math.max(...lines.map(textWidth))).toBeLessThanOrEqual(width);
    expect(lines.join('\n')).not.toContain('\u001b');
  });

  it('does not wrap text if the output is not a terminal', () => {
    const text = 'word '.repeat(100).trim();
    const lines = page(release({ conditions: [condition('Ready', 'False', 'ApplyFailed', text)] }), {
      width: Infinity,
    });
    expect(lines).toContain(`  ${text}`);
  });
});

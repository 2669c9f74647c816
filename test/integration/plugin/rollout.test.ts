import { describe, expect, it } from 'vitest';
import type { ReleaseSpec } from '../../../api/release.ts';
import { useCluster, useNamespace } from '../../controlplane/fixture.ts';
import { useController } from '../../support/useController.ts';
import { createRelease, patchRelease, waitForReady } from '../../support/releases.ts';
import { useConvoy } from './plugin.ts';
import { LONG_ONLY } from '../../support/size.ts';

const cluster = useCluster();
const namespace = useNamespace(cluster);
const convoy = useConvoy(cluster);
useController(cluster);

const at = () => ({ namespace: namespace(), name: 'shop' });
const release = (verb: string, ...args: string[]) =>
  convoy(['release', verb, 'shop', ...args, '-n', namespace()]);

function web(image: string, fail?: 'crash'): string {
  const annotations = fail === undefined ? '' : `, annotations: {convoy.kumodo.io/test-fail: ${fail}}`;
  return `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}${annotations}}
    spec: {containers: [{name: main, image: "example.com/web:${image}"}]}
`;
}

async function create(rollback: 'Never' | 'OnReleaseFailure', deadline: string): Promise<void> {
  const spec: ReleaseSpec = {
    source: { inline: web('1') },
    healthAssessment: { deadline },
    failurePolicy: { rollback },
  };
  await createRelease(cluster.api, { ...at(), spec });
  await waitForReady(cluster.api, at(), 'Applied');
}

const breakIt = () => patchRelease(cluster.api, at(), { spec: { source: { inline: web('2', 'crash') } } });

describe('kubectl convoy', () => {
  it('fails release sync --wait after a rollback, and shows both versions and what to do in release status and release why', async () => {
    await create('OnReleaseFailure', '3s');
    await breakIt();
    const sync = await release('sync', '--wait', '--force');
    expect(sync.code).toBe(1);
    expect(sync.stdout).toMatch(/rollout: Progressing \(sha256:\w{12}\) until \d{4}-/);
    expect(sync.stderr).toMatch(
      /why: RolledBack: release did not become healthy within 3s; rolled back to sha256:/,
    );
    await waitForReady(cluster.api, at(), 'RolledBack');
    for (const verb of ['status', 'why']) {
      const page = await release(verb);
      expect(page.code).toBe(0);
      expect(page.stdout).toMatch(
        /^Rollout {5}RolledBack: from sha256:\w{12} to sha256:\w{12} \(history 1\)\n {12}reason: release did not become healthy within 3s/m,
      );
      expect(page.stdout).toMatch(/^ {2}kubectl convoy release sync shop -n \S+ --force$/m);
    }
    expect((await release('history')).stdout).toMatch(/^1 .*applied, last healthy$/m);
    const again = await release('sync', '--wait');
    expect(again).toMatchObject({ code: 1, stderr: expect.stringContaining('RolledBack') as string });
  });

  it(
    'does not say in release sync --wait that the last healthy version runs if the rollback is stuck',
    LONG_ONLY,
    async () => {
      const map = (value: string, immutable: boolean) =>
        `---\n${JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' }, data: { value }, immutable })}`;
      const spec: ReleaseSpec = {
        source: { inline: web('1') + map('1', false) },
        healthAssessment: { deadline: '1s' },
        failurePolicy: { rollback: 'OnReleaseFailure' },
      };
      await createRelease(cluster.api, { ...at(), spec });
      await waitForReady(cluster.api, at(), 'Applied');
      await patchRelease(cluster.api, at(), {
        spec: { source: { inline: web('2', 'crash') + map('2', true) } },
      });
      await waitForReady(cluster.api, at(), 'ApplyFailed');
      const { code, stderr } = await release('sync', '--wait');
      expect(code).toBe(1);
      expect(stderr).toMatch(/why: ApplyFailed: rollback to sha256:\w+ failed: ConfigMap a /);
      expect(stderr).not.toContain('is running again');
    },
  );

  it(
    'exits with 1 from release sync --wait if the rollout misses its deadline and is not rolled back',
    LONG_ONLY,
    async () => {
      await create('Never', '3s');
      await breakIt();
      const sync = await release('sync', '--wait', '--force');
      expect(sync.code).toBe(1);
      expect(sync.stderr).toMatch(
        /why: RolloutFailed: release did not become healthy within 3s; not rolled back/,
      );
      expect((await release('why')).stdout).toMatch(
        /^Rollout {5}Failed: sha256:\w{12}: release did not become healthy/m,
      );
    },
  );

  it('shows the remaining time of a rollout, and its success after a fix', LONG_ONLY, async () => {
    await create('OnReleaseFailure', '10m');
    await breakIt();
    await waitForReady(cluster.api, at(), 'Progressing');
    const page = await release('why');
    expect(page.stdout).toMatch(
      /^Rollout {5}Progressing for \d+s: waiting for sha256:\w{12} to become healthy$/m,
    );
    expect(page.stdout).toMatch(
      /^ {12}9m\d+s left of 10m, then the Release is rolled back to #1 of its history$/m,
    );
    const watch = convoy.start(['release', 'status', 'shop', '-n', namespace(), '--watch']);
    await watch.says(/shop rollout: Progressing \(sha256:/);
    await patchRelease(cluster.api, at(), { spec: { source: { inline: web('3') } } });
    await watch.says(/shop rollout: Succeeded \(sha256:/);
    watch.interrupt();
    expect((await watch.ended).code).toBe(130);
  });

  it('shows a pin with its reason and field manager', async () => {
    await create('Never', '10m');
    await release('pin', '--to', '1', '--reason', 'INC-1234');
    await waitForReady(cluster.api, at(), 'Pinned');
    const page = await release('status');
    expect(page.stdout).toMatch(
      /^Pinned {6}to render sha256:\w{12} \(history 1\); its source is not applied \(set by kubectl-convoy, \d+s ago\)\n {12}reason: INC-1234$/m,
    );
    expect(page.stdout).toMatch(/^ {2}kubectl convoy release unpin shop -n \S+$/m);
  });
});

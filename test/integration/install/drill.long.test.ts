// Restores one cluster into two empty ones: as Velero does, and with the commands of the manual.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { CONTROLLER_USER } from '../../../engine/admission/registration.ts';
import { type Backup, backUp, restore } from '../../support/backup.ts';
import { useEmptyCluster } from './installed.ts';
import { type Before, buildUp, DRILL_MS, expectAsBefore, follow, succeed } from './drill.ts';

const folder = mkdtempSync(join(tmpdir(), 'convoy-drill-'));
afterAll(() => rmSync(folder, { recursive: true }));
let backup: Backup = [];
let before: Before | undefined;

describe('The cluster before the disaster', () => {
  const cluster = useEmptyCluster();

  test(
    'has a chart under a parent, a pin, a rollback, a paused Fleet and a paused set',
    async () => {
      before = await buildUp(cluster);
      backup = await backUp(cluster.plane);
      await follow(cluster, 'Move to another cluster', folder);
      await follow(cluster, 'Back up', folder);
    },
    DRILL_MS,
  );
});

describe("A restore in Velero's order, without statuses", () => {
  const cluster = useEmptyCluster();

  test(
    'deletes nothing, runs no hook, and changes no password and no version',
    async () => {
      const restored = await restore(cluster.plane, backup);
      await expectAsBefore(cluster, before);
      const uids = await cluster.plane.kubectl(
        '-n',
        'apps',
        'get',
        'deployments,secrets,configmaps,releases',
        '-o',
        'jsonpath={.items[*].metadata.uid}',
      );
      const ofUsers = restored.filter(
        ({ kind, metadata, type }) =>
          metadata.namespace === 'apps' &&
          (['Deployment', 'ConfigMap', 'Release'].includes(kind) || type === 'Opaque'),
      );
      expect(uids.split(' ')).toEqual(expect.arrayContaining(ofUsers.map(({ metadata }) => metadata.uid)));
    },
    DRILL_MS,
  );

  test('While the webhook is down, commands say how to get through, and the label of Velero is no way', async () => {
    const { plane, convoy } = cluster;
    await plane.kubectl('-n', 'convoy-system', 'delete', 'deployment', 'convoy-webhook');
    const touch = (...as: string[]) =>
      plane.kubectl('-n', 'apps', ...as, 'patch', 'release', 'db', '--type=merge', '-p', '{}').catch(String);
    await expect
      .poll(() => touch('--as', 'system:serviceaccount:apps:deployer'))
      .toContain('failed calling webhook');
    const lines = ['rollback pinned --to 2', 'release suspend pinned', 'fleet abort shop --reason incident'];
    for (const line of lines) {
      expect((await convoy(`${line} -n apps`.split(' '))).stderr).toContain(CONTROLLER_USER);
      await succeed(cluster, `${line} -n apps --as ${CONTROLLER_USER}`);
    }
  });
});

describe('A move with the kubectl commands of the manual', () => {
  const cluster = useEmptyCluster();

  test(
    'runs no hook, and changes no password and no version',
    async () => {
      await succeed(cluster, 'install');
      await follow(cluster, 'Restore', folder);
      await expectAsBefore(cluster, before);
    },
    DRILL_MS,
  );
});

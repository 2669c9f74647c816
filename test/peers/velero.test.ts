// The procedures of the manual for backups, with the real Velero. They also judge its imitation in test/support/backup.ts.
import { describe, expect, onTestFinished, test } from 'vitest';
import type { ControlPlane } from '../controlplane/controlPlane.ts';
import { buildUp, expectAsBefore, succeed } from '../integration/install/drill.ts';
import { emptyCluster, rebuildAndRestore, temporaryFolder } from '../integration/install/fromGit.ts';
import { commandsIn } from '../integration/install/moving.ts';
import { useConvoy } from '../integration/plugin/plugin.ts';
import { backUp } from '../support/backup.ts';
import { needing } from './needing.ts';
import { Programs } from './programs.ts';
import { SELDOM } from './shop.ts';
import { startBucket, startVelero } from './velero.ts';

const MANUAL = 'docs/operation/backup.md';
const [BACK_UP = '', RESTORE = '', ...CHECKS] = commandsIn(MANUAL, 'With Velero');
const OURS = ['apps', 'convoy-system'];

async function started() {
  const programs = await Programs.create();
  onTestFinished(() => programs.stop());
  return programs;
}

/** Returns a function that runs a command of the manual, with a Velero on that cluster. All of them use one bucket. */
async function realVelero() {
  const bucket = await startBucket(await started());
  let server:
    | { plane: ControlPlane; programs: Programs; velero: (command: string) => Promise<string> }
    | undefined;
  return async (plane: ControlPlane, command: string) => {
    if (server?.plane !== plane) {
      // It listens on a fixed port, so only one runs at a time.
      await server?.programs.stop();
      const programs = await started();
      server = { plane, programs, velero: await startVelero(plane, programs, bucket) };
    }
    const { velero } = server;
    const backup = /--from-backup (\S+)/.exec(command)?.[1];
    if (backup !== undefined) await expect.poll(() => velero('velero backup get'), SELDOM).toContain(backup);
    const output = await velero(command);
    const details = await velero(`velero ${backup === undefined ? 'backup' : 'restore'} describe`);
    expect(output, details).toContain('completed with status: Completed');
  };
}

async function cluster() {
  const { plane } = await emptyCluster(temporaryFolder());
  const convoy = useConvoy(plane);
  const run = async (command: string) => {
    const [, ...words] = command.split(' ');
    if (words[0] === 'convoy') await succeed({ plane, convoy }, words.slice(1).join(' '));
    else await plane.kubectl(...words);
  };
  return { plane, convoy, run };
}

/** What Velero has created in the namespaces of the drill, in its order. */
async function createdByVelero({ audit }: ControlPlane) {
  return (await audit.events()).flatMap(({ user, objectRef, responseStatus }) => {
    const { resource, namespace = '', name } = objectRef ?? {};
    const isOfVelero = user.username.startsWith('system:serviceaccount:velero:');
    return isOfVelero && responseStatus?.code === 201 && resource !== 'namespaces' && OURS.includes(namespace)
      ? `${resource} ${namespace}/${name}`
      : [];
  });
}

/** The types in their order, each with its objects. Kubernetes and the restored controller create some objects themselves, and may be faster than Velero. */
function byType(lines: readonly string[]) {
  const ofUsers = lines.filter((line) => !/^leases |\/(?:default|kube-root-ca\.crt)$/.test(line));
  return [...Map.groupBy(ofUsers, (line) => line.split(' ')[0]).values()].map((some) => some.sort());
}

describe('With the real Velero', needing('velero'), () => {
  test('a cluster is restored in the order of the imitation, and is moved, also from a backup with the defaults', async () => {
    const [velero, old] = [await realVelero(), await cluster()];
    const before = await buildUp(old);
    await velero(old.plane, BACK_UP);
    const imitated = (await backUp(old.plane)).flatMap(({ plural, objects }) =>
      objects.flatMap(({ metadata: { namespace = '', name } }) =>
        OURS.includes(namespace) ? `${plural} ${namespace}/${name}` : [],
      ),
    );
    for (const command of commandsIn(MANUAL, 'Move to another cluster')) await old.run(command);
    await velero(old.plane, BACK_UP.replace('nightly', 'moving'));
    await velero(old.plane, 'velero backup create defaults --wait');

    const restored = await cluster();
    await velero(restored.plane, RESTORE);
    expect(byType(imitated)).toEqual(byType(await createdByVelero(restored.plane)));
    await expectAsBefore(restored, before);
    for (const command of CHECKS) await restored.run(command);

    const moved = await cluster();
    await velero(moved.plane, RESTORE.replace('nightly', 'moving'));
    await moved.run(commandsIn(MANUAL, 'Restore').at(-1) ?? '');
    await expectAsBefore(moved, before);

    const repaired = await cluster();
    await velero(repaired.plane, RESTORE.replace('nightly', 'defaults'));
    await repaired.run(commandsIn(MANUAL, 'Restore').at(-1) ?? '');
    await repaired.run('kubectl convoy upgrade');
    await expectAsBefore(repaired, before);
  });

  test('a cluster is rebuilt from Git, and then restored', async () => {
    const velero = await realVelero();
    await rebuildAndRestore({ backUp: (plane) => velero(plane, BACK_UP), restore: velero });
  });
});

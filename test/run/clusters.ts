import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';
import { type ControlPlane, prepareControlPlane } from '../controlplane/controlPlane.ts';
import type { ClusterAddress } from '../controlplane/cluster.ts';
import { installCrds } from '../controlplane/crds.ts';
import { writeOutcome } from '../controlplane/workersCluster.ts';

/** The clusters of a test run, one per worker. */
export interface Clusters {
  addresses: ClusterAddress[];
  /** Returns at once, and does nothing the second time. Tests wait with `clusterIsUp`. */
  start: () => void;
  end: () => Promise<void>;
}

/** Prepares control planes with the CRDs of Convoy, or uses the cluster from CONVOY_TEST_KUBECONFIG. */
export async function prepareClusters(count: number): Promise<Clusters> {
  const given = process.env['CONVOY_TEST_KUBECONFIG'] ?? '';
  if (given !== '') {
    const binDir = folderOnPath('kubectl');
    await installCrds(join(binDir, 'kubectl'), given);
    return {
      addresses: [{ kubeconfigPath: given, binDir }],
      start: () => undefined,
      end: () => Promise.resolve(),
    };
  }
  const planes = await Promise.all(Array.from({ length: count }, () => prepareControlPlane()));
  let starting: Promise<unknown> | undefined;
  return {
    addresses: planes.map(({ kubeconfigPath, binDir, dir }) => ({ kubeconfigPath, binDir, dir })),
    start: () => {
      starting ??= Promise.all(planes.map(start));
    },
    end: async () => {
      await starting;
      await Promise.all(planes.map((plane) => plane.stop()));
    },
  };
}

async function start(plane: ControlPlane): Promise<void> {
  try {
    await plane.start();
    await installCrds(join(plane.binDir, 'kubectl'), plane.kubeconfigPath);
    writeOutcome(plane.dir);
  } catch (error) {
    writeOutcome(plane.dir, String(error));
  }
}

function folderOnPath(program: string): string {
  const folder = (process.env['PATH'] ?? '').split(delimiter).find((candidate) => {
    try {
      accessSync(join(candidate, program), constants.X_OK);
      return true;
    } catch {
      return false;
    }
  });
  if (folder === undefined)
    throw new Error(`${program} is not on PATH, but CONVOY_TEST_KUBECONFIG requires it`);
  return folder;
}

import { afterAll, beforeAll } from 'vitest';
import { type ControlPlane, startControlPlane } from '../../controlplane/controlPlane.ts';
import { Containers } from '../../kubelet/containers.ts';
import { unpackedImage } from '../../kubelet/image.ts';
import { Kubelet } from '../../kubelet/kubelet.ts';
import { type Convoy, useConvoy } from '../plugin/plugin.ts';
import type { Binaries } from '../../controlplane/build.ts';

/** An empty cluster may take this long to build the image and to start. */
const START_MS = 300_000;

/** An empty cluster whose node runs the containers of Convoy from the built image. No test starts a controller itself. */
export interface EmptyCluster {
  readonly plane: ControlPlane;
  readonly convoy: Convoy;
}

/** @param binariesOf default: the pinned Kubernetes */
export function useEmptyCluster(binariesOf?: () => Promise<Binaries>): EmptyCluster {
  let plane: ControlPlane | undefined;
  let kubelet: Kubelet | undefined;
  beforeAll(async () => {
    const image = await unpackedImage();
    plane = await startControlPlane({
      podsOf: 'convoy-system',
      ...(binariesOf && { binaries: await binariesOf() }),
    });
    kubelet = await Kubelet.start(plane, new Containers(image, plane.port));
  }, START_MS);
  afterAll(async () => {
    await kubelet?.stop();
    await plane?.stop();
  });
  const cluster = {
    get plane(): ControlPlane {
      if (plane === undefined) throw new Error('the cluster is only available in tests');
      return plane;
    },
  };
  const convoy = useConvoy({
    get kubeconfigPath() {
      return cluster.plane.kubeconfigPath;
    },
  });
  return Object.assign(cluster, { convoy });
}

import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll } from 'vitest';
import { isTrue } from '../controlplane/conditions.ts';
import { type ControlPlane, startControlPlane } from '../controlplane/controlPlane.ts';
import { PodNetwork } from '../kubelet/podNetwork.ts';
import { RegistryServer } from '../sources/registryServer.ts';
import { ensureDisk } from './disk.ts';
import { type Commands, pushImages } from './images.ts';
import { NODE_NAME, SERVER_ADDRESS, startMachine } from './machine.ts';

/** An empty cluster with one real node. */
export interface NodeCluster {
  plane: ControlPlane;
  /** Host and port of the registry from which the node pulls all images. */
  registry: string;
  /** Lets pods reach an HTTPS server of the test, in place of the one before. @returns its URL for them */
  expose: (url: string) => string;
  stop: () => Promise<void>;
}

async function startNodeCluster(images: Commands): Promise<NodeCluster> {
  await using started = new AsyncDisposableStack();
  const system = await ensureDisk((line) => console.log(line));
  const registry = started.adopt(await RegistryServer.start(), (one) => one.stop());
  const plane = started.adopt(await startControlPlane({ kwok: false, podsOf: '*' }), (one) => one.stop());
  await pushImages(registry.host, join(system, 'busybox'), join(plane.dir, 'images'), images);

  let exposed = 0;
  const relay = createServer((socket) => {
    const server = connect(exposed, '127.0.0.1');
    socket.on('error', () => server.destroy()).pipe(server);
    server.on('error', () => socket.destroy()).pipe(socket);
  });
  await once(relay.listen(0, '127.0.0.1'), 'listening');
  started.defer(() => void relay.close());

  const ports = {
    registry: Number(new URL(registry.url).port),
    server: (relay.address() as AddressInfo).port,
  };
  const machine = started.adopt(await startMachine(system, plane, ports), (one) => one.stop());
  started.adopt(await PodNetwork.listen(plane.podSocket, machine.dial), (one) => one.close());
  await Promise.race([
    machine.failure,
    plane.api.waitForNamed('/api/v1/nodes', NODE_NAME, (node) => isTrue(node, 'Ready')),
  ]);
  const running = started.move();
  return {
    plane,
    registry: registry.host,
    expose: (url) => {
      exposed = Number(new URL(url).port);
      return `https://${SERVER_ADDRESS}`;
    },
    stop: () => running.disposeAsync(),
  };
}

/** Runs a cluster with a real node during the tests of a file. @param images those that only this file needs */
export function useNode(images: Commands = {}): () => NodeCluster {
  let cluster: NodeCluster | undefined;
  beforeAll(async () => (cluster = await startNodeCluster(images)));
  afterAll(() => cluster?.stop());
  return () => {
    if (cluster === undefined) throw new Error('the node is only available in tests');
    return cluster;
  };
}

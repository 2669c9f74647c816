import { copyFile, mkdir, readFile, writeFile } from 'node:fs/promises';
import { connect, type Socket } from 'node:net';
import { join } from 'node:path';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { ControlPlane } from '../controlplane/controlPlane.ts';
import { writeKubeconfig } from '../controlplane/kubeconfig.ts';
import { freePorts } from '../controlplane/ports.ts';
import { tied } from '../controlplane/processes.ts';
import { writeDisk } from './disk.ts';

export const NODE_NAME = 'node';
/** Only exists in the virtual machine, where its port 443 leads to a server of the test. */
export const SERVER_ADDRESS = '192.0.2.1';

/** A running virtual machine. */
export interface Machine {
  /** Connects to a port of a pod or of the kubelet. */
  dial: (host: string, port: number) => Socket;
  /** Rejects with the end of the console if the machine stops by itself. Never resolves. */
  failure: Promise<never>;
  stop: () => Promise<void>;
}

/** The ports on loopback that the machine reaches, besides the API server. It reaches nothing else. */
export interface Reachable {
  registry: number;
  /** Pods reach it as port 443 of SERVER_ADDRESS. */
  server: number;
}

/** Starts a virtual machine whose kubelet joins the control plane. @param system from `ensureDisk` */
export async function startMachine(system: string, plane: ControlPlane, ports: Reachable): Promise<Machine> {
  const [wayIn = 0] = await freePorts(1);
  const consoleLog = join(plane.dir, 'console.log');
  const out = Object.entries({ 6443: plane.port, 5000: ports.registry, 8443: ports.server }).map(
    ([inside, port]) => `guestfwd=tcp:10.0.2.100:${inside}-cmd:socat -b 65536 - TCP:127.0.0.1:${port}`,
  );
  const network = [
    'user',
    'model=virtio-net-pci',
    'restrict=on',
    `hostfwd=tcp:127.0.0.1:${wayIn}-:7000`,
    ...out,
  ];
  const args = [
    ...['-accel', 'tcg,thread=multi', '-cpu', 'Nehalem', '-smp', '2', '-m', '4096'],
    ...['-nodefaults', '-display', 'none', '-no-reboot', '-serial', `file:${consoleLog}`],
    ...['-kernel', join(system, 'vmlinuz'), '-initrd', join(system, 'initrd.img')],
    ...['-append', 'root=/dev/vda rw init=/init console=ttyS0 quiet panic=1 mitigations=off'],
    ...['-drive', `file=${join(system, 'disk')},format=raw,if=virtio,snapshot=on`],
    ...['-drive', `file=${await writeSettings(plane, ports)},format=raw,if=virtio,readonly=on`],
    ...['-device', 'virtio-rng-pci', '-nic', network.join()],
  ];
  const qemu = spawn(...tied('qemu-system-x86_64', args), {
    env: { PATH: process.env['PATH'], TMPDIR: plane.dir },
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  const ended = once(qemu, 'exit');
  const failure = ended.then(async (): Promise<never> => {
    if (qemu.killed) return await new Promise<never>(() => undefined);
    throw new Error(`the virtual machine has stopped:\n${(await readFile(consoleLog, 'utf8')).slice(-3000)}`);
  });
  return {
    failure,
    dial: (host, port) => {
      const socket = connect(wayIn, '127.0.0.1');
      socket.write(`${host}:${port}\n`);
      return socket;
    },
    stop: async () => {
      qemu.kill('SIGKILL');
      await ended;
    },
  };
}

/** @returns the second disk, which boot.sh describes */
async function writeSettings(plane: ControlPlane, { registry }: Reachable): Promise<string> {
  const folder = join(plane.dir, 'node');
  await mkdir(folder);
  await copyFile(join(import.meta.dirname, 'boot.sh'), join(folder, 'boot.sh'));
  await writeFile(join(folder, 'settings'), `SERVER=${SERVER_ADDRESS}\nREGISTRY=127.0.0.1:${registry}\n`);
  // The control plane has no authorizer for nodes.
  const groups = ['system:nodes', 'system:masters'];
  const client = await (await plane.authority()).issueClient(`system:node:${NODE_NAME}`, groups);
  await writeKubeconfig(join(folder, 'kubeconfig'), { url: 'https://10.96.0.1', caPem: plane.caPem }, client);
  await writeDisk(folder, `${folder}.disk`, '4M');
  return `${folder}.disk`;
}

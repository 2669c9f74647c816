import { once } from 'node:events';
import { createServer, connect } from 'node:net';
import { join } from 'node:path';
import { childrenOf } from '../controlplane/processes.ts';
import type { UnpackedImage } from './image.ts';
import { startProgram } from './program.ts';
import type { PodToRun, RunningPod, Runtime } from './runtime.ts';

/** The default of `terminationGracePeriodSeconds`. */
const GRACE_MS = 30_000;

/** The Service `kubernetes`, through which pods reach the API server. */
const API = { host: '10.96.0.1', port: '443' };

/**
 * What a container runtime does: a network, a process table and a read-only root of its own, and a user without rights. The first
 * process stays, so that everything ends with it.
 */
const SANDBOX = `
root=$1 folder=$2 account=$3 ip=$4 node=$5 relay=$6 user=$7 home=$8 bundles=$9
shift 9
ip link set lo up
ip address add "$ip/32" dev lo
ip address add ${API.host}/32 dev lo
"$node" "$relay" "$folder" "$ip" ${API.host} ${API.port} &
until [ -S "$folder/in.sock" ]; do sleep 0.02; done
mount --bind "$root" "$root"
mount --bind "$bundles" "$root$home"
mount -o remount,bind,ro "$root$home"
mount --rbind /dev "$root/dev"
mount -t proc proc "$root/proc"
mount -t tmpfs -o mode=1777 tmpfs "$root/tmp"
mount --bind "$account" "$root/var/run/secrets/kubernetes.io/serviceaccount"
mount -o remount,bind,ro "$root"
main=
trap 'kill -TERM $main' TERM
"$(command -v chroot)" --userspec="$user" "$root" /usr/bin/sh -c 'cd "$1"; shift; exec "$@"' sh "$home" "$@" &
main=$!
while kill -0 $main 2>/dev/null; do wait $main && code=0 || code=$?; done
exit $code`;

/** Runs containers in namespaces of the kernel, from the unpacked image. */
export class Containers implements Runtime {
  readonly #image: UnpackedImage;
  readonly #apiPort: number;

  constructor(image: UnpackedImage, apiPort: number) {
    this.#image = image;
    this.#apiPort = apiPort;
  }

  async start({ pod, container, ip, account, env, folder }: PodToRun): Promise<RunningPod> {
    const api = createServer((socket) => {
      const server = connect(this.#apiPort, '127.0.0.1');
      socket.pipe(server).pipe(socket);
      socket.on('error', () => server.destroy());
      server.on('error', () => socket.destroy());
    });
    api.listen(join(folder, 'api.sock'));
    await once(api, 'listening');
    const { root, bundles, config } = this.#image;
    const relay = join(import.meta.dirname, 'relay.ts');
    const isRoot = process.getuid?.() === 0;
    const { runAsUser } = (pod['spec'] as { securityContext?: { runAsUser?: number } }).securityContext ?? {};
    // Without root, only one user exists in the container.
    const user = isRoot ? (runAsUser === undefined ? config.User : `${runAsUser}:0`) : '0:0';
    const args = [root, folder, account, ip, process.execPath, relay, user, config.WorkingDir, bundles];
    const { child, ended, log } = startProgram(
      [
        'unshare',
        ...(isRoot ? [] : ['--user', '--map-root-user']),
        ...['--mount', '--net', '--pid', '--fork', '--kill-child', 'sh', '-ec', SANDBOX, 'sh'],
        ...[...args, ...container.command, ...(container.args ?? [])],
      ],
      {
        env: {
          ...Object.fromEntries(config.Env.map((one) => one.split(/=(.*)/s).slice(0, 2) as [string, string])),
          // For the programs that set up the container; they are at the same places in the image.
          PATH: '/usr/sbin:/usr/bin:/sbin:/bin',
          KUBERNETES_SERVICE_HOST: API.host,
          KUBERNETES_SERVICE_PORT: API.port,
          ...env,
        },
      },
    );
    void ended.then(() => api.close());
    return {
      ended,
      log,
      dial: (port) => {
        const socket = connect(join(folder, 'in.sock'));
        socket.write(`${port}\n`);
        return socket;
      },
      stop: () => {
        // `unshare` itself ignores the signal, and so does a container that is still being set up.
        childrenOf(child.pid ?? -1).forEach((pid) => process.kill(pid, 'SIGTERM'));
        setTimeout(() => child.kill('SIGKILL'), GRACE_MS).unref();
      },
    };
  }
}

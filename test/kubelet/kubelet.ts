import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { KubeObject } from '../../api/object.ts';
import { KubeClient } from '../../kube/client.ts';
import { connect, loadConfig } from '../../kube/config/config.ts';
import { PODS } from '../../kube/resource.ts';
import type { Transport } from '../../kube/transport/transport.ts';
import { listWatchOf } from '../../kube/watch/listWatch.ts';
import { Reflector } from '../../kube/watch/reflector.ts';
import type { ApiObject } from '../controlplane/apiAccess.ts';
import type { ControlPlane } from '../controlplane/controlPlane.ts';
import { PodNetwork } from './podNetwork.ts';
import { passes } from './probe.ts';
import { crashing, noImage, podStatus } from './podStatus.ts';
import { type Container, IMAGE, type RunningPod, type Runtime } from './runtime.ts';

/** Pause after the first crash, which grows with each one. A real kubelet waits for ten seconds at first. */
const RESTART_MS = 500;
const RESTART_GROWTH = 3;
const PROBE_MS = 100;

interface Running {
  ip: string;
  process: RunningPod | undefined;
  isEnding: boolean;
}

/**
 * Does what the kubelet does for the pods of one namespace: it runs their containers with their command, environment, ServiceAccount
 * token and probes, and reports their status. All other pods are simulated.
 */
export class Kubelet {
  readonly #plane: ControlPlane;
  readonly #runtime: Runtime;
  readonly #pods = new Map<string, Running>();
  readonly #stop = new AbortController();
  readonly #faults: unknown[] = [];
  #folder = '';
  #transport: Transport | undefined;
  #network: PodNetwork | undefined;
  #watching: Promise<void> = Promise.resolve();
  #lastIp = 1;

  private constructor(plane: ControlPlane, runtime: Runtime) {
    this.#plane = plane;
    this.#runtime = runtime;
  }

  /** @param plane a control plane with `podsOf` */
  static async start(plane: ControlPlane, runtime: Runtime): Promise<Kubelet> {
    const kubelet = new Kubelet(plane, runtime);
    await kubelet.#open();
    return kubelet;
  }

  /** The logs of all containers. */
  logs(): string {
    return [...this.#pods.values()].map(({ process }) => process?.log() ?? '').join('\n');
  }

  /** Ends all containers. @throws the errors of this kubelet */
  async stop(): Promise<void> {
    this.#stop.abort();
    const processes = [...this.#pods.values()].flatMap(({ process }) => process ?? []);
    for (const running of this.#pods.values()) running.isEnding = true;
    for (const process of processes) process.stop();
    await Promise.all([this.#watching, ...processes.map(({ ended }) => ended)]);
    await this.#transport?.close();
    this.#network?.close();
    if (this.#faults.length > 0) throw new AggregateError(this.#faults, String(this.#faults[0]));
  }

  async #open(): Promise<void> {
    const { dir, kubeconfigPath, podsOf = '' } = this.#plane;
    // Short, because the path of a socket has at most 107 characters.
    this.#folder = await mkdtemp(join(dir, 'k-'));
    this.#network = await PodNetwork.listen(this.#plane.podSocket, (host, port) =>
      [...this.#pods.values()].find(({ ip }) => ip === host)?.process?.dial(port),
    );
    this.#transport = connect(await loadConfig({ kubeconfig: kubeconfigPath }), { userAgent: 'kubelet' });
    const client = new KubeClient(this.#transport);
    const pods = new Reflector<KubeObject>(listWatchOf(client, PODS, { namespace: podsOf }), {
      onFault: () => undefined,
    });
    const see = (pod: KubeObject): void => this.#see(pod as unknown as ApiObject);
    pods.addHandler({ onAdd: see, onUpdate: see, onDelete: ({ metadata }) => this.#end(metadata.uid ?? '') });
    this.#watching = pods.run(this.#stop.signal);
    await pods.synced;
  }

  #see(pod: ApiObject): void {
    const { uid = '', deletionTimestamp } = pod.metadata;
    const isScheduled = (pod['spec'] as { nodeName?: string }).nodeName !== undefined;
    if (deletionTimestamp !== undefined) this.#end(uid);
    else if (isScheduled && !this.#pods.has(uid)) {
      this.#lastIp += 1;
      const running: Running = { ip: `10.245.0.${this.#lastIp}`, process: undefined, isEnding: false };
      this.#pods.set(uid, running);
      this.#run(pod, running).catch((error: unknown) => {
        if (!running.isEnding) this.#faults.push(error);
      });
    }
  }

  #end(uid: string): void {
    const running = this.#pods.get(uid);
    // A second SIGTERM would kill the program before it has stopped.
    if (running === undefined || running.isEnding) return;
    running.isEnding = true;
    running.process?.stop();
  }

  /** Runs the container again whenever it ends, until the pod is deleted. */
  async #run(pod: ApiObject, running: Running): Promise<void> {
    const [container] = (pod['spec'] as { containers: [Container] }).containers;
    // With a suffix, the image stands for a later version.
    if (container.image !== IMAGE && container.image !== `${IMAGE}-next`) {
      await this.#report(pod, noImage(container));
      return;
    }
    const account = await this.#writeAccount(pod);
    for (let restarts = 0; !running.isEnding; restarts++) {
      const folder = await mkdtemp(join(this.#folder, 'r-'));
      const env = environmentOf(pod, container, running.ip);
      const process = await this.#runtime.start({ pod, container, ip: running.ip, account, env, folder });
      hold(running, process);
      const state = { container, ip: running.ip, restarts };
      await this.#report(pod, podStatus({ ...state, isReady: false }));
      const exit = process.ended.then((code) => ({ code }));
      const first = await Promise.race([exit, this.#untilReady(container, running)]);
      if (first === undefined) await this.#report(pod, podStatus({ ...state, isReady: true }));
      const { code } = await exit;
      await rm(folder, { recursive: true, force: true });
      await this.#crashed(pod, running, crashing({ ...state, restarts: restarts + 1 }, code, process.log()));
      await delay(RESTART_MS * RESTART_GROWTH ** restarts, undefined, { ref: false });
    }
  }

  async #crashed(pod: ApiObject, running: Running, status: object): Promise<void> {
    if (!running.isEnding) await this.#report(pod, status);
  }

  async #untilReady(
    { ports = [], startupProbe, readinessProbe }: Container,
    running: Running,
  ): Promise<undefined> {
    for (const probe of [startupProbe, readinessProbe]) {
      if (probe === undefined) continue;
      const { port } = probe.httpGet;
      const number = ports.find(({ name }) => name === port)?.containerPort ?? Number(port);
      while (!running.isEnding && !(await passes(probe, () => running.process?.dial(number))))
        await delay(PROBE_MS);
    }
    return undefined;
  }

  /** What is mounted at /var/run/secrets/kubernetes.io/serviceaccount. */
  async #writeAccount(pod: ApiObject): Promise<string> {
    const { namespace = '', uid = '' } = pod.metadata;
    const { serviceAccountName = 'default' } = pod['spec'] as { serviceAccountName?: string };
    const folder = join(this.#folder, uid);
    await mkdir(folder, { recursive: true });
    const path = `/api/v1/namespaces/${namespace}/serviceaccounts/${serviceAccountName}/token`;
    const { status } = await this.#plane.api.must('POST', path, { spec: { expirationSeconds: 86_400 } });
    await writeFile(join(folder, 'token'), (status as { token: string }).token);
    await writeFile(join(folder, 'ca.crt'), this.#plane.caPem);
    await writeFile(join(folder, 'namespace'), namespace);
    return folder;
  }

  async #report({ metadata }: ApiObject, status: object): Promise<void> {
    const path = `/api/v1/namespaces/${metadata.namespace ?? ''}/pods/${metadata.name}/status`;
    const { status: code, body } = await this.#plane.api.request('PATCH', path, { status });
    if (code >= 400 && code !== 404) throw new Error(`${path}: ${code} ${JSON.stringify(body)}`);
  }
}

/** The pod can be deleted while its container starts. */
function hold(running: Running, process: RunningPod): void {
  running.process = process;
  if (running.isEnding) process.stop();
}

function environmentOf(pod: ApiObject, { env = [] }: Container, ip: string): Record<string, string> {
  const fields: Readonly<Record<string, string | undefined>> = {
    'metadata.name': pod.metadata.name,
    'metadata.namespace': pod.metadata.namespace,
    'status.podIP': ip,
  };
  return Object.fromEntries(
    env.map(({ name, value, valueFrom }) => [
      name,
      value ?? fields[valueFrom?.fieldRef?.fieldPath ?? ''] ?? '',
    ]),
  );
}

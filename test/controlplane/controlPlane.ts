import { randomBytes } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { setTimeout as delay } from 'node:timers/promises';
import type { Binaries } from './build.ts';
import { CertificateAuthority, serviceAccountKeys } from './certificates.ts';
import { Child } from './child.ts';
import type { Command } from './child.ts';
import { KnownCluster } from './cluster.ts';
import {
  SYSTEM_USERS,
  apiServer,
  controllerManager,
  etcd,
  files,
  kwok,
  scheduler,
  simulator,
} from './components.ts';
import type { Layout } from './components.ts';
import { writeKubeconfig } from './kubeconfig.ts';
import { writeEgressConfig } from './egress.ts';
import { createNode, writeKwokConfig } from './kwok.ts';
import { freePorts } from './ports.ts';
import { Watchdog } from './watchdog.ts';
import { createWorkFolder, removeLeftovers } from './workFolder.ts';
import { defaultBinaries } from './conda.ts';

/** User name of the cluster-admin for tests. */
const ADMIN = 'kubernetes-admin';

const START_TIMEOUT_MS = 60_000;
const PROBE_EVERY_MS = 50;

type Setup = Layout & Required<Pick<Binaries, 'apiServerFlags'>>;

/** What simulates nodes and pods: kwok with the stages that come with it, its stand-in, or nothing. */
type Simulation = { stockStages: readonly string[] } | 'stand-in' | 'none';

export interface ControlPlaneOptions {
  /** Simulate a node and pods: with kwok, or with its stand-in if the programs have none. Otherwise pods stay Pending. */
  kwok?: boolean;
  /** Namespace whose pods are not simulated, but run by a Kubelet (test/kubelet). */
  podsOf?: string;
  /** Of the tokens of ServiceAccounts. */
  issuer?: string;
  /** Further flags of the API server, for its port. */
  moreFlags?: (port: number) => Promise<string[]>;
  /** The programs to run; default: the pinned ones, which Go builds. */
  binaries?: Binaries;
  /** Receives progress messages while the programs are built. */
  say?: (line: string) => void;
}

/**
 * Starts etcd, the API server, the controller manager, the scheduler and kwok, and waits until pods can be
 * created.
 */
export async function startControlPlane(options: ControlPlaneOptions = {}): Promise<ControlPlane> {
  const plane = await prepareControlPlane(options);
  try {
    await plane.start();
    return plane;
  } catch (error) {
    await plane.abandon();
    throw error;
  }
}

/** Creates the directory, ports and credentials of a control plane; call `start` to run it. */
export async function prepareControlPlane(options: ControlPlaneOptions = {}): Promise<ControlPlane> {
  const { kwok: withKwok = true, podsOf, say = (line) => console.log(line) } = options;
  const { binDir, stockStages, apiServerFlags = [] } = options.binaries ?? (await defaultBinaries(say));
  await removeLeftovers();
  const dir = await createWorkFolder();
  const watchdog = new Watchdog(dir);
  const [etcdPort = 0, apiServerPort = 0] = await freePorts(2);
  const simulation: Simulation = stockStages === undefined ? 'stand-in' : { stockStages };
  const layout = {
    dir,
    binDir,
    etcdPort,
    apiServerPort,
    apiServerFlags: [...apiServerFlags, ...((await options.moreFlags?.(apiServerPort)) ?? [])],
    issuer: options.issuer,
    ...(podsOf === undefined ? {} : { podsOf }),
  };
  return new ControlPlane(layout, watchdog, await preparePki(dir), withKwok ? simulation : 'none');
}

/** Creates the certificates and keys of the control plane. */
async function preparePki(dir: string): Promise<CertificateAuthority> {
  const { pki, serving, serviceAccount } = files(dir);
  const authority = await CertificateAuthority.create(pki);
  const names = [
    'localhost',
    'kubernetes',
    'kubernetes.default',
    'kubernetes.default.svc',
    'kubernetes.default.svc.cluster.local',
  ];
  const server = await authority.issueServer(names, ['127.0.0.1', '10.96.0.1']);
  const keys = serviceAccountKeys();
  await writeFile(serving.cert, server.cert);
  await writeFile(serving.key, server.key, { mode: 0o600 });
  await writeFile(serviceAccount.public, keys.public);
  await writeFile(serviceAccount.private, keys.private, { mode: 0o600 });
  return authority;
}

/** A Kubernetes control plane. Runs until `stop` is called or this process ends for any reason. */
export class ControlPlane extends KnownCluster {
  readonly url: string;
  readonly port: number;
  readonly caPem: string;
  /** Directory with data, logs and credentials; removed when the control plane stops. */
  readonly dir: string;
  /** See ControlPlaneOptions. */
  readonly podsOf: string | undefined;
  /** Socket of the way from the API server to pods, if `podsOf` is set. */
  readonly podSocket: string;
  readonly #layout: Setup;
  readonly #watchdog: Watchdog;
  readonly #simulation: Simulation;
  readonly #children = new Map<string, Child>();
  /** The programs that connect to the API server. */
  #clients: Command[] = [];

  constructor(layout: Setup, watchdog: Watchdog, authority: CertificateAuthority, simulation: Simulation) {
    super({
      kubeconfigPath: files(layout.dir).adminKubeconfig,
      binDir: layout.binDir,
      dir: layout.dir,
    });
    this.url = `https://127.0.0.1:${layout.apiServerPort}`;
    this.port = layout.apiServerPort;
    this.caPem = authority.pem;
    this.dir = layout.dir;
    this.podsOf = layout.podsOf;
    this.podSocket = files(layout.dir).podSocket;
    this.#layout = layout;
    this.#watchdog = watchdog;
    this.#simulation = simulation;
  }

  /** Starts all programs and waits until they are ready. */
  async start(): Promise<void> {
    const stages = typeof this.#simulation === 'object' ? this.#simulation.stockStages : undefined;
    const isSimulated = this.#simulation !== 'none';
    const store = this.#run(etcd(this.#layout));
    await Promise.all([
      this.#writeCredentials(),
      stages && writeKwokConfig(files(this.dir).kwokConfig, stages, this.podsOf),
      writeEgressConfig(files(this.dir)),
      // The etcd of conda-forge has no /readyz.
      until(store, () => isOk(`http://127.0.0.1:${this.#layout.etcdPort}/health`)),
    ]);
    await this.open();
    const simulators = isSimulated ? [stages ? kwok : simulator] : [];
    this.#clients = [controllerManager, scheduler, ...simulators].map((command) => command(this.#layout));
    await this.startApiServer();
    await Promise.race([
      this.failure,
      Promise.all([
        this.api.waitForNamed(
          '/api/v1/namespaces/default/serviceaccounts',
          'default',
          () => true,
          START_TIMEOUT_MS,
        ),
        isSimulated && createNode(this.api),
      ]),
    ]);
  }

  /** Rejects if one of the running programs ends unexpectedly. Never resolves. */
  get failure(): Promise<never> {
    return Promise.race([...this.#children.values()].map((child) => child.failure));
  }

  /** Stops the API server. SIGTERM lets it finish its requests, SIGKILL cuts all connections. */
  async stopApiServer(signal: 'SIGTERM' | 'SIGKILL' = 'SIGTERM'): Promise<void> {
    await this.#end('kube-apiserver', signal);
  }

  /**
   * Starts the API server with the same port and data, and waits until it is ready. Also restarts the
   * controllers, because after an outage they would wait up to half a minute before reconnecting.
   */
  async startApiServer(): Promise<void> {
    const command = apiServer(this.#layout);
    const server = this.#run({ ...command, args: [...command.args, ...this.#layout.apiServerFlags] });
    await until(server, async () => (await this.api.request('GET', '/readyz')).status === 200);
    await Promise.all(this.#clients.map(({ name }) => this.#end(name, 'SIGKILL')));
    // Delete the leases of the old kwok, because the new one would wait until they expire.
    await this.api.must('DELETE', '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases');
    for (const client of this.#clients) this.#run(client);
  }

  /**
   * Stops everything and removes the directory.
   * @throws if a program had ended unexpectedly
   */
  async stop(): Promise<void> {
    const errors = [...this.#children.values()].flatMap((child) => child.unexpectedEnd ?? []);
    await this.abandon();
    if (errors.length > 0) throw new AggregateError(errors, errors.map((error) => error.message).join('\n'));
  }

  /** Stops everything and removes the directory, without reporting earlier errors. */
  async abandon(): Promise<void> {
    await this.close();
    await Promise.all([...this.#children.values()].map((child) => child.stop('SIGKILL')));
    await this.#watchdog.finish();
  }

  #run(command: Command): Child {
    const child = new Child(command, this.dir, this.#watchdog);
    this.#children.set(child.name, child);
    return child;
  }

  async #end(name: string, signal: NodeJS.Signals): Promise<void> {
    await this.#children.get(name)?.stop(signal);
    this.#children.delete(name);
  }

  /** Uses tokens, because the API server would verify client certificates again for each request. */
  async #writeCredentials(): Promise<void> {
    const { adminKubeconfig, controllerManagerKubeconfig, schedulerKubeconfig, kwokKubeconfig, tokens } =
      files(this.dir);
    const users = [
      { path: adminKubeconfig, name: ADMIN, group: 'system:masters' },
      { path: controllerManagerKubeconfig, name: SYSTEM_USERS.controllerManager, group: '' },
      { path: schedulerKubeconfig, name: SYSTEM_USERS.scheduler, group: '' },
      { path: kwokKubeconfig, name: SYSTEM_USERS.kwok, group: 'system:masters' },
    ].map((user) => ({ ...user, token: randomBytes(16).toString('hex') }));
    const lines = users.map(({ token, name, group }) => `${token},${name},${name},${group}\n`);
    await writeFile(tokens, lines.join(''), { mode: 0o600 });
    await Promise.all(users.map(({ path, token }) => writeKubeconfig(path, this, { token })));
  }
}

/**
 * Polls a starting program until it is ready.
 * @throws if it ends or is not ready in time
 */
async function until(child: Child, isReady: () => Promise<boolean>): Promise<void> {
  const deadline = performance.now() + START_TIMEOUT_MS;
  let last: unknown;
  while (performance.now() < deadline) {
    try {
      if (await Promise.race([isReady(), child.failure])) return;
    } catch (error) {
      if (child.unexpectedEnd) throw child.unexpectedEnd;
      last = error;
    }
    await Promise.race([delay(PROBE_EVERY_MS), child.failure]);
  }
  throw new Error(`${child.name} is not ready after ${START_TIMEOUT_MS} ms`, { cause: last });
}

async function isOk(url: string): Promise<boolean> {
  return (await fetch(url)).ok;
}

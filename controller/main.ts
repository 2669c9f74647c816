import type { TargetCluster } from '../apply/cluster.ts';
import { KubeClient } from '../kube/client.ts';
import { connect, loadConfig } from '../kube/config/config.ts';
import { Discovery } from '../kube/discovery/discovery.ts';
import { EventRecorder } from '../kube/events.ts';
import type { Fence } from '../kube/lease/term.ts';
import { SteadyTime } from '../runtime/time/steadyTime.ts';
import type { ConnectionConfig } from '../kube/transport/connection.ts';
import type { Transport } from '../kube/transport/transport.ts';
import packageJson from '../package.json' with { type: 'json' };
import { createLog, type Log } from './base/log.ts';
import { createMetrics, type Metrics } from './base/metrics.ts';
import { Controller } from './controller.ts';
import { Leadership, leaseOf } from './leadership.ts';
import { type Options, parseOptions, USAGE, UsageError } from './options.ts';
import { Renderer } from './render/renderer.ts';
import { serve } from './server.ts';
import { openStore } from './store/open.ts';
import { ChartOutputs } from './store/outputs.ts';
import { Renders } from './store/renders.ts';
import { timed } from './store/timed.ts';
import { SyncEndpoint } from './sync/endpoint.ts';

/** The Lease is renewed over its own connections, so that slow requests of Releases cannot delay it. */
const LEASE_CONNECTIONS = 2;

interface Shared {
  options: Options;
  renderer: Renderer;
  metrics: Metrics;
  log: Log;
}

const USER_AGENT = `convoy/${packageJson.version} (controller)`;

/** Runs the controller until SIGTERM or SIGINT, then shuts down gracefully. */
async function run(options: Options): Promise<void> {
  const metrics = createMetrics({ fleetMembers: options.fleetMemberMetrics });
  const shared = {
    options,
    renderer: new Renderer((ms) => metrics.renders.observe(ms / 1000), options.renderBudget),
    metrics,
    log: createLog(options.logLevel),
  };
  const { log, renderer } = shared;
  const stop = new AbortController();
  for (const signal of ['SIGTERM', 'SIGINT'] as const)
    process.once(signal, () => stop.abort(new Error(signal)));

  const config = await configOf(options);
  const transport = connect(config, { userAgent: USER_AGENT, hooks: metrics.api });
  const leaseTransport = connect(config, {
    userAgent: USER_AGENT,
    connections: LEASE_CONNECTIONS,
    hooks: metrics.api,
  });
  const leadership = new Leadership({
    client: new KubeClient(leaseTransport),
    election: options.election,
    shard: options.shard,
    createController: (fence) => createController(transport, fence, shared),
    metrics,
    log,
  });
  const { registry } = metrics;
  const apart = options.metricsListen === undefined ? [] : [await serve(options.metricsListen, { registry })];
  for (const metricsServer of apart) log.info({ url: metricsServer.url }, 'serving metrics');
  const main = await serve(options.listen, {
    notReady: () => leadership.notReady,
    sync: new SyncEndpoint({ client: new KubeClient(transport), log, now: () => performance.now() }),
    ...(apart.length === 0 ? { registry } : {}),
  });
  log.info({ url: main.url, ...(options.shard.count === 1 ? {} : { shard: options.shard }) }, 'started');
  await leadership.run(stop.signal);
  for (const { server } of [main, ...apart]) {
    server.close();
    server.closeAllConnections();
  }
  renderer.close();
  await Promise.all([transport.close(), leaseTransport.close()]);
  log.info('stopped');
}

async function configOf({ kubeconfig, context }: Options): Promise<ConnectionConfig> {
  return await loadConfig({
    ...(kubeconfig === undefined ? {} : { kubeconfig }),
    ...(context === undefined ? {} : { context }),
    allowExec: true,
  });
}

function createController(unfenced: Transport, fence: Fence, shared: Shared): Controller {
  const { options, renderer, metrics, log } = shared;
  const transport = fence.around(unfenced);
  const home = clusterOf(transport, options.namespace, log);
  const time = new SteadyTime();
  const events = new EventRecorder({
    client: home.client,
    now: () => time.now().getTime(),
    reporter: {
      controller: 'convoy.kumodo.io/controller',
      instance: process.env['HOSTNAME'] ?? `convoy-${process.pid}`,
    },
    onError: (error) => {
      metrics.droppedEvents.inc();
      log.warn({ err: error }, 'writing an Event failed');
    },
  });
  const store = openStore(options.renderStore, home.client, {
    userAgent: USER_AGENT,
    mayWrite: fence.check,
  });
  const renders = new Renders(timed(store, metrics.storeTimer), home.client, renderer);
  return new Controller(
    {
      home,
      transport,
      renderer,
      renders,
      outputs: new ChartOutputs(home.client),
      events,
      metrics,
      log,
      now: () => time.now(),
      lease: leaseOf(options),
    },
    {
      time,
      clusterNetworks: options.clusterNetworks,
      receiverNetworks: options.receiverNetworks,
      sourceNetworks: options.sourceNetworks,
      podNetworks: options.podNetworks,
      defaultServiceAccount: options.defaultServiceAccount,
      shard: options.shard,
      fence,
      prometheus: options.prometheus,
      concurrency: options.concurrency,
    },
  );
}

function clusterOf(transport: Transport, namespace: string | undefined, log: Log): TargetCluster {
  const client = new KubeClient(transport, {
    namespace,
    onWarning: (warning, request) => log.debug({ request }, warning),
  });
  return {
    name: 'local',
    client,
    watcher: client,
    discovery: new Discovery(transport),
    isHome: true,
    onlyNamespace: namespace,
  };
}

try {
  const options = parseOptions(process.argv.slice(2));
  if (options === undefined) process.stdout.write(USAGE);
  else await run(options);
} catch (error) {
  process.stderr.write(`convoy-controller: ${error instanceof Error ? error.message : String(error)}\n`);
  // Not the whole usage text, which would hide the error.
  if (error instanceof UsageError) process.stderr.write('Run convoy-controller --help to list all flags.\n');
  // Explicit, because open connections and timers would keep the process alive.
  process.exit(error instanceof UsageError ? 2 : 1);
}

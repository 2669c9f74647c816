import { KubeClient } from '../kube/client.ts';
import { connect, loadConfig } from '../kube/config/config.ts';
import { main } from '../runtime/program/main.ts';
import { compactAtRest } from '../runtime/program/restingMemory.ts';
import { containerLimitMiB, containerMemory } from '../runtime/sandbox/memoryGuard.ts';
import { fitted } from '../source/programs/budget.ts';
import { createLog } from '../runtime/program/log.ts';
import { createMetrics } from './base/metrics.ts';
import { USER_AGENT } from './clusters/connection.ts';
import { Leadership } from './leadership.ts';
import { type Options, parseOptions, USAGE } from './options.ts';
import { PrometheusCheck } from './prometheus/check.ts';
import { servePushes } from './push/server.ts';
import { Renderer } from './render/renderer.ts';
import { serve } from './server.ts';
import { SyncEndpoint } from './sync/endpoint.ts';
import { outdatedCrds, UPGRADE_CRDS } from '../apply/stored/crds.ts';
import { KubeError } from '../kube/transport/errors.ts';
import { createController } from './create.ts';
import { RenderSandboxes } from './render/sandboxes.ts';
import { Meter } from '../runtime/program/meter.ts';

/** The Lease is renewed over its own connections, so that slow requests of Releases cannot delay it. */
const LEASE_CONNECTIONS = 2;

/** Runs the controller until SIGTERM or SIGINT, then shuts down gracefully. */
async function run(options: Options, signal: AbortSignal): Promise<void> {
  compactAtRest();
  const meter = new Meter();
  const metrics = createMetrics(meter, { fleetMembers: options.fleetMemberMetrics });
  const budget = fitted(options.renderBudget, containerLimitMiB());
  const shared = {
    options,
    renderer: new Renderer(
      (ms) => metrics.renders.observe(ms / 1000),
      new RenderSandboxes(budget, undefined, containerMemory()),
    ),
    metrics,
    log: createLog(options.logLevel),
  };
  const { log, renderer } = shared;
  if (budget.memoryMiB < options.renderBudget.memoryMiB)
    log.warn(budget, '--render-memory is reduced to fit the memory limit of the container');

  const config = await loadConfig({
    kubeconfig: options.kubeconfig,
    context: options.context,
    allowExec: true,
  });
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
  const { registry } = meter;
  const apart = options.metricsListen === undefined ? [] : [await serve(options.metricsListen, { registry })];
  for (const metricsServer of apart) log.info({ url: metricsServer.url }, 'serving metrics');
  const prometheus = new PrometheusCheck({ servers: options.prometheus, log, now: () => performance.now() });
  const served = await serve(options.listen, {
    notReady: () => leadership.notReady,
    sync: new SyncEndpoint({ client: new KubeClient(transport), log, now: () => performance.now() }),
    ...(options.prometheus.size > 0 && { prometheus }),
    ...(apart.length === 0 ? { registry } : {}),
  });
  const outdated = await outdatedCrds(new KubeClient(transport), signal).catch((error: unknown) => {
    // The watches wait for an API server that does not answer yet.
    if (!(error instanceof KubeError) && !signal.aborted) throw error;
    log.debug({ err: error }, 'the CRDs are not checked');
    return undefined;
  });
  if (outdated !== undefined) throw new Error(`${outdated}: ${UPGRADE_CRDS}`);
  const pushes =
    options.pushes && (await servePushes(options.pushes, { client: new KubeClient(transport), log, signal }));
  log.info({ url: served.url, ...(options.shard.count === 1 ? {} : { shard: options.shard }) }, 'started');
  await leadership.run(signal);
  await pushes?.ended;
  for (const { server } of [served, ...apart]) {
    server.close();
    server.closeAllConnections();
  }
  renderer.close();
  await Promise.all([transport.close(), leaseTransport.close(), prometheus.stop()]);
  log.info('stopped');
}

await main('convoy-controller', { usage: USAGE, parse: parseOptions, run });

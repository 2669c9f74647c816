import { createServer, type Server } from 'node:http';
import { KubeClient } from '../kube/client.ts';
import { connect, loadConfig } from '../kube/config/config.ts';
import packageJson from '../package.json' with { type: 'json' };
import { main } from '../runtime/program/main.ts';
import { compactAtRest } from '../runtime/program/restingMemory.ts';
import { createLog, type Log } from '../runtime/program/log.ts';
import { createMetrics, type Metrics } from './base/metrics.ts';
import { type Options, parseOptions, USAGE } from './options.ts';
import { createMetricsApp } from './server/app.ts';
import { type Address, listenAt } from '../runtime/web/listen.ts';
import { Webhook } from './webhook.ts';

/** Namespace of the install manifests. */
const DEFAULT_NAMESPACE = 'convoy-system';

/** Runs the webhook until SIGTERM or SIGINT, then finishes the open requests. */
async function run(options: Options, signal: AbortSignal): Promise<void> {
  compactAtRest();
  const log = createLog(options.logLevel, ['key', 'object', 'oldObject']);

  const { kubeconfig, context } = options;
  const config = await loadConfig({ kubeconfig, context, allowExec: true });
  const transport = connect(config, { userAgent: `convoy/${packageJson.version} (webhook)` });
  const metrics = createMetrics();
  const metricsServer = options.metricsListen && (await serveMetrics(options.metricsListen, metrics, log));
  const webhook = new Webhook({
    client: new KubeClient(transport, { namespace: options.releasesNamespace }),
    options,
    namespace: options.namespace ?? config.namespace ?? DEFAULT_NAMESPACE,
    metrics,
    log,
    now: () => new Date(),
  });
  await webhook.run(signal);
  metricsServer?.close();
  metricsServer?.closeAllConnections();
  await transport.close();
  log.info('stopped');
}

async function serveMetrics(address: Address, metrics: Metrics, log: Log): Promise<Server> {
  const server = createServer(createMetricsApp(metrics));
  log.info({ url: `http://${await listenAt(server, address)}` }, 'serving metrics');
  return server;
}

await main('convoy-webhook', { usage: USAGE, parse: parseOptions, run });

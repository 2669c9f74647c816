import type { TargetCluster } from '../apply/cluster/cluster.ts';
import { KubeClient } from '../kube/client.ts';
import { Discovery } from '../kube/discovery/discovery.ts';
import { EventRecorder } from '../kube/events.ts';
import type { Fence } from '../kube/lease/term.ts';
import { SteadyTime } from '../runtime/time/steadyTime.ts';
import type { Transport } from '../kube/transport/transport.ts';
import type { Log } from '../runtime/program/log.ts';
import type { Metrics } from './base/metrics.ts';
import { USER_AGENT } from './clusters/connection.ts';
import { Controller } from './controller.ts';
import { leaseOf } from './leadership.ts';
import type { Options } from './options.ts';
import type { Renderer } from './render/renderer.ts';
import { openStore } from './store/open.ts';
import { ChartOutputs } from './store/outputs.ts';
import { Renders } from './store/renders.ts';
import { timed } from './store/timed.ts';
import type { LocalCommand } from './run/services.ts';
import { SecretStore } from './store/secrets.ts';
import { RENDER_SECRET_TYPE } from '../api/storedRender.ts';
import { migrated } from '../engine/migrate/migrate.ts';
import { DEFAULTS } from '../api/limits.ts';

interface Shared {
  options: Options;
  renderer: Renderer;
  metrics: Metrics;
  log: Log;
  command?: LocalCommand;
  /** One that has read already. */
  discovery?: Discovery;
}

export function createController(unfenced: Transport, fence: Fence, shared: Shared): Controller {
  const { options, renderer, metrics, log, command, discovery } = shared;
  const transport = fence.around(unfenced);
  const home = { ...clusterOf(transport, options.namespace, log), ...(discovery && { discovery }) };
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
  const store =
    command === undefined
      ? openStore(options.renderStore, home.client, { userAgent: USER_AGENT, mayWrite: fence.check })
      : new SecretStore(home.client, RENDER_SECRET_TYPE, false);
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
      defaultAccount:
        options.defaultServiceAccount === DEFAULTS.serviceAccountName
          ? undefined
          : options.defaultServiceAccount,
      ...(command && { command }),
    },
    { ...options, time, fence },
  );
}

function clusterOf(transport: Transport, namespace: string | undefined, log: Log): TargetCluster {
  const client = new KubeClient(transport, {
    namespace,
    open: migrated,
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

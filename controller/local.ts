import { setMaxListeners } from 'node:events';
import {
  type Credential,
  type FromController,
  type LocalConnection,
  type LocalRun,
  sharedTimeMs,
  type ToController,
} from '../apply/localRun.ts';
import { timestamp } from '../engine/status/conditions.ts';
import { connect } from '../kube/config/config.ts';
import { type Fence, LeadershipOver } from '../kube/lease/term.ts';
import type { Credentials } from '../kube/transport/connection.ts';
import { createLog } from '../runtime/program/log.ts';
import { createMetrics } from './base/metrics.ts';
import { createController, USER_AGENT } from './create.ts';
import { parseOptions } from './options.ts';
import { Renderer } from './render/renderer.ts';
import { RenderSandboxes } from './render/sandboxes.ts';
import { Discovery } from '../kube/discovery/discovery.ts';
import { httpsTransport } from '../kube/transport/httpsTransport.ts';
import { withRetry } from '../kube/transport/retry.ts';
import { proxyOf } from '../kube/transport/route.ts';
import type { Transport } from '../kube/transport/transport.ts';
import { UNREAD } from '../runtime/program/instruments.ts';

// The controller as the plugin starts it for `--local`. The plugin holds the Leases, and has the login of the user.

/** Given by plugin/bundle/load.ts. */
declare function loadAhead(signal: AbortSignal): Promise<void>;

/** A credential plugin decides itself when its token expires, so the plugin is asked again after this time. */
const CREDENTIAL_MS = 10_000;

const metrics = createMetrics(UNREAD, { fleetMembers: false });
const silent = (): void => undefined;
const log =
  (process.env['CONVOY_DEBUG'] ?? '') === ''
    ? { debug: silent, info: silent, warn: silent, error: silent }
    : createLog('debug');
const stop = new AbortController();
const waiting = new AbortController();
const connection = Promise.withResolvers<Connected>();
const written = Promise.withResolvers<string[]>();

let heldUntil = 0;
let extended = Promise.withResolvers<undefined>();
const answers: ((credential: Credential) => void)[] = [];

function send(message: FromController): void {
  // If this fails, the plugin is gone, which ends this process.
  process.send?.(message, () => undefined);
}

function check(): void {
  if (sharedTimeMs() >= heldUntil) throw new LeadershipOver('the command does not hold its Lease');
}

/** After a long render the news of the last renewal may not have been read yet, so a write waits for it. */
const fence: Fence = {
  check,
  around: (transport) => ({
    request: async (request) => {
      if (request.method === 'GET') return await transport.request(request);
      while (sharedTimeMs() >= heldUntil) await extended.promise;
      return await transport.request({ ...request, checkBeforeSend: check });
    },
    stream: (request) => transport.stream(request),
    close: () => transport.close(),
  }),
};

async function credentialsOfPlugin(): Promise<Credentials> {
  const ask = (which: 'present' | 'renewed'): Promise<Credential> =>
    new Promise((resolve) => {
      answers.push(resolve);
      send({ wantsCredential: which });
    });
  let known = await ask('present');
  let knownAt = sharedTimeMs();
  const learn = async (which: 'present' | 'renewed'): Promise<boolean> => {
    known = await ask(which);
    knownAt = sharedTimeMs();
    return known.isRenewed;
  };
  return {
    authorization: async () => {
      if (sharedTimeMs() - knownAt > CREDENTIAL_MS) await learn('present');
      return known.authorization;
    },
    renew: () => learn('renewed'),
    certificate: () => known.certificate,
  };
}

interface Connected {
  transport: Transport;
  discovery: Discovery;
}

/** Only reads: what is done here does not delay the first reconcile. */
async function connected({ connection: plain, hasCredentials }: LocalConnection): Promise<Connected> {
  const config = { ...plain, ...(hasCredentials && { credentials: await credentialsOfPlugin() }) };
  const options = { userAgent: USER_AGENT };
  // undici takes long to load, and has a connection for each watch.
  const transport =
    proxyOf(config) === undefined
      ? withRetry(httpsTransport(config, { ...options, multiplex: true }))
      : connect(config, options);
  const discovery = new Discovery(transport);
  // The reconcile repeats what fails here, and reports it.
  await Promise.allSettled([discovery.all(), loadAhead(waiting.signal)]);
  return { transport, discovery };
}

async function run({ onlyNamespace, ...given }: LocalRun): Promise<void> {
  waiting.abort();
  const { transport, discovery } = await connection.promise;
  const { CONVOY_RENDER_MEMORY: memory, CONVOY_RENDER_TIME: time } = process.env;
  const options = parseOptions([
    // The user can reach this machine anyway.
    ...[
      '--act-as-controller',
      '--leader-elect=false',
      '--allow-loopback-sources',
      '--allow-loopback-clusters',
    ],
    ...(onlyNamespace === undefined ? [] : [`--namespace=${onlyNamespace}`]),
    ...(memory === undefined ? [] : [`--render-memory=${memory}`]),
    ...(time === undefined ? [] : [`--render-time=${time}`]),
  ]);
  if (options === undefined) return;
  const only = new Set<string>();
  const controller = createController(transport, fence, {
    options: { ...options, shard: { index: 0, count: 1, only } },
    renderer: new Renderer(undefined, new RenderSandboxes(options.renderBudget, given.known.renders)),
    metrics,
    log,
    discovery,
    command: {
      ...given,
      startedAt: timestamp(new Date()),
      onReconciled: (reconciled) => send({ reconciled }),
    },
  });
  for (const key of await written.promise) only.add(key);
  await controller.run(stop.signal);
}

setMaxListeners(0);
// The terminal also sends these to the plugin, which ends this process in order.
for (const signal of ['SIGINT', 'SIGHUP', 'SIGTERM'] as const) process.on(signal, () => undefined);
process.on('disconnect', () => process.exit());
process.on('message', (message: ToController) => {
  if ('connect' in message) connection.resolve(connected(message.connect));
  else if ('run' in message) written.resolve(message.run);
  else if ('prepare' in message)
    void run(message.prepare).then(() => process.send?.({ stopped: true }, () => process.exit()));
  else if ('credential' in message) answers.shift()?.(message.credential);
  else if ('stop' in message) stop.abort();
  else {
    ({ heldUntil } = message);
    extended.resolve(undefined);
    extended = Promise.withResolvers();
  }
});

import { createServer } from 'node:http';
import { secretText } from '../../kube/secretText.ts';
import { MIN_PUSH_SECRET, PUSH_NAME, PUSH_SECRET_KEY } from '../../engine/source/pushes.ts';
import type { KubeClient } from '../../kube/client.ts';
import { SECRETS } from '../../kube/resource.ts';
import { reflectorOf } from '../../kube/watch/reflector.ts';
import { type Address, listenAt } from '../../runtime/web/listen.ts';
import type { Log } from '../../runtime/program/log.ts';
import { PushEndpoint } from './endpoint.ts';
import { relayPush } from './relay.ts';

/** With the limit for all bodies, these bound the memory that strangers can take. */
const CONNECTIONS = 256;
const TIMES = { headersTimeout: 3_000, requestTimeout: 10_000, connectionsCheckingInterval: 1_000 };

/** Receives pushes, also on standby. @returns once it listens; `ended` resolves after the signal has aborted */
export async function servePushes(
  { listen, namespace }: { listen: Address; namespace: string },
  { client, log, signal }: { client: KubeClient; log: Log; signal: AbortSignal },
): Promise<{ ended: Promise<void> }> {
  const secrets = reflectorOf(client, SECRETS, {
    scope: { namespace, fieldSelector: `metadata.name=${PUSH_NAME}` },
    onFault: ({ error }) => log.warn({ err: error }, 'watching the secret for pushes failed'),
  });
  const endpoint = new PushEndpoint({
    secret: () => {
      const text = secretText(secrets.list()[0], PUSH_SECRET_KEY).trim();
      return text.length < MIN_PUSH_SECRET ? undefined : text;
    },
    relay: (path) => relayPush(client, namespace, path),
    now: () => performance.now(),
  });
  const server = createServer(TIMES, (request, response) => {
    void endpoint
      .answer(request)
      .catch((error: unknown) => {
        if (request.complete) log.warn({ err: error }, 'passing a push on failed');
        return { status: 503, text: 'the request to the API server failed: try again' };
      })
      // An unread body must not keep the connection.
      .then(({ status, text }) => response.writeHead(status, { connection: 'close' }).end(`${text}\n`));
  });
  server.maxConnections = CONNECTIONS;
  log.info({ url: `http://${await listenAt(server, listen)}` }, 'receiving pushes');
  const ended = secrets.run(signal).finally(() => {
    server.close();
    server.closeAllConnections();
  });
  return { ended };
}

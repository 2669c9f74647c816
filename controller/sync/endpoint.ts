import { createHash, randomUUID } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { LRUCache } from 'lru-cache';
import type { KubeClient, ObjectName } from '../../kube/client.ts';
import { Budget } from '../../runtime/queue/budget.ts';
import { isNotFound } from '../../kube/transport/errors.ts';
import type { Log } from '../../runtime/program/log.ts';
import { authenticate, mayUpdate } from './caller.ts';
import { ReleaseGoing, requestSync } from './requestSync.ts';

/** An HTTP response. The body is sent as JSON. */
export interface SyncAnswer {
  status: number;
  body: { id: string; joined: boolean } | { error: string };
  headers?: Record<string, string>;
}

/** For tokens that are not known yet, since each of them costs the API server a TokenReview. */
const PER_ADDRESS = { burst: 100, perMinute: 600 };
const PER_CALLER = { burst: 20, perMinute: 60 };
const KEYS = 10_000;
const RETRY_AFTER_SECONDS = 2;

const NAME = '[a-z0-9](?:[-a-z0-9.]{0,251}[a-z0-9])?';
const PATH = new RegExp(`^/sync/(${NAME})/(${NAME})$`);
const BEARER = /^Bearer +([-A-Za-z0-9._~+/]+=*)$/i;

interface Credential {
  token: string;
  hash: string;
}

interface EndpointOptions {
  client: KubeClient;
  log: Log;
  /** Milliseconds of a clock that only goes forward. */
  now: () => number;
}

/**
 * `POST /sync/NAMESPACE/NAME[?force=true]` requests a sync of a Release. The caller authenticates with a bearer token of the cluster
 * and must be allowed to update the Release.
 */
export class SyncEndpoint {
  readonly #options: EndpointOptions;
  readonly #addresses = new Budget(PER_ADDRESS, KEYS);
  readonly #callers = new Budget(PER_CALLER, KEYS);
  /**
   * The callers of tokens that were valid, by hash. Behind a proxy, all callers have the same address, and must not be blocked by
   * those with invalid tokens.
   */
  readonly #known = new LRUCache<string, string>({ max: KEYS });

  constructor(options: EndpointOptions) {
    this.#options = options;
  }

  async answer(request: IncomingMessage): Promise<SyncAnswer> {
    const url = new URL(request.url ?? '/', 'http://localhost');
    const [, namespace, name] = PATH.exec(url.pathname) ?? [];
    if (namespace === undefined || name === undefined)
      return failure(404, 'not found: the path is /sync/NAMESPACE/NAME, with ?force=true for a forced sync');
    if (request.method !== 'POST')
      return { ...failure(405, 'method not allowed: use POST'), headers: { allow: 'POST' } };
    const force = url.searchParams.get('force') ?? 'false';
    if (force !== 'true' && force !== 'false') return failure(400, 'force must be true or false');
    const [, token] = BEARER.exec(request.headers.authorization ?? '') ?? [];
    if (token === undefined)
      return unauthorised('no token: send a token of this cluster as "Authorization: Bearer TOKEN"');
    const hash = createHash('sha256').update(token).digest('hex');
    if (!this.#mayAsk(hash, request.socket.remoteAddress)) return tooMany();
    try {
      return await this.#ask({ token, hash }, { namespace, name }, force === 'true');
    } catch (error) {
      return this.#failed(error);
    }
  }

  #mayAsk(hash: string, address = ''): boolean {
    const caller = this.#known.get(hash);
    return caller === undefined
      ? this.#addresses.take(address, this.#options.now())
      : this.#callers.take(caller, this.#options.now());
  }

  async #ask({ token, hash }: Credential, at: ObjectName, force: boolean): Promise<SyncAnswer> {
    const { client, log } = this.#options;
    const caller = await authenticate(client, token);
    if (caller === undefined)
      return unauthorised('the token is not valid in this cluster, or has expired: send a new one');
    const { username: by } = caller;
    const isKnown = this.#known.has(hash);
    this.#known.set(hash, by);
    if (!isKnown && !this.#callers.take(by, this.#options.now())) return tooMany();
    if (!(await mayUpdate(client, caller, at)))
      return failure(
        403,
        `${by} is not allowed to update ${nameOf(at)}: grant the verb update on releases.core.convoy.kumodo.io`,
      );
    const { request, joined } = await requestSync(client, at, { id: randomUUID(), force, by });
    log.info(
      { release: `${at.namespace ?? ''}/${at.name}`, request: request.id, by, force },
      'sync requested',
    );
    return { status: 202, body: { id: request.id, joined } };
  }

  #failed(error: unknown): SyncAnswer {
    if (isNotFound(error)) return failure(404, error.serverMessage);
    if (error instanceof ReleaseGoing) return failure(409, error.message);
    this.#options.log.warn({ err: error }, 'requesting a sync failed');
    return failure(503, 'the request to the API server failed: retry, and see the log of the controller');
  }
}

function failure(status: number, error: string): SyncAnswer {
  return { status, body: { error } };
}

function unauthorised(error: string): SyncAnswer {
  return { ...failure(401, error), headers: { 'www-authenticate': 'Bearer' } };
}

function tooMany(): SyncAnswer {
  return {
    ...failure(429, 'too many requests: try again later'),
    headers: { 'retry-after': String(RETRY_AFTER_SECONDS) },
  };
}

function nameOf({ namespace = '', name }: ObjectName): string {
  return `Release ${name} in namespace ${namespace}`;
}

import { setTimeout as delay } from 'node:timers/promises';
import { createSecureContext } from 'node:tls';
import { Agent, request } from 'undici';
import type { Dispatcher } from 'undici';
import { hesitate } from '../support/lag.ts';
import { WAIT_LIMIT_MS } from './limits.ts';
import { readCredentials } from './kubeconfig.ts';
import type { Credentials } from './kubeconfig.ts';

const BUSY_ATTEMPTS = 30;
const BUSY_PAUSE_MS = 1_000;

/** An object from an API server. Tests cast the fields that they need. */
export interface ApiObject {
  apiVersion?: string;
  kind?: string;
  metadata: {
    name: string;
    namespace?: string;
    uid?: string;
    resourceVersion?: string;
    [field: string]: unknown;
  };
  [field: string]: unknown;
}

export interface Reply {
  status: number;
  body: ApiObject;
}

/**
 * A simple API client for tests that does not share code with the tested client. Can also wait for objects
 * with a watch.
 */
export class ApiAccess {
  readonly #credentials: Credentials;
  readonly #agent: Agent;

  constructor(credentials: Credentials) {
    const { ca, cert, key } = credentials;
    this.#credentials = credentials;
    this.#agent = new Agent({
      // Each watch opens a connection: they share the parsed certificates.
      connect: { secureContext: createSecureContext({ ca, cert, key }) },
      bodyTimeout: 0,
      // All requests would share one HTTP/2 session, whose memory is limited.
      allowH2: false,
    });
  }

  static async fromKubeconfig(path: string): Promise<ApiAccess> {
    return new ApiAccess(await readCredentials(path));
  }

  /** Sends a request. Returns responses of any status; throws only if the connection fails. */
  async request(
    method: Dispatcher.HttpMethod,
    path: string,
    body?: unknown,
    signal?: AbortSignal,
  ): Promise<Reply> {
    return await replyOf(await this.#send(method, path, body, signal));
  }

  /** The same, but a response with status 429 is returned, too. */
  async requestOnce(
    method: Dispatcher.HttpMethod,
    path: string,
    body: unknown,
    signal: AbortSignal,
  ): Promise<Reply> {
    return await replyOf(await this.#sendOnce(method, path, body, signal));
  }

  /** Like `request`, but throws for a status of 400 or above, with the response in the message. */
  async must(method: Dispatcher.HttpMethod, path: string, body?: unknown): Promise<ApiObject> {
    const reply = await this.request(method, path, body);
    if (reply.status >= 400)
      throw new Error(`${method} ${path}: ${reply.status} ${JSON.stringify(reply.body)}`);
    return reply.body;
  }

  /**
   * Waits until an object of a collection satisfies the predicate. Existing objects are checked too.
   * @param collection path of the collection, such as `/api/v1/namespaces/x/pods`
   * @param query additional query parameters, such as a field selector
   * @throws Error with the last state after `timeoutMs`
   */
  async waitFor(
    collection: string,
    predicate: (object: ApiObject) => boolean,
    { timeoutMs = WAIT_LIMIT_MS, query = '' }: { timeoutMs?: number; query?: string } = {},
  ): Promise<ApiObject> {
    const timeout = AbortSignal.timeout(timeoutMs);
    let last: ApiObject | undefined;
    try {
      while (!timeout.aborted) {
        for await (const { type, object } of this.#states(`${collection}?${query}`, timeout)) {
          if (type === 'DELETED') continue;
          last = object;
          if (predicate(object)) return object;
        }
      }
      throw new Error('timed out');
    } catch (error) {
      if (!timeout.aborted) throw error;
      const seen = last === undefined ? 'no object' : described(last);
      throw new Error(
        `${collection}: the expected state was not reached within ${timeoutMs} ms; last state: ${seen}`,
        {
          cause: error,
        },
      );
    }
  }

  /**
   * Calls `seen` for existing and changed objects of a collection until the signal aborts.
   * @param seen may be called several times with the same state
   */
  async follow(
    collection: string,
    seen: (object: ApiObject) => Promise<void> | void,
    signal: AbortSignal,
  ): Promise<void> {
    try {
      for (;;) {
        for await (const { type, object } of this.#watch(`${collection}?watch=1`, signal)) {
          if (type !== 'DELETED') await seen(object);
        }
      }
    } catch (error) {
      if (!signal.aborted) throw error;
    }
  }

  /** Waits until the object with this name satisfies the predicate. */
  waitForNamed(
    collection: string,
    name: string,
    predicate: (object: ApiObject) => boolean,
    timeoutMs?: number,
  ): Promise<ApiObject> {
    const query = `fieldSelector=metadata.name%3D${encodeURIComponent(name)}`;
    return this.waitFor(collection, predicate, { query, ...(timeoutMs !== undefined && { timeoutMs }) });
  }

  /** Waits until the object with this name no longer exists. */
  async waitForGone(collection: string, name: string, timeoutMs = WAIT_LIMIT_MS): Promise<void> {
    const timeout = AbortSignal.timeout(timeoutMs);
    let last: ApiObject | undefined;
    try {
      for (;;) {
        const { status, body } = await this.request('GET', `${collection}/${name}`, undefined, timeout);
        if (status === 404) return;
        last = body;
        const from = `fieldSelector=metadata.name%3D${name}&resourceVersion=${body.metadata.resourceVersion ?? ''}`;
        for await (const { type } of this.#watch(`${collection}?watch=1&${from}`, timeout)) {
          if (type === 'DELETED') break;
        }
      }
    } catch (error) {
      if (!timeout.aborted) throw error;
      throw new Error(`${collection}/${name} still exists after ${timeoutMs} ms: ${described(last)}`, {
        cause: error,
      });
    }
  }

  async close(): Promise<void> {
    await this.#agent.destroy();
  }

  /** Lists first: without streaming lists, a watch may begin with a state from before the last write of the test. */
  async *#states(path: string, signal: AbortSignal): AsyncGenerator<{ type: string; object: ApiObject }> {
    const { status, body } = await this.request('GET', path, undefined, signal);
    if (status !== 200) throw new Error(`GET ${path}: ${status} ${JSON.stringify(body)}`);
    const type = { apiVersion: String(body.apiVersion), kind: String(body.kind).replace(/List$/, '') };
    for (const item of body['items'] as ApiObject[]) yield { type: 'ADDED', object: { ...type, ...item } };
    yield* this.#watch(`${path}&watch=1&resourceVersion=${body.metadata.resourceVersion ?? ''}`, signal);
  }

  async *#watch(path: string, signal: AbortSignal): AsyncGenerator<{ type: string; object: ApiObject }> {
    const response = await this.#send('GET', path, undefined, signal);
    if (response.statusCode !== 200)
      throw new Error(`GET ${path}: ${response.statusCode} ${await response.body.text()}`);
    for await (const line of lines(response.body)) {
      const event = JSON.parse(line) as { type: string; object: ApiObject };
      // The version is too old, as after a change of the CRD: the caller begins again.
      if (event.type === 'ERROR' && event.object['code'] === 410) return;
      if (event.type === 'ERROR') throw new Error(`GET ${path}: ${line}`);
      yield event;
    }
  }

  /**
   * Retries after a 429, which the API server sends for a second or two while it prepares the storage of a
   * new CRD.
   */
  async #send(method: Dispatcher.HttpMethod, path: string, body: unknown, signal: AbortSignal | undefined) {
    await hesitate();
    for (let attempt = 1; ; attempt++) {
      const response = await this.#sendOnce(method, path, body, signal);
      if (response.statusCode !== 429 || attempt === BUSY_ATTEMPTS) return response;
      await response.body.dump();
      await delay(BUSY_PAUSE_MS, undefined, signal === undefined ? {} : { signal });
    }
  }

  #sendOnce(method: Dispatcher.HttpMethod, path: string, body: unknown, signal: AbortSignal | undefined) {
    const { url, token } = this.#credentials;
    return request(url + path, {
      method,
      dispatcher: this.#agent,
      headers: {
        accept: 'application/json',
        'content-type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json',
        ...(token !== undefined && { authorization: `Bearer ${token}` }),
      },
      ...(body !== undefined && { body: JSON.stringify(body) }),
      ...(signal && { signal }),
    });
  }
}

async function replyOf(response: Dispatcher.ResponseData): Promise<Reply> {
  const text = await response.body.text();
  return {
    status: response.statusCode,
    body: (text.startsWith('{') ? JSON.parse(text) : { text }) as ApiObject,
  };
}

/** The status comes first, and on one line: the summary of a run shows no more. */
function described(object: ApiObject | undefined): string {
  const { status = {}, ...rest } = { ...object };
  return `${JSON.stringify(status)}\n${JSON.stringify(rest, withoutManagedFields, 1)}`;
}

/** Omits managedFields, which are long and irrelevant in error messages. */
function withoutManagedFields(key: string, value: unknown): unknown {
  return key === 'managedFields' ? undefined : value;
}

async function* lines(body: AsyncIterable<Buffer>): AsyncGenerator<string> {
  const decoder = new TextDecoder();
  let rest = '';
  for await (const chunk of body) {
    const parts = (rest + decoder.decode(chunk, { stream: true })).split('\n');
    rest = parts.pop() ?? '';
    yield* parts;
  }
}

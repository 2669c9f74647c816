// Finds out for `doctor` whether each Prometheus server answers this controller (docs/operation/controller.md, "Endpoints").
//
// Example: a thousand callers ask within ten seconds. Each server gets one fixed query, and all callers get that result. While nobody
// asks, no query is sent.
import type { PrometheusCheckAnswer, ServerState } from '../../api/prometheusCheck.ts';
import type { Log } from '../../runtime/program/log.ts';
import { codeOf, messageOf, NoResponse } from '../../runtime/web/errors.ts';
import { PrometheusClient, type PrometheusServer } from './client.ts';

/** It reads no series. */
const QUERY = 'vector(1)';
const REUSE_MS = 10_000;
const TIMEOUT_MS = 5_000;

interface CheckOptions {
  servers: ReadonlyMap<string, PrometheusServer>;
  log: Pick<Log, 'warn'>;
  /** Milliseconds of a clock that only goes forward. */
  now: () => number;
}

export class PrometheusCheck {
  readonly #options: CheckOptions;
  readonly #client = new PrometheusClient();
  #last: Promise<PrometheusCheckAnswer> | undefined;
  #reuseUntilMs = 0;

  constructor(options: CheckOptions) {
    this.#options = options;
  }

  async answer(): Promise<PrometheusCheckAnswer> {
    if (this.#last === undefined || this.#options.now() >= this.#reuseUntilMs) this.#last = this.#askAll();
    return await this.#last;
  }

  async stop(): Promise<void> {
    await this.#client.stop();
  }

  async #askAll(): Promise<PrometheusCheckAnswer> {
    const { servers, now } = this.#options;
    this.#reuseUntilMs = Infinity;
    const states = await Promise.all(
      [...servers].map(async ([name, server]) => ({ name, state: await this.#ask(name, server) })),
    );
    this.#reuseUntilMs = now() + REUSE_MS;
    return { servers: states };
  }

  async #ask(name: string, server: PrometheusServer): Promise<ServerState> {
    try {
      await this.#client.query(server, QUERY, AbortSignal.timeout(TIMEOUT_MS));
      return 'Answers';
    } catch (error) {
      this.#options.log.warn(
        { server: name, why: messageOf(error) },
        'a Prometheus server has failed its check',
      );
      return stateAfter(error);
    }
  }
}

function stateAfter(error: unknown): ServerState {
  // A time limit ends a request with a DOMException.
  if (error instanceof NoResponse || error instanceof DOMException) return 'Unreachable';
  // Besides the request, only the reading of the token is a system call.
  if (codeOf(error) !== '') return 'TokenUnreadable';
  return /^status 40[13]:/.test(messageOf(error)) ? 'LoginRejected' : 'BadAnswer';
}

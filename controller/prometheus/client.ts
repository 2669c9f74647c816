import { readFile } from 'node:fs/promises';
import { WebAgent } from '../../runtime/web/agent.ts';
import { exchange } from '../../runtime/web/exchange.ts';
import { basicLoginOf } from '../../runtime/web/proxy.ts';
import { retryAfterMs } from '../../runtime/web/retryAfter.ts';
import { jsonObjectIn } from '../../api/json.ts';
import { listsNamespace } from '../../api/namespaceList.ts';

const TIMEOUT_MS = 10_000;
const MAX_BYTES = 32 * 1024 * 1024;

export interface PrometheusServer {
  /** May contain a user name and password. */
  url: string;
  /** Read for each query, since tokens are rotated. */
  tokenFile?: string | undefined;
  headers?: Readonly<Record<string, string>>;
  /** Those whose Releases and Fleets may ask it. Default: all. */
  namespaces?: readonly string[];
}

/** Why a Release or Fleet of this namespace cannot ask the server; undefined if it can. */
export function whyUnusable(
  servers: ReadonlyMap<string, PrometheusServer>,
  name: string,
  namespace: string,
): string | undefined {
  const server = servers.get(name);
  if (server === undefined)
    return `the controller does not know the Prometheus server ${name}: start it with --prometheus ${name}=URL`;
  if (listsNamespace(server.namespaces ?? ['*'], namespace)) return undefined;
  return `the namespace ${namespace} may not ask the Prometheus server ${name}: add it to --prometheus-namespaces`;
}

interface QueryAnswer {
  status?: string;
  error?: string;
  warnings?: string[];
  /** Of VictoriaMetrics. */
  isPartial?: boolean;
  data?: unknown;
}

/** Sends queries to Prometheus servers. */
export class PrometheusClient {
  readonly #agent = new WebAgent();
  /** When each server that has asked for a pause may be asked again. */
  readonly #quietUntilMs = new Map<string, number>();

  /** @param at default: now @returns `data` of a complete answer @throws Error without credentials in its message */
  async query(server: PrometheusServer, query: string, signal: AbortSignal, at?: Date): Promise<unknown> {
    const waitMs = (this.#quietUntilMs.get(server.url) ?? 0) - performance.now();
    if (waitMs > 0)
      throw new Error(`it has asked for a pause, which lasts ${Math.ceil(waitMs / 1000)}s more`);
    const url = new URL(server.url);
    url.pathname = `${url.pathname.replace(/\/$/, '')}/api/v1/query`;
    const { status, headers, body, isCut } = await exchange(this.#agent, {
      method: 'POST',
      url,
      headers: { 'content-type': 'application/x-www-form-urlencoded', ...(await headersOf(server)) },
      body: Buffer.from(new URLSearchParams({ query, ...(at && { time: at.toISOString() }) }).toString()),
      signal: AbortSignal.any([signal, AbortSignal.timeout(TIMEOUT_MS)]),
      maxBytes: MAX_BYTES,
    });
    const pauseMs = retryAfterMs(headers['retry-after']);
    if (pauseMs !== undefined) this.#quietUntilMs.set(server.url, performance.now() + pauseMs);
    if (isCut) throw new Error(`the answer is larger than ${MAX_BYTES >> 20} MiB: aggregate the query`);
    return dataIn(status, jsonObjectIn<QueryAnswer>(body.toString()) ?? {});
  }

  async stop(): Promise<void> {
    await this.#agent.destroy();
  }
}

async function headersOf({ url, tokenFile, headers }: PrometheusServer): Promise<Record<string, string>> {
  const authorization =
    tokenFile === undefined
      ? basicLoginOf(new URL(url))
      : `Bearer ${(await readFile(tokenFile, 'utf8')).trim()}`;
  return { ...(authorization !== undefined && { authorization }), ...headers };
}

function dataIn(status: number, answer: QueryAnswer): unknown {
  if (status === 401 || status === 403)
    throw new Error(
      `status ${status}: give the controller a login for it, in the URL or with --prometheus-token-file`,
    );
  if (answer.status !== 'success')
    throw new Error(answer.error ?? `status ${status}, and the answer is not that of a Prometheus server`);
  // A store that is down leaves out series, whose members would count as having no errors.
  if (answer.isPartial === true) throw new Error('the result is partial: a store has not answered');
  // Prometheus 2 has its hints about the query among the warnings.
  const warning = answer.warnings?.find((text) => !text.startsWith('PromQL info:'));
  if (warning !== undefined) throw new Error(`the result may be incomplete: ${warning}`);
  return answer.data;
}

import type { Impersonation } from './connection.ts';

export type HttpMethod = 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';

export interface ApiRequest {
  method: HttpMethod;
  /** Absolute path, already encoded: `/api/v1/namespaces/shop/configmaps`. */
  path: string;
  query?: Record<string, string | undefined>;
  /** A JSON value. A string is sent unchanged, so that JSON text keeps its large integers. */
  body?: unknown;
  contentType?: string;
  accept?: string;
  headers?: Record<string, string | string[]>;
  /** User to impersonate; replaces the impersonation of the configuration completely. */
  as?: Impersonation | undefined;
  signal?: AbortSignal | undefined;
  /**
   * Time limit for the start of the response, and again for the rest of it; for a stream, only for the start.
   */
  timeoutMs?: number;
  /** Larger answers are rejected with TooLargeError if they have more JSON values than this. */
  maxValues?: number | undefined;
  /**
   * Called immediately before the request is sent, after any time in a queue. If it throws, the request is
   * not sent.
   */
  checkBeforeSend?: () => void;
}

export type ResponseHeaders = Record<string, string | string[] | undefined>;

export interface ApiResponse {
  /** Always below 400; other responses are thrown as ApiError. */
  status: number;
  /** Names are in lower case. */
  headers: ResponseHeaders;
  /** Parsed JSON; undefined for an empty response, text if the server did not send JSON (`/healthz`). */
  body: unknown;
}

/**
 * A connection to one API server with one identity.
 * @throws ApiError for a response of 400 or above, ConnectionError if there was no complete response,
 * ProtocolError for an invalid response, and the reason of the request's signal if it aborts
 */
export interface Transport {
  request(request: ApiRequest): Promise<ApiResponse>;
  /**
   * Yields one JSON value per line until the server ends the stream; leaving the loop closes the connection.
   */
  stream(request: ApiRequest): Promise<AsyncIterable<unknown>>;
  /** Closes all connections; running requests fail. */
  close(): Promise<void>;
}

/** Describes a request in errors and logs. */
export function describeRequest({ method, path }: Pick<ApiRequest, 'method' | 'path'>): string {
  return `${method} ${path}`;
}

/** A server has sent no complete response. */
export class NoResponse extends Error {
  override name = 'NoResponse';

  constructor(request: string, cause: unknown) {
    super(`${request}: ${whyNoResponse(cause)}`, { cause });
  }
}

/** A proxy cannot be reached, or has refused a connection. The message does not contain its login. */
export class ProxyError extends Error {
  override name = 'ProxyError';

  constructor({ host }: URL, what: string, cause?: unknown) {
    super(`the proxy ${host} ${what}`, { cause });
  }

  static refusal(proxy: URL, server: string, status: number): ProxyError {
    const what =
      status === 407
        ? 'requires another login (status 407): put USER:PASSWORD@ into its URL'
        : `does not connect to ${server} (status ${status}): allow that there, or add the host to NO_PROXY`;
    return new ProxyError(proxy, what);
  }
}

/** Says in words why a connection has failed, followed by the code of the error. */
export function whyNoResponse(cause: unknown): string {
  const code = codeOf(cause);
  return `${CONNECTION_ERRORS[code] ?? messageOf(cause)}${code === '' ? '' : ` (${code})`}`;
}

const CONNECTION_ERRORS: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'connection refused',
  ECONNRESET: 'connection reset',
  EPIPE: 'connection closed while sending',
  ENOTFOUND: 'host name not found',
  EAI_AGAIN: 'host name lookup failed',
  ETIMEDOUT: 'connection timed out',
  UND_ERR_CONNECT_TIMEOUT: 'no connection within the time limit',
  UND_ERR_HEADERS_TIMEOUT: 'no answer within the time limit',
  UND_ERR_BODY_TIMEOUT: 'the answer stopped within the time limit',
  UND_ERR_SOCKET: 'connection closed by the other side',
  UND_ERR_CLOSED: 'the transport is closed',
  UND_ERR_DESTROYED: 'the transport is closed',
};

/** The error code of Node, undici or OpenSSL; empty if there is none. */
export function codeOf(cause: unknown): string {
  const code: unknown = cause instanceof Error && 'code' in cause ? cause.code : '';
  return typeof code === 'string' ? code : '';
}

export function messageOf(cause: unknown): string {
  return cause instanceof Error ? cause.message : String(cause);
}

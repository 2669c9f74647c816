/** A user to impersonate. */
export interface Impersonation {
  user: string;
  uid?: string;
  groups?: string[];
  extra?: Record<string, string[]>;
}

/** Provides the value of the Authorization header; undefined for none. */
export interface Credentials {
  authorization(): Promise<string | undefined>;
  /** Called after a 401: fetches a new credential. Returns false if there is no other credential. */
  renew(): Promise<boolean>;
  /** The present client certificate, if it comes with the credential; takes precedence over that of the connection. */
  certificate?(): { certPem: string; keyPem: string } | undefined;
}

/**
 * Everything needed to connect to an API server with a certain identity; plain data except for `credentials`.
 */
export interface ConnectionConfig {
  /** `https://host:6443`, with a path if the API server is behind a proxy. */
  server: string;
  /** Default: the certificate authorities of the system. */
  caPem?: string;
  /** Those of the system count beside `caPem`. */
  trustsSystem?: boolean;
  /** Name in the certificate of the server, if it differs from the host of `server`. */
  serverName?: string;
  /** Do not verify the certificate of the server. */
  insecure?: boolean;
  certPem?: string;
  keyPem?: string;
  /** URL of an HTTP(S) or SOCKS5 proxy; default: that of the environment. */
  proxyUrl?: string;
  /** Use no proxy of the environment. */
  isDirect?: boolean;
  token?: string;
  /** File that is read again regularly, because tokens rotate; takes precedence over `token`. */
  tokenFile?: string;
  username?: string;
  password?: string;
  /** Credential plugin; takes precedence over the other credentials. */
  credentials?: Credentials;
  /** The user has credentials, but they are left out because the server has no TLS. */
  withholdsCredentials?: boolean;
  impersonate?: Impersonation;
  /** The namespace of the kubeconfig context. */
  namespace?: string;
}

/** Impersonation headers. Each group and each extra value becomes a separate header line. */
export function impersonationHeaders(as: Impersonation | undefined): Record<string, string | string[]> {
  if (as === undefined) return {};
  const headers: Record<string, string | string[]> = { 'Impersonate-User': bytesOf(as.user) };
  if (as.uid !== undefined) headers['Impersonate-Uid'] = bytesOf(as.uid);
  if (as.groups !== undefined && as.groups.length > 0) headers['Impersonate-Group'] = as.groups.map(bytesOf);
  for (const [key, values] of Object.entries(as.extra ?? {})) {
    headers[`Impersonate-Extra-${headerToken(key)}`] = values.map(bytesOf);
  }
  return headers;
}

/** The API server reads UTF-8, and Node sends each character of a header as one byte. */
function bytesOf(text: string): string {
  return Buffer.from(text).toString('latin1');
}

/**
 * Percent-encodes a key as the API server expects it. Parentheses are valid in URLs but not in header names.
 */
function headerToken(key: string): string {
  return encodeURIComponent(key).replaceAll('(', '%28').replaceAll(')', '%29');
}

import { readdirSync, readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import tls, { type ConnectionOptions, type SecureContext } from 'node:tls';
import { unlessFileError } from '../files/errors.ts';

export type TlsOptions = Pick<
  ConnectionOptions,
  'ca' | 'cert' | 'key' | 'servername' | 'checkServerIdentity' | 'rejectUnauthorized' | 'secureContext'
>;

let known: { places: string; certificates: string[]; context?: SecureContext } | undefined;

/**
 * The certificate authorities (PEM) of Node and of the system, which include `SSL_CERT_FILE`, `SSL_CERT_DIR` and
 * `NODE_EXTRA_CA_CERTS`.
 * @param ca a private one to trust besides: a server with its own authority may redirect to a public one
 */
export function trustedCertificates(ca?: string): string[] {
  const { certificates } = usual();
  return ca === undefined ? certificates : [...certificates, ca];
}

/** What a connection needs besides the usual authorities, each in PEM. */
export interface OwnTls {
  /** Certificate of a private authority to trust. */
  ca?: string | undefined;
  /** A client certificate and its key, for servers that ask for one. */
  cert?: string | undefined;
  key?: string | undefined;
}

/** The same as a context, because reading hundreds of certificates for each connection is slow. */
export function trustedContext({ ca, cert, key }: OwnTls = {}): SecureContext {
  if ((ca ?? cert) !== undefined) return contextOf({ ca: trustedCertificates(ca), cert, key });
  return (usual().context ??= contextOf({ ca: trustedCertificates() }));
}

/** Otherwise, Node parses the certificates for each connection, and copies them into the key of its pool for each request. */
export function withContext(options: TlsOptions): TlsOptions {
  const { ca: _ca, cert: _cert, key: _key, ...others } = options;
  return { ...others, secureContext: options.secureContext ?? contextOf(options) };
}

/** As in Go, a trusted certificate need not be a root: it may be that of an intermediate authority, or of the server. */
function contextOf(options: TlsOptions): SecureContext {
  return tls.createSecureContext({ ...options, allowPartialTrustChain: true });
}

function usual(): NonNullable<typeof known> {
  const { SSL_CERT_FILE: file = '/etc/ssl/certs/ca-certificates.crt', SSL_CERT_DIR: folders = '' } =
    process.env;
  const places = JSON.stringify([file, folders]);
  if (known?.places === places) return known;
  // On macOS and Windows, Node ignores these variables.
  const files = [...new Set([...folders.split(delimiter), '/etc/ssl/certs'])].flatMap(
    (folder) => unlessFileError(() => readdirSync(folder).map((name) => join(folder, name))) ?? [],
  );
  const all = [...ofNode(), ...[file, ...files].flatMap(inFile)];
  // Node and the system wrap the same certificates differently, and git parses each copy for each connection.
  const distinct = new Map(all.map((pem) => [pem.replaceAll(/\s/g, ''), pem.trim()]));
  known = { places, certificates: [...distinct.values()] };
  return known;
}

function ofNode(): string[] {
  // On Linux, Node would read the files that `usual` reads and this one, and keep 4 MiB for them.
  const ofSystem =
    process.platform === 'linux'
      ? inFile(process.env['SSL_CERT_FILE'] ?? '/etc/ssl/cert.pem')
      : tls.getCACertificates('system');
  return [...tls.getCACertificates('default'), ...ofSystem];
}

/** Other programs also go on without a file that is missing. */
function inFile(file = ''): string[] {
  const text = unlessFileError(() => readFileSync(file, 'utf8')) ?? '';
  return text.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
}

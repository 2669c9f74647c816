import { isIP } from 'node:net';
import { createPrivateKey, X509Certificate } from 'node:crypto';

/** A certificate and its private key, both PEM. */
export interface KeyPair {
  cert: string;
  key: string;
}

/** The content of the Secret of the webhook. */
export interface Material {
  /** Issues the serving certificate. */
  authority: KeyPair;
  /** The next authority. It is already trusted, and issues certificates once all API servers know it. */
  next?: KeyPair;
  /** Certificate of the previous authority, which another replica may still use. */
  previous?: string;
  serving: KeyPair;
  /** Last part of the paths that the API server calls. Nobody else knows it, so others cannot call the webhook. */
  secretPath: string;
}

/** Keys of the Secret. If possible, they are those of type kubernetes.io/tls. */
const KEYS = {
  cert: 'tls.crt',
  key: 'tls.key',
  authorityCert: 'ca.crt',
  authorityKey: 'ca.key',
  nextCert: 'next-ca.crt',
  nextKey: 'next-ca.key',
  previousCert: 'previous-ca.crt',
  secretPath: 'secret-path',
} as const;

/** Returns the data of the Secret. Missing values are null, so that a merge patch removes them. */
export function toData(material: Material): Record<string, string | null> {
  const { authority, next, previous, serving, secretPath } = material;
  return {
    [KEYS.cert]: encoded(serving.cert),
    [KEYS.key]: encoded(serving.key),
    [KEYS.authorityCert]: encoded(authority.cert),
    [KEYS.authorityKey]: encoded(authority.key),
    [KEYS.nextCert]: encoded(next?.cert),
    [KEYS.nextKey]: encoded(next?.key),
    [KEYS.previousCert]: encoded(previous),
    [KEYS.secretPath]: encoded(secretPath),
  };
}

/** @returns undefined if there is no valid authority; all certificates are then created again */
export function fromData(data: Readonly<Record<string, string>>): Material | undefined {
  const read = reader(data);
  const authority = pair(read(KEYS.authorityCert), read(KEYS.authorityKey));
  if (authority === undefined) return undefined;
  const next = pair(read(KEYS.nextCert), read(KEYS.nextKey));
  const previous = read(KEYS.previousCert);
  return {
    authority,
    // An invalid or missing serving certificate is issued again.
    serving: servingOf(data) ?? { cert: '', key: '' },
    secretPath: /^[0-9a-f]{32}$/.exec(read(KEYS.secretPath))?.[0] ?? '',
    ...(next === undefined ? {} : { next }),
    ...(parsed(previous) === undefined ? {} : { previous }),
  };
}

/** @returns the serving certificate from a Secret of type kubernetes.io/tls; undefined if it is invalid */
export function servingOf(data: Readonly<Record<string, string>>): KeyPair | undefined {
  const read = reader(data);
  return pair(read(KEYS.cert), read(KEYS.key));
}

/**
 * Returns the authorities that the API server has to trust (PEM), including the previous and the next one.
 */
export function bundleOf({ authority, next, previous = '' }: Material): string {
  return [authority.cert, next?.cert ?? '', previous]
    .filter((pem) => pem !== '')
    .map((pem) => `${pem.trim()}\n`)
    .join('');
}

/** @returns the DNS names and IP addresses of a certificate; [] if it is invalid */
export function namesOf(pem: string): string[] {
  const entries = parsed(pem)?.subjectAltName?.split(', ') ?? [];
  return entries.map((entry) => entry.slice(entry.indexOf(':') + 1));
}

/** Whether the serving certificate was issued by the current authority and covers all names. */
export function servesFor({ authority, serving }: Material, names: readonly string[]): boolean {
  const [issuer, own] = [parsed(authority.cert), parsed(serving.cert)];
  if (issuer === undefined || own === undefined || !own.verify(issuer.publicKey)) return false;
  return names.every((name) => (isIP(name) === 0 ? own.checkHost(name) : own.checkIP(name)) !== undefined);
}

/** Returns the validity period of a certificate in milliseconds since the epoch; NaN if it is invalid. */
export function validityOf(pem: string): { fromMs: number; toMs: number } {
  const certificate = parsed(pem);
  return {
    fromMs: certificate?.validFromDate.getTime() ?? NaN,
    toMs: certificate?.validToDate.getTime() ?? NaN,
  };
}

function reader(data: Readonly<Record<string, string>>): (key: string) => string {
  return (key) => Buffer.from(data[key] ?? '', 'base64').toString('utf8');
}

function pair(cert: string, key: string): KeyPair | undefined {
  const certificate = parsed(cert);
  try {
    return certificate?.checkPrivateKey(createPrivateKey(key)) === true ? { cert, key } : undefined;
  } catch {
    return undefined;
  }
}

/** Returns undefined for an invalid certificate, because a user may have edited the Secret. */
function parsed(pem: string): X509Certificate | undefined {
  try {
    return new X509Certificate(pem);
  } catch {
    return undefined;
  }
}

function encoded(pem: string | undefined): string | null {
  return pem === undefined ? null : Buffer.from(pem).toString('base64');
}

import type { Answer } from '../../runtime/web/exchange.ts';
import { authorizationOf, type SourceCredentials } from './credentials.ts';

// What to say if an HTTP server does not send the file that a source names.

const REMEDIES: Readonly<Record<number, string>> = {
  401: 'name a Secret with the credentials in secretRef',
  403: 'name a Secret with other credentials in secretRef',
  404: 'correct the URL, or upload the file',
  410: 'correct the URL, or upload the file',
  429: 'Convoy retries automatically, and waits as long as the server asks',
};

/** For the kinds of sources that can have a shared login. */
export const ADD_A_LOGIN =
  'name a Secret with a login in secretRef, or ask an administrator for a shared login';

const PRIVATE_BUCKET =
  'Convoy signs no requests, so a private bucket needs a presigned URL that has not expired, or source.flux';
const OF_BUCKETS: Readonly<Record<number, string>> = {
  301: "use the address of the bucket's region",
  400: PRIVATE_BUCKET,
  403: PRIVATE_BUCKET,
};

const CLIENT_CERTIFICATE =
  'put a client certificate that it accepts into the Secret of secretRef as tls.crt and tls.key, a matching pair in PEM without a passphrase';

/** By what OpenSSL, GnuTLS and undici report. A server that wants a client certificate may just close the connection. */
const OF_TLS: readonly (readonly [RegExp, string])[] = [
  [
    /alert (?:certificate|bad certificate|unknown ca)|alert.*certificate (?:required|expired)/i,
    CLIENT_CERTIFICATE,
  ],
  [
    /unable to access '.*': .*(?:too slow|timed out|timeout)/i,
    'the server is too slow, or does not answer: check its load and the network',
  ],
  [
    // The words of git depend on the call that meets the closed connection, so every other end without an HTTP status counts.
    /unable to access '.*': (?!.*(?:returned error|certificate))|alert handshake failure|closed by the other side|connection reset|closed while sending/i,
    `check the URL and the network; if the server asks for it, ${CLIENT_CERTIFICATE}`,
  ],
  [
    /self.signed|local issuer|verify the first|certificate verif/i,
    'add the certificate authority of the server to the Secret as ca.crt',
  ],
];

/** What to do if a connection has failed with this text; undefined if it is not about TLS. */
export function tlsRemedy(reported: string): string | undefined {
  return OF_TLS.find(([pattern]) => pattern.test(reported))?.[1];
}

/** The status, and what to do. Of a bucket's answer, it has only the code: the rest may quote a signature. */
export function refusalText({ status, body }: Answer, credentials: SourceCredentials = {}): string {
  const code = /<Error>\s*<Code>([A-Za-z]{1,50})<\/Code>/.exec(body.toString('latin1', 0, 1024))?.[1];
  const usual = REMEDIES[status] ?? 'see the log of the server';
  // As nginx answers.
  if (status === 400 && body.includes('SSL certificate')) return `400: ${CLIENT_CERTIFICATE}`;
  if (code !== undefined) return `${status} (${code}): ${OF_BUCKETS[status] ?? usual}`;
  if (status !== 401 || authorizationOf(credentials) === undefined) return `${status}: ${usual}`;
  const hasBreak = [credentials.username, credentials.password].some((text) => text?.endsWith('\n'));
  return `${status}: it rejects the credentials${hasBreak ? ', which end with a line break' : ''}: correct them in the Secret of secretRef`;
}

const AS_TAR = 'use a YAML file or a .tar.gz archive';
const STRANGERS: readonly [start: string, what: string][] = [
  ['PK\u0003\u0004', `is a zip archive: ${AS_TAR}`],
  ['\u00fd7zXZ\0', `is compressed with xz: ${AS_TAR}`],
  ['(\u00b5/\u00fd', `is compressed with zstd: ${AS_TAR}`],
];

/** Why a file with this beginning holds no manifests; undefined if it may. */
export function strangerText(head: Buffer): string | undefined {
  const text = head.toString('latin1');
  if (/^\s*<(?:!doctype html|html)\b/i.test(text))
    return 'is a web page: use the address of the raw file, and if it needs a login, name a Secret in secretRef';
  if (/^BZh\d1AY&SY/.test(text)) return `is compressed with bzip2: ${AS_TAR}`;
  return STRANGERS.find(([start]) => text.startsWith(start))?.[1];
}

import { join } from 'node:path';
import type { Release } from '../../api/release.ts';
import { defined } from '../../engine/objects/value.ts';
import { leadsBelow } from '../../engine/source/below.ts';
import { LoginNeeded, SourceError } from '../../engine/source/fetched.ts';
import { NoResponse } from '../../runtime/web/errors.ts';
import { WebAgent } from '../../runtime/web/agent.ts';
import { type Answer, follow, headerOf, InsecureRedirect } from '../../runtime/web/exchange.ts';
import {
  authorizationOf,
  credentialsOf,
  HTTP_FIELDS,
  type SourceCredentials,
  type SourceSecret,
} from './credentials.ts';
import { headOf } from '../../runtime/files/head.ts';
import { ADD_A_LOGIN, refusalText, strangerText, tlsRemedy } from './refusals.ts';
import { type FetchOptions, MAX_DOWNLOAD, type Remote, type RemoteContent } from './remote.ts';
import { basicLoginOf } from '../../runtime/web/proxy.ts';
import { retryAfterMs } from '../../runtime/web/retryAfter.ts';
import { asManifest } from '../../engine/source/files.ts';
import { RefusedAddressError } from '../../runtime/web/allowedNetworks.ts';
import { publicUrl } from '../../engine/source/urlSecrets.ts';
import { type Flaw, MAX_SIGNATURE } from '../verify/trust.ts';
import { readFile } from 'node:fs/promises';

export type HttpSource = NonNullable<Release['spec']['source']['http']>;

/** A file on an HTTP server: a tar.gz archive or a YAML file. */
export function httpRemote({ url, digest }: HttpSource, secret: SourceSecret | undefined): Remote {
  const credentials = credentialsOf(secret, HTTP_FIELDS);
  return {
    id: JSON.stringify(['http', url, digest, credentials]),
    label: publicUrl(url),
    fetch: async (options) => {
      const content = await download({ url, digest, credentials }, options);
      const stranger = content === options.last ? undefined : strangerText(await headOf(fileIn(options)));
      if (stranger !== undefined) throw new SourceError(`${publicUrl(url)} ${stranger}`);
      return content;
    },
  };
}

/** Downloads the signature beside a file. @throws SourceError */
export async function downloadSignature(remote: RemoteFile, options: FetchOptions): Promise<Buffer | Flaw> {
  const file = join(options.folder, 'signature');
  const answer = await get(remote, { ...options, last: undefined, file }, MAX_SIGNATURE);
  // A bucket answers 403 for a file that it does not have.
  if (answer.status === 404 || answer.status === 403)
    return { flaw: 'missing', detail: `status ${answer.status} for ${publicUrl(remote.url)}` };
  if (answer.status !== 200) throw refused(remote, answer);
  return answer.isCut ? { flaw: 'oversized' } : await readFile(file);
}

function refused({ url, credentials = {}, sharing }: RemoteFile, answer: Answer): SourceError {
  const failed = `${publicUrl(url)} cannot be fetched: the server answered with status`;
  const isDenied = answer.status === 401 || answer.status === 403;
  if (isDenied && sharing?.below !== undefined && !leadsBelow(sharing.below, answer.url))
    return new SourceError(
      `${failed} ${answer.status}: ${publicUrl(placeOf(answer))} is outside of ${sharing.below}, and so gets no login: use a secretRef, or ask an administrator for a shorter url`,
    );
  if (answer.status === 401 && sharing !== undefined && authorizationOf(credentials) === undefined)
    return new LoginNeeded(`${failed} 401: ${ADD_A_LOGIN}`);
  return new SourceError(`${failed} ${refusalText(answer, credentials)}`, {
    retryAfterMs: retryAfterMs(answer.headers['retry-after']),
  });
}

const fileIn = ({ folder }: FetchOptions): string => join(folder, 'download');

export interface RemoteFile {
  url: string;
  /** The digest that the file must have. */
  digest: string | undefined;
  credentials?: SourceCredentials;
  /** Set if it may have a shared login, with the URL of that if it has one. */
  sharing?: { below: string | undefined };
  /** The Accept header. */
  accept?: string;
  /** What to do if the file has another digest. */
  ifOtherDigest?: string;
}

/** Downloads a file, unless the server says that it has not changed. @throws SourceError */
export async function download(remote: RemoteFile, options: FetchOptions): Promise<RemoteContent> {
  const { digest } = remote;
  const url = publicUrl(remote.url);
  const file = fileIn(options);
  const answer = await get(remote, { ...options, file });
  const { status } = answer;
  // After another redirect, an equal ETag is that of another file.
  if (status === 304 && options.last !== undefined)
    return options.last.etagOf === placeOf(answer)
      ? options.last
      : await download(remote, { ...options, last: undefined });
  if (status !== 200) throw refused(remote, answer);
  if (answer.isCut)
    throw new SourceError(
      `${url} is larger than ${MAX_DOWNLOAD >> 20} MiB: remove what the Release does not need`,
    );
  if (digest !== undefined && answer.digest !== digest)
    throw new SourceError(
      `${url} has the digest ${answer.digest} instead of ${digest}: ${remote.ifOtherDigest ?? 'correct the digest, or the file on the server'}`,
    );
  const etag = headerOf(answer, 'etag');
  const name = new URL(url).pathname.split('/').at(-1) ?? '';
  return {
    revision: answer.digest,
    files: [],
    archives: [{ folder: '', label: url, content: file, name: asManifest(name) }],
    ...(etag === undefined ? {} : { etag, etagOf: placeOf(answer) }),
  };
}

/** A query may have a signature, which changes with each request. */
const placeOf = ({ url }: Answer): string => url.origin + url.pathname;

async function get(
  { url, credentials = {}, accept, sharing }: RemoteFile,
  { last, networks, signal, file }: FetchOptions & { file: string },
  maxBytes = MAX_DOWNLOAD,
): Promise<Answer> {
  const agent = new WebAgent({ networks, tls: credentials });
  const authorization = authorizationOf(credentials) ?? basicLoginOf(new URL(url));
  const { etag } = last ?? {};
  const headers = defined({ 'user-agent': 'convoy', accept, 'if-none-match': etag });
  const own = { origin: new URL(url).origin, authorization: defined({ authorization }) };
  const top = sharing?.below;
  // A client certificate is a login, too.
  const outside =
    top === undefined
      ? undefined
      : {
          has: (one: URL): boolean => !leadsBelow(top, one),
          agent: new WebAgent({ networks, tls: defined({ ca: credentials.ca }) }),
        };
  try {
    return await follow(
      agent,
      { method: 'GET', url: new URL(url), headers, signal, maxBytes, into: file },
      { ...own, outside },
    );
  } catch (error) {
    if (!(error instanceof NoResponse || error instanceof InsecureRedirect)) throw error;
    const isLocal = error.cause instanceof RefusedAddressError && error.cause.isLocal;
    const remedy = isLocal
      ? 'use another server, or start the controller with --allow-loopback-sources'
      : (tlsRemedy(error.message) ?? 'check the URL and the network');
    throw new SourceError(`${publicUrl(url)} cannot be fetched: ${error.message}: ${remedy}`, {
      cause: error,
    });
  } finally {
    await Promise.all([agent.destroy(), outside?.agent.destroy()]);
  }
}

import type { Release } from '../../api/release.ts';
import type { IndexEntry } from './chartIndex.ts';
import { defined } from '../../engine/objects/value.ts';
import { headOf } from '../../runtime/files/head.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import {
  credentialsOf,
  HTTP_FIELDS,
  type SourceCredentials,
  type SourceSecret,
  tlsOf,
  tlsSecretOf,
} from './credentials.ts';
import { download, downloadSignature } from './http.ts';
import { ociRemote } from './oci.ts';
import type { Remote, RemoteContent } from './remote.ts';
import { publicUrl } from '../../engine/source/urlSecrets.ts';
import { firstSigner, type Trust } from '../verify/trust.ts';

type ChartSource = NonNullable<Release['spec']['source']['chart']>;

/** What helm asks for. Some servers answer other requests with a description of the file. */
const ARCHIVE_TYPES = 'application/gzip,application/octet-stream';

const IF_NOT_LISTED =
  'if the index is outdated and you trust this file, set spec.source.chart.digest to its digest, with its exact version';
const IF_NOT_GIVEN = 'if you trust this file, correct spec.source.chart.digest';

/** The results of searches, for as long as an index is the latest one. */
const found = new WeakMap<RemoteContent, Map<string, IndexEntry>>();

/** The index of a Helm repository, which all its charts share. A repository in a registry has none. */
export function chartRemote(source: ChartSource, secret: SourceSecret | undefined, trust?: Trust): Remote {
  const { name, version, semver } = source;
  const base = new URL(source.url);
  base.pathname = base.pathname.replace(/\/*$/, '/');
  if (base.protocol === 'oci:') {
    const which = version === undefined ? { semver: semver ?? '*' } : { tag: version.replace('+', '_') };
    return ociRemote({ url: `${base.href}${name}`, ...which, chartDigest: source.digest }, secret, trust);
  }
  const credentials = credentialsOf(secret, HTTP_FIELDS);
  const { href: url } = new URL(`index.yaml${base.search}`, base);
  const label = publicUrl(url);
  const sharing = { below: secret?.sharedFor };
  return {
    id: JSON.stringify(['index', url, credentials]),
    label,
    fetch: async (options) => await download({ url, digest: undefined, credentials, sharing }, options),
    leadsTo: async (index, search) => {
      const known = found.get(index) ?? new Map<string, IndexEntry>();
      const key = JSON.stringify([name, version, semver]);
      const file = String(index.archives[0]?.content);
      const entry = known.get(key) ?? (await search({ file, label, chart: { name, version, semver } }));
      found.set(index, known.set(key, entry));
      return archiveRemote(entry, { ...source, trust, sharedFor: sharing.below }, base, credentials);
    },
  };
}

function archiveRemote(
  { version, digest: listed, url: given }: IndexEntry,
  {
    name,
    digest: chartDigest,
    trust,
    sharedFor,
  }: ChartSource & { trust: Trust | undefined; sharedFor: string | undefined },
  base: URL,
  own: SourceCredentials,
): Remote {
  const digest = chartDigest ?? listed;
  const ifOtherDigest = chartDigest === undefined ? IF_NOT_LISTED : IF_NOT_GIVEN;
  const url = URL.parse(given, base.href);
  const [, repository, tag] = /^(oci:\/\/[^/]+\/[^:@]+):([^:/]+)$/.exec(given) ?? [];
  const forOthers = sharedFor === undefined ? own : defined({ ca: own.ca });
  if (repository !== undefined && tag !== undefined)
    return ociRemote(
      { url: repository, tag: tag.replace('+', '_'), chartDigest },
      tlsSecretOf(forOthers),
      trust,
    );
  if (url === null || !['http:', 'https:'].includes(url.protocol))
    throw new SourceError(
      `${publicUrl(base.href)} has no http, https or oci URL for version ${version}: use another one`,
    );
  const isOwn = url.origin === base.origin;
  if (isOwn && url.search === '') url.search = base.search;
  const credentials = isOwn ? own : tlsOf(forOthers);
  const access = { credentials, ...(sharedFor !== undefined && { sharing: { below: sharedFor } }) };
  return {
    id: JSON.stringify(['chart', url.href, version, digest, credentials, trust && [name, trust]]),
    label: publicUrl(url.href),
    fetch: async (options) => {
      if (options.last !== undefined && digest !== undefined) return options.last;
      const content = await download(
        { url: url.href, digest, ...access, accept: ARCHIVE_TYPES, ifOtherDigest },
        options,
      );
      if (content === options.last) return content;
      // An index can name any path, and some paths return the login itself.
      if (sharedFor !== undefined && !(await isArchive(String(content.archives[0]?.content))))
        throw new SourceError(`${publicUrl(url.href)} is not the archive of a chart: correct the index`);
      const revision = `${version}@${content.revision}`;
      if (trust === undefined) return { ...content, revision };
      if (options.last?.revision === revision) return options.last;
      const beside = new URL(url);
      beside.pathname += '.prov';
      const signature = await downloadSignature({ url: beside.href, digest: undefined, ...access }, options);
      const { verifyProvenance } = await import('../verify/openPgp.ts');
      const verdict =
        'flaw' in signature
          ? signature
          : await verifyProvenance(
              signature,
              { name, version, digest: content.revision },
              trust,
              options.signal,
            );
      return { ...content, revision, signer: await firstSigner(publicUrl(url.href), [verdict]) };
    },
  };
}

async function isArchive(file: string): Promise<boolean> {
  const head = await headOf(file);
  return head.toString('hex', 0, 2) === '1f8b' || head.toString('latin1', 257, 262) === 'ustar';
}

import type { Release } from '../../api/release.ts';
import type { IndexEntry } from './chartIndex.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import {
  credentialsOf,
  HTTP_FIELDS,
  type SourceCredentials,
  type SourceSecret,
  tlsOf,
  tlsSecretOf,
} from './credentials.ts';
import { download } from './http.ts';
import { ociRemote } from './oci.ts';
import type { Remote, RemoteContent } from './remote.ts';
import { publicUrl } from '../../engine/source/urlSecrets.ts';

type ChartSource = NonNullable<Release['spec']['source']['chart']>;

/** What helm asks for. Some servers answer other requests with a description of the file. */
const ARCHIVE_TYPES = 'application/gzip,application/octet-stream';

const ifOtherDigest =
  'if the index is outdated and you trust this file, set spec.source.chart.digest to its digest, with its exact version';

/** The results of searches, for as long as an index is the latest one. */
const found = new WeakMap<RemoteContent, Map<string, IndexEntry>>();

/** The index of a Helm repository, which all its charts share. A repository in a registry has none. */
export function chartRemote(source: ChartSource, secret: SourceSecret | undefined): Remote {
  const { name, version, semver } = source;
  const base = new URL(source.url);
  base.pathname = base.pathname.replace(/\/*$/, '/');
  if (base.protocol === 'oci:') {
    const which = version === undefined ? { semver: semver ?? '*' } : { tag: version.replace('+', '_') };
    return ociRemote({ url: `${base.href}${name}`, ...which, chartDigest: source.digest }, secret);
  }
  const credentials = credentialsOf(secret, HTTP_FIELDS);
  const { href: url } = new URL(`index.yaml${base.search}`, base);
  const label = publicUrl(url);
  return {
    id: JSON.stringify(['index', url, credentials]),
    label,
    fetch: async (options) => await download({ url, digest: undefined, credentials }, options),
    leadsTo: async (index, search) => {
      const known = found.get(index) ?? new Map<string, IndexEntry>();
      const key = JSON.stringify([name, version, semver]);
      const file = String(index.archives[0]?.content);
      const entry = known.get(key) ?? (await search({ file, label, chart: { name, version, semver } }));
      found.set(index, known.set(key, entry));
      return archiveRemote(entry, source.digest, base, credentials);
    },
  };
}

function archiveRemote(
  { version, digest: listed, url: given }: IndexEntry,
  chartDigest: string | undefined,
  base: URL,
  own: SourceCredentials,
): Remote {
  const digest = chartDigest ?? listed;
  const url = URL.parse(given, base.href);
  const [, repository, tag] = /^(oci:\/\/[^/]+\/[^:@]+):([^:/]+)$/.exec(given) ?? [];
  if (repository !== undefined && tag !== undefined)
    return ociRemote({ url: repository, tag: tag.replace('+', '_'), chartDigest }, tlsSecretOf(own));
  if (url === null || !['http:', 'https:'].includes(url.protocol))
    throw new SourceError(
      `${publicUrl(base.href)} has no http, https or oci URL for version ${version}: use another one`,
    );
  const isOwn = url.origin === base.origin;
  if (isOwn && url.search === '') url.search = base.search;
  const credentials = isOwn ? own : tlsOf(own);
  return {
    id: JSON.stringify(['chart', url.href, version, digest, credentials]),
    label: publicUrl(url.href),
    fetch: async (options) => {
      if (options.last !== undefined && digest !== undefined) return options.last;
      const content = await download(
        { url: url.href, digest, credentials, accept: ARCHIVE_TYPES, ifOtherDigest },
        options,
      );
      return content === options.last ? content : { ...content, revision: `${version}@${content.revision}` };
    },
  };
}

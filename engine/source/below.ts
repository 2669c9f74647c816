// Whether an address lies below the URL of a shared login, however a server resolves it (docs/guides/many-teams.md, "Shared logins").
import { parseGitUrl } from './gitUrl.ts';

/** Up to the path: `https://host`, or `git@host:`. */
const SERVER = /^(?:[a-z]+:\/\/[^/]*|[^/:]*:)\/?/i;

/** The segments of the path as they are written, since parsing a URL removes dots and line breaks. */
function segmentsOf(address: string): string[] {
  const path = address.replace(SERVER, '').replace(/\/+$/, '');
  return path === '' ? [] : path.split('/');
}

/** Whether some server could take a segment for a step upwards, for several segments, or for the end of the path. */
function isAmbiguous(segment: string): boolean {
  let decoded: string;
  try {
    decoded = decodeURIComponent(segment).normalize('NFKC');
  } catch {
    return true;
  }
  return /%2e/i.test(segment) || /^[.\s]+$|[/\\;%?#\p{Cc}]/u.test(decoded);
}

/** Whether all servers read the address in the same way, and it has no query. */
export function isPlainAddress(address: string): boolean {
  return (
    parseGitUrl(address) !== null && !/[\\?#\p{Cc}]/u.test(address) && !segmentsOf(address).some(isAmbiguous)
  );
}

/**
 * @param url a plain address
 * @returns the address, with its beginning written as in `url`; undefined if it is not below that. An ssh server looks for
 * `git@host:apps` and `ssh://git@host/apps` in different folders.
 */
export function below(url: string, address: string): string | undefined {
  const [top, asked] = [parseGitUrl(url), parseGitUrl(address)];
  if (top === null || asked === null || !isPlainAddress(address)) return undefined;
  if (top.protocol === 'ssh:' && top.username !== asked.username) return undefined;
  if (remoteFor([{ url: withoutSshPort(top).href }], withoutSshPort(asked)) === undefined) return undefined;
  const rest = segmentsOf(address).slice(segmentsOf(url).length);
  return rest.length === 0 ? url : url.replace(/([^/:])$/, '$1/') + rest.join('/');
}

/** As `below`, but a repository is the same with and without `.git` at its end. */
export function belowGit(url: string, address: string): string | undefined {
  const other = url.endsWith('.git') ? url.slice(0, -4) : `${url}.git`;
  const isRepository = segmentsOf(url).length > 0 && !url.endsWith('/') && isPlainAddress(other);
  return below(url, address) ?? (isRepository && below(other, address) === other ? other : undefined);
}

/** For an address that a server names, which may have a query. */
export function leadsBelow(url: string, { origin, pathname }: URL): boolean {
  return below(url, origin + pathname) !== undefined;
}

function withoutSshPort(url: URL): URL {
  if (url.protocol === 'ssh:' && url.port === '22') url.port = '';
  return url;
}

/** The most specific entry that permits an address: by whole hosts and whole segments of the path. */
export function remoteFor<Entry extends { url: string }>(
  remotes: readonly Entry[],
  address: URL,
): Entry | undefined {
  const folderOf = ({ protocol, host, pathname }: URL): string =>
    `${protocol}//${host.toLowerCase()}${pathname.replace(/\/*$/, '/')}`;
  const above = remotes.flatMap((entry) => {
    const url = URL.parse(entry.url);
    return url !== null && folderOf(address).startsWith(folderOf(url)) ? [{ entry, at: folderOf(url) }] : [];
  });
  const [nearest] = above.sort((a, b) => b.at.length - a.at.length);
  // A server may decode these, and so leave the folder.
  return /%2f|%5c|;/i.test(folderOf(address).slice(nearest?.at.length)) ? undefined : nearest?.entry;
}

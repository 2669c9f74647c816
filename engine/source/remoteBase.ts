import { parseGitUrl } from './gitUrl.ts';
import { publicUrl } from './urlSecrets.ts';

/** What a kustomization names outside of its source: a git repository, a file on a server, or a chart. */
export interface RemoteBase {
  kind: 'git' | 'http' | 'chart';
  /** For a chart: its repository, a slash and its name. */
  url: string;
  /** A branch, tag, commit or version; undefined for the default branch or the latest version. */
  ref?: string;
}

const SCHEME = /^[a-z][a-z0-9+.-]*:\/\//i;
const SCP = /^[\w.-]+@[a-z\d][a-z\d.-]*:/i;
const GIT_PARAMETERS = ['ref', 'version', 'timeout', 'submodules'];
const FILE = /\.(?:ya?ml|json|env|txt|properties)$|\/releases\/(?:latest\/)?download\/|^https?:\/\/raw\./i;

/**
 * Reads a reference as kustomize does: `https://host/team/shop.git/base?ref=v1`, `github.com/team/shop//base`, or the URL of a file.
 * @param mayBeFolder false in a field that can only name a file
 * @returns undefined for a path; `folder` is the one in the repository
 */
export function remoteBaseOf(
  reference: string,
  mayBeFolder = true,
): { base: RemoteBase; folder: string } | undefined {
  const plain = reference.replace(/^git::/i, '').replace(/^github\.com[/:]/i, 'https://github.com/');
  if (!SCHEME.test(plain) && !SCP.test(plain)) return undefined;
  const [address = '', query = ''] = plain.split(/\?(.*)/s);
  const parameters = new URLSearchParams(query);
  const ref = parameters.get('ref') ?? parameters.get('version') ?? '';
  const [, server = '', path = ''] = /^([a-z+]+:\/\/[^/]*\/|[^:]*:)(.*)$/is.exec(address) ?? [];
  const marked =
    /^(.*?_git\/[^/]+)(.*)$/s.exec(path) ??
    /^(.+?)\/\/(.*)$/s.exec(path) ??
    /^(.*?\.git)(\/.*|)$/s.exec(path);
  const split = marked ?? /^([^/]+\/[^/]+)(.*)$/s.exec(path);
  const isGit = marked !== null || plain !== reference || GIT_PARAMETERS.some((name) => parameters.has(name));
  const isFile = FILE.test(address) || (!isGit && (!mayBeFolder || query !== ''));
  if (split === null || (/^https:/i.test(address) && isFile) || /^http:/i.test(address))
    return { base: { kind: 'http', url: plain }, folder: '' };
  const [, repository = '', folder = ''] = split;
  return {
    base: { kind: 'git', url: server + repository, ...(ref !== '' && { ref }) },
    folder: folder.replace(/^\/+/, ''),
  };
}

/** Without what may be a token. */
export function baseText({ url, ref }: RemoteBase): string {
  return ref === undefined ? publicUrl(url) : `${publicUrl(url)}?ref=${ref}`;
}

export function isSameBase(a: RemoteBase, b: RemoteBase): boolean {
  return a.kind === b.kind && a.url === b.url && a.ref === b.ref;
}

/** The addresses that an entry of `content.remotes` can be above; none if it cannot be fetched. */
export function addressesOf(base: RemoteBase): URL[] {
  const { kind, url } = base;
  const isChart = kind === 'chart';
  // Over HTTP, the index of the whole repository is read.
  const address = isChart ? URL.parse(url.startsWith('oci:') ? url : chartAt(base).url) : parseGitUrl(url);
  if (
    address === null ||
    !['http:', 'https:', isChart ? 'oci:' : 'ssh:'].includes(address.protocol) ||
    address.password !== ''
  )
    return [];
  if (isChart && !/^[A-Za-z\d][\w.-]{0,252}$/.test(chartAt(base).name)) return [];
  const bare = Object.assign(new URL(address), { username: '', search: '', hash: '' });
  return [Object.assign(new URL(bare), { pathname: bare.pathname.replace(/\.git$/, '') }), bare];
}

export function chartAt({ url }: RemoteBase): { url: string; name: string } {
  const slash = url.lastIndexOf('/');
  return { url: url.slice(0, slash), name: url.slice(slash + 1) };
}

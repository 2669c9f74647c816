// A login that an administrator gives to many namespaces (docs/guides/many-teams.md, "Shared logins").
import { listsNamespace, NAMESPACE_ENTRY } from '../../api/namespaceList.ts';
import type { KubeObject } from '../../api/object.ts';
import { below, belowGit, isPlainAddress } from './below.ts';
import { SourceError } from './fetched.ts';
import { hasCredentials, parseGitUrl } from './gitUrl.ts';

const SCHEMES = { git: ['https:', 'ssh:'], chart: ['https:'], oci: ['oci:'] } as const;
export type LoginType = keyof typeof SCHEMES;

const EXAMPLES: Readonly<Record<LoginType, string>> = {
  git: 'https://git.example/apps/ or ssh://git@git.example/apps/',
  chart: 'https://charts.example/apps/; for a chart in a registry, the type is oci',
  oci: 'oci://registry.example/apps/',
};

export interface SharedLogin {
  /** Of the Secret. */
  name: string;
  type: LoginType;
  url: string;
  namespaces: readonly string[];
  /** The other keys of the Secret. */
  values: ReadonlyMap<string, string>;
}

/** @returns the problem if the Secret is invalid. It quotes no value, since a password may be under the wrong key */
export function readSharedLogin(secret: KubeObject): SharedLogin | { problem: string } {
  const data = Object.entries((secret['data'] ?? {}) as Record<string, string>);
  const values = new Map(data.map(([key, value]) => [key, Buffer.from(value, 'base64').toString()]));
  const [type = '', url = '', listed = ''] = ['type', 'url', 'namespaces'].map((key) => {
    const value = values.get(key)?.trim();
    values.delete(key);
    return value;
  });
  // As `--from-file` leaves it.
  for (const [key, value] of values)
    if (key === 'username' || key === 'password') values.set(key, value.replace(/\r?\n$/, ''));
  if (!isLoginType(type)) return { problem: 'its key type must be git, chart or oci' };
  const namespaces = listed.split(/[\s,]+/).filter((entry) => entry !== '');
  const problem =
    problemOfUrl(type, url) ??
    problemOfNamespaces(namespaces) ??
    (values.size === 0 ? 'it has no credentials: add them, such as username and password' : undefined);
  return problem === undefined ? { name: secret.metadata.name, type, url, namespaces, values } : { problem };
}

export function isLoginType(type: string): type is LoginType {
  return Object.hasOwn(SCHEMES, type);
}

export function problemOfUrl(type: LoginType, url: string): string | undefined {
  const { protocol = '', host = '', username = '' } = parseGitUrl(url) ?? {};
  if (protocol === 'http:')
    return 'its url has plain HTTP, which would show the login to the network: use https';
  const schemes: readonly string[] = SCHEMES[type];
  if (!schemes.includes(protocol) || host === '' || (protocol === 'ssh:' && username === ''))
    return `its key url must be an address such as ${EXAMPLES[type]}`;
  if (hasCredentials(url)) return 'its url contains credentials: move them to the keys username and password';
  if (url.includes('*'))
    return 'its url has a *: remove it, since the login is for all addresses below the url';
  return isPlainAddress(url)
    ? undefined
    : 'its url has a query, a semicolon, a backslash, or a segment of dots: remove that';
}

function problemOfNamespaces(entries: readonly string[]): string | undefined {
  const pattern = new RegExp(NAMESPACE_ENTRY);
  return entries.length > 0 && entries.every((entry) => entry.length <= 63 && pattern.test(entry))
    ? undefined
    : 'its key namespaces must list names, or prefixes that end in *, such as: shop, team-*';
}

/** A source without a login of its own. */
export interface Asker {
  type: LoginType;
  address: string;
  namespace: string;
}

/** The one with the longest URL among those for a source. @throws SourceError if there are two */
export function sharedLoginFor(
  logins: readonly SharedLogin[],
  { type, address, namespace }: Asker,
): SharedLogin | undefined {
  const within = type === 'git' ? belowGit : below;
  const matching = logins.filter(
    (one) =>
      one.type === type &&
      listsNamespace(one.namespaces, namespace) &&
      within(one.url, address) !== undefined,
  );
  const deepest = matching.filter((one) => matching.every(({ url }) => within(url, one.url) !== undefined));
  // One login may be for `shop`, and another for `shop.git`.
  const exact = deepest.filter(({ url }) => below(url, address) !== undefined);
  const nearest = exact.length > 0 ? exact : deepest;
  const [first, second] = nearest.sort((a, b) => a.name.localeCompare(b.name));
  if (first === undefined || second === undefined) return first;
  throw new SourceError(
    `the shared logins ${first.name} and ${second.name} are both for ${first.url} and namespace ${namespace}: ask an administrator to remove the namespace from one of them`,
  );
}

/** Whether two logins are for the same sources of some namespace. */
export function areRivals(one: SharedLogin, other: SharedLogin): boolean {
  const covers = (a: SharedLogin, b: SharedLogin): boolean =>
    b.namespaces.some((entry) => listsNamespace(a.namespaces, entry));
  return (
    one.type === other.type &&
    below(one.url, other.url) !== undefined &&
    below(other.url, one.url) !== undefined &&
    (covers(one, other) || covers(other, one))
  );
}

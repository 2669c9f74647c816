import { hasPath, repositoryPath } from './pushes.ts';

/** `git@github.com:team/shop.git`, which git reads as an address for ssh. */
const SCP = /^([\w.-]+@[a-z\d][a-z\d.-]*):(?!\/\/)\/?(.+)$/i;

/** The server, user and path of a repository; null if the address is invalid. */
export function parseGitUrl(address: string): URL | null {
  return URL.parse(address.replace(SCP, 'ssh://$1/$2'));
}

/** A user name alone may be a token, unless it is for ssh or also in the path, as in the clone URLs of Azure DevOps. */
export function hasCredentials(address: string): boolean {
  const { protocol, username = '', password = '', pathname = '' } = parseGitUrl(address) ?? {};
  return (
    password !== '' || (username !== '' && protocol !== 'ssh:' && !pathname.split('/').includes(username))
  );
}

/** The start of the id of a commit, as `git log --oneline` prints it. A branch or tag can have such a name too. */
export const SHORT_COMMIT = /^[\da-f]{7,39}$/;

/** The cluster may know the host by another name. On one host, HTTPS may have a prefix that ssh has not, such as `/scm`. */
export function isSameRepository(address: string, remote: string): boolean {
  const [one, other] = [parseGitUrl(address), parseGitUrl(remote)];
  const path = repositoryPath(other?.pathname ?? '');
  if (path === undefined || !hasPath(address, path)) return false;
  return (
    [path, `scm/${path}`].includes(repositoryPath(one?.pathname ?? '') ?? '') ||
    (one?.hostname === other?.hostname && path.includes('/'))
  );
}

/** Argo CD takes `git@HOST/PATH` for `git@HOST:PATH`, but git takes it for a folder. */
export function withColon(address: string): string {
  return address.replace(/^([\w.-]+@[a-z\d][a-z\d.-]*)\//i, '$1:');
}

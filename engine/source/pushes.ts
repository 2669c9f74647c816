import { isMap } from '../objects/value.ts';
import { jsonObjectIn } from '../../api/json.ts';

// Which sources a push concerns (docs/guides/git-hosts.md, "Pushes").

/** The name of the Secret that senders know, and of the Service that they reach. */
export const PUSH_NAME = 'convoy-push';
export const PUSH_SECRET_KEY = 'secret';
export const PUSH_PORT = 8081;
/** A shorter secret counts as none. */
export const MIN_PUSH_SECRET = 16;

/** `/Acme/Shop.git/` → `acme/shop`. @returns undefined if it cannot be the path of a repository */
export function repositoryPath(text: string): string | undefined {
  const path = plain(text);
  return /^[\w.~%@+ -]+(?:\/[\w.~%@+ -]+)*$/.test(path) && path.length <= 256 ? path : undefined;
}

function plain(path: string): string {
  const segments = path.toLowerCase().replaceAll('%20', ' ').split('/');
  return segments
    .filter((segment) => segment !== '')
    .join('/')
    .replace(/(?:\.git)?\/\.git$|\.git$|\/index\.yaml$/, '');
}

/** A server may have a prefix of its own, such as `/scm`. @param url of Git, also in the form of scp, of a registry or of a file */
export function hasPath(url: string, path: string): boolean {
  const own = url.includes('://') ? (URL.parse(url)?.pathname ?? '') : url.slice(url.indexOf(':') + 1);
  return `/${plain(own)}`.endsWith(`/${path}`);
}

/** The JSON in a body, which may be a form. */
export function payloadIn(body: string): string {
  return body.startsWith('payload=') ? (new URLSearchParams(body).get('payload') ?? '') : body;
}

/** The repository in a payload of GitHub, Gitea or GitLab. */
export function pathInPayload(payload: string): string | undefined {
  const { project, repository } = jsonObjectIn(payload) ?? {};
  const name = [
    isMap(project) && project['path_with_namespace'],
    isMap(repository) && repository['full_name'],
  ].find((one) => typeof one === 'string');
  return name === undefined ? undefined : repositoryPath(name);
}

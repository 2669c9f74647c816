import { parseGitUrl } from '../../engine/source/gitUrl.ts';

/** The page of a commit, as GitHub, GitLab, Gitea, Azure Repos and Bitbucket have it. It has no login, and no port of ssh. */
export function commitLink(repository: string | undefined, revision: string): string | undefined {
  const [, commit] = /^[^,]*?\bsha(?:1|256):([\da-f]{40,64})/.exec(revision) ?? [];
  const url = repository === undefined ? null : parseGitUrl(repository);
  if (commit === undefined || url === null) return undefined;
  const path = url.pathname.replace(/\/?\.git\/?$|\/$/, '');
  const [, organization, project, name] = /^\/v3\/([^/]+)\/([^/]+)\/([^/]+)$/.exec(path) ?? [];
  if (url.hostname === 'ssh.dev.azure.com' && name !== undefined)
    return `https://dev.azure.com/${organization}/${project}/_git/${name}/commit/${commit}`;
  const host = url.protocol === 'https:' ? url.host : url.hostname;
  return `https://${host}${path}/${url.hostname === 'bitbucket.org' ? 'commits' : 'commit'}/${commit}`;
}

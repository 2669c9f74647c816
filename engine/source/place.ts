import type { Source } from '../../api/release.ts';
import { canonicalJson } from '../objects/canonical.ts';
import { omit } from '../objects/value.ts';
import { parseGitUrl } from './gitUrl.ts';
import { digestIn, nameIn } from './revisions.ts';

/** Whether a source is the same from each namespace. */
export function hasAddress(source: Source): boolean {
  return Object.values(source).some((spec) => typeof spec === 'object' && 'url' in spec);
}

/**
 * What a source with an address follows, whatever its login and protocol.
 * @param revision the one that it has read, which names the default branch
 */
export function followedBy({ git, chart, oci, http }: Source, revision: string): string {
  if (git !== undefined) {
    const { url, tag, semver, commit, branch = 'HEAD' } = git;
    const name = branch === 'HEAD' ? /^(.*?)@sha\d+:/.exec(revision)?.[1] : branch;
    const ref = (tag ?? semver ?? commit) === undefined ? { name } : { tag, semver, commit };
    return JSON.stringify([repositoryOf(url), ref]);
  }
  // A web server may send each login something else.
  if (http !== undefined) return canonicalJson(http);
  const { url = '', ...rest } = { ...chart, ...oci };
  return canonicalJson([url.replace(/\/+$/, ''), omit(rest, 'secretRef', 'identity', 'insecure', 'verify')]);
}

function repositoryOf(url: string): string {
  const { protocol, host = '', hostname = '', pathname = url } = parseGitUrl(url) ?? {};
  return (protocol === 'ssh:' ? hostname : host).toLowerCase() + pathname.replace(/(?:\.git)?\/*$/, '');
}

/** The repository, artifact or object in which one change can reach several Releases of a namespace. */
export function originOf({ git, oci, http, flux, configMap, secret }: Source): string | undefined {
  if (git !== undefined) return repositoryOf(git.url);
  return (oci ?? http)?.url ?? (flux ?? configMap)?.name ?? secret?.names[0];
}

/** Whether the revisions of a source are given to it outside of the cluster, as commits and tags are. */
export function hasOwnRevisions(source: Source): boolean {
  return hasAddress(source) || source.flux !== undefined;
}

/** Whether a source follows a branch, a tag or a range, and can also name one revision of that. */
export function isMoving({ git, oci, chart }: Source): boolean {
  return (
    (git !== undefined && git.commit === undefined) ||
    (oci !== undefined && oci.digest === undefined) ||
    chart?.semver !== undefined
  );
}

/** A moving source, fixed at one commit, digest or version. @param revision such as `main@sha1:…` or `1.4.2@sha256:…` */
export function atRevision({ git, oci, chart }: Source, revision: string): Source {
  const digest = digestIn(revision);
  if (git !== undefined)
    return {
      git: { ...omit(git, 'branch', 'tag', 'semver'), commit: digest.slice(digest.indexOf(':') + 1) },
    };
  if (oci !== undefined) return { oci: { ...omit(oci, 'tag', 'semver'), digest } };
  // Tags have `_` for the `+` of a version.
  const version = nameIn(revision).replace('_', '+');
  return chart === undefined ? {} : { chart: { ...omit(chart, 'semver'), version } };
}

/** The version of a chart, as opposed to a range. */
export const EXACT_VERSION = /^v?\d+\.\d+\.\d+(?:[-+][\w.+-]+)?$/;

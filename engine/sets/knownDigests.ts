// Keeps the digest of a content that a set knows already. The same spec at the same commit is the same content, however the files that it
// reads were counted. So a release of Convoy that counts them better starts no rollout.
//
// Example: a kustomization has a built-in plugin, and its stored digest is that of the whole commit. The expansion now gives the digest of
// only the files that are read. The Release keeps the stored one until its next commit.
import { SET_DIGEST } from '../../api/annotations.ts';
import type { Release } from '../../api/release.ts';
import { omit, sameJson } from '../objects/value.ts';
import { isSameContent } from './content.ts';
import type { Latest, SetInput } from './input.ts';

export function withKnownDigests({ latest, revisions }: SetInput): Latest {
  const stored = [...revisions.values()];
  const kept = latest.releases.entries().flatMap(([name, wanted]): [string, Release][] => {
    const known = stored.flatMap(({ releases }) => releases.get(name) ?? []);
    if (!readsCommit(wanted) || known.some((release) => isSameContent(release, wanted))) return [];
    const same = known.find((release) => sameJson(withoutDigest(release), withoutDigest(wanted)));
    return same === undefined ? [] : [[name, same]];
  });
  const replaced = [...kept];
  return replaced.length === 0 ? latest : { ...latest, releases: new Map([...latest.releases, ...replaced]) };
}

function readsCommit({ spec }: Release): boolean {
  return spec.source.git?.commit !== undefined;
}

function withoutDigest({ metadata: { labels, annotations = {} }, spec }: Release): unknown {
  return [spec, labels, omit(annotations, SET_DIGEST)];
}

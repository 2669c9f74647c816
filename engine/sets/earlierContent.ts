import { SET_DIGEST } from '../../api/annotations.ts';
import type { Release } from '../../api/release.ts';
import { isMap, omit, sameJson } from '../objects/value.ts';
import { digestOf, type Revision, withDigest } from '../revisions/revision.ts';
import { isSameContent } from './content.ts';

const UNKNOWN = Symbol('the other Releases do not tell');

/**
 * The content that a Release would have had before it was added: it takes each change back that the other Releases of its application
 * have in common, such as their commit.
 * @param siblings the names of those Releases
 * @returns undefined if they differ in what has changed, or if there are none
 */
export function earlierContent(
  release: Release,
  siblings: readonly string[],
  { now, then }: Record<'now' | 'then', Revision['releases']>,
): Release | undefined {
  const pairs = siblings.flatMap((name) => {
    const [later, earlier] = [now.get(name), then.get(name)];
    return later === undefined || earlier === undefined ? [] : { later, earlier };
  });
  const [first] = pairs;
  if (first === undefined) return undefined;
  if (pairs.every(({ later, earlier }) => isSameContent(later, earlier))) return release;
  // Releases with the same files can have different commits, so the sources follow one sibling.
  const spec = takenBack(
    withCommitsOf(release, first.later),
    pairs.map(({ later, earlier }) => ({
      later: withCommitsOf(later, first.later),
      earlier: withCommitsOf(earlier, first.earlier),
    })),
  );
  if (spec === UNKNOWN) return undefined;
  const metadata = { ...release.metadata, annotations: omit(release.metadata.annotations ?? {}, SET_DIGEST) };
  const made = { ...release, metadata, spec: spec as Release['spec'] };
  return withDigest(made, made.spec, [digestOf(first.earlier) ?? '']);
}

function withCommitsOf({ spec }: Release, other: Release): Release['spec'] {
  const [own, given] = [spec.source.git, other.spec.source.git];
  if (own?.commit === undefined || given?.commit === undefined || own.url !== given.url) return spec;
  return { ...spec, source: { git: { ...own, commit: given.commit } } };
}

function takenBack(own: unknown, pairs: readonly { later: unknown; earlier: unknown }[]): unknown {
  if (pairs.every(({ later, earlier }) => sameJson(later, earlier))) return own;
  const [first, ...others] = pairs.filter(({ later }) => sameJson(later, own));
  if (first !== undefined && others.every(({ earlier }) => sameJson(earlier, first.earlier)))
    return first.earlier;
  if (!isMap(own)) return UNKNOWN;
  const fieldOf = (value: unknown, key: string): unknown =>
    isMap(value) && Object.hasOwn(value, key) ? value[key] : undefined;
  const keys = new Set(
    [own, ...pairs.map(({ earlier }) => earlier)].filter(isMap).flatMap((map) => Object.keys(map)),
  );
  const fields = [...keys].map((key) => {
    const below = pairs.map(({ later, earlier }) => ({
      later: fieldOf(later, key),
      earlier: fieldOf(earlier, key),
    }));
    return [key, takenBack(fieldOf(own, key), below)] as const;
  });
  return fields.some(([, value]) => value === UNKNOWN)
    ? UNKNOWN
    : Object.fromEntries(fields.filter(([, value]) => value !== undefined));
}

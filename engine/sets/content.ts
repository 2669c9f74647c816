// The content of a Release is what the template of its set makes for it, with the files that it reads. A digest identifies it.
import type { Release } from '../../api/release.ts';
import { digestOf, type Revision } from '../revisions/revision.ts';

/** Releases by name, each with the digest of a content. */
export type Digests = [name: string, digest: string][];

export function nameOf({ metadata }: Release): string {
  return metadata.name;
}

export function digestsOf(releases: readonly Release[]): Digests {
  return releases.map((release) => [nameOf(release), digestOf(release) ?? '']);
}

/** Whether two Releases have the same content. One that no set has written has none. */
export function isSameContent(a: Release | undefined, b: Release | undefined): boolean {
  return digestOf(a) !== undefined && digestOf(a) === digestOf(b);
}

export function hasSameContents(a: Revision['releases'], b: Revision['releases']): boolean {
  return (
    a === b || (a.size === b.size && a.entries().every(([name, one]) => isSameContent(one, b.get(name))))
  );
}

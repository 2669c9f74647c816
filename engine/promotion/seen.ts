// A revision of the sources of a Release, its place in their order, and how to fetch it after the sources have moved on.
//
// A shallow fetch knows no ancestors, and artifacts have none. So revisions are ordered by `seenAt`, a time at which the source was at them.
import { hash } from 'node:crypto';
import type { Release, ReleaseSpec, ReleaseStatus, RevisionEntry, Source } from '../../api/release.ts';
import { isAppliedVersion } from '../../api/version.ts';
import { canonicalJson } from '../objects/canonical.ts';
import { policyOf } from '../objects/policy.ts';
import { atRevision, followedBy, hasAddress, isMoving } from '../source/place.ts';
import { partsOf } from '../source/revisions.ts';

export type SeenRevision = Pick<RevisionEntry, 'revision' | 'sources' | 'seenAt'>;

export function seenOf({ revision, sources, seenAt }: SeenRevision): SeenRevision {
  return { revision, sources, seenAt };
}

/** What the sources of a Release are at. */
export function headRevisionOf({ metadata, spec }: Release, revision: string, seenAt: Date): SeenRevision {
  const parts = partsOf(revision);
  const sources = sourcesIn(spec).map((source, index) => {
    // In another namespace, an object with the same name is another source.
    const place = hasAddress(source)
      ? followedBy(source, parts[index] ?? '')
      : canonicalJson([metadata.namespace, source]);
    return hash('sha256', place).slice(0, 12);
  });
  return { revision, sources, seenAt: seenAt.toISOString() };
}

/** `spec.source`, and `helm.valuesSource` if there is one. */
export function sourcesIn({ source, content }: ReleaseSpec): Source[] {
  const values = content?.helm?.valuesSource;
  return values === undefined ? [source] : [source, values];
}

export function hasSameSources(one: SeenRevision, other: SeenRevision): boolean {
  return one.sources.join() === other.sources.join();
}

export function isSame(one: SeenRevision, other: SeenRevision): boolean {
  return one.revision === other.revision && hasSameSources(one, other);
}

/** Whether a revision is the wanted one, or a later one. */
export function isAtLeast({ revision, seenAt }: SeenRevision, wanted: SeenRevision): boolean {
  return revision === wanted.revision || seenAt >= wanted.seenAt;
}

/** The revision that the Release renders. It may not have begun yet. */
export function takenRevision(status: ReleaseStatus | undefined): RevisionEntry | undefined {
  return status?.revisions?.[0];
}

/** Whether the render of a revision has begun to be applied. */
export function hasReachedCluster({ renderRef }: RevisionEntry): boolean {
  return renderRef !== undefined;
}

/** The newest revision that has begun, whatever has become of it. */
export function lastBegunRevision(status: ReleaseStatus | undefined): RevisionEntry | undefined {
  return status?.revisions?.find(hasReachedCluster);
}

/** The newest revision whose render is the applied one. */
export function runningRevision(status: ReleaseStatus | undefined): RevisionEntry | undefined {
  return status?.revisions?.find(
    (entry) => hasReachedCluster(entry) && isAppliedVersion(status, entry.renderRef),
  );
}

/** A URL, a Flux source and a ConfigMap have only their latest content. */
export function canFetch(spec: ReleaseSpec, wanted: SeenRevision, head: SeenRevision): boolean {
  const [parts, heads] = [partsOf(wanted.revision), partsOf(head.revision)];
  return sourcesIn(spec).every((source, index) => parts[index] === heads[index] || isMoving(source));
}

/** The Release with its sources fixed at a revision. A source whose head is that revision stays as it is, and so shares its fetch. */
export function releaseAt(release: Release, revision: string, head = ''): Release {
  const { spec } = release;
  const [parts, heads] = [partsOf(revision), partsOf(head)];
  const [source = spec.source, valuesSource] = sourcesIn(spec).map((one, index) =>
    parts[index] === heads[index] || !isMoving(one) ? one : atRevision(one, parts[index] ?? ''),
  );
  const content = valuesSource && { ...spec.content, helm: { ...spec.content?.helm, valuesSource } };
  return { ...release, spec: { ...spec, source, ...(content && { content }) } };
}

/** The Release with the sources that a sync would render. In a later stage, those are not at their head. */
export function releaseAsTaken(release: Release): Release {
  const taken = takenRevision(release.status);
  const followsHead =
    policyOf(release).promoteFrom.length === 0 && release.status?.nextRevision === undefined;
  // After an unpin, only the head starts.
  if (taken === undefined || followsHead || release.spec.pin !== undefined) return release;
  const isOfThisSpec = hasSameSources(taken, headRevisionOf(release, taken.revision, new Date(taken.seenAt)));
  return isOfThisSpec ? releaseAt(release, taken.revision) : release;
}

export function lacksVerdict({ state }: Pick<RevisionEntry, 'state'>): boolean {
  return state === 'Pending' || state === 'Checking';
}

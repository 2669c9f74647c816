import type { Release } from '../../api/release.ts';
import { nameOf, type Reference, resolveReference, StoredRenders } from '../history/stored.ts';
import type { LocalSource } from '../render/renderRelease.ts';
import { getRelease } from '../session/get.ts';
import type { Session } from '../session/session.ts';
import type { StoredRender } from '../../api/storedRender.ts';
import { releaseAsTaken, takenRevision } from '../../engine/promotion/seen.ts';
import { revisionWord } from '../../engine/source/revisions.ts';

/** What is compared with the cluster. */
export interface DiffInput {
  release: Release;
  /** Manifests that replace its source; undefined: its source is used. */
  local: LocalSource | undefined;
  /** A stored render that replaces the render of its source; undefined: none does. */
  stored?: (StoredRender & { renderRef: string }) | undefined;
  notes: string[];
  /** No other Release is about to install a kind that it lacks. */
  isAlone?: boolean;
  /** The caller asks about the values that an adoption would lose, and then allows it. */
  asksAboutLosses?: boolean;
}

/** The Release with its own source, or with a stored render. */
export async function releaseInput(
  session: Session,
  name: string,
  reference?: Reference,
): Promise<DiffInput> {
  const release = await getRelease(session, name);
  if (reference !== undefined) return await storedInput(session, release, reference);
  return { release, local: undefined, notes: [...revisionNotes(release), ...stateNotes(release)] };
}

export async function storedInput(
  session: Session,
  release: Release,
  reference: Reference,
): Promise<DiffInput> {
  const store = await StoredRenders.of(session, release);
  const named = resolveReference(reference, release, store.held);
  const stored = { renderRef: named.renderRef, ...(await store.read(named)) };
  const note = `this is what a sync would change if the Release was pinned to ${nameOf(named)}`;
  return { release, local: undefined, stored, notes: [note, ...stateNotes(release, true)] };
}

/** What blocks a sync, whatever the render is. @param isPin the render is one to pin the Release to */
export function stateNotes({ metadata, spec }: Release, isPin = false): string[] {
  if (metadata.deletionTimestamp !== undefined)
    return ['the Release is being deleted: nothing is applied any more'];
  return [
    ...(spec.suspend === true
      ? ['the Release is suspended: nothing is applied until it is resumed (kubectl convoy release resume)']
      : []),
    ...(spec.pin === undefined || isPin
      ? []
      : ['the Release is pinned: this is what a sync would change without the pin']),
  ];
}

/** A stage of a promotion is compared with the revision that it has taken, which may not be the head of its source. */
function revisionNotes(release: Release): string[] {
  const taken = takenRevision(release.status);
  if (taken === undefined || releaseAsTaken(release) === release) return [];
  const next = release.status?.nextRevision;
  const waiting = next === undefined ? [] : [`revision ${revisionWord(next.revision)} waits: ${next.why}`];
  return [`this is revision ${revisionWord(taken.revision)}, which the Release has taken`, ...waiting];
}

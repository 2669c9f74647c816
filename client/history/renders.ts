import type { KubeObject } from '../../api/object.ts';
import { getRelease } from '../session/get.ts';
import type { Session } from '../session/session.ts';
import {
  diffOfRenders,
  type Named,
  objectsOf,
  type Reference,
  type RenderedDiff,
  resolveReference,
  StoredRenders,
  tellingOf,
  toldObject,
} from './stored.ts';

/** The comparison of two stored renders. */
export interface HistoryDiff {
  before: Named;
  after: Named;
  objects: readonly RenderedDiff[];
  notes: readonly string[];
}

/** The objects of a stored render. */
export interface ShownRender {
  named: Named;
  objects: readonly KubeObject[];
  notes: readonly string[];
}

/** Values of Secrets are hidden. */
export async function compareRenders(
  session: Session,
  name: string,
  [from, to]: readonly [Reference, Reference],
): Promise<HistoryDiff> {
  const release = await getRelease(session, name);
  const store = await StoredRenders.of(session, release);
  const before = resolveReference(from, release, store.held);
  const after = resolveReference(to, release, store.held);
  const [was, is] = [await store.read(before), await store.read(after)];
  const { secrecyFor, notes } = await tellingOf(session, release);
  return { before, after, objects: diffOfRenders(objectsOf(was), objectsOf(is), secrecyFor(was, is)), notes };
}

/** Values of Secrets are hidden. */
export async function readRender(session: Session, name: string, reference: Reference): Promise<ShownRender> {
  const release = await getRelease(session, name);
  const store = await StoredRenders.of(session, release);
  const named = resolveReference(reference, release, store.held);
  const stored = await store.read(named);
  const { secrecyFor, notes } = await tellingOf(session, release);
  const secrecy = secrecyFor(stored);
  return { named, objects: objectsOf(stored).map((object) => toldObject(object, secrecy)), notes };
}

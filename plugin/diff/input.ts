import { ALLOW_EMPTY } from '../../api/annotations.ts';
import { RESOURCES } from '../../api/group.ts';
import type { Release } from '../../api/release.ts';
import { findLive } from '../../kube/find.ts';
import type { Flags } from '../cli/flags.ts';
import type { Io } from '../cli/io.ts';
import { usageProblem } from '../cli/problem.ts';
import {
  nameOf,
  parseReference,
  type Reference,
  resolveReference,
  StoredRenders,
} from '../history/stored.ts';
import { releaseIn } from '../offline/input.ts';
import { readLocal } from '../offline/manifests.ts';
import type { LocalSource } from '../render/renderRelease.ts';
import { getRelease } from '../session/get.ts';
import type { Session } from '../session/session.ts';
import type { StoredRender } from '../../api/storedRender.ts';

/** What is compared with the cluster. */
export interface DiffInput {
  release: Release;
  /** Manifests that replace its source; undefined: its source is used. */
  local: LocalSource | undefined;
  /** A stored render that replaces the render of its source; undefined: none does. */
  stored?: (StoredRender & { renderRef: string }) | undefined;
  notes: string[];
}

/**
 * Reads the Release. Files from `-f` replace its source, or its spec if they contain the Release itself; `--to` selects a stored
 * render.
 * @throws CliProblem if the Release does not exist, or if the files contain another one
 */
export async function diffInput(
  session: Session,
  name: string,
  { filenames, to }: Pick<Flags, 'filenames' | 'to'>,
  { stdin }: Pick<Io, 'stdin'>,
): Promise<DiffInput> {
  if (to !== undefined) return await storedInput(session, name, parseReference(to, '--to'));
  if (filenames.length === 0) {
    const release = await getRelease(session, name);
    return { release, local: undefined, notes: stateNotes(release) };
  }
  const live = await findLive<Release>(session.client, RESOURCES.Release, {
    namespace: session.namespace,
    name,
  });
  const local = await readLocal(filenames, stdin, { releaseOf: () => live, namespace: session.namespace });
  const proposed =
    local.contents.length === 0
      ? await releaseIn(local.texts, { name, namespace: session.namespace })
      : undefined;
  if (proposed === undefined) {
    const release = live ?? (await getRelease(session, name));
    return { release, local, notes: stateNotes(release) };
  }
  refuseAnother(proposed, name, session.namespace);
  return inPlaceOfSpec(session, proposed, live);
}

async function storedInput(session: Session, name: string, reference: Reference): Promise<DiffInput> {
  const release = await getRelease(session, name);
  const store = await StoredRenders.of(session, release);
  const named = resolveReference(reference, release, store.held);
  const stored = { renderRef: named.renderRef, ...(await store.read(named)) };
  const note = `this is what a sync would change if the Release was pinned to ${nameOf(named)}`;
  return { release, local: undefined, stored, notes: [note, ...stateNotes(release, true)] };
}

function refuseAnother({ metadata }: Release, name: string, namespace: string): void {
  if (metadata.name === name && (metadata.namespace ?? namespace) === namespace) return;
  const where = metadata.namespace === undefined ? '' : ` in ${metadata.namespace}`;
  throw usageProblem(
    `the file contains the Release ${metadata.name}${where}, not ${name} in ${namespace}`,
    'pass the name of that Release, and its namespace with -n',
  );
}

function inPlaceOfSpec(session: Session, proposed: Release, live: Release | undefined): DiffInput {
  const { name } = proposed.metadata;
  if (live === undefined) {
    const release = { ...proposed, metadata: { ...proposed.metadata, namespace: session.namespace } };
    return { release, local: undefined, notes: [`the Release ${name} does not exist: it would be created`] };
  }
  const allowEmpty = proposed.metadata.annotations?.[ALLOW_EMPTY] ?? 'false';
  const annotations = { ...live.metadata.annotations, [ALLOW_EMPTY]: allowEmpty };
  const release = { ...live, metadata: { ...live.metadata, annotations }, spec: proposed.spec };
  return { release, local: undefined, notes: stateNotes(release) };
}

/** What blocks a sync, whatever the render is. @param isPin the render is one to pin the Release to */
function stateNotes({ metadata, spec }: Release, isPin = false): string[] {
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

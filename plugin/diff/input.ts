import { ALLOW_EMPTY } from '../../api/annotations.ts';
import { RESOURCES } from '../../api/group.ts';
import type { Release } from '../../api/release.ts';
import { type DiffInput, releaseInput, stateNotes } from '../../client/diff/input.ts';
import { findLive } from '../../kube/find.ts';
import type { Flags } from '../cli/flags.ts';
import type { Io } from '../cli/io.ts';
import { usageProblem } from '../../client/base/problem.ts';
import { parseReference } from '../../client/history/stored.ts';
import type { TextFile } from '../../engine/source/files.ts';
import { checkRelease, type FoundFile, releaseAmong, releaseIn, validRelease } from '../offline/input.ts';
import { readLocal } from '../offline/manifests.ts';
import { STDIN } from '../offline/readFiles.ts';
import { getRelease } from '../../client/session/get.ts';
import type { Session } from '../../client/session/session.ts';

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
  if (to !== undefined) return await releaseInput(session, name, parseReference(to, '--to'));
  if (filenames.length === 0) return await releaseInput(session, name);
  const live = await findLive<Release>(session.client, RESOURCES.Release, {
    namespace: session.namespace,
    name,
  });
  const { namespace } = session;
  // In a folder, the Release is a manifest that it applies itself.
  const isNamed = ({ path }: TextFile): boolean => filenames.includes(path === STDIN ? '-' : path);
  const ownIn = (texts: readonly TextFile[]): FoundFile | undefined => {
    const found = releaseAmong(texts.filter(isNamed));
    return found !== undefined && isRelease(found.release, name, namespace) ? found : undefined;
  };
  const releaseOf = async (texts: readonly TextFile[]): Promise<Release | undefined> => {
    const own = await validRelease(ownIn(texts));
    return own === undefined ? live : inPlaceOfSpec(session, own, live).release;
  };
  const local = await readLocal(filenames, stdin, { releaseOf, namespace });
  const own = filenames.length > 1 ? ownIn(local.texts) : undefined;
  if (own !== undefined) {
    await checkRelease(own.release);
    const texts = local.texts.filter((text) => own.others.includes(text) || !isNamed(text));
    return { ...inPlaceOfSpec(session, own.release, live), local: { ...local, texts } };
  }
  const proposed =
    local.contents.length === 0 ? await releaseIn(local.texts, { name, namespace }) : undefined;
  if (proposed === undefined) {
    const release = live ?? (await getRelease(session, name));
    return { release, local, notes: stateNotes(release) };
  }
  refuseAnother(proposed, name, session.namespace);
  return inPlaceOfSpec(session, proposed, live);
}

function isRelease({ metadata }: Release, name: string, namespace: string): boolean {
  return metadata.name === name && (metadata.namespace ?? namespace) === namespace;
}

function refuseAnother(release: Release, name: string, namespace: string): void {
  if (isRelease(release, name, namespace)) return;
  const { metadata } = release;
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

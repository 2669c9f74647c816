import { RESOURCES } from '../../api/group.ts';
import type { Pin, Release } from '../../api/release.ts';
import type { Command, Invocation } from '../cli/command.ts';
import { textOf } from '../cli/io.ts';
import { isDataOutput, objectText } from '../cli/printObjects.ts';
import { CliProblem, usageProblem } from '../cli/problem.ts';
import {
  controllerStore,
  type Named,
  parseReference,
  type Reference,
  resolveReference,
  StoredRenders,
} from '../history/stored.ts';
import { getRelease } from '../session/get.ts';
import { type Session, withSession } from '../session/session.ts';
import { shortDigest } from '../text/text.ts';

/**
 * Merges a change into the spec of a Release.
 * @param change fields to set; null removes a field
 * @returns the changed Release
 * @throws CliProblem if the Release is being deleted, and the errors of KubeClient
 */
export async function changeRelease(
  { client }: Session,
  { metadata }: Release,
  change: Record<string, unknown>,
): Promise<Release> {
  const { name, namespace = '', deletionTimestamp } = metadata;
  if (deletionTimestamp !== undefined)
    throw new CliProblem(`Release ${name} in namespace ${namespace} is being deleted`, {
      why: [`the deletion started at ${deletionTimestamp}; changes are no longer applied`],
      hints: [`to see what blocks the deletion: kubectl convoy release why ${name} -n ${namespace}`],
    });
  return await client.patch<Release>(
    RESOURCES.Release,
    { namespace, name },
    { type: 'merge', patch: { spec: change } },
    { fieldManager: 'kubectl-convoy' },
  );
}

/** @throws CliProblem for `-o wide`, which commands that change a Release do not support */
export function refuseWide({ flags: { output } }: Invocation): void {
  if (output === 'wide')
    throw usageProblem('invalid value "wide" for --output', 'use one of: table, json, yaml, name');
}

/** Prints the lines, or with -o the changed Release. */
export async function printChanged(
  { io, flags }: Invocation,
  release: Release,
  lines: readonly string[],
): Promise<void> {
  const { output } = flags;
  io.stdout.write(isDataOutput(output) ? await objectText(release, output) : textOf(lines));
}

/** `release pin NAME --to RENDER --reason TEXT`: pins the Release to a stored render. */
export const releasePin: Command = async (invocation) => {
  const { flags, io, name = '' } = invocation;
  const { to, reason = '' } = flags;
  refuseWide(invocation);
  if (to === undefined)
    throw usageProblem(
      'release pin requires --to',
      `to list the versions: kubectl convoy release history ${name}${flags.namespace === undefined ? '' : ` -n ${flags.namespace}`}`,
    );
  if (reason.trim() === '')
    throw usageProblem(
      'release pin requires --reason',
      'say why you pin the Release, such as a ticket: --reason TEXT',
    );
  const reference = parseReference(to, '--to');
  await withSession(flags, io.env, async (session) => {
    const release = await getRelease(session, name);
    const named = await findHeld(session, release, reference);
    const pin = pinOf(named, reason);
    const isUnchanged = JSON.stringify(pin) === JSON.stringify(sorted(release.spec.pin));
    const changed = isUnchanged
      ? release
      : await changeRelease(session, release, { pin: { history: null, renderRef: null, ...pin } });
    await printChanged(invocation, changed, pinnedLines(changed, named, isUnchanged));
  });
  return 0;
};

/**
 * Finds the render to pin and checks that it is still stored. Users who may not read Secrets can still pin: for them the
 * check is skipped, and the status of the Release reports a missing render.
 */
export async function findHeld(session: Session, release: Release, reference: Reference): Promise<Named> {
  const store = await StoredRenders.of(session, release).catch((error: unknown) => {
    if (error instanceof CliProblem) return undefined;
    throw error;
  });
  const held = store?.held ?? [];
  const named = resolveReference(reference, release, held);
  if (store === undefined || held.includes(named.renderRef)) return named;
  const kept = held.length > 0 ? 'secrets' : await controllerStore(session);
  if (kept === 'secrets' || kept === 'none') throw await store.absent(named);
  return named;
}

export function pinOf({ renderRef, number }: Named, reason: string): Pin {
  return number === undefined ? { renderRef, reason } : { history: number, reason };
}

/** Orders the fields like `pinOf`, so that pins can be compared as JSON. */
function sorted({ renderRef, history, reason }: Pin = {}): Pin {
  return {
    ...(renderRef === undefined ? {} : { renderRef }),
    ...(history === undefined ? {} : { history }),
    ...(reason === undefined ? {} : { reason }),
  };
}

function pinnedLines({ metadata, spec }: Release, { renderRef, number }: Named, already: boolean): string[] {
  const { name, namespace = '' } = metadata;
  const which = `render ${shortDigest(renderRef)}${number === undefined ? '' : ` (history ${number})`}`;
  return [
    `Release ${name} in ${namespace} is ${already ? 'already ' : ''}pinned to ${which}. Changes of its source are not applied.`,
    ...(spec.suspend === true
      ? [
          `The Release is suspended. To apply the pinned version, resume it with: kubectl convoy release resume ${name} -n ${namespace}`,
        ]
      : [`Follow it with: kubectl convoy release status ${name} -n ${namespace} --watch`]),
    `Unpin it with: kubectl convoy release unpin ${name} -n ${namespace}`,
  ];
}

/** Warns that unpinning may apply the version that was rolled back before. */
function rolledBackBefore({ metadata, status = {} }: Release): string[] {
  const { state, message = '' } = status.rollout ?? {};
  if (state !== 'RolledBack') return [];
  const [headline = ''] = message.split('\n');
  return [
    `The last version from its source was rolled back: ${headline}`,
    `If the source has not changed since, the same version is rolled out again. To see its changes: kubectl convoy release diff ${metadata.name} -n ${metadata.namespace ?? ''}`,
  ];
}

/** `release unpin NAME`: applies the source again. */
export const releaseUnpin: Command = async (invocation) => {
  const { flags, io, name = '' } = invocation;
  refuseWide(invocation);
  await withSession(flags, io.env, async (session) => {
    const release = await getRelease(session, name);
    const { namespace = '' } = release.metadata;
    if (release.spec.pin === undefined) {
      await printChanged(invocation, release, [`Release ${name} in ${namespace} is not pinned.`]);
      return;
    }
    await printChanged(invocation, await changeRelease(session, release, { pin: null }), [
      `Release ${name} in ${namespace} is unpinned. Convoy applies its current source as a new version.`,
      ...rolledBackBefore(release),
      `Follow it with: kubectl convoy release status ${name} -n ${namespace} --watch`,
    ]);
  });
  return 0;
};

import {
  type Allowance,
  allowanceId,
  LONGEST_ALLOWANCE_MS,
  parseAllowances,
} from '../../api/allowedDrift.ts';
import { ALLOWED_DRIFT } from '../../api/annotations.ts';
import { RESOURCES } from '../../api/group.ts';
import { MAX_ALLOWANCES, MAX_ALLOWED_PATHS, MAX_REASON } from '../../api/limits.ts';
import { describe, keyString } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { fieldsText } from '../../engine/status/allowances.ts';
import { timestamp } from '../../engine/status/conditions.ts';
import { despiteConflicts } from '../../kube/transport/errors.ts';
import type { Command, Invocation } from '../cli/command.ts';
import { CliProblem, usageProblem } from '../../client/base/problem.ts';
import { withMirrors } from '../../client/session/follow.ts';
import { getRelease } from '../../client/session/get.ts';
import { readInventory } from '../../client/session/inventory.ts';
import { serverTime } from '../../client/session/serverTime.ts';
import { type Session, withSession } from '../../client/session/session.ts';
import { span } from '../../client/text/span.ts';
import { printable } from '../../client/text/text.ts';
import { textOf } from '../../client/lines/text.ts';
import { objectText, outputOf } from '../cli/printObjects.ts';
import { namedObject } from '../../client/act/namedObject.ts';
import { checkPaths, pointerOf } from './editedPaths.ts';
import { policyOf } from '../../engine/objects/policy.ts';

const WAIT_MS = 60_000;

/** `release allow-drift NAME KIND/NAME [PATH…]`: lets edits of an object stay for some time. It ends when they are safe. */
export const releaseAllowDrift: Command = async (invocation) => {
  const { flags, io, name = '' } = invocation;
  const output = outputOf(invocation.flags, 'table', 'json', 'yaml', 'name');
  const { object, paths, forMs, reason } = allowanceOf(invocation);
  await withSession(flags, io.env, async (session) => {
    const [release, now] = await Promise.all([getRelease(session, name), serverTime(session)]);
    const entries = await readInventory(session, release);
    if ('unreadable' in entries)
      throw new CliProblem(`the objects of Release ${name} cannot be read`, {
        why: [entries.unreadable],
        hints: [`ask for permission to get ReleaseInventories in ${session.namespace}`],
      });
    // The object of an edit may have left the Release since.
    const known = [...entries, ...(forMs === 0 ? (release.status?.allowedDrift ?? []) : [])];
    const key = namedObject(
      object,
      [...new Map(known.map((one) => [keyString(one), one])).values()],
      release.metadata,
    );
    const unchecked = forMs === 0 ? undefined : await checkPaths(session, release, key, paths);
    if (unchecked !== undefined)
      io.stderr.write(`warning: the paths are not checked: ${printable(unchecked)}\n`);
    const until = timestamp(new Date(now.getTime() + forMs));
    const wanted: Allowance = { ...key, paths, since: timestamp(now), until, reason };
    const written = await write(session, release, wanted);
    // A command with --local reads it before it applies anything.
    const isLocal = written.status?.local !== undefined;
    const taken = isLocal ? written : await whenTaken(session, written, flags.timeoutMs ?? WAIT_MS, wanted);
    const lines = linesOf(taken, wanted, forMs).map(printable);
    io.stdout.write(output === 'table' ? textOf(lines) : await objectText(taken, output));
  });
  return 0;
};

function allowanceOf({ words, flags, name }: Invocation): {
  object: string;
  paths: string[];
  forMs: number;
  reason: string;
} {
  const [object, ...given] = words;
  const { forMs } = flags;
  const reason = (flags.reason ?? '').replaceAll(/\s+/g, ' ');
  const example = `use for example: kubectl convoy release allow-drift ${name ?? ''} deployment/web --for 2h --reason INC-7`;
  if (object === undefined) throw usageProblem('release allow-drift requires an object', example);
  if (forMs === undefined) throw usageProblem('release allow-drift requires --for', example);
  if (forMs > LONGEST_ALLOWANCE_MS)
    throw usageProblem(
      '--for is longer than 168h',
      'for fields that others always change, use spec.syncPolicy.ignoreFields',
    );
  if (forMs > 0 && reason.trim() === '') throw usageProblem('release allow-drift requires --reason', example);
  if (reason.length > MAX_REASON)
    throw usageProblem(`--reason is longer than ${MAX_REASON} characters`, 'shorten it');
  if (given.length > MAX_ALLOWED_PATHS)
    throw usageProblem(
      `there are more than ${MAX_ALLOWED_PATHS} paths`,
      'name a parent of them, or none for all fields',
    );
  return { object, paths: [...new Set(given.map(pointerOf))].sort(), forMs, reason };
}

/** An entry replaces the one for the same fields. Ending one without paths ends all of its object. */
function merged(known: readonly Allowance[], wanted: Allowance): Allowance[] {
  const { paths, since, until } = wanted;
  const isEnd = since === until;
  const isReplaced = (one: Allowance): boolean =>
    keyString(one) === keyString(wanted) &&
    (one.paths.join() === paths.join() || (isEnd && paths.length === 0));
  const others = known.filter((one) => one.until > since && !isReplaced(one));
  if (isEnd && paths.length > 0 && !known.some(isReplaced))
    throw new CliProblem(`no edit of exactly ${fieldsText(wanted)} is allowed`, {
      hints: ['name the same paths as before, or none to end all edits of the object'],
    });
  if (!isEnd && others.length >= MAX_ALLOWANCES)
    throw new CliProblem(`a Release allows at most ${MAX_ALLOWANCES} edits at a time`, {
      hints: ['end one with --for 0, or use: kubectl convoy release suspend'],
    });
  return isEnd ? others : [...others, wanted];
}

async function write(session: Session, read: Release, wanted: Allowance): Promise<Release> {
  return await despiteConflicts(async (isFirst) => {
    const release = isFirst ? read : await getRelease(session, read.metadata.name);
    const { resourceVersion, annotations = {} } = release.metadata;
    const known = parseAllowances(annotations[ALLOWED_DRIFT]);
    const entries = merged('invalid' in known ? (release.status?.allowedDrift ?? []) : known, wanted);
    const text = entries.length === 0 ? null : JSON.stringify(entries);
    const patch = { metadata: { resourceVersion, annotations: { [ALLOWED_DRIFT]: text } } };
    const options = { fieldManager: 'kubectl-convoy-drift' };
    return await session.client.patch<Release>(
      RESOURCES.Release,
      read.metadata,
      { type: 'merge', patch },
      options,
    );
  });
}

/** Until the status says so, the controller would still revert an edit. @throws CliProblem with exit code 124 */
async function whenTaken(
  session: Session,
  written: Release,
  limitMs: number,
  wanted: Allowance,
): Promise<Release> {
  const { namespace = '', name } = written.metadata;
  const entries = parseAllowances(written.metadata.annotations?.[ALLOWED_DRIFT]);
  const ids = new Set(('invalid' in entries ? [] : entries).map(allowanceId));
  const isTaken = ({ status }: Release): boolean =>
    wanted.since === wanted.until
      ? (status?.allowedDrift ?? []).every(
          (one) => keyString(one) !== keyString(wanted) || ids.has(allowanceId(one)),
        )
      : (status?.allowedDrift ?? []).some((one) => allowanceId(one) === allowanceId(wanted));
  const signal = AbortSignal.timeout(limitMs);
  return await withMirrors(session, { signal, warn: () => undefined }, async (mirror, changed) => {
    const releases = mirror<Release>(RESOURCES.Release, {
      namespace,
      fieldSelector: `metadata.name=${name}`,
    });
    await releases.first;
    for (;;) {
      const taken = releases.list().find(isTaken);
      if (taken !== undefined) return taken;
      await changed();
    }
  }).catch((error: unknown) => {
    if (!signal.aborted) throw error;
    throw new CliProblem(`the controller has not confirmed this within ${span(limitMs)}`, {
      why: ['it is stored, and counts as soon as the controller reads it'],
      hints: ['to check the controller: kubectl convoy doctor'],
      exitCode: 124,
    });
  });
}

function linesOf(
  { metadata: { name, namespace = '' }, spec, status }: Release,
  wanted: Allowance,
  forMs: number,
): string[] {
  const end =
    spec.suspend === true
      ? 'gets the values of the source again when the Release is resumed'
      : policyOf({ spec }).isManual && spec.pin === undefined && status?.rollout?.state !== 'RolledBack'
        ? 'is reported as drift until the next sync'
        : 'gets the values of the source again';
  const then = `${describe(wanted)} ${end}.`;
  if (forMs === 0) return [`Release ${name} in ${namespace} no longer keeps these edits.`, then];
  return [
    `You can edit ${fieldsText(wanted)} now. Release ${name} keeps your edits for ${span(forMs)}, until ${wanted.until}.`,
    `Then ${then} To end this earlier, repeat the command with --for 0.`,
  ];
}

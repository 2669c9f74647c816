import { actOnFleet, type FleetRequest } from '../act/fleet.ts';
import { pinRelease, setSuspended, unpinRelease } from '../act/release.ts';
import { requestSync } from '../act/sync.ts';
import { explain } from '../base/explain.ts';
import { CliProblem } from '../base/problem.ts';
import type { Session } from '../session/session.ts';
import { textOf } from '../lines/text.ts';
import { problemLines } from '../lines/problem.ts';
import { doneText } from '../lines/fleetDone.ts';
import { askedText, pinnedLines, resumedLines, suspendedLines, unpinnedLines } from '../lines/asked.ts';
import type { ActionResult } from './protocol.ts';
import type { Verb, Wish } from './wish.ts';

/** How the page shows what the terminal would. */
export const PLAIN = { width: Infinity, paint: (text: string): string => text };

type Action = (session: Session, wish: Wish) => Promise<string>;

const ACTIONS: Readonly<Record<Verb, Action>> = {
  'release sync': async (session, { name, force = false }) =>
    askedText(await requestSync(session, name, { force })),
  'release pin': async (session, wish) => {
    const request = { to: { number: required(wish, 'to') }, reason: required(wish, 'reason') };
    return textOf(pinnedLines(await pinRelease(session, wish.name, { ...request, force: wish.force })));
  },
  'release unpin': async (session, { name }) => textOf(unpinnedLines(await unpinRelease(session, name))),
  'release suspend': async (session, { name, reason }) =>
    textOf(suspendedLines(await setSuspended(session, name, { suspend: true, reason }))),
  'release resume': async (session, { name }) =>
    textOf(resumedLines(await setSuspended(session, name, { suspend: false }))),
  'fleet pause': ofFleet('Pause'),
  'fleet resume': ofFleet('Resume'),
  'fleet approve': ofFleet('Approve'),
  'fleet expedite': ofFleet('Expedite'),
  'fleet abort': ofFleet('Abort'),
  'fleet set-version': ofFleet('SetVersion'),
  'fleet clear-hold': ofFleet('ClearHold'),
};

function ofFleet(verb: FleetRequest['verb']): Action {
  return async (session, wish) =>
    doneText(
      await actOnFleet(session, wish.name, {
        verb,
        reason: required(wish, 'reason'),
        ...((verb === 'SetVersion' || verb === 'Approve') && { version: required(wish, 'version') }),
        ...(wish.expedite === true && { expedite: true }),
        ...(wish.skipCanary === true && { skipCanary: true }),
      }),
    );
}

function required<Field extends keyof Wish>(wish: Wish, field: Field): NonNullable<Wish[Field]> {
  const value = wish[field];
  if (value === undefined || String(value).trim() === '')
    throw new CliProblem(`${wish.verb} needs the field ${field}`);
  return value;
}

const TYPES: Readonly<Record<keyof Wish, 'string' | 'number' | 'boolean'>> = {
  verb: 'string',
  namespace: 'string',
  name: 'string',
  reason: 'string',
  force: 'boolean',
  to: 'number',
  version: 'string',
  expedite: 'boolean',
  skipCanary: 'boolean',
};

/** @throws CliProblem if this is not what a dialog sends */
export function readWish(sent: unknown): Wish {
  const wish = { ...(sent as Wish) };
  for (const [field, value] of Object.entries(wish))
    if (typeof value !== TYPES[field as keyof Wish])
      throw new CliProblem(`invalid field ${JSON.stringify(field)}`);
  if (!Object.hasOwn(ACTIONS, wish.verb)) throw new CliProblem('this action does not exist');
  return { ...wish, namespace: required(wish, 'namespace'), name: required(wish, 'name') };
}

export async function perform(session: Session, wish: Wish): Promise<string> {
  return await ACTIONS[wish.verb]({ ...session, namespace: wish.namespace }, wish);
}

/** The answer to a request that has failed. */
export function refusal(error: unknown): ActionResult {
  return { ok: false, text: textOf(problemLines(explain(error), PLAIN)) };
}

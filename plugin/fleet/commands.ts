import type { Fleet } from '../../api/fleet/fleet.ts';
import { RESOURCES } from '../../api/group.ts';
import type { Release } from '../../api/release.ts';
import { findLive } from '../../kube/find.ts';
import type { Command } from '../cli/command.ts';
import { textOf } from '../cli/io.ts';
import { dataText, isDataOutput } from '../cli/printObjects.ts';
import { asShown } from '../session/controllers.ts';
import { getObjects } from '../session/get.ts';
import { type Session, withSession } from '../session/session.ts';
import { type FleetState, readFleet } from './read.ts';
import { fleetPage } from './statusPage.ts';
import { fleetTable } from './table.ts';
import { MAX_NAMED, whyPage } from './whyPage.ts';

export const fleetGet = getObjects<Fleet>(RESOURCES.Fleet, fleetTable);

/** `fleet status NAME`: the rollout with all its waves on one page. */
export const fleetStatus: Command = async (invocation) => {
  const { flags, name = '', io, paint, width } = invocation;
  if (flags.watch) return await (await import('./watch.ts')).watchFleet(invocation);
  const { state, shown } = await withSession(flags, io.env, async (session) => {
    const found = await readFleet(session, name);
    return { state: found, shown: await asShown(session, [found.fleet] as const, io.stderr) };
  });
  const { fleet, rollout } = state;
  io.stdout.write(
    isDataOutput(flags.output) && flags.output !== 'name'
      ? await dataText({ fleet, rollout }, flags.output)
      : textOf(fleetPage({ ...state, fleet: shown[0] }, { now: io.now(), width, paint })),
  );
  return 0;
};

/** `fleet why NAME`: what the rollout waits for, and what to do. */
export const fleetWhy: Command = async ({ flags, name = '', io, paint, width }) => {
  const { state, late } = await withSession(flags, io.env, async (session) => {
    const found = await readFleet(session, name);
    const [fleet] = await asShown(session, [found.fleet] as const, io.stderr);
    return { state: { ...found, fleet }, late: await lateMembers(session, found) };
  });
  io.stdout.write(textOf(whyPage(state, late, { now: io.now(), width, paint })));
  return 0;
};

/** The first members that were updated and do not run the version. */
async function lateMembers({ client }: Session, { rollout, members }: FleetState): Promise<Release[]> {
  const { state, wave = 0 } = rollout?.status ?? {};
  if (state !== 'Running' && state !== 'Paused') return [];
  const late = members.filter(
    (member) => member.wave <= wave && (member.state === 'Scheduled' || member.state === 'Failed'),
  );
  const found = await Promise.all(
    late
      .slice(0, MAX_NAMED)
      .map(({ namespace, name }) => findLive<Release>(client, RESOURCES.Release, { namespace, name })),
  );
  return found.filter((release) => release !== undefined);
}

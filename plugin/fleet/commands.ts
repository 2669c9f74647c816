import type { Fleet } from '../../api/fleet/fleet.ts';
import { RESOURCES } from '../../api/group.ts';
import type { Command } from '../cli/command.ts';
import { warnTo } from '../cli/io.ts';
import { textOf } from '../../client/lines/text.ts';
import { asShown } from '../../client/session/controllers.ts';
import { withSession } from '../../client/session/session.ts';
import { readFleet } from '../../client/fleet/read.ts';
import { getObjects } from '../page/list.ts';
import { printResult } from '../page/print.ts';
import { fleetPage } from './statusPage.ts';
import { fleetTable } from './table.ts';
import { whyPage } from './whyPage.ts';
import { joinSections } from '../../client/lines/page.ts';

export const fleetGet = getObjects<Fleet>(RESOURCES.Fleet, fleetTable);

/** `fleet status NAME`: the rollout with all its waves on one page. */
export const fleetStatus: Command = async (invocation) => {
  const { flags, name = '', io } = invocation;
  if (flags.watch) return await (await import('./watch.ts')).watchFleet(invocation);
  const { state, shown } = await withSession(flags, io.env, async (session) => {
    const found = await readFleet(session, name);
    return { state: found, shown: await asShown(session, [found.fleet] as const, warnTo(io)) };
  });
  const { fleet, rollout } = state;
  await printResult(invocation, { fleet, rollout }, (page) => fleetPage({ ...state, fleet: shown[0] }, page));
  return 0;
};

/** `fleet why NAME`: what the rollout waits for, and what to do. */
export const fleetWhy: Command = async (invocation) => {
  const { flags, name = '', io, paint, width } = invocation;
  const { readCauses } = await import('../../client/fleet/causes.ts');
  const { whyRequest } = await import('../release/why.ts');
  const page = { now: io.now(), width, paint };
  const lines = await withSession(flags, io.env, async (session) => {
    const found = await readFleet(session, name);
    const [fleet] = await asShown(session, [found.fleet] as const, warnTo(io));
    const request = whyRequest(invocation);
    const own = whyPage({ ...found, fleet, causes: await readCauses(session, found, request) }, page);
    const { releaseSet } = fleet.spec.members;
    // Once the Fleet has gone on to other changes, only its set knows the held ones.
    if (releaseSet === undefined || found.rollout?.status?.state === 'Paused') return own;
    const { heldInSet } = await import('../set/why.ts');
    return joinSections([own, await heldInSet(session, releaseSet, { request, page })]);
  });
  io.stdout.write(textOf(lines));
  return 0;
};

import type { Fleet } from '../../api/fleet/fleet.ts';
import type { FleetRollout } from '../../api/fleet/rollout.ts';
import type { FleetWave } from '../../api/fleet/wave.ts';
import { RESOURCES } from '../../api/group.ts';
import type { Invocation } from '../cli/command.ts';
import { warnTo } from '../cli/io.ts';
import { Bell, interruptible, Live } from '../cli/live.ts';
import { ControllerWatch, type ControllerWatchOptions } from '../../client/session/controllerWatch.ts';
import { startMirror } from '../../client/session/follow.ts';
import { getNamed } from '../../client/session/get.ts';
import { type Session, withSession } from '../../client/session/session.ts';
import { ChangeLines } from '../page/watch.ts';
import { type FleetState, stateOf } from '../../client/fleet/read.ts';
import { fleetPage } from './statusPage.ts';
import { conditionOf } from './table.ts';

/** How often elapsed times are redrawn. */
const CLOCK_MS = 1000;

/** `fleet status NAME --watch`: shows the Fleet until the user interrupts it or the Fleet is deleted. */
export async function watchFleet(invocation: Invocation): Promise<number> {
  const { flags, io, name = '' } = invocation;
  return await interruptible(io, (signal) =>
    withSession(flags, io.env, async (session) => {
      await getNamed(session, RESOURCES.Fleet, name);
      const bell = new Bell();
      return await followFleet(
        session,
        name,
        { changed: () => bell.ring(), signal, warn: warnTo(io) },
        (read) => show(read, { ...invocation, bell, signal }),
      );
    }),
  );
}

/**
 * Watches a Fleet while `use` runs.
 * @param use reads the last known state; undefined if the Fleet was deleted
 */
export async function followFleet<T>(
  session: Session,
  name: string,
  { changed, signal, warn }: ControllerWatchOptions,
  use: (read: () => FleetState | undefined) => Promise<T>,
): Promise<T> {
  const { client, namespace } = session;
  const end = new AbortController();
  const mirror = { client, changed, signal: AbortSignal.any([signal, end.signal]) };
  const controllers = new ControllerWatch(session, { ...mirror, warn });
  const named = { namespace, fieldSelector: `metadata.name=${name}` };
  const fleets = startMirror<Fleet>(RESOURCES.Fleet, named, mirror);
  const rollouts = startMirror<FleetRollout>(RESOURCES.FleetRollout, { namespace }, mirror);
  const waves = startMirror<FleetWave>(RESOURCES.FleetWave, { namespace }, mirror);
  try {
    await Promise.all([fleets.first, rollouts.first, waves.first]);
    await controllers.learn(fleets.list());
    return await use(() => {
      const [fleet] = fleets.list();
      if (fleet === undefined) return undefined;
      const state = stateOf(controllers.shown(fleet), rollouts.list(), waves.list());
      return { ...state, silence: controllers.silenceOf(fleet) };
    });
  } finally {
    end.abort();
    await Promise.all([fleets.ended, rollouts.ended, waves.ended, controllers.ended()]);
  }
}

interface Showing extends Invocation {
  bell: Bell;
  signal: AbortSignal;
}

async function show(
  read: () => FleetState | undefined,
  { io, paint, bell, signal, name = '' }: Showing,
): Promise<number> {
  const live = new Live(io);
  const lines = new ChangeLines();
  try {
    for (;;) {
      const state = read();
      const now = io.now();
      const page = { now, width: io.stdout.columns ?? Infinity, paint };
      if (live.isLive)
        live.draw(state === undefined ? [`Fleet ${name} was deleted.`] : fleetPage(state, page));
      else io.stdout.write(lines.changed(new Map(state && [[name, lineOf(state)]]), now));
      if (state === undefined) return 0;
      await bell.heard(signal, live.isLive ? CLOCK_MS : undefined);
    }
  } finally {
    live.end();
  }
}

function lineOf({ fleet }: FleetState): string {
  const ready = conditionOf(fleet, 'Ready');
  const converged = ready?.status === 'True' ? conditionOf(fleet, 'Converged') : undefined;
  const { reason = '', message = '' } = converged ?? ready ?? {};
  return `${fleet.status?.version ?? ''} ${reason}: ${message}`.trim();
}

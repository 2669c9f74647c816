import type { Fleet } from '../../api/fleet/fleet.ts';
import type { FleetRollout } from '../../api/fleet/rollout.ts';
import type { FleetWave } from '../../api/fleet/wave.ts';
import { RESOURCES } from '../../api/group.ts';
import type { Invocation } from '../cli/command.ts';
import { whileConnected } from '../cli/connected.ts';
import { warnTo } from '../cli/io.ts';
import { withMirrors, type Following, type NextChange } from '../../client/session/follow.ts';
import { getNamed } from '../../client/session/get.ts';
import type { Session } from '../../client/session/session.ts';
import { type FleetState, stateOf } from '../../client/fleet/read.ts';
import { showProgress } from '../page/progress.ts';
import { fleetPage } from './statusPage.ts';
import { fleetCondition } from './table.ts';

/** `fleet status NAME --watch`: shows the Fleet until the user interrupts it or the Fleet is deleted. */
export async function watchFleet(invocation: Invocation): Promise<number> {
  const { io, name = '' } = invocation;
  return await whileConnected(invocation, async (session, signal) => {
    await getNamed(session, RESOURCES.Fleet, name);
    await followFleet(session, name, { signal, warn: warnTo(io) }, (look, changed) =>
      showProgress(invocation, {
        changed,
        look,
        frame: (state, page) =>
          state === undefined ? [`Fleet ${name} was deleted.`] : fleetPage(state, page),
        lines: (state) => new Map(state && [[name, lineOf(state)]]),
        isOver: (state) => state === undefined,
      }),
    );
    return 0;
  });
}

/**
 * Watches a Fleet while `use` runs.
 * @param use reads the last known state; undefined if the Fleet was deleted
 */
export async function followFleet<T>(
  session: Session,
  name: string,
  options: Following,
  use: (read: () => FleetState | undefined, changed: NextChange) => Promise<T>,
): Promise<T> {
  const { namespace } = session;
  return await withMirrors(session, options, async (mirror, changed, controllers) => {
    const fleets = mirror<Fleet>(RESOURCES.Fleet, { namespace, fieldSelector: `metadata.name=${name}` });
    const rollouts = mirror<FleetRollout>(RESOURCES.FleetRollout, { namespace });
    const waves = mirror<FleetWave>(RESOURCES.FleetWave, { namespace });
    await Promise.all([fleets.first, rollouts.first, waves.first]);
    await controllers.learn(fleets.list());
    return await use(() => {
      const [fleet] = fleets.list();
      if (fleet === undefined) return undefined;
      const state = stateOf(controllers.shown(fleet), rollouts.list(), waves.list());
      return { ...state, whyStale: controllers.whyStaleOf(fleet) };
    }, changed);
  });
}

function lineOf({ fleet }: FleetState): string {
  const ready = fleetCondition(fleet, 'Ready');
  const converged = ready?.status === 'True' ? fleetCondition(fleet, 'Converged') : undefined;
  const { reason = '', message = '' } = converged ?? ready ?? {};
  return `${fleet.status?.version ?? ''} ${reason}: ${message}`.trim();
}

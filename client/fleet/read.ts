import type { Fleet } from '../../api/fleet/fleet.ts';
import type { FleetRollout } from '../../api/fleet/rollout.ts';
import type { FleetWave, FleetWaveMember } from '../../api/fleet/wave.ts';
import { RESOURCES } from '../../api/group.ts';
import type { Advice } from '../../engine/summary/advice.ts';
import { findLive } from '../../kube/find.ts';
import { getNamed } from '../session/get.ts';
import type { Session } from '../session/session.ts';

/** A Fleet with its last rollout. */
export interface FleetState {
  fleet: Fleet;
  rollout: FleetRollout | undefined;
  /** All its rollouts that are known here, by number. */
  rollouts: readonly FleetRollout[];
  /** The members of the rollout, with their waves. */
  members: readonly (FleetWaveMember & { wave: number })[];
  /** Why no controller is behind the status, if that is known. */
  whyStale?: string | undefined;
}

/** @throws the same errors as getNamed */
export async function readFleet(session: Session, name: string): Promise<FleetState> {
  const { client, namespace } = session;
  const fleet = await getNamed<Fleet>(session, RESOURCES.Fleet, name);
  const { rollout: current } = fleet.status ?? {};
  if (current === undefined) return stateOf(fleet, [], []);
  const [rollout, { items }] = await Promise.all([
    findLive<FleetRollout>(client, RESOURCES.FleetRollout, { namespace, name: current }),
    client.listAll<FleetWave>(RESOURCES.FleetWave, { namespace }),
  ]);
  return stateOf(fleet, rollout === undefined ? [] : [rollout], items);
}

export function stateOf(
  fleet: Fleet,
  rollouts: readonly FleetRollout[],
  waves: readonly FleetWave[],
): FleetState {
  const { rollout: current = '' } = fleet.status ?? {};
  const own = rollouts.filter(({ spec }) => spec.fleet === fleet.metadata.name);
  const rollout = own.find(({ metadata }) => metadata.name === current);
  const members = waves
    .filter(({ metadata }) => metadata.ownerReferences?.some(({ uid }) => uid === rollout?.metadata.uid))
    .flatMap((wave) => membersIn(wave, current));
  return { fleet, rollout, rollouts: own.sort((a, b) => a.spec.number - b.spec.number), members };
}

/** A page that follows a rollout asks again at each change, and most of its FleetWaves are then the same. */
const known = new WeakMap<FleetWave, FleetState['members']>();

function membersIn(part: FleetWave, rollout: string): FleetState['members'] {
  const wave = parseInt(part.metadata.name.slice(rollout.length + 1), 10);
  return known.getOrInsertComputed(part, () => part.spec.members.map((member) => ({ ...member, wave })));
}

/** Lines about the pods of members, by their keys. */
export type Causes = ReadonlyMap<string, Advice>;

/** Members that are named; the others are counted. */
export const MAX_NAMED = 5;

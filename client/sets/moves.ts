// What a command on the Fleet of a set would change, before it is given.
import pMap from 'p-map';
import type { FleetActionSpec } from '../../api/fleet/action.ts';
import type { Fleet } from '../../api/fleet/fleet.ts';
import type { Release } from '../../api/release.ts';
import type { ReleaseSet } from '../../api/set.ts';
import { RenderUnreadable, unpackRender } from '../../api/storedRender.ts';
import { listChunks, readRender } from '../../apply/stored/renderSecrets.ts';
import { recordIn, recordRef, revisionIn } from '../../apply/stored/setSecrets.ts';
import { isStoredAs, revisionNameOf } from '../../engine/revisions/revision.ts';
import { applicationsIn } from '../../engine/sets/applications.ts';
import { type Stored, versionsInUse, viewOf } from '../../engine/sets/members.ts';
import { type Move, movesOf } from '../../engine/sets/moves.ts';
import { namesIn } from '../../engine/sets/state.ts';
import type { KubeClient } from '../../kube/client.ts';
import { SECRETS } from '../../kube/resource.ts';
import { isForbidden, isNotFound, unless } from '../../kube/transport/errors.ts';

const AT_ONCE = 4;

export interface Command {
  set: ReleaseSet;
  fleet: Fleet;
  releases: readonly Release[];
  spec: FleetActionSpec;
}

export interface Foreseen {
  moves: (Move & { application: string })[];
  /** False if the Secrets of the set cannot be read. Some of the Releases may then stay as they are. */
  isExact: boolean;
}

/** Asks the rules by which the controller will answer the command. */
export async function foresee(client: KubeClient, command: Command, now: Date): Promise<Foreseen> {
  const live = new Map(command.releases.map((release) => [release.metadata.name, release]));
  const stored = await readStored(client, command).catch(
    unless(isForbidden, isNotFound, (error) => error instanceof RenderUnreadable),
  );
  const { commanded } = (stored && viewOf(command.fleet, live, stored)) ?? {};
  if (commanded === undefined) return { moves: atMost(command, live), isExact: false };
  const { good, changes } = commanded.state;
  const applicationOf = applicationsIn(good);
  const applications = new Map([
    ...Array.from(good, ([name, release]) => [name, applicationOf(release)] as const),
    ...changes.flatMap((change) => namesIn(change).map((name) => [name, change.name] as const)),
  ]);
  const moves = movesOf(commanded, command.spec, now);
  return {
    moves: moves.map((move) => ({ ...move, application: applications.get(move.release) ?? '' })),
    isExact: true,
  };
}

async function readStored(client: KubeClient, { set, fleet }: Command): Promise<Stored> {
  const [secret, chunks] = await Promise.all([client.get(SECRETS, recordRef(set)), listChunks(client, set)]);
  const { record } = await recordIn(secret);
  const { revisions: kept = [], generated } = set.status ?? {};
  const versions = new Set([...versionsInUse(fleet, record, []), ...kept, generated]);
  const read = async (version: string | undefined) => {
    const { renderRef } = chunks.find((one) => isStoredAs(version ?? '', one.renderRef)) ?? {};
    if (version === undefined || renderRef === undefined) return [];
    const { text } = await readRender(client, set, { renderRef, chunks }, unpackRender);
    return [[version, revisionIn(version, text)] as const];
  };
  return { set, record, revisions: new Map((await pMap(versions, read, { concurrency: AT_ONCE })).flat()) };
}

/** The Releases of the applications in question that were written from another revision. */
function atMost({ set, fleet, spec }: Command, live: ReadonlyMap<string, Release>): Foreseen['moves'] {
  const { applications = [], generated } = set.status ?? {};
  const to = spec.version ?? (spec.application === undefined ? fleet.status?.version : generated) ?? '';
  const isChosen = spec.application === undefined && fleet.status?.hold !== undefined;
  const proven = new Set(applications.filter(({ state }) => state === 'Proven').map(({ name }) => name));
  const applicationOf = applicationsIn(live);
  return [...live].flatMap(([release, one]) => {
    const [application, from] = [applicationOf(one), revisionNameOf(one)];
    const isMeant =
      spec.application === undefined
        ? isChosen || !proven.has(application)
        : application === spec.application;
    return isMeant && from !== to
      ? { release, application, text: `${from ?? 'its own source'} → ${to}` }
      : [];
  });
}

// A small set for examples, with the clusters staging, eu and us.
import type { FleetAction, FleetActionSpec } from '../../../../api/fleet/action.ts';
import type { ReleaseSet } from '../../../../api/set.ts';
import { MINUTE } from '../fleet/server.ts';
import { FLEET } from './addOns.ts';
import { type Files, Repository } from './repository.ts';
import { SetWorld } from './world.ts';

export const WHILE_SOAKING = 30_000;
const ignore = () => undefined;
export const images = (image: string | undefined, clusters = ['staging', 'eu', 'us']) =>
  Object.fromEntries(clusters.map((cluster) => [`web.${cluster}/image`, image]));

/** A set with `web` and `db` at 1 everywhere. */
export async function running(spec: object = {}, repository = new Repository()) {
  const down = new Set<string>();
  const sick = new Set<string>();
  const pods: { startMs?: number } = {};
  const deleted: string[] = [];
  const set = {
    metadata: { name: 'kura', namespace: 'fleets', generation: 1 },
    spec: { fleet: FLEET, prune: { orphaned: true, max: 10 }, ...spec },
  };
  const world = new SetWorld(set as ReleaseSet, {
    crashes: (release) => sick.has(release.metadata.name) || repository.contentOf(release).image === 'bad',
    startMs: () => pods.startMs,
    obstacleTo: ({ metadata }) => (down.has(metadata.name) ? 'ClusterUnavailable' : undefined),
    onDelete: ({ metadata }) => deleted.push(metadata.name),
    ...{ onWrite: ignore, onStatus: ignore },
  });
  const push = async (files: Files, ms = 5 * MINUTE) => {
    repository.commit(files);
    world.latest = await repository.expand(world.set);
    world.settle();
    world.run(ms);
  };
  await push({ 'web/image': '1', 'db/image': '1' });
  const imageOf = (name: string) =>
    [world.releases.get(name)].map((one) => one && repository.contentOf(one).image);
  const act = (verb: FleetActionSpec['verb'], more: Partial<FleetActionSpec> = {}, ms = 5 * MINUTE) => {
    const name = world.server?.act(verb, more) ?? '';
    world.run(ms);
    return world.server?.action(name).status?.result;
  };
  return {
    ...{ world, repository, down, pods, deleted, push, act },
    has: (app: string) => repository.namesOf(app).flatMap(imageOf).join(' '),
    row: (app: string) => world.set.status?.applications?.find(({ name }) => name === app),
    /** Resumes at the latest revision. */
    resume: (application: string, ms?: number) =>
      act('Resume', { application, version: world.set.status?.generated ?? '' }, ms),
    /** The pods of a Release start again, and crash for reasons of their own if it is sick. */
    restart: (name: string, { isSick = false } = {}) => {
      if (isSick) sick.add(name);
      else sick.delete(name);
      world.restart(name);
    },
    /** The result and the message of the last command. */
    answer: () => {
      const { result, message } =
        world.server?.list<FleetAction>('FleetAction').findLast(({ spec }) => spec.verb !== 'Edit')?.status ??
        {};
      return `${result}: ${message}`;
    },
  };
}

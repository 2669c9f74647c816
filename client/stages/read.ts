// Reads a Release and all stages before it, with the rights of the user.
import { RESOURCES } from '../../api/group.ts';
import { storeKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { readOtherRelease } from '../../apply/cluster/otherRelease.ts';
import { type Following, type NextChange, withMirrors } from '../session/follow.ts';
import { getRelease } from '../session/get.ts';
import type { Session } from '../session/session.ts';
import { earlierStagesOf, type StageRef } from '../../engine/promotion/stageRefs.ts';
import type { PromotionStage } from '../../engine/promotion/stages.ts';
import { isForbidden, unless } from '../../kube/transport/errors.ts';
import type { Reflector } from '../../kube/watch/reflector.ts';

/** A chain with more stages is cut off there. */
const MAX_STAGES = 64;

type ReadStage = (stage: StageRef) => Promise<PromotionStage['release']>;

/** @returns the stages, each after those that it promotes from. The last one is the Release itself */
async function readChain(last: StageRef, read: ReadStage): Promise<PromotionStage[]> {
  const stages: PromotionStage[] = [];
  const visited = new Set<string>();
  const reads = new Map<string, ReturnType<ReadStage>>();
  const readOnce: ReadStage = (stage) => reads.getOrInsertComputed(stage.key, () => read(stage));
  const visit = async (stage: StageRef): Promise<void> => {
    if (visited.has(stage.key) || visited.size >= MAX_STAGES) return;
    visited.add(stage.key);
    const release = await readOnce(stage);
    const before = typeof release === 'object' ? earlierStagesOf(release) : [];
    await Promise.all(before.map(readOnce));
    for (const earlier of before) await visit(earlier);
    stages.push({ key: stage.key, release });
  };
  await visit(last);
  return stages;
}

/** @throws CliProblem if the named Release does not exist, and the errors of KubeClient */
export async function readStages(session: Session, name: string): Promise<PromotionStage[]> {
  const last = await getRelease(session, name);
  const own = refOf(session, name);
  return await readChain(own, async (stage) =>
    stage.key === own.key ? last : await readOtherRelease(session.client, stage),
  );
}

/** Watches each stage while `use` runs. A stage that the user may get, but not watch, is read again whenever `look` is called. */
export async function followStages<T>(
  session: Session,
  name: string,
  options: Following,
  use: (look: () => Promise<PromotionStage[]>, changed: NextChange) => Promise<T>,
): Promise<T> {
  await getRelease(session, name);
  return await withMirrors(session, options, async (start, changed) => {
    const watches = new Map<string, Promise<Reflector<Release> | undefined>>();
    const watch = async ({ namespace, name: stage }: StageRef): Promise<Reflector<Release> | undefined> => {
      const mirror = start<Release>(RESOURCES.Release, {
        namespace,
        fieldSelector: `metadata.name=${stage}`,
      });
      return await mirror.first.then(() => mirror, unless(isForbidden));
    };
    const read: ReadStage = async (stage) => {
      const mirror = await watches.getOrInsertComputed(stage.key, () => watch(stage));
      return mirror === undefined
        ? await readOtherRelease(session.client, stage)
        : (mirror.get(stage.key) ?? 'missing');
    };
    return await use(() => readChain(refOf(session, name), read), changed);
  });
}

function refOf({ namespace }: Session, name: string): StageRef {
  return { namespace, name, key: storeKey({ namespace, name }) };
}

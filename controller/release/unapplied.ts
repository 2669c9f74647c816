import { storeKey } from '../../api/object.ts';
import { OwnershipConflict } from '../../apply/errors.ts';
import { refuseOwned } from '../../apply/ownership.ts';
import { mayHoldData } from '../../engine/plan/deletion.ts';
import { objectsOfPlan } from '../../engine/plan/plan.ts';
import { HAS_CRASHED, inDoubt } from '../../engine/status/renderHealth.ts';
import { KubeError } from '../../kube/transport/errors.ts';
import { haltOf } from '../base/haltOf.ts';
import { WAITS_FOR_OTHERS } from '../observer/heirs.ts';
import type { CurrentRender, ReleaseRun } from '../run/run.ts';
import { assess, writeInventory } from './applying/apply.ts';
import { handOver } from './applying/handOver.ts';
import { compareRender } from './drift.ts';
import { healthReader, isAssessed } from './health/health.ts';
import type { Findings, Found } from './outcome/found.ts';
import { lastApplied, recordsOf } from './rendering/render.ts';
import { settleStranded } from './stranded.ts';

type Unapplied = Findings<'awaited' | 'health' | 'isOfEarlier' | 'inventory' | 'writeAt'>;

/**
 * What other Releases have to know about one whose new version waits or is rejected: which of their objects it wants, and how healthy
 * the version is that still runs. The status keeps the reason of the stop, so a failure here only leaves these as they were.
 * @param current undefined if there is no render
 */
export async function whileUnapplied(
  run: ReleaseRun,
  current: CurrentRender | undefined,
  found: Found,
): Promise<Found> {
  const { stop, health, applied } = found;
  if (stop === undefined || stop.stage === 'Cluster' || applied !== undefined) return {};
  const unlessFailed = (error: unknown): Unapplied => {
    run.signal.throwIfAborted();
    const why = run.redaction.apply((error instanceof KubeError ? error : haltOf(error)).message);
    run.services.log.warn({ release: storeKey(run.release) }, `not all objects can be looked at: ${why}`);
    return {};
  };
  const { awaited: before = [] } = run.release.status ?? {};
  const isChecked = current === undefined || stop.awaited !== undefined;
  // Hooks may be changing the objects.
  const isKnown = health !== undefined || !isAssessed(run.release) || stop.reason === 'WaitingForHook';
  return {
    ...(!isChecked &&
      (await wanted(run, current, stop.reason === 'OwnershipConflict').catch((error: unknown) => ({
        ...unlessFailed(error),
        awaited: before,
      })))),
    ...((await settleStranded(run, current, found)) ??
      (!isKnown && (await runningHealth(run, current).catch(unlessFailed)))),
    ...(current && WAITS_FOR_OTHERS.has(stop.reason) && (await handOver(run, current))),
  };
}

/** Each object costs a read, so only those with data count, unless a conflict is known. */
async function wanted(
  { services, release }: ReleaseRun,
  { plan, inventory }: CurrentRender,
  hasConflict: boolean,
): Promise<Unapplied> {
  const fresh = objectsOfPlan(plan).filter(
    ({ key }) => inventory.get(key) === undefined && (hasConflict || mayHoldData(key)),
  );
  if (fresh.length === 0) return {};
  const { target, home } = services;
  try {
    await refuseOwned({ target, home: home.client, release, inventory, known: inventory.uids() }, fresh);
    return {};
  } catch (error) {
    if (error instanceof OwnershipConflict) return { awaited: error.awaited };
    throw error;
  }
}

async function runningHealth(run: ReleaseRun, current: CurrentRender | undefined): Promise<Unapplied> {
  const { release } = run;
  if (release.status?.lastSuccessful === undefined) return {};
  const { probation, lastSuccessful } = release.status;
  if (probation?.hasFailed === true && probation.renderRef === lastSuccessful.renderRef)
    return inDoubt(release.status, HAS_CRASHED);
  const records = await recordsOf(run, current);
  const last = await lastApplied(run, records);
  if (last === undefined) {
    const isMixed = records.inventory
      .entries()
      .some(({ renderRef }) => renderRef !== lastSuccessful.renderRef);
    return isMixed ? inDoubt(release.status, 'the apply of a version was interrupted') : {};
  }
  await compareRender(run, last, objectsOfPlan(last.plan), release.status.jobs ?? []);
  const { health } = assess(last, healthReader(run, last), true);
  return { ...(health && { health }), isOfEarlier: true, ...(await writeInventory(run, last)) };
}

// Once a new render is applied, tests by a dry run whether the fallback could replace it. The result is the condition RollbackReady
// (docs/reference/applying.md, "The state of a rollout").
//
// Example: v2 enlarges a claim, which cannot shrink again. The condition turns False and names the claim, before any rollback is needed.
import { describe, keyString } from '../../../api/object.ts';
import { RenderUnreadable } from '../../../api/storedRender.ts';
import { firstLines } from '../../../api/text.ts';
import { fallbackVersion, isAppliedVersion } from '../../../api/version.ts';
import { testObjects } from '../../../apply/preview/dryRun.ts';
import { OwnershipConflict } from '../../../apply/cluster/errors.ts';
import { refuseOwned } from '../../../apply/live/ownership.ts';
import { objectsOfPlan, type Plan, type PlannedObject, planOf } from '../../../engine/plan/plan.ts';
import { planFor } from '../../../engine/plan/chartPlan.ts';
import type { Observation } from '../../../engine/status/conditions.ts';
import { ApiError, ConnectionError } from '../../../kube/transport/errors.ts';
import { RegistryError } from '../../../source/registry/errors.ts';
import type { CurrentRender, ReleaseRun } from '../../run/run.ts';
import type { StatusPatch } from '../outcome/statusPatch.ts';
import { planRender } from '../rendering/render.ts';
import { policyOf } from '../../../engine/objects/policy.ts';

const NAMED = 10;
const ONLY_OBJECTS = 'data is not judged';

export async function testRollback(
  run: ReleaseRun,
  current: CurrentRender,
  { applied }: Pick<StatusPatch, 'applied'>,
): Promise<Pick<StatusPatch, 'rollbackReady'>> {
  const { spec, status = {} } = run.release;
  const { renderRef } = current.rendered;
  const to = fallbackVersion(status)?.renderRef;
  const isNew = applied?.by === 'Sync' && !isAppliedVersion(status, renderRef);
  if (!isNew || !policyOf({ spec }).rollsBack || to === undefined || to === renderRef) return {};
  try {
    return { rollbackReady: await dryRunOf(run, current, to) };
  } catch (error) {
    if (error instanceof RenderUnreadable)
      return {
        rollbackReady: { status: 'False', reason: 'NotRestorable', message: `render ${to}: ${error.why}` },
      };
    if (!(error instanceof ApiError || error instanceof ConnectionError || error instanceof RegistryError))
      throw error;
    return {
      rollbackReady: { status: 'Unknown', reason: 'NotTested', message: run.redaction.apply(error.message) },
    };
  }
}

async function dryRunOf(run: ReleaseRun, current: CurrentRender, to: string): Promise<Observation> {
  const { services, release, redaction, signal } = run;
  const { rendered } = current;
  const earlier = await services.renders.load(services.target, release, to);
  const { bodies, unknown } = earlier;
  const whole = planRender(earlier, release);
  const differing = objectsOfPlan(whole).filter(
    ({ key, purgeOrder }) =>
      purgeOrder === undefined &&
      bodies.get(keyString(key))?.digest !== rendered.bodies.get(keyString(key))?.digest,
  );
  const plan = planFor(planOf(differing.map(({ object }) => object)), release);
  const tested = await testObjects({
    cluster: services.target,
    applier: { release, home: services.home.client },
    plan,
    bodies,
    unknown,
    isGoingBack: true,
    signal,
  });
  const lines = tested.flatMap(({ planned, sent, error }) => {
    const why = error?.why ?? sent?.notRestored;
    return why === undefined ? [] : [`${describe(planned.key)}: ${why}`];
  });
  lines.push(...(await ofOthers(run, current, whole, differing)));
  if (lines.length === 0)
    return {
      status: 'True',
      reason: 'Restorable',
      message: `render ${to} can be applied again; ${ONLY_OBJECTS}`,
    };
  redaction.hide(await services.renders.hidden(release, new Set([to])));
  const message = [
    `these could not go back to render ${to}; ${ONLY_OBJECTS}`,
    ...firstLines(lines, NAMED),
  ].join('\n');
  return { status: 'False', reason: 'NotRestorable', message: redaction.apply(message) };
}

/** Objects that only the earlier render has, and that a rollback could not take: a dry run does not show that. */
async function ofOthers(
  { services, release }: ReleaseRun,
  { rendered, inventory }: CurrentRender,
  plan: Plan,
  earlier: readonly PlannedObject[],
): Promise<string[]> {
  const { target, home } = services;
  const removed = earlier.filter(({ key }) => !rendered.bodies.has(keyString(key)));
  try {
    await refuseOwned(
      { target, home: home.client, release, inventory, known: inventory.uids(), plan, isGoingBack: true },
      removed,
    );
    return [];
  } catch (error) {
    if (!(error instanceof OwnershipConflict)) throw error;
    return [...error.blockers.values()];
  }
}

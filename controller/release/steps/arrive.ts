// The steps of a sync in a namespace that is new to the Release (docs/operation/backup.md, "Which hooks run").
import { verdictOf } from '../../../engine/chart/parts.ts';
import { Halt } from '../../base/halt.ts';
import type { Rolling } from '../health/rollout.ts';
import { haveVersionOf, objectsIn, partsOn } from '../rendering/parts.ts';
import { lacksWorkloads } from '../start/target.ts';
import type { Preparation } from './attempt.ts';

/** @throws Halt `HookFailed` if a hook of this version had failed before the backup, and nobody has asked for it since */
export function keepFailedHook({ run, current, attempt }: Rolling): Preparation {
  const { metadata, spec, status = {} } = run.release;
  const { failedHook } = status.arrival ?? {};
  const { chart, renderRef } = current.rendered;
  if (failedHook?.version !== (chart?.input ?? renderRef)) return {};
  if ((attempt?.request ?? status.hookSync ?? spec.pin) !== undefined) return {};
  throw new Halt(
    `the hook ${failedHook.name} had failed before the backup; nothing was applied – fix it, then change the source or ` +
      `request a sync: kubectl convoy release sync ${metadata.name} -n ${metadata.namespace ?? ''}`,
    { reason: 'HookFailed', stage: 'PreSync', resume: 'change' },
  );
}

/** Asks the table just before the first hook. The render of a chart has its answer already, apart from the lifecycle hooks. */
export async function lookAtTarget({ run, current, hooks }: Rolling): Promise<Preparation> {
  const { lastSuccessful, arrival } = run.release.status ?? {};
  const { plan, rendered, inventory } = current;
  const { chart } = rendered;
  if (!hooks.areAllAhead) return {};
  if (lastSuccessful !== undefined && arrival === undefined) {
    if (await lacksWorkloads(run, inventory)) hooks.noteMissingWorkloads();
    return {};
  }
  if (chart?.hooks === 'None') {
    hooks.skipAll();
    return {};
  }
  if (chart?.hooks === 'Install' && !hooks.hasOwn) return {};
  const [namespace] = chart?.installation?.split('/') ?? [];
  const found = await partsOn(run, objectsIn(plan), { arrival: arrival?.state, namespace });
  // What the Release has applied here itself, as in an unfinished install, says nothing.
  const applied = inventory.uids();
  const isUntouched = !found.parts.some(({ metadata }) => applied.has(metadata.uid ?? ''));
  const hasVersion =
    isUntouched && chart?.hooks?.startsWith('Upgrade') !== true && haveVersionOf(plan, found);
  const verdict = verdictOf(found, { arrival: arrival?.state, hasVersion });
  if (verdict === 'Continue') hooks.skipAll();
  if (verdict === 'Upgrade' && !found.hasAllWorkloads && (isUntouched || arrival?.state === 'Data'))
    hooks.noteMissingWorkloads();
  return {};
}

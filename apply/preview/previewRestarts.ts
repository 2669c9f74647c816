import { keyString, type KubeObject } from '../../api/object.ts';
import { objectsOfPlan, type Plan, type PlannedObject } from '../../engine/plan/plan.ts';
import { restartMarkOf, restartText, settingNames } from '../../engine/plan/restarts.ts';
import { isForbidden, unless } from '../../kube/transport/errors.ts';
import { findRestarts, type Restarts } from '../send/restarts.ts';
import { storedObjectsOf } from '../stored/storedObjects.ts';
import type { ObjectPreview, PreviewScope } from './objectPreview.ts';

/** Decides as the controller does, from the renders in the Secrets of the Release. */
export async function previewRestarts(
  { home, release, render, inventory }: PreviewScope,
  plan: Plan,
  readLive: (workload: PlannedObject) => Promise<KubeObject | undefined>,
): Promise<Restarts> {
  return await findRestarts(plan, {
    release,
    inventory,
    renderRef: render.renderRef,
    markOf: async (workload) => {
      const live = await readLive(workload).catch(unless(isForbidden));
      return live && restartMarkOf(live);
    },
    load: storedObjectsOf(home, release),
  });
}

/** Says for each workload why its pods restart, or that they may. */
export function withRestartRemarks(
  previews: readonly ObjectPreview[],
  { plan, unknown }: Restarts,
): ObjectPreview[] {
  const remarks = new Map<string, string>();
  for (const { key, restart } of objectsOfPlan(plan))
    if (restart !== undefined) remarks.set(keyString(key), restartText(restart.causes));
  const stay = new Set(previews.flatMap(({ key, action }) => (action === 'unchanged' ? keyString(key) : [])));
  for (const { workload, settings } of unknown) {
    const changing = settings.filter((key) => !stay.has(keyString(key)));
    if (changing.length > 0)
      remarks.set(
        keyString(workload),
        `its pods may restart for a change of ${settingNames(changing)}: you cannot read the version that they run`,
      );
  }
  return previews.map((preview) => {
    const restart = preview.action === 'create' ? undefined : remarks.get(keyString(preview.key));
    return restart === undefined ? preview : { ...preview, restart, remarks: [...preview.remarks, restart] };
  });
}

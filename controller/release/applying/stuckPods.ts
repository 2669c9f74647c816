import type { ObjectKey } from '../../../api/object.ts';
import { deleteStuckPods, notReplacedText } from '../../../apply/pods.ts';
import { objectsOfPlan } from '../../../engine/plan/plan.ts';
import type { HealthOf } from '../../../engine/status/renderHealth.ts';
import { findLive } from '../../../kube/find.ts';
import { ApiError } from '../../../kube/transport/errors.ts';
import { report } from '../../run/report.ts';
import type { CurrentRender, ReleaseRun } from '../../run/run.ts';

/** After going back, deletes the pods that keep a StatefulSet at the abandoned revision (docs/reference/rollout.md, "What a rollback does"). */
export async function replaceStuckPods(
  run: ReleaseRun,
  { plan }: CurrentRender,
  healthOf: HealthOf | undefined,
): Promise<void> {
  const { services, release } = run;
  if (healthOf === undefined) return;
  for (const { key } of objectsOfPlan(plan)) {
    if (key.group !== 'apps' || key.kind !== 'StatefulSet' || healthOf(key)?.state === 'Healthy') continue;
    await replacePodsOf(run, key).catch((error: unknown) => {
      if (!(error instanceof ApiError)) throw error;
      const message = notReplacedText(key, error);
      report(services, release, { type: 'Warning', reason: 'PodNotReplaced', action: 'RollOut', message });
    });
  }
}

async function replacePodsOf({ services, release, signal }: ReleaseRun, key: ObjectKey): Promise<void> {
  const { client, discovery } = services.target;
  const resource = await discovery.resourceFor(key.group, key.kind);
  const set = resource && (await findLive(client, resource, key, { signal }));
  if (set === undefined) return;
  for (const message of await deleteStuckPods(client, set, signal))
    report(services, release, { type: 'Normal', reason: 'PodReplaced', action: 'RollOut', message });
}

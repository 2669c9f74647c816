import { describe, keyOf, type ObjectKey } from '../../api/object.ts';
import { podsOf } from '../../apply/pods.ts';
import { objectsOfPlan } from '../../engine/plan/plan.ts';
import { stuckPods } from '../../engine/pods/stuckPods.ts';
import type { HealthOf } from '../../engine/status/renderHealth.ts';
import { findLive } from '../../kube/find.ts';
import { PODS } from '../../kube/resource.ts';
import { ApiError } from '../../kube/transport/errors.ts';
import { report } from '../run/report.ts';
import type { CurrentRender, ReleaseRun } from '../run/run.ts';

/** After going back, deletes the pods that keep a StatefulSet at the abandoned revision (docs/rollout.md, "What a rollback does"). */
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
      const message = `${describe(key)}: its pods cannot be replaced: ${error.serverMessage} – delete the one that is not ready`;
      report(services, release, { type: 'Warning', reason: 'PodNotReplaced', action: 'RollOut', message });
    });
  }
}

async function replacePodsOf({ services, release, signal }: ReleaseRun, key: ObjectKey): Promise<void> {
  const { client, discovery } = services.target;
  const resource = await discovery.resourceFor(key.group, key.kind);
  const set = resource && (await findLive(client, resource, key, { signal }));
  if (set === undefined) return;
  for (const pod of stuckPods(set, (await podsOf(client, key))?.pods ?? [])) {
    await client.delete(PODS, pod.metadata, {
      uid: pod.metadata.uid ?? '',
      propagationPolicy: 'Background',
      signal,
    });
    const message = `${describe(keyOf(pod))} is deleted: it has the abandoned revision and is not ready, so Kubernetes would not replace it`;
    report(services, release, { type: 'Normal', reason: 'PodReplaced', action: 'RollOut', message });
  }
}

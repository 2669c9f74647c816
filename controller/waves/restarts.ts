import { describe, keyString, type ObjectKey } from '../../api/object.ts';
import { RenderUnreadable } from '../../api/storedRender.ts';
import { findRestarts } from '../../apply/send/restarts.ts';
import type { Plan } from '../../engine/plan/plan.ts';
import { settingNames } from '../../engine/plan/restarts.ts';
import { unless } from '../../kube/transport/errors.ts';
import { RegistryError } from '../../source/registry/errors.ts';
import { report } from '../run/report.ts';
import type { CurrentRender, ReleaseRun } from '../run/run.ts';

/** The plan with the restarts that its settings need. An outage of the render store must not block a version, so it only warns then. */
export async function withRestarts(
  { services, release, stored, redaction }: ReleaseRun,
  { plan, rendered, inventory }: CurrentRender,
): Promise<Plan> {
  const observed = services.observer.of(release);
  const orUnknown = unless((error) => error instanceof RenderUnreadable || error instanceof RegistryError);
  const found = await findRestarts(plan, {
    release: { ...release, status: stored.release.status ?? {} },
    renderRef: rendered.renderRef,
    inventory,
    isUnderWay: stored.release.status?.attempt !== undefined,
    markOf: ({ key }) => observed.get(key)?.restartMark,
    load: async (ref) =>
      (await services.renders.load(services.target, release, ref).catch(orUnknown))?.objects,
  });
  const mayChange = (key: ObjectKey): boolean =>
    observed.get(key)?.wasSent(rendered.bodies.get(keyString(key))?.digest ?? '') !== true;
  for (const { workload, settings } of found.unknown) {
    const changing = settings.filter(mayChange);
    if (changing.length === 0) continue;
    const { kind, name, namespace } = workload;
    const message = redaction.apply(
      `${describe(workload)}: its pods do not restart, since the render store lacks the version that they run – ` +
        `if they need a change of ${settingNames(changing)}: kubectl rollout restart ${kind.toLowerCase()}/${name} -n ${namespace}`,
    );
    report(services, release, { type: 'Warning', reason: 'NotUpdated', action: 'Reconcile', message });
  }
  return found.plan;
}

// Explains why the pods of a render fail. The controller does that when the rollout fails, because a rollback deletes those pods.
//
// Example: the message of the rollout gets the line "Deployment web in shop", with the state of its worst pods and the end of their log.
import pMap from 'p-map';
import { describe, storeKey } from '../../../api/object.ts';
import { podGroupsOf } from '../../../apply/live/pods.ts';
import { objectsOfPlan, type PlannedObject } from '../../../engine/plan/plan.ts';
import { type PodGroup, podGroupText } from '../../../engine/pods/podGroups.ts';
import { hasPods } from '../../../kube/find.ts';
import { ApiError } from '../../../kube/transport/errors.ts';
import type { CurrentRender, ReleaseRun } from '../../run/run.ts';
import { healthReader } from './health.ts';
import { rendersToKeep } from '../../../engine/rollout/renders.ts';
import { redactionForPod } from '../../../apply/live/podSecrets.ts';
import type { KubeClient } from '../../../kube/client.ts';

/** Maximum number of objects whose pods are read. */
const MAX_OBJECTS = 5;
const MAX_MESSAGE_LENGTH = 200;

/** @returns a line for each object whose pods fail */
export async function podReasons(run: ReleaseRun, current: CurrentRender): Promise<string[]> {
  const { services, release, redaction } = run;
  // Pods of earlier versions have the values that the Secrets had then.
  redaction.hide(await services.renders.hidden(release, rendersToKeep(release, release.status ?? {})));
  const healthOf = healthReader(run, current);
  const unhealthy = objectsOfPlan(current.plan)
    .filter(({ key }) => hasPods(key))
    .filter(({ key }) => (healthOf(key)?.state ?? 'Healthy') !== 'Healthy');
  const lines = await pMap(unhealthy.slice(0, MAX_OBJECTS), (planned) => reasonOf(run, planned));
  return lines.flatMap((line) => line ?? []);
}

async function reasonOf(
  { services, release, redaction }: ReleaseRun,
  { key }: PlannedObject,
): Promise<string | undefined> {
  try {
    const [worst] = (await podGroupsOf(services.target.client, key, services.now())) ?? [];
    if (worst === undefined || worst.severity === 'fine') return undefined;
    const message = await messageOf(services.target.client, key.namespace, worst);
    const details = message === '' ? '' : `: ${shortened(redaction.apply(message))}`;
    return redaction.apply(`${describe(key)}: ${podGroupText(worst)}`) + details;
  } catch (error) {
    // Only the explanation is missing, so the rollout still ends.
    if (!(error instanceof ApiError)) throw error;
    services.log.info(
      { release: storeKey(release), err: error },
      'reading the pods of a failed rollout failed',
    );
    return undefined;
  }
}

/** The message of a container that has ended may be the end of its log. */
async function messageOf(client: KubeClient, namespace: string, group: PodGroup): Promise<string> {
  const { message, exitCode, pod: name } = group;
  if (message === '' || exitCode === undefined) return message;
  return (await redactionForPod(client, { namespace, name }))?.apply(message) ?? '';
}

/** The cause is often at the end, as with an image that cannot be pulled. */
function shortened(text: string): string {
  const half = MAX_MESSAGE_LENGTH / 2;
  return text.length <= MAX_MESSAGE_LENGTH ? text : `${text.slice(0, half)}…${text.slice(-half)}`;
}

import type { KubeObject } from '../../api/object.ts';
import { withoutSyncWave } from '../../engine/admission/registration.ts';
import type { KubeClient } from '../../kube/client.ts';
import { type ApplyOptions, applyObjects, Refused } from './objects.ts';
import { printable } from '../../client/text/text.ts';

/** AKS and GKE add their own namespaces to each selector, and do so again after it is replaced. */
const SELECTOR = /\.namespaceSelector(?:\.|$)/;

/**
 * Registers the webhook. GKE Autopilot refuses a rule for all kinds, which only the optional sync-wave webhook has.
 * @returns what the user has to know; empty if everything is registered
 * @throws CliProblem
 */
export async function register(
  client: KubeClient,
  configurations: readonly KubeObject[],
  given: ApplyOptions,
): Promise<string> {
  const options = { ...given, mayTake: SELECTOR };
  try {
    await applyObjects(client, configurations, options);
    return '';
  } catch (error) {
    if (!(error instanceof Refused) || error.object.kind !== 'MutatingWebhookConfiguration') throw error;
    await applyObjects(client, configurations.map(withoutSyncWave), options);
    return `The sync-wave webhook is left out, because the cluster refuses it: ${printable(error.said)}\nReleases work as usual. Only objects that other tools create get no wave annotations.\n`;
  }
}

import { setTimeout as delay } from 'node:timers/promises';
import { API_VERSION, RESOURCES } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import type { V1ValidatingWebhookConfiguration, Wire } from '../../api/wire.ts';
import type { KubeClient } from '../../kube/client.ts';
import { ApiError } from '../../kube/transport/errors.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { DEFAULT_WEBHOOK_PORT, type InstallSettings } from '../../engine/installation/installation.ts';

const ATTEMPTS = 8;
const FIRST_PAUSE_MS = 50;

/** Only the webhook knows that its source is invalid: the schema allows any text. */
function invalidRelease(namespace: string): KubeObject {
  const spec = { source: { inline: 'this is not a manifest' } };
  return { apiVersion: API_VERSION, kind: 'Release', metadata: { name: 'convoy-check', namespace }, spec };
}

/** Whether the API server knows the certificate authority of the webhook. */
export function isTrusted(configuration: KubeObject): boolean {
  const { webhooks = [] } = configuration as Wire<V1ValidatingWebhookConfiguration>;
  return webhooks.every(({ clientConfig }) => (clientConfig.caBundle ?? '') !== '');
}

/**
 * Checks that the webhook rejects an invalid Release. Nothing is created.
 * @returns undefined if it does, else what happened instead
 */
export async function webhookError(client: KubeClient, namespace: string): Promise<string | undefined> {
  try {
    await client.create(RESOURCES.Release, invalidRelease(namespace), { dryRun: true });
    return 'the API server does not ask it: an invalid Release was accepted';
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    return error.serverMessage.includes('denied the request') ? undefined : error.serverMessage;
  }
}

/** @throws CliProblem if the API server cannot reach the webhook */
export async function checkWebhook(
  client: KubeClient,
  { namespace, webhookPort = DEFAULT_WEBHOOK_PORT }: InstallSettings,
): Promise<void> {
  let trouble: string | undefined;
  // API servers learn about a new configuration a moment later, and nothing reports when.
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    trouble = await webhookError(client, namespace);
    if (trouble === undefined) return;
    await delay(FIRST_PAUSE_MS * 2 ** attempt);
  }
  throw new CliProblem('the webhook runs, but does not check Releases', {
    why: [trouble ?? ''],
    hints: [
      `allow the API server to reach port ${webhookPort} of the pods in ${namespace}: check firewalls and NetworkPolicies`,
      'or use a port that is open, such as 10250 on private GKE clusters: --webhook-port PORT',
    ],
  });
}

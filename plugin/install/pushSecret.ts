import { randomBytes } from 'node:crypto';
import { PUSH_NAME, PUSH_SECRET_KEY } from '../../engine/source/pushes.ts';
import type { KubeClient } from '../../kube/client.ts';
import { SECRETS } from '../../kube/resource.ts';
import { isAlreadyExists, unless } from '../../kube/transport/errors.ts';

/** Creates the secret for pushes, unless it exists: Git hosts know it. @returns how to go on */
export async function ensurePushSecret(client: KubeClient, namespace: string): Promise<string> {
  const secret = {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: PUSH_NAME, namespace },
    stringData: { [PUSH_SECRET_KEY]: randomBytes(32).toString('hex') },
  };
  await client.create(SECRETS, secret).catch(unless(isAlreadyExists));
  return `at Service ${PUSH_NAME}, path /push, with the key ${PUSH_SECRET_KEY} of Secret ${PUSH_NAME}`;
}

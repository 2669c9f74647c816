// The two Secrets that the dashboard reads with its own ServiceAccount.
import { randomBytes } from 'node:crypto';
import { CLIENT_KEYS, DASHBOARD_NAME } from '../../api/dashboard.ts';
import type { DataObject } from '../../engine/source/variables.ts';
import type { KubeClient, ObjectName } from '../../kube/client.ts';
import { findLive } from '../../kube/find.ts';
import { SECRETS } from '../../kube/resource.ts';
import { isConflict, unless } from '../../kube/transport/errors.ts';
import { Notice } from './notice.ts';

const KEY = 'cookie-key';
const KEY_BYTES = 32;

/** The manifests have this Secret without data, and the first replica fills it. The right to create Secrets would let it mint tokens. */
export async function ensureCookieKey(client: KubeClient, namespace: string): Promise<Uint8Array> {
  for (;;) {
    const { metadata, data } = await client.get<DataObject>(SECRETS, { namespace, name: DASHBOARD_NAME });
    const key = Buffer.from(data?.[KEY] ?? '', 'base64');
    if (key.length === KEY_BYTES) return key;
    const patch = {
      metadata: { resourceVersion: metadata.resourceVersion },
      data: { [KEY]: randomBytes(KEY_BYTES).toString('base64') },
    };
    await client.patch(SECRETS, metadata, { type: 'merge', patch }).catch(unless(isConflict));
  }
}

export interface Client {
  id: string;
  secret: string;
}

/** @throws Notice */
export async function readClient(client: KubeClient, at: Required<ObjectName>): Promise<Client> {
  const { data } = (await findLive<DataObject>(client, SECRETS, at)) ?? {};
  const [id, secret] = CLIENT_KEYS.map((key) =>
    Buffer.from(data?.[key] ?? '', 'base64')
      .toString()
      .trim(),
  );
  if (id && secret) return { id, secret };
  throw new Notice(
    503,
    'The login is not set up',
    'Ask an administrator to run kubectl convoy doctor.',
    `Secret ${at.name} needs ${CLIENT_KEYS.join(' and ')}`,
  );
}

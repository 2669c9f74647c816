import { createHash, randomUUID } from 'node:crypto';
import type { KubeClient } from '../../kube/client.ts';
import { type Lease, LEASES } from '../../kube/lease/record.ts';
import { isAlreadyExists, unlessGone, unless } from '../../kube/transport/errors.ts';
import { reflectorOf, type ReflectorFault, type Reflector } from '../../kube/watch/reflector.ts';

// Any replica may receive a push, and the leader of each shard needs it. It gets there as an annotation of a Lease that nobody holds.

const NAME = 'convoy-pushes';
const PREFIX = 'push.convoy.kumodo.io/';

/** Repositories share 256 annotations, so that the Lease stays small, and a watch that was cut still finds the last pushes. */
export async function relayPush(client: KubeClient, namespace: string, path: string): Promise<void> {
  const key = PREFIX + createHash('sha256').update(path).digest('hex').slice(0, 2);
  const metadata = { name: NAME, namespace, annotations: { [key]: `${randomUUID()}:${path}` } };
  const patch = (): Promise<unknown> =>
    client.patch(LEASES, { name: NAME, namespace }, { type: 'merge', patch: { metadata } });
  const lease = { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata };
  const written =
    (await patch().catch(unlessGone)) ?? (await client.create(LEASES, lease).catch(unless(isAlreadyExists)));
  if (written === undefined) await patch();
}

export function watchPushes(
  client: KubeClient,
  namespace: string,
  { onPush, onFault }: { onPush: (path: string) => void; onFault: (fault: ReflectorFault) => void },
): Reflector<Lease> {
  const scope = { namespace, fieldSelector: `metadata.name=${NAME}` };
  const watch = reflectorOf<Lease>(client, LEASES, { scope, onFault });
  let seen: Readonly<Record<string, string>> = {};
  const changed = (): void => {
    const { annotations = {} } = watch.list()[0]?.metadata ?? {};
    for (const [key, value] of Object.entries(annotations))
      if (key.startsWith(PREFIX) && seen[key] !== value) onPush(value.slice(value.indexOf(':') + 1));
    seen = annotations;
  };
  watch.addHandler({ onAdd: changed, onUpdate: changed });
  return watch;
}

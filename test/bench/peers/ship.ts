// Writes objects of any tool, and waits until they are ready.
import pMap from 'p-map';
import type { KubeObject } from '../../../api/object.ts';
import type { KubeClient } from '../../../kube/client.ts';
import { CONFIG_MAPS } from '../../../kube/resource.ts';
import { listWatchOf } from '../../../kube/watch/listWatch.ts';
import { Reflector } from '../../../kube/watch/reflector.ts';
import { isDeepStrictEqual } from 'node:util';
import { valueAt } from '../../../engine/objects/pointer.ts';

const LIMIT_MS = 15 * 60_000;

interface Status {
  conditions?: { type: string; status: string; message: string; observedGeneration?: number }[];
  lastAppliedRevision?: string;
  lastHealthy?: { revision: string };
  // Of Argo CD.
  sync?: { status: string; revision?: string; comparedTo?: { source: object } };
  health?: { status: string };
}

function resourceFor({ apiVersion, kind }: KubeObject): typeof CONFIG_MAPS {
  const [group = '', version = ''] = apiVersion.split('/');
  return { ...CONFIG_MAPS, group, version, kind, plural: `${kind.toLowerCase().replace(/y$/, 'ie')}s` };
}

export async function write(client: KubeClient, object: KubeObject): Promise<KubeObject> {
  return (await client.apply(resourceFor(object), object, { fieldManager: 'bench', force: true })).object;
}

/** @param objects of one kind */
export async function ship(client: KubeClient, objects: readonly KubeObject[]): Promise<void> {
  await untilReady(client, await pMap(objects, (object) => write(client, object), { concurrency: 4 }));
}

export async function untilReady(
  client: KubeClient,
  objects: readonly KubeObject[],
  commit = '',
): Promise<void> {
  const [first] = objects;
  if (first === undefined) return;
  const open = new Map(objects.map((one) => [one.metadata.uid, one]));
  const all = Promise.withResolvers<undefined>();
  let latest = '';
  const seen = (object: KubeObject): void => {
    const { uid, name } = object.metadata;
    const { isReady, revision, message } = (object.kind === 'Application' ? byArgo : byConditions)(
      object,
      open.get(uid),
    );
    if (isReady && revision.includes(commit)) open.delete(uid);
    else if (open.has(uid)) latest = `${name}: ${message}`;
    if (open.size === 0) all.resolve(undefined);
  };
  const selected = { labelSelector: `part=${first.metadata.labels?.['part'] ?? ''}` };
  const reflector = new Reflector(listWatchOf(client, resourceFor(first), selected), {
    onFault: ({ error }) => all.reject(error),
  });
  reflector.addHandler({ onAdd: seen, onUpdate: seen });
  const stop = new AbortController();
  const running = reflector.run(stop.signal);
  const timer = setTimeout(
    () => all.reject(new Error(`${open.size} are not ready, such as ${latest}`)),
    LIMIT_MS,
  );
  await all.promise.finally(() => {
    clearTimeout(timer);
    stop.abort();
  });
  await running;
}

interface Readiness {
  isReady: boolean;
  revision: string;
  message: string;
}

function byConditions(object: KubeObject, written: KubeObject | undefined): Readiness {
  const { conditions = [], lastAppliedRevision, lastHealthy } = (object['status'] ?? {}) as Status;
  const verdicts = conditions.filter(({ type }) => type === 'Ready' || type === 'Healthy');
  const isCurrent = verdicts.some(
    ({ type, observedGeneration }) => type === 'Ready' && observedGeneration === written?.metadata.generation,
  );
  return {
    isReady: isCurrent && verdicts.every(({ status }) => status === 'True'),
    revision: lastAppliedRevision ?? lastHealthy?.revision ?? '',
    message: verdicts.map(({ message }) => message).join('; '),
  };
}

/** An Application has no observed generation, but says which source it has compared. */
function byArgo(object: KubeObject, written: KubeObject | undefined): Readiness {
  const { sync, health, conditions = [] } = (object['status'] ?? {}) as Status;
  const isCurrent = isDeepStrictEqual(sync?.comparedTo?.source, valueAt(written, '/spec/source'));
  return {
    isReady: isCurrent && sync?.status === 'Synced' && health?.status === 'Healthy',
    revision: sync?.revision ?? '',
    message: [sync?.status, health?.status, ...conditions.map(({ message }) => message)].join('; '),
  };
}

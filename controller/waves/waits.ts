import { metadataWith, groupKindOf, type KubeObject } from '../../api/object.ts';
import type { V1CustomResourceDefinitionSpec, Wire } from '../../api/wire.ts';
import type { TargetCluster } from '../../apply/cluster/cluster.ts';
import { existence } from '../../engine/plan/existence.ts';
import { crdResources } from '../../kube/discovery/crdResources.ts';
import { CUSTOM_RESOURCE_DEFINITIONS, NAMESPACES } from '../../kube/resource.ts';
import { unlessAborted } from '../../runtime/time/clock.ts';
import { reflectorOf, type ReflectorFault, type Reflector } from '../../kube/watch/reflector.ts';

/**
 * Waits until these Namespaces exist and are not being deleted.
 * @throws if the signal aborts
 */
export async function namespacesReady(
  { watcher }: TargetCluster,
  names: readonly string[],
  onFault: (fault: ReflectorFault) => void,
  signal: AbortSignal,
): Promise<void> {
  const missing = new Set(names);
  const transform = (one: KubeObject): KubeObject => ({
    ...one,
    metadata: metadataWith(one.metadata, ['uid', 'resourceVersion', 'deletionTimestamp']),
  });
  const watch = reflectorOf(watcher, NAMESPACES, { onFault, transform });
  await usableUntil(watch, signal, ({ metadata }) => {
    missing.delete(metadata.name);
    return missing.size === 0;
  });
}

/** Watches objects, and calls `isEnough` for each that can be used, until it returns true. */
async function usableUntil(
  watch: Reflector<KubeObject>,
  signal: AbortSignal,
  isEnough: (object: KubeObject) => boolean,
): Promise<void> {
  const enough = Promise.withResolvers<undefined>();
  const seen = (object: KubeObject): void => {
    if (existence(object)?.usable === true && isEnough(object)) enough.resolve(undefined);
  };
  watch.addHandler({ onAdd: seen, onUpdate: seen });
  const done = new AbortController();
  void watch.run(AbortSignal.any([signal, done.signal]));
  try {
    await unlessAborted(enough.promise, signal);
  } finally {
    done.abort();
  }
}

/**
 * Waits until the types of all these objects are served, and registers them with discovery. Their CRDs need not be in the render: an
 * operator may install them when it starts.
 * @throws if the signal aborts
 */
export async function typesReady(
  { watcher, discovery }: TargetCluster,
  objects: readonly KubeObject[],
  onFault: (fault: ReflectorFault) => void,
  signal: AbortSignal,
): Promise<void> {
  const missing = new Set(objects.map((object) => groupKindOf(object)));
  const watch = reflectorOf(watcher, CUSTOM_RESOURCE_DEFINITIONS, {
    onFault,
    transform: withoutSchemas,
  });
  await usableUntil(watch, signal, (crd) => {
    for (const resource of crdResources(crd)) {
      discovery.register(resource);
      missing.delete(`${resource.group}/${resource.kind}`);
    }
    return missing.size === 0;
  });
}

/** Drops the schemas, which are most of the size of a CRD. */
function withoutSchemas(crd: KubeObject): KubeObject {
  const { versions = [] } = (crd['spec'] ?? {}) as Partial<Wire<V1CustomResourceDefinitionSpec>>;
  const spec = {
    ...(crd['spec'] as object),
    versions: versions.map(({ name, served }) => ({ name, served })),
  };
  return { ...crd, spec };
}

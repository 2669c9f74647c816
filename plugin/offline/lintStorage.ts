import { posix } from 'node:path';
import { groupOf, type KubeObject } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import type { ReleaseSet } from '../../api/set.ts';
import { reviewInline } from '../../engine/admission/inline.ts';
import { unguardedStorage, unguardedStorageText } from '../../engine/admission/unguardedStorage.ts';
import { builtInScope } from '../../engine/objects/builtIn.ts';
import type { SourceObject } from '../../engine/objects/kubeObject.ts';
import { objectsOfPlan } from '../../engine/plan/plan.ts';
import { safePath } from '../../engine/source/files.ts';

export type FileObject = SourceObject & { path: string };

/** A Release in a file, or one that a set in a file makes. */
export interface Declared {
  /** The Release or the set. */
  from: FileObject;
  release: Release;
  set?: ReleaseSet;
}

/** One warning for each Release or set that prunes storage with neither a grace nor a confirmation. */
export function storageWarnings(
  declared: readonly Declared[],
  all: readonly FileObject[],
  namespace: string,
): { from: FileObject; message: string }[] {
  const readers = declared.filter(({ release }) => release.spec.source.inline === undefined);
  const isOnlyReader = new Set(readers.map(({ from }) => from)).size === 1;
  return [...Map.groupBy(declared, ({ from }) => from)].flatMap(([from, releases]) => {
    const storage = releases.flatMap(({ release: given, set }) => {
      const release = { ...given, metadata: { namespace, ...given.metadata } };
      const render =
        release.spec.source.inline === undefined
          ? looseRender(release, all, isOnlyReader)
          : inlineRender(release);
      return unguardedStorage(release, render, set);
    });
    const spec = from.object.kind === 'ReleaseSet' ? 'spec.template.spec' : 'spec';
    return storage.length === 0 ? [] : { from, message: unguardedStorageText(storage, spec) };
  });
}

type Placed = Release & { metadata: { namespace: string } };

function inlineRender(release: Placed): KubeObject[] {
  const { metadata, spec } = release;
  const { plan } = reviewInline(release, {
    namespace: metadata.namespace,
    limits: {},
    mutations: spec.mutations,
  });
  return plan === undefined ? [] : objectsOfPlan(plan).map(({ object }) => object);
}

/** The files at the `content.path` of a Release stand for its source. Without such files, all do, unless they may belong to another Release. */
function looseRender(
  { metadata, spec }: Placed,
  all: readonly FileObject[],
  isOnlyReader: boolean,
): KubeObject[] {
  const folder = safePath(spec.content?.path ?? '') ?? '';
  const atPath =
    folder === '' ? [] : all.filter(({ path }) => posix.join('/', path, '/').includes(`/${folder}/`));
  const namespace = spec.targetNamespace ?? metadata.namespace;
  return (atPath.length === 0 && isOnlyReader ? all : atPath).map(({ object }) =>
    builtInScope(groupOf(object.apiVersion), object.kind) === 'Cluster'
      ? object
      : { ...object, metadata: { namespace, ...object.metadata } },
  );
}

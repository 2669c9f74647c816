import type { KubeObject } from '../../api/object.ts';

/** The cluster does not serve the type of an object. Somebody may still install it, so this is worth another try. */
export class NotServed extends Error {
  override name = 'NotServed';

  constructor({ kind, apiVersion }: Pick<KubeObject, 'kind' | 'apiVersion'>, cause?: unknown) {
    super(
      `the cluster does not serve the kind ${kind} in ${apiVersion} – correct apiVersion and kind, or install its CustomResourceDefinition`,
      { cause },
    );
  }
}

/** An immutable field differs, and the object may not be deleted to be created again. */
export class RecreateRefused extends Error {
  override name = 'RecreateRefused';
}

/** An object is deleted to be created again, and is not gone yet. */
export class BeingRecreated extends Error {
  override name = 'BeingRecreated';
}

/** A CRD is not served while another one has one of its names. */
export class NamesTaken extends Error {
  override name = 'NamesTaken';
}

/** Objects of the render belong to somebody else; nothing was applied. */
export class OwnershipConflict extends Error {
  /** UIDs of the objects that the Release would take if their owner gave them up. */
  awaited: readonly string[] = [];
  /** A line for each object, by its key. */
  blockers: ReadonlyMap<string, string> = new Map();
  override name = 'OwnershipConflict';
}

import type { KubeObject, ObjectKey } from '../../api/object.ts';
import type { JobEnd } from '../../engine/health/workloads.ts';
import type { PlannedObject } from '../../engine/plan/plan.ts';
import type { ObjectHealth } from '../../engine/waves/gate.ts';
import type { ApiResource } from '../../kube/resource.ts';
import { markOf } from './observed.ts';
import type { SentApply, TrackedObject } from './trackedObject.ts';
import { type Comparison } from '../../apply/compare.ts';

/** What the observer provides for the objects of one Release. */
interface ObjectLookup {
  find: (key: ObjectKey) => TrackedObject | undefined;
  applied: (
    tracked: TrackedObject,
    resource: ApiResource,
    object: KubeObject,
    sent: SentApply,
  ) => Promise<void>;
  compared: (tracked: TrackedObject, comparison: Comparison, sent: SentApply) => Promise<void>;
  isWatched: (planned: PlannedObject) => boolean;
  now: () => number;
}

/** The state of the objects that one Release tracks. */
export class ReleaseObjects {
  readonly #source: ObjectLookup;

  constructor(source: ObjectLookup) {
    this.#source = source;
  }

  /** True if an apply of this body would change nothing. */
  isUnchanged(key: ObjectKey, digest: string, allowed?: readonly string[]): boolean {
    return this.#source.find(key)?.isUnchanged(digest, allowed) === true;
  }

  /** True if the object is being deleted. */
  isEnding(key: ObjectKey): boolean {
    return this.#source.find(key)?.isEnding === true;
  }

  /** The UID of an object; '' if unknown. */
  uidOf(key: ObjectKey): string {
    return this.#source.find(key)?.uid ?? '';
  }

  /** True if the difference between this body and the live object is known without a dry run. */
  isCompared(key: ObjectKey, digest: string, allowed?: readonly string[]): boolean {
    return this.#source.find(key)?.isCompared(digest, allowed) === true;
  }

  /** True if the answer of a dry run equals the last seen state, so that an apply would change nothing. */
  matchesLastSeen(key: ObjectKey, object: KubeObject): boolean {
    const { uid = '', resourceVersion = '' } = object.metadata;
    return this.#source.find(key)?.matchesLastSeen({ uid, resourceVersion, mark: markOf(object) }) === true;
  }

  /** Records the result of a dry run for an object that is not applied. */
  async compared(key: ObjectKey, comparison: Comparison, sent: SentApply): Promise<void> {
    const tracked = this.#source.find(key);
    if (tracked !== undefined) await this.#source.compared(tracked, comparison, sent);
  }

  /** How an object differs from the render; undefined if it does not. */
  differenceOf(key: ObjectKey): string | undefined {
    return this.#source.find(key)?.difference;
  }

  /** What a workload says about its pods; undefined for other objects, and until it is seen. */
  podsOf(key: ObjectKey): TrackedObject['pods'] {
    return this.#source.find(key)?.pods;
  }

  /** The state of a Job, and whether the last apply sent this body. */
  jobOf(key: ObjectKey, digest: string): { exists: boolean; wasSent: boolean; ended: JobEnd | undefined } {
    const tracked = this.#source.find(key);
    return {
      exists: tracked?.exists === true,
      wasSent: tracked?.wasSent(digest) === true,
      ended: tracked?.ended,
    };
  }

  /** The field manager other than Convoy that changed an object last; '' if there is none. */
  editorOf(key: ObjectKey): string {
    return this.#source.find(key)?.editor ?? '';
  }

  /** The remaining back-off before an object that was deleted repeatedly is applied again, in milliseconds. */
  backoffOf(key: ObjectKey): number {
    return Math.max(0, (this.#source.find(key)?.backoffUntil ?? 0) - this.#source.now());
  }

  /** How others have changed an object since it was applied; undefined if they have not, or if unknown. */
  driftOf(key: ObjectKey): string | undefined {
    return this.#source.find(key)?.drift;
  }

  /** Records that no apply is needed. */
  confirm(key: ObjectKey, sent: SentApply): void {
    this.#source.find(key)?.confirm(sent);
  }

  /** Call before an apply is sent. @returns callbacks for its outcome */
  beginApply(key: ObjectKey): {
    applied: (resource: ApiResource, object: KubeObject, sent: SentApply) => Promise<void>;
    failed: () => void;
  } {
    const tracked = this.#source.find(key);
    tracked?.beginApply();
    return {
      applied: async (resource, object, sent) => {
        if (tracked !== undefined) await this.#source.applied(tracked, resource, object, sent);
      },
      failed: () => tracked?.failed(),
    };
  }

  /** Health of an object for a render; undefined if it was not applied for that render. */
  healthOf(key: ObjectKey, renderRef: string): ObjectHealth | undefined {
    return this.#source.find(key)?.healthFor(renderRef);
  }

  /** True if this process has applied the object for this render. */
  wasApplied(key: ObjectKey, renderRef: string): boolean {
    return this.#source.find(key)?.renderRef === renderRef;
  }

  /** `namespace/name` of the Release in the labels of an object; '' if it has none or does not exist. */
  ownerOf(key: ObjectKey): string {
    return this.#source.find(key)?.owner ?? '';
  }

  /** True if changes of the object wake the Release; if not, the object has to be polled. */
  isWatched(planned: PlannedObject): boolean {
    return this.#source.isWatched(planned);
  }
}

import { API_VERSION, GROUP } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import { reviewObject } from '../../engine/admission/reviewObject.ts';
import type { RenderLimits } from '../../engine/objects/limits.ts';
import { SandboxEnded } from '../../runtime/sandbox/sandbox.ts';
import { Sandboxes } from '../../runtime/sandbox/sandboxes.ts';
import { MalformedReview } from './admissionReview.ts';
import { type ReviewedRequest, type ReviewJob, reviewRequest } from './reviewRequest.ts';
import { type AdmissionDecision, ALLOWED } from './verdict.ts';
import type { SandboxedReview } from './worker.ts';

/** Up to this size (bytes), a request is read in the main process: it cannot delay others noticeably. */
const SMALL = 64 * 1024;
/** Limits for what a small source can grow to. */
const SMALL_LIMITS: Partial<RenderLimits> = { aliasText: SMALL, mutatedText: 4 * SMALL };
/** For the large requests of a namespace that wait at the same time, in bytes. */
const MAX_WAITING = 32 * 1024 * 1024;
const BUSY = { reason: 'TooManyRequests', message: 'the webhook is busy: try again' } as const;

/** Reads and reviews requests; large ones in sandboxes, with a share for each namespace. */
export class Reviewer {
  readonly #sandboxes = new Sandboxes<ReviewJob, SandboxedReview>({
    file: new URL('./worker.ts', import.meta.url),
    places: 4,
    heapMiB: 128,
    timeoutMs: 8_000,
    idleMs: 10_000,
  });
  /** Bytes of large requests by namespace. */
  readonly #waiting = new Map<string, number>();

  /** Loads the schemas in advance, so that the first request is not slow. */
  async load(): Promise<void> {
    await reviewObject(blank('Release'), '');
  }

  /**
   * @param signal aborts when an answer is due
   * @throws MalformedReview
   */
  async review(job: ReviewJob, signal: AbortSignal): Promise<ReviewedRequest> {
    if (job.body.length <= SMALL) {
      const reviewed = await reviewRequest(job, SMALL_LIMITS);
      if (reviewed.review?.isTooLarge !== true) return reviewed;
    }
    const head = headOf(job.body);
    const { namespace } = head;
    const size = job.body.length;
    if ((this.#waiting.get(namespace) ?? 0) + size > MAX_WAITING) return notReviewed(head, BUSY);
    this.#wait(namespace, size);
    try {
      return await this.#reviewLarge(job, head, signal);
    } finally {
      this.#wait(namespace, -size);
    }
  }

  async #reviewLarge(job: ReviewJob, head: Head, signal: AbortSignal): Promise<ReviewedRequest> {
    try {
      const reviewed = await this.#sandboxes.run(job, { group: head.namespace, signal });
      if ('malformed' in reviewed) throw new MalformedReview(reviewed.malformed);
      return reviewed;
    } catch (error) {
      if (error instanceof SandboxEnded)
        return notReviewed(head, {
          reason: 'Invalid',
          message: `it cannot be reviewed: ${error.message}: split it into several objects`,
        });
      if (!signal.aborted) throw error;
      return notReviewed(head, BUSY);
    }
  }

  #wait(namespace: string, by: number): void {
    const size = (this.#waiting.get(namespace) ?? 0) + by;
    if (size > 0) this.#waiting.set(namespace, size);
    else this.#waiting.delete(namespace);
  }

  close(): void {
    this.#sandboxes.close();
  }
}

interface Head {
  uid: string;
  /** API group of the object. */
  group: string;
  namespace: string;
}

/** The API server writes these fields before the object. */
const HEAD_BYTES = 4096;

function headOf(body: Uint8Array): Head {
  const text = Buffer.from(body.subarray(0, HEAD_BYTES)).toString('utf8');
  const valueOf = (field: string): string => new RegExp(`"${field}":"([^"]*)"`).exec(text)?.[1] ?? '';
  return { uid: valueOf('uid'), group: valueOf('group'), namespace: valueOf('namespace') };
}

/** Rejects an object of Convoy. Other objects are only annotated, which is left out. */
function notReviewed(
  { uid, group, namespace }: Head,
  refusal: Pick<Extract<AdmissionDecision, { allowed: false }>, 'reason' | 'message'>,
): ReviewedRequest {
  return {
    uid,
    namespace,
    kind: { group, version: '', kind: '' },
    name: '',
    operation: 'CREATE',
    user: '',
    object: blank(''),
    oldObject: undefined,
    fieldManager: undefined,
    isDryRun: false,
    review: undefined,
    blocker: group === GROUP ? { allowed: false, ...refusal } : ALLOWED,
  };
}

function blank(kind: string): KubeObject {
  return { apiVersion: API_VERSION, kind, metadata: { name: '' } };
}

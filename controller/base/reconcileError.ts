import type { AppliedReason, FailureStage, ReadyReason } from '../../api/conditions.ts';
import type { ObjectKey } from '../../api/object.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import { isAccessDenied } from '../../kube/refusal.ts';
import type { ClosedWindow } from '../../api/releasePolicy.ts';

/**
 * What continues the Release after a halt, besides `spec.interval` (`resultOf` in controller/release/outcome/result.ts):
 * - `change`: a change of the Release, its source or the cluster
 * - `retry`: a retry with back-off, since the error may be temporary
 * - `event`: an event that a watch reports
 */
export type Resume = 'change' | 'retry' | 'event';

export interface ReconcileErrorOptions {
  reason: AppliedReason | ReadyReason;
  /** The step that failed; undefined for a hold, which is not a failure. */
  stage?: FailureStage;
  resume: Resume;
  /** The sentence with which Ready begins, if the reason says too little. */
  summary?: string | undefined;
  /** Sets Applied to False even if the reason alone would not. */
  isNotApplied?: boolean;
  /** Back-off that the server asked for (`Retry-After`), in milliseconds. */
  retryAfterMs?: number | undefined;
  /** Reconcile again at this time at the latest, in milliseconds since the epoch. */
  dueAt?: number | undefined;
  /** Text for `lastAttempted.failure`; by default the message. It must not contain wave numbers. */
  failure?: string;
  /** Namespaces that are missing: the reconcile is retried as soon as they exist. */
  namespaces?: readonly string[];
  /** The server did not answer. Retried often: a retry is cheap, and no event says when the server is back. */
  isUnanswered?: boolean;
  /** UIDs of the objects of other Releases that it waits for. */
  awaited?: readonly string[];
  /** The objects that the API server has rejected. */
  refused?: readonly ObjectKey[];
  /** For `status.window`. */
  window?: ClosedWindow;
  cause?: unknown;
}

/** Ends a reconcile early. Carries the status reason, and says when to reconcile again. */
export class ReconcileError extends Error {
  readonly reason: AppliedReason | ReadyReason;
  readonly stage: FailureStage | undefined;
  readonly resume: Resume;
  readonly summary: string | undefined;
  readonly isNotApplied: boolean;
  readonly retryAfterMs: number | undefined;
  readonly dueAt: number | undefined;
  readonly namespaces: readonly string[];
  readonly isUnanswered: boolean;
  readonly awaited: readonly string[] | undefined;
  readonly refused: readonly ObjectKey[];
  readonly window: ClosedWindow | undefined;
  #failure: string | undefined;

  constructor(message: string, options: ReconcileErrorOptions) {
    super(message, { cause: options.cause });
    this.name = 'ReconcileError';
    this.reason = options.reason;
    this.stage = options.stage;
    this.resume = options.resume;
    this.summary = options.summary;
    this.isNotApplied = options.isNotApplied === true;
    this.retryAfterMs = options.retryAfterMs;
    this.dueAt = options.dueAt;
    this.namespaces = options.namespaces ?? [];
    this.isUnanswered = options.isUnanswered === true;
    this.awaited = options.awaited;
    this.refused = options.refused ?? [];
    this.window = options.window;
    this.#failure = options.failure;
  }

  get lacksRights(): boolean {
    return this.cause instanceof SourceError && isAccessDenied(this.cause.cause);
  }

  get failure(): string {
    return this.#failure ?? this.message;
  }

  /** Rewrites all texts, for example to redact Secret values. */
  reword(rewrite: (text: string) => string): void {
    this.message = rewrite(this.message);
    if (this.#failure !== undefined) this.#failure = rewrite(this.#failure);
  }
}

/** True if the reconcile only waits for something, which is not a failure. */
export function isHold(error: unknown): error is ReconcileError {
  return error instanceof ReconcileError && error.stage === undefined;
}

export function renderFailed(message: string, options: Partial<ReconcileErrorOptions> = {}): ReconcileError {
  return new ReconcileError(message, {
    reason: 'RenderFailed',
    stage: 'Render',
    resume: 'change',
    ...options,
  });
}

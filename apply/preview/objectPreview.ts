import type { KubeObject, ObjectKey } from '../../api/object.ts';
import type { Plan, PlannedObject } from '../../engine/plan/plan.ts';
import type { ReleaseRender } from '../../engine/render/releaseRender.ts';
import type { ApplyError } from '../object/applyError.ts';
import type { Sent } from '../object/object.ts';
import type { OwnershipScope } from '../live/ownership.ts';

/**
 * What a sync does with an object. `leave`: it stays on the cluster although the source no longer has it; `refused`: the API server or
 * another Release rejects it.
 */
export type PreviewAction = 'create' | 'change' | 'recreate' | 'delete' | 'leave' | 'unchanged' | 'refused';

export interface ObjectPreview {
  key: ObjectKey;
  wave: number;
  action: PreviewAction;
  /** Why, or what else to know. */
  remarks: string[];
  /** Without what the API server itself sets. */
  before?: KubeObject;
  after?: KubeObject;
  /** Absent if the source no longer has the object. */
  rendered?: KubeObject;
  /** With `refused`: the answer of the API server. */
  error?: ApplyError;
  /** With `leave`: it may still be deleted, in this sync or later. */
  isForNow?: boolean;
  /** Others share it, so that it does not become an object of the Release. */
  isLeftToOthers?: boolean;
  /** The one of the remarks that says why its pods restart. */
  restart?: string;
}

export interface PreviewScope extends OwnershipScope {
  render: ReleaseRender;
  plan: Plan;
  /** The render is a stored one, for a pin. */
  isGoingBack: boolean;
  signal: AbortSignal;
  /** Called for each object that was tested. */
  onTested?: () => void;
  /** What the caller has read already. An object that is absent, or as the render wants it, then costs no request. */
  seen?: (key: ObjectKey) => KubeObject | 'absent' | undefined;
}

/** What the API server says about one object. */
export interface TestedObject {
  planned: PlannedObject;
  /** The object as an apply would leave it. */
  sent?: Sent;
  /** Why it would be rejected. Without `sent` and `error`, the object can be tested only when others of the render are applied. */
  error?: ApplyError;
}

/** The remark for an object whose change no field of the preview shows. */
export const REPAIRED = 'fields of others that contradict the source are removed';

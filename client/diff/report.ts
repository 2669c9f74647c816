import type { ObjectKey } from '../../api/object.ts';
import type { PreviewAction } from '../../apply/preview/objectPreview.ts';
import type { Pair } from '../compare/mask.ts';
import type { MissingRight } from '../session/inventory.ts';

/** `unknown`: you lack a right that is needed to find out what a sync would do. */
export type DiffAction = PreviewAction | 'unknown';

/** One object of the render or of the inventory, without values of Secrets. */
export interface ObjectDiff extends Pair {
  key: ObjectKey;
  wave: number;
  action: DiffAction;
  /** Why, or what else to know. */
  remarks: string[];
}

export interface DiffReport {
  release: { namespace: string; name: string };
  /** In order of wave, then key. */
  objects: ObjectDiff[];
  /** The hooks that would run, since the render is another one. */
  hooks?: string[];
  /** What to know about the Release or the render as a whole. */
  notes: string[];
  /** What could not be checked, apart from single objects. */
  gaps: string[];
  missing: MissingRight[];
}

/** Actions that change the cluster or the inventory. */
const DIFFERENCES: ReadonlySet<DiffAction> = new Set(['create', 'change', 'recreate', 'delete', 'leave']);

export function differs({ objects, hooks = [] }: DiffReport): boolean {
  return hooks.length > 0 || objects.some(({ action }) => DIFFERENCES.has(action));
}

/** Whether a sync may do something other than the report says. */
export function isUnverified({ objects, gaps }: DiffReport): boolean {
  return gaps.length > 0 || objects.some(({ action }) => action === 'refused' || action === 'unknown');
}

// The phases of Helm's hooks, and those of Convoy that run them.
import type { ChartPhase } from '../../api/annotations.ts';
import type { KubeObject } from '../../api/object.ts';
import { helmPhasesOf } from './helmAnnotations.ts';
import { markHook } from './markHook.ts';

export const BEFORE = ['pre-install', 'pre-upgrade'];
export const SYNC = [...BEFORE, 'post-install', 'post-upgrade'];
export const DELETE = ['pre-delete', 'post-delete'];
export const ROLLBACK = ['pre-rollback', 'post-rollback'];

/** The hooks of Helm that each phase runs. */
export type Due = Partial<Record<ChartPhase, readonly string[]>>;

export const AT_DELETION = { preDelete: ['pre-delete'], postDelete: ['post-delete'] };
export const AT_ROLLBACK = { preRollback: ['pre-rollback'], postRollback: ['post-rollback'] };
/** @returns whether it runs in any phase */
export function markPhases(object: KubeObject, due: Due): boolean {
  const named = helmPhasesOf(object);
  return markHook(object, { runsAt: (phase) => named.some((name) => due[phase]?.includes(name)) });
}

export function isJob({ apiVersion, kind }: KubeObject): boolean {
  return kind === 'Job' && apiVersion.startsWith('batch/');
}

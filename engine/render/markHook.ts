import { CHART_HOOK, CHART_PHASES, type ChartPhase, HOOK } from '../../api/annotations.ts';
import type { KubeObject } from '../../api/object.ts';

/** An object that is a hook, whether it was written for Helm or for Argo CD. */
export interface HookMark {
  runsAt: (phase: ChartPhase) => boolean;
  /** Orders the hooks of a phase. */
  weight?: number;
  /** As in `helm.sh/hook-delete-policy`. */
  deletePolicies?: readonly string[];
}

/**
 * Writes the hook into the annotations of its object. Stored renders have Helm's names for weight and policies, and other names would
 * change their digests and run their hooks again.
 * @returns whether it runs in any phase
 */
export function markHook(object: KubeObject, { runsAt, weight = 0, deletePolicies = [] }: HookMark): boolean {
  if (object.metadata.annotations?.[HOOK] !== undefined) return true;
  const phases = CHART_PHASES.filter(runsAt);
  annotate(object, {
    [CHART_HOOK]: phases.join(','),
    ...(weight !== 0 && { 'helm.sh/hook-weight': String(weight) }),
    ...(deletePolicies.length > 0 && { 'helm.sh/hook-delete-policy': deletePolicies.join(',') }),
  });
  return phases.length > 0;
}

/** Annotations that the object has already are kept. */
export function annotate({ metadata }: KubeObject, annotations: Record<string, string>): void {
  metadata.annotations = { ...annotations, ...metadata.annotations };
}

import { CHART_HOOK, CHART_PHASES, type ChartPhase, HOOK } from '../../api/annotations.ts';
import type { KubeObject } from '../../api/object.ts';
import { isMap } from './value.ts';

const ARGO_HOOK = 'argocd.argoproj.io/hook';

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

/**
 * Returns a function that gives a hook with `generateName` a name, and modifies its document. The next one with the same
 * `generateName` and phases gets a number.
 */
export function hookNamer({ isArgo }: { isArgo: boolean }): (document: unknown) => void {
  const marks = [...(isArgo ? [ARGO_HOOK] : []), HOOK, 'helm.sh/hook'];
  const counts = new Map<string, number>();
  return (document) => {
    const { kind, metadata } = isMap(document) ? document : {};
    if (!isMap(metadata)) return;
    const { name, namespace, generateName, annotations } = metadata;
    if (typeof generateName !== 'string' || (name ?? '') !== '' || !isMap(annotations)) return;
    const mark = marks.find((one) => annotations[one] !== undefined);
    if (mark === undefined) return;
    const stem = generateName.replace(/[-.]+$/, '');
    const id = JSON.stringify([kind, namespace, stem, annotations[mark]]);
    const count = (counts.get(id) ?? 0) + 1;
    counts.set(id, count);
    metadata['name'] = count === 1 ? stem : `${stem}-${count}`;
    // Stored renders for Argo CD do not have the field.
    if (mark === ARGO_HOOK) delete metadata['generateName'];
  };
}

/** Whether the name of a hook may be that of hookNamer, which its author has not chosen. */
export function mayBeNamed({ metadata }: KubeObject): boolean {
  return 'generateName' in metadata || metadata.annotations?.[ARGO_HOOK] !== undefined;
}

/** Whether a live object was created as a hook, by Convoy, Helm or Argo CD. */
export function wasHook({ metadata: { annotations = {} } }: KubeObject): boolean {
  return [CHART_HOOK, 'helm.sh/hook', ARGO_HOOK].some((mark) => annotations[mark] !== undefined);
}

/** Annotations that the object has already are kept. */
export function annotate({ metadata }: KubeObject, annotations: Record<string, string>): void {
  metadata.annotations = { ...annotations, ...metadata.annotations };
}

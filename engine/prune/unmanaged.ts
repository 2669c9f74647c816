// Tells a claim or volume that a user has made by hand from one that a tool manages.
//
// Example: a Release adopts the claim `data`, which has no label of Helm, Flux or Argo CD. The claim gets a mark, and Convoy never deletes it.
import { EXISTED_BEFORE, RELEASE_LABEL } from '../../api/annotations.ts';
import type { KubeObject } from '../../api/object.ts';
import { isApplied } from '../plan/deletion.ts';

/** Labels and annotations that only these tools set. Others, such as `app.kubernetes.io/instance`, also come from templates of claims. */
const MARKS: readonly string[] = [
  RELEASE_LABEL,
  'meta.helm.sh/release-name',
  'kustomize.toolkit.fluxcd.io/name',
  'helm.toolkit.fluxcd.io/name',
  'argocd.argoproj.io/tracking-id',
  'argocd.argoproj.io/instance',
];
const MANAGERS: ReadonlySet<string | undefined> = new Set([
  'helm',
  'helm-controller',
  'kustomize-controller',
  'argocd-controller',
  'argocd-application-controller',
]);

/** Whether a claim or volume that a Release is about to adopt needs the mark that keeps it: no tool would have deleted it so far. */
export function needsMark(live: KubeObject): boolean {
  const { labels, annotations, managedFields = [] } = live.metadata;
  return (
    !isApplied(live) &&
    ![...MARKS, EXISTED_BEFORE].some((name) => (labels?.[name] ?? annotations?.[name]) !== undefined) &&
    !managedFields.some(({ manager }) => MANAGERS.has(manager))
  );
}

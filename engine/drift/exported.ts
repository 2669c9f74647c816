import { groupKindOf, type KubeObject } from '../../api/object.ts';
import { omit } from '../objects/value.ts';

// A manifest from `kubectl get -o yaml` has fields that only Kubernetes may write. They stay in the render, whose digest must not change.

/** The API server rejects a manifest with these, at once or when the object changes. */
const OF_THE_SERVER: readonly string[] = ['resourceVersion', 'uid', 'managedFields'];

/** Annotations in which Kubernetes counts versions, and would correct Convoy for ever. */
const COUNTERS: ReadonlyMap<string, string> = new Map([
  ['apps/Deployment', 'deployment.kubernetes.io/revision'],
  ['apps/DaemonSet', 'deprecated.daemonset.template.generation'],
  ['argoproj.io/Rollout', 'rollout.argoproj.io/revision'],
]);

/** @returns the same object if it has no such field */
export function withoutExported(manifest: KubeObject): KubeObject {
  const { metadata } = manifest;
  const counter = COUNTERS.get(groupKindOf(manifest)) ?? '';
  const hasCounter = metadata.annotations?.[counter] !== undefined;
  if (!hasCounter && !OF_THE_SERVER.some((field) => field in metadata)) return manifest;
  const own = Object.entries(metadata).filter(([field]) => !OF_THE_SERVER.includes(field));
  const annotations = hasCounter && { annotations: omit(metadata.annotations ?? {}, counter) };
  return { ...manifest, metadata: { ...Object.fromEntries(own), ...annotations } as KubeObject['metadata'] };
}

import type { KubeObject } from '../../api/object.ts';
import { findCondition, isTrue } from '../health/conditions.ts';
import { Fields } from '../health/subject.ts';

export interface Sparing {
  /** Leaves the pods of the revision that was last rolled out completely: they may still recover. */
  sparesCurrent?: boolean;
}

/** The pods of a StatefulSet that have another revision than it wants and are not ready. Kubernetes waits for them for ever. */
export function stuckPods(
  set: KubeObject,
  pods: readonly KubeObject[],
  { sparesCurrent = false }: Sparing = {},
): KubeObject[] {
  const [spec, status] = [new Fields(set['spec'], 'spec'), new Fields(set['status'], 'status')];
  const strategy = spec.map('updateStrategy');
  if (status.count('observedGeneration') !== set.metadata.generation || strategy.text('type') === 'OnDelete')
    return [];
  const partition = strategy.map('rollingUpdate').count('partition');
  const spared = [status.text('updateRevision'), ...(sparesCurrent ? [status.text('currentRevision')] : [])];
  return pods.filter(({ metadata, status: ofPod }) => {
    const { name, labels = {}, ownerReferences = [], deletionTimestamp } = metadata;
    return (
      deletionTimestamp === undefined &&
      ownerReferences.some(({ uid }) => uid === set.metadata.uid) &&
      Number(name.slice(name.lastIndexOf('-') + 1)) >= partition &&
      !spared.includes(labels['controller-revision-hash'] ?? '') &&
      !isTrue(findCondition(new Fields(ofPod, 'status'), 'Ready'))
    );
  });
}

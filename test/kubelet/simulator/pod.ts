import type { KubeObject } from '../../../api/object.ts';
import type { ContainerStatus } from '../../../engine/pods/podStatus.ts';

export interface Container {
  name: string;
  image: string;
  restartPolicy?: string;
}

/** The fields of a pod that the simulation reads. */
export interface Pod extends KubeObject {
  metadata: KubeObject['metadata'] & { deletionGracePeriodSeconds?: number };
  spec: {
    nodeName?: string;
    restartPolicy?: string;
    hostNetwork?: boolean;
    containers: Container[];
    initContainers?: Container[];
    readinessGates?: { conditionType: string }[];
  };
  status: {
    phase?: string;
    podIP?: string;
    startTime?: string;
    conditions?: { type: string; status: string }[];
    containerStatuses?: ContainerStatus[];
  };
}

/** Returns an annotation that directs the simulation (docs/development/testing.md, "Pods that fail"). */
export function testAnnotation({ metadata }: Pod, name: 'fail' | 'delay' | 'pod-ip'): string | undefined {
  return metadata.annotations?.[`convoy.kumodo.io/test-${name}`];
}

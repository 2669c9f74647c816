import type { KubeObject } from '../../api/object.ts';
import type {
  V1ContainerStateTerminated,
  V1ContainerStatus,
  V1PodCondition,
  V1PodStatus,
  Wire,
} from '../../api/wire.ts';

export type Ended = Partial<Wire<V1ContainerStateTerminated>>;

export interface ContainerStatus extends Partial<Wire<V1ContainerStatus>> {
  name: string;
}

export type PodCondition = Wire<V1PodCondition>;

interface Containers {
  initContainerStatuses?: ContainerStatus[];
  containerStatuses?: ContainerStatus[];
}

export interface Pod extends KubeObject {
  status?: Omit<Wire<V1PodStatus>, keyof Containers> & Containers;
}

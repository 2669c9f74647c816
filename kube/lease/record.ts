import type { KubeObject } from '../../api/object.ts';
import type { V1LeaseSpec, Wire } from '../../api/wire.ts';
import { builtIn } from '../resource.ts';

export const LEASES = builtIn('coordination.k8s.io', 'Lease', 'leases');

/** Its times are informational only, because clocks differ. An empty `holderIdentity` means that there is no leader. */
export type LeaseRecord = Wire<V1LeaseSpec>;

export interface Lease extends KubeObject {
  spec?: LeaseRecord;
}

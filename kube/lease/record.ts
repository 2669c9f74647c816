import type { KubeObject } from '../../api/object.ts';
import { builtIn } from '../resource.ts';

export const LEASES = builtIn('coordination.k8s.io', 'Lease', 'leases');

/** LeaseSpec of coordination.k8s.io/v1, limited to the fields of leader election. */
export interface LeaseRecord {
  /** Identity of the leader; empty or absent if there is none. */
  holderIdentity?: string;
  /** How long others wait after they last saw the record change. */
  leaseDurationSeconds?: number;
  /** RFC 3339 with microseconds. Informational only, because clocks differ. */
  acquireTime?: string;
  renewTime?: string;
  /** How many times the holder has changed. */
  leaseTransitions?: number;
}

export interface Lease extends KubeObject {
  spec?: LeaseRecord;
}

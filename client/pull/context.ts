import type { Cluster } from '../../api/cluster.ts';
import type { KubeObject } from '../../api/object.ts';
import type { Checkout } from './checkout.ts';
import type { Logins } from './logins.ts';

export interface PullContext {
  checkout: Checkout;
  logins: Logins;
  /** For objects without one. */
  namespace: string;
  /** Releases, sets and Clusters that are not in the repository. */
  given: readonly KubeObject[];
  /** Only called for a set without Clusters in the files. */
  clustersIn: (namespace: string) => Promise<readonly Cluster[]>;
}

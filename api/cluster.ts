import type { Static } from 'typebox';
import { commonStatus, leaseStatus, dataKey } from './fragments.ts';
import { type KindDefinition, AGE, column, ofCondition, wideColumn } from './kind.ts';
import { DEFAULTS } from './limits.ts';
import type { KubeObject } from './object.ts';
import { NAMESPACE_ENTRY } from './namespaceList.ts';
import {
  boolean,
  integer,
  type KeywordRule,
  list,
  object,
  objectName,
  optional,
  string,
  time,
} from './schema.ts';

const MAX_NAMESPACES = 1_000;

const namespacesNeedKubeconfig: KeywordRule = {
  rule: '!has(self.namespaces) || has(self.kubeconfig)',
  message: 'namespaces needs kubeconfig: for the cluster of the controller, Releases need no clusterRef',
  check: (self: { namespaces?: unknown; kubeconfig?: unknown }) =>
    self.namespaces === undefined || self.kubeconfig !== undefined,
};

const spec = object(
  'How to connect to the cluster.',
  {
    kubeconfig: optional(
      object('If absent, this is the cluster that the controller runs on.', {
        secretRef: object(
          'The Secret that contains the kubeconfig. Exec and auth-provider plugins and references to files are not allowed in it.',
          {
            name: objectName('Name of the Secret, in the namespace of the Cluster.'),
            key: optional(
              dataKey('The key of the Secret that contains the kubeconfig.', DEFAULTS.kubeconfigKey),
            ),
          },
        ),
      }),
    ),
    namespaces: optional(
      list(
        'Other namespaces whose Releases may use this Cluster. Whoever may create namespaces can match a prefix.',
        string('A name, or a prefix that ends in `*`.', 63, {
          pattern: NAMESPACE_ENTRY,
          expected: 'the name of a Namespace, or a prefix such as team-*',
        }),
        { maxItems: MAX_NAMESPACES },
      ),
    ),
    paused: optional(
      boolean('If true, all Releases on this cluster are suspended.', { documentedDefault: DEFAULTS.paused }),
    ),
  },
  { rules: [namespacesNeedKubeconfig] },
);

const status = object('Observed state of the cluster; written only by the controller.', {
  ...commonStatus,
  ...leaseStatus,
  serverVersion: optional(string('Version of the cluster’s API server.', 128)),
  releases: optional(integer('Number of Releases on this cluster.')),
  secret: optional(objectName('The Secret that has Convoy’s finalizer because this Cluster uses it.')),
  lastContact: optional(time('Time of the last response from the API server.')),
  latencyMilliseconds: optional(integer('Duration of the last request to the API server, in milliseconds.')),
});

/** A reachable cluster is checked at this interval, so `lastContact` is never older while a controller runs. */
export const CONTACT_EVERY_MS = 5 * 60_000;

export type ClusterSpec = Static<typeof spec>;
export type ClusterStatus = Static<typeof status>;
export interface Cluster extends KubeObject {
  kind: 'Cluster';
  spec?: ClusterSpec;
  status?: ClusterStatus;
}

export const CLUSTER: KindDefinition = {
  kind: 'Cluster',
  singular: 'cluster',
  shortName: 'ccl',
  description:
    'A cluster that Releases are applied to: the one that the controller runs on, or another one through the kubeconfig in a Secret.',
  spec,
  specOptional: true,
  status,
  columns: [
    column('Ready', ofCondition('Ready', 'status'), 'Whether the API server responds'),
    column('Version', '.status.serverVersion', 'Version of the API server'),
    column('Releases', '.status.releases', 'Number of Releases on this cluster', 'integer'),
    wideColumn('Paused', '.spec.paused', 'Whether all Releases on this cluster are suspended', 'boolean'),
    AGE,
    column('Message', ofCondition('Ready', 'message'), 'Details of the Ready condition'),
  ],
};

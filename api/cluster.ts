import type { Static } from 'typebox';
import { commonStatus, leaseStatus, dataKey } from './fragments.ts';
import { type KindDefinition, AGE, column, ofCondition, wideColumn } from './kind.ts';
import { clusterIdentity } from './identity.ts';
import { GRANTS, DEFAULTS } from './limits.ts';
import type { KubeObject } from './object.ts';
import { NAMESPACE_ENTRY } from './namespaceList.ts';
import {
  boolean,
  exactlyOne,
  integer,
  type KeywordRule,
  list,
  mapOfOne,
  object,
  objectName,
  optional,
  string,
  time,
} from './schema.ts';

const MAX_NAMESPACES = 1_000;

export type Grant = (typeof GRANTS)[number];

const namespacesNeedKubeconfig: KeywordRule = {
  rule: '!has(self.namespaces) || has(self.kubeconfig)',
  message: 'namespaces needs kubeconfig: for the cluster of the controller, Releases need no clusterRef',
  check: (self: { namespaces?: unknown; kubeconfig?: unknown }) =>
    self.namespaces === undefined || self.kubeconfig !== undefined,
};

const serverNeedsIdentity: KeywordRule = {
  rule: 'has(self.server) == has(self.identity) && (has(self.server) || !has(self.certificateAuthorityData))',
  message: 'server needs identity, and identity and certificateAuthorityData need server',
  check: (self: { server?: unknown; identity?: unknown; certificateAuthorityData?: unknown }) =>
    self.server === undefined
      ? (self.identity ?? self.certificateAuthorityData) === undefined
      : self.identity !== undefined,
};

// `server` is in here, so that an older CRD rejects it. Beside `kubeconfig`, it would be dropped, and leave a Cluster that means the own one.
const kubeconfig = object(
  'If absent, this is the cluster that the controller runs on.',
  {
    secretRef: optional(
      object(
        'The Secret that contains the kubeconfig. Exec and auth-provider plugins and references to files are not allowed in it.',
        {
          name: objectName('Name of the Secret, in the namespace of the Cluster.'),
          key: optional(
            dataKey('The key of the Secret that contains the kubeconfig.', DEFAULTS.kubeconfigKey),
          ),
        },
      ),
    ),
    server: optional(
      string('Instead of a Secret: the address of the API server.', 2048, {
        pattern: '^https://[^/]+.*$',
        expected: 'an https:// URL',
      }),
    ),
    certificateAuthorityData: optional(
      string('The authority of that server, as in a kubeconfig. Default: those of the system.', 65_536, {
        minLength: 1,
      }),
    ),
    identity: optional(clusterIdentity),
  },
  {
    rules: [
      exactlyOne(['secretRef', 'server'], 'set exactly one of secretRef and server'),
      serverNeedsIdentity,
    ],
  },
);

const spec = object(
  'How to connect to the cluster.',
  {
    kubeconfig: optional(kubeconfig),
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
    grants: optional(
      mapOfOne(
        'What `cluster add` has granted to each namespace on that cluster: cluster-admin, edit or none. An edit of this field changes no rights.',
        GRANTS,
        { maxProperties: MAX_NAMESPACES + 1 },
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
  server: optional(string('Address at which the cluster’s API server has last answered.', 2048)),
  serverVersion: optional(string('Version of the cluster’s API server.', 128)),
  user: optional(string('With an identity: the user that the cluster knows the controller as.', 1024)),
  releases: optional(integer('Number of Releases on this cluster.')),
  secret: optional(objectName('The Secret that has Convoy’s finalizer because this Cluster uses it.')),
  lastContact: optional(time('Time of the last response from the API server.')),
  latencyMilliseconds: optional(integer('Duration of the last request to the API server, in milliseconds.')),
});

/** A reachable cluster is checked at this interval, so `lastContact` is never older while a controller runs. */
export const CONTACT_EVERY_MS = 5 * 60_000;

export type ClusterSpec = Static<typeof spec>;
export type Kubeconfig = Static<typeof kubeconfig>;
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
    'A cluster that Releases are applied to: the one that the controller runs on, or another one through the kubeconfig in a Secret or an identity.',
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

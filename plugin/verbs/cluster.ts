import type { Verb } from './verb.ts';

export const CLUSTER_VERBS: readonly Verb[] = [
  {
    path: ['cluster', 'add'],
    positional: '<NAME>',
    summary: 'Let Releases be applied to another cluster, or replace its token',
    flags: [
      'namespace',
      'target-context',
      'grant',
      'team',
      'identity',
      'target-user',
      'eks-cluster',
      'label',
      'server',
      'tls-server-name',
      'force',
      'timeout',
    ],
    flagTexts: {
      namespace: 'Namespace of the Cluster and its Releases, on both clusters',
      'target-context': 'Context of the cluster to add (required)',
      server: 'Address at which the controller reaches the cluster (default: that of the context)',
      grant:
        'What the Releases of --team, or else of --namespace, may write there: cluster-admin, edit, none (default: as before)',
      team: 'Another namespace whose Releases may use the Cluster; repeatable, adds to the list',
      force:
        'Also change a Cluster that was written by hand or leads elsewhere, restore the rights of its teams, or go on without a controller',
      timeout: 'Give up after this time (default 2m)',
    },
    examples: [
      ['cluster add prod --target-context prod --grant edit', 'Add the cluster of the context prod'],
      [
        'cluster add prod -n clusters --target-context prod --grant edit --team shop',
        'Share it with the namespace shop',
      ],
      [
        'cluster add prod --target-context prod --identity Kubernetes --target-user convoy:prod',
        'Store no token',
      ],
      ['cluster add prod --target-context prod --label tier=1', 'Replace its token, and set a label'],
      [
        'cluster add b --target-context kind-b --server https://b:6443',
        'The controller reaches it at another address than you do',
      ],
    ],
    load: async () => (await import('../cluster/add/add.ts')).clusterAdd,
  },
  {
    path: ['cluster', 'get'],
    positional: '[NAME]',
    summary: 'List Clusters and whether they are reachable',
    flags: ['namespace', 'all-namespaces', 'selector', 'output', 'no-headers'],
    examples: [
      ['cluster get', 'List Clusters in the current namespace'],
      ['cluster get -A -o wide', 'List Clusters in all namespaces, with the time of the last response'],
      ['cluster get prod -n apps -o yaml', 'Print one Cluster as YAML'],
    ],
    load: async () => (await import('../cluster/commands.ts')).clusterGet,
  },
  {
    path: ['cluster', 'status'],
    positional: '<NAME>',
    summary: 'Show whether a Cluster is reachable and which of its Releases are not ready',
    flags: ['namespace', 'output'],
    examples: [
      ['cluster status prod -n apps', 'Show the status on one page'],
      ['cluster status prod -n apps -o wide', 'Include all Releases of the Cluster'],
    ],
    load: async () => (await import('../cluster/commands.ts')).clusterStatus,
  },
  {
    path: ['cluster', 'waves'],
    positional: '[NAME]',
    summary: 'Show the Releases of a cluster by wave, and which ones block others',
    flags: ['namespace', 'output', 'no-headers'],
    flagTexts: { output: 'table, json, yaml' },
    examples: [
      ['cluster waves -n apps', 'Show Releases for the cluster that the controller runs on'],
      ['cluster waves prod -n apps', 'Show Releases for the Cluster prod'],
      ['cluster waves -n apps -o json', 'Print JSON with exact times, for scripts'],
    ],
    load: async () => (await import('../cluster/commands.ts')).clusterWaves,
  },
];

import type { Command } from './cli/command.ts';
import type { FlagName } from './cli/flags.ts';

/** One command of the plugin. Its code is loaded only when it runs, so that the others start faster. */
export interface Verb {
  /** Words after `kubectl convoy`: a noun and a verb, or a single word. */
  path: readonly [string, string] | readonly [string];
  /** The positional argument, in the notation of yargs. */
  positional?: '[NAME]' | '<NAME>';
  /** Further arguments after NAME, as the help shows them. */
  words?: string;
  summary: string;
  flags: readonly FlagName[];
  /** Descriptions of flags that mean something else for this command. */
  flagTexts?: Readonly<Record<string, string>>;
  /**
   * The command does not connect to a cluster. It accepts connection flags, because kubectl may pass them on, but the help
   * omits them.
   */
  isOffline?: true;
  /** A command line after `kubectl convoy`, and what it does. */
  examples: readonly (readonly [line: string, what: string])[];
  load: () => Promise<Command>;
}

/** The nouns that group commands. */
export const NOUNS: Readonly<Record<string, { aliases: readonly string[]; summary: string }>> = {
  release: { aliases: ['releases', 'rel'], summary: 'Inspect, sync, pin and suspend Releases' },
  waves: { aliases: ['wave'], summary: 'Show the waves of Releases and manifests' },
  cluster: {
    aliases: ['clusters', 'ccl'],
    summary: 'Add Clusters, and inspect them and the Releases on them',
  },
  fleet: {
    aliases: ['fleets', 'flt'],
    summary: 'Roll versions out to many Releases or other objects in waves',
  },
  set: {
    aliases: ['sets', 'releaseset', 'rset'],
    summary: 'Inspect ReleaseSets, which make many Releases from one template',
  },
  health: { aliases: [], summary: 'Assess objects from files' },
};

/** Flags of the commands that create a FleetAction. */
const ACTION_FLAGS = ['namespace', 'reason', 'timeout', 'output'] as const;
const ACTION_TEXTS = {
  reason: 'Why; recorded with your name (required)',
  timeout: 'Time to wait for the controller (default 1m)',
  output: 'table, json, yaml',
};

/** Flags of both `install` and `upgrade`. */
const INSTALL_FLAGS = [
  ...['image', 'push', 'filename', 'image-pull-secret'],
  ...['controller-arg', 'receive-pushes', 'webhook-port', 'arch', 'force', 'timeout'],
  ...[
    'dashboard',
    'dashboard-group',
    'oidc-issuer',
    'oidc-secret',
    'oidc-name-claim',
    'oidc-groups-claim',
    'oidc-scopes',
  ],
] as const;
const INSTALL_TEXTS = {
  namespace: 'Namespace of the controller and the webhook (default convoy-system)',
  filename: 'With --push: the archive with the image (default: convoy-image.tar next to this program)',
  force: 'Also replace values that another tool has set, and allow an older version or a second controller',
  timeout: 'Give up after this time (default 5m)',
};

export const VERBS: readonly Verb[] = [
  {
    path: ['apply'],
    positional: '[NAME]',
    summary: 'Roll out files, a chart or a Git repository, and wait until it is healthy',
    flags: [
      ...['namespace', 'filename', 'local', 'values', 'reuse-values', 'reset-values'],
      ...['set', 'set-string', 'set-json', 'set-literal', 'set-file'],
      ...['chart', 'version', 'git', 'path', 'branch', 'type', 'secret-ref', 'sops-secret', 'remote'],
      ...['health', 'deadline', 'stable-for', 'rollback', 'prune', 'create-namespace'],
      ...['compatibility', 'delete-hooks', 'allow-empty'],
      ...['wait', 'atomic', 'rerender', 'yes'],
      ...['retry', 'take-ownership', 'force', 'timeout', 'dry-run', 'output'],
    ] as const,
    flagTexts: {
      filename: 'Manifests, a folder, a kustomization, a chart, Releases, or - for stdin; repeatable',
      version: 'Version of the chart, or tag in Git; also a range such as 6.x',
      force: 'Also change a Release that Git, another Release or another tool manages',
      timeout:
        'Give up after this time (default 10m, or twice the deadline); with --wait or --atomic, the deadline',
      wait: 'As in helm: check health, even if the Release has that switched off',
      yes: 'Do not ask before data is deleted',
      'dry-run': 'Show what would change, and change nothing',
      output: 'yaml, json: print a Release with --chart or --git, and change nothing',
    },
    examples: [
      ['apply shop -f deploy/ --local', 'Roll a folder out, on a cluster without Convoy'],
      ['apply shop -f charts/shop --values prod.yaml --set image.tag=1.4.2', 'Roll a chart out'],
      [
        'apply podinfo --chart https://stefanprodan.github.io/podinfo/podinfo --version 6.x',
        'Follow a chart',
      ],
      [
        'apply shop --git https://git.example/shop.git --path deploy -o yaml',
        'Print a Release, to commit it',
      ],
      ['apply -f shop.yaml', 'Apply the Releases in a file. Exit code 0: ready, 1: failed, 124: timed out'],
    ],
    load: async () => (await import('./apply/apply.ts')).apply,
  },
  {
    path: ['rollback'],
    positional: '<NAME>',
    summary: 'Go back to the healthy version before the present one, and wait',
    flags: ['namespace', 'to', 'reason', 'local', 'timeout'],
    flagTexts: {
      reason: 'Why, such as a ticket; shown in the status',
      timeout: 'Give up after this time (default 10m)',
    },
    examples: [
      ['rollback shop --reason INC-7', 'Go back one healthy version'],
      ['rollback shop --to 3', 'Go back to version 3 of the history'],
    ],
    load: async () => (await import('./apply/rollback.ts')).rollback,
  },
  {
    path: ['delete'],
    positional: '<NAME>',
    summary: 'Delete a Release and its objects, dependent ones first',
    flags: ['namespace', 'local', 'yes', 'force', 'timeout', 'dry-run', 'ignore-not-found'],
    flagTexts: {
      force: 'Also delete a Release that another Release or another tool manages',
      timeout: 'Give up after this time (default 10m)',
      'dry-run': 'Only list what would be deleted',
    },
    examples: [
      ['delete shop', 'List what goes and what stays, ask, and delete'],
      ['delete shop --local --yes', 'The same on a cluster without Convoy, without a question'],
    ],
    load: async () => (await import('./apply/delete.ts')).deleteRelease,
  },
  {
    path: ['release', 'get'],
    positional: '[NAME]',
    summary: 'List Releases and their readiness',
    flags: ['namespace', 'all-namespaces', 'selector', 'output', 'no-headers'],
    examples: [
      ['release get', 'List Releases in the current namespace'],
      ['release get -A -o wide', 'List Releases in all namespaces, with more columns'],
      ['release get podinfo -n apps -o yaml', 'Print one Release as YAML'],
    ],
    load: async () => (await import('./release/get.ts')).releaseGet,
  },
  {
    path: ['release', 'status'],
    positional: '<NAME>',
    summary: 'Show the status of a Release, what failed and how to fix it',
    flags: ['namespace', 'watch', 'output'],
    examples: [
      ['release status podinfo -n apps', 'Show the status on one page'],
      ['release status podinfo --watch', 'Keep watching, and update the page when something changes'],
      ['release status podinfo -n apps -o wide', 'Include every object'],
    ],
    load: async () => (await import('./release/status.ts')).releaseStatus,
  },
  {
    path: ['release', 'why'],
    positional: '<NAME>',
    summary: 'Show what a Release is waiting for, the deadline, and what to do',
    flags: ['namespace', 'logs', 'target-context', 'output'],
    flagTexts: { output: 'table, json, yaml' },
    examples: [
      ['release why podinfo -n apps', 'Show the gate, the objects that block it and the state of their pods'],
      ['release why podinfo --logs', 'Include the last log lines of failing containers'],
      ['release why podinfo -o json', 'Print JSON with exact times, for scripts'],
    ],
    load: async () => (await import('./release/why.ts')).releaseWhy,
  },
  {
    path: ['release', 'sync'],
    positional: '<NAME>',
    summary: 'Request a sync now; use --wait to wait for the result',
    flags: ['namespace', 'force', 'rerender', 'wait', 'timeout', 'output'],
    flagTexts: { output: 'table, json, yaml' },
    examples: [
      ['release sync podinfo -n apps', 'Request a sync and return immediately'],
      ['release sync podinfo --wait', 'Wait. Exit code 0: applied and ready, 1: failed, 124: timed out'],
      [
        'release sync podinfo --force --wait --timeout 5m',
        'Restart the rollout, even if it has failed before',
      ],
    ],
    load: async () => (await import('./release/sync.ts')).releaseSync,
  },
  {
    path: ['release', 'diff'],
    positional: '<NAME>',
    summary: 'Show what a sync would change on the cluster now',
    flags: ['namespace', 'live', 'to', 'filename', 'target-context', 'output'],
    flagTexts: {
      filename:
        'Use these manifests instead of the source, or this Release instead of the existing one. A file, a folder, or - for stdin; repeatable',
      to: 'Use this stored version instead of the source, to see what pinning it would change. Number or digest',
      output: 'table, json, yaml',
    },
    examples: [
      ['release diff podinfo -n apps', 'Show the changes. Exit code 0: no changes, 1: changes, 2: error'],
      ['release diff podinfo -f deploy/', 'Compare these manifests, instead of the source, with the cluster'],
      ['release diff podinfo --to 3', 'Show what going back to version 3 of the history would change'],
      ['release diff podinfo -f release.yaml', 'Show what changing the Release to this file would change'],
      ['release diff podinfo -o json', 'Print each changed field as JSON. Values of Secrets are hidden'],
    ],
    load: async () => (await import('./diff/diff.ts')).releaseDiff,
  },
  {
    path: ['release', 'history'],
    positional: '<NAME>',
    words: '[show N | diff N M]',
    summary: 'List the applied versions of a Release, show one, or compare two',
    flags: ['namespace', 'output', 'no-headers', 'show-values'],
    examples: [
      ['release history podinfo -n apps', 'List versions with their digest, time and author'],
      ['release history podinfo show 3', 'Show the objects of version 3. Values of Secrets are hidden'],
      [
        'release history podinfo diff 3 4',
        'Compare versions 3 and 4. Exit code 0: equal, 1: different, 2: error',
      ],
      ['release history podinfo diff sha256:9f2b5c 4', 'Use the beginning of a digest instead of a number'],
    ],
    load: async () => (await import('./history/history.ts')).releaseHistory,
  },
  {
    path: ['release', 'changes'],
    positional: '[NAME]',
    summary: 'List what was applied lately, what it changed, and how to go back',
    flags: ['namespace', 'all-namespaces', 'selector', 'since', 'output'],
    flagTexts: { output: 'table, wide, json, yaml' },
    examples: [
      ['release changes -A --since 45m', 'Show what changed before an alert, in all namespaces'],
      ['release changes podinfo -n apps', 'Show all versions of one Release, failed ones included'],
    ],
    load: async () => (await import('./history/changes.ts')).releaseChanges,
  },
  {
    path: ['release', 'pin'],
    positional: '<NAME>',
    summary: 'Pin a Release to a version of its history; changes of its source are ignored',
    flags: ['namespace', 'to', 'reason', 'output'],
    flagTexts: { output: 'table, json, yaml, name' },
    examples: [
      ['release pin podinfo --to 3 --reason INC-1234', 'Go back to version 3 of the history'],
      [
        'release pin podinfo --to sha256:9f2b5c0de1a4 --reason INC-1234',
        'Use the beginning of a digest instead of a number',
      ],
    ],
    load: async () => (await import('./release/pin.ts')).releasePin,
  },
  {
    path: ['release', 'unpin'],
    positional: '<NAME>',
    summary: 'Unpin a Release, so that it follows its source again',
    flags: ['namespace', 'output'],
    flagTexts: { output: 'table, json, yaml, name' },
    examples: [['release unpin podinfo -n apps', 'Apply the current source again']],
    load: async () => (await import('./release/pin.ts')).releaseUnpin,
  },
  {
    path: ['release', 'prune'],
    positional: '<NAME>',
    words: '[KIND/NAME...]',
    summary: 'Delete the objects of a Release that wait to be pruned',
    flags: ['namespace', 'local', 'timeout'],
    examples: [
      ['release prune shop -n apps', 'Delete all that waits for a confirmation or for another Release'],
      ['release prune shop pvc/data', 'Delete only this object'],
    ],
    load: async () => (await import('./apply/prune.ts')).releasePrune,
  },
  {
    path: ['release', 'allow-drift'],
    positional: '<NAME>',
    words: 'KIND/NAME [PATH...]',
    summary: 'Keep your edits of one object for some time',
    flags: ['namespace', 'for', 'reason', 'timeout', 'output'],
    flagTexts: ACTION_TEXTS,
    examples: [
      [
        'release allow-drift shop deploy/web --for 2h --reason INC-7',
        'Keep all edits of a Deployment for two hours',
      ],
      [
        'release allow-drift shop cm/a /data/x --for 1h --reason INC-7',
        'Keep one field, and correct the others',
      ],
      ['release allow-drift shop deploy/web --for 0', 'End it now'],
    ],
    load: async () => (await import('./release/allowDrift.ts')).releaseAllowDrift,
  },
  {
    path: ['release', 'suspend'],
    positional: '<NAME>',
    summary: 'Suspend a Release; its objects stay on the cluster',
    flags: ['namespace', 'reason', 'output'],
    flagTexts: { reason: 'Why, such as a ticket; shown in the status', output: 'table, json, yaml, name' },
    examples: [
      [
        'release suspend podinfo -n apps --reason INC-7',
        'Stop applying changes, correcting drift and pruning',
      ],
    ],
    load: async () => (await import('./release/pin.ts')).releaseSuspend,
  },
  {
    path: ['release', 'resume'],
    positional: '<NAME>',
    summary: 'Resume a suspended Release',
    flags: ['namespace', 'output'],
    flagTexts: { output: 'table, json, yaml, name' },
    examples: [['release resume podinfo -n apps', 'Apply the current source, and continue from there']],
    load: async () => (await import('./release/pin.ts')).releaseResume,
  },
  {
    path: ['waves', 'plan'],
    positional: '[NAME]',
    summary: 'Show the waves in which a Release or local manifests would be applied',
    flags: ['filename', 'namespace', 'output'],
    flagTexts: {
      namespace:
        'Namespace of the Release. With -f: namespace for objects that have none; by default that of a Release in the files, or "default"',
    },
    examples: [
      ['waves plan podinfo -n apps', 'Plan a Release with its current source'],
      ['waves plan -f deploy/', 'Plan all manifests in a folder, offline'],
      ['waves plan -f release.yaml', 'Plan a Release with inline manifests, offline'],
      ['waves plan -f crds.yaml -f app.yaml -n apps', 'Plan several files for the namespace apps'],
      ['waves plan -f -', 'Read manifests from stdin'],
    ],
    load: async () => (await import('./waves/plan.ts')).wavesPlan,
  },
  {
    path: ['waves', 'status'],
    positional: '[NAME]',
    summary: 'Show the progress of waves and what they are waiting for',
    flags: ['namespace', 'all-namespaces', 'watch', 'output', 'no-headers'],
    flagTexts: { output: 'table, wide, json, yaml' },
    examples: [
      ['waves status podinfo -n apps', 'Show the waves of one Release'],
      ['waves status podinfo --watch', 'Keep watching, and update the page when something changes'],
      ['waves status -A', 'Show the waves of all Releases in all namespaces'],
      ['waves status podinfo -o json', 'Print JSON with exact times and the objects that block each wave'],
    ],
    load: async () => (await import('./waves/status.ts')).wavesStatus,
  },
  {
    path: ['cluster', 'add'],
    positional: '<NAME>',
    summary: 'Let Releases be applied to another cluster, or replace its token',
    flags: ['namespace', 'target-context', 'grant', 'label', 'server', 'tls-server-name', 'force', 'timeout'],
    flagTexts: {
      namespace: 'Namespace of the Cluster and its Releases, on both clusters',
      'target-context': 'Context of the cluster to add (required)',
      server: 'Address at which the controller reaches the cluster (default: that of the context)',
      grant:
        'What Releases may write there: cluster-admin, edit, none (default: as before, or you are asked)',
      force:
        'Also change a Cluster that was written by hand or leads elsewhere, or if no controller is found',
      timeout: 'Give up after this time (default 2m)',
    },
    examples: [
      ['cluster add prod --target-context prod --grant edit', 'Add the cluster of the context prod'],
      ['cluster add prod --target-context prod --label tier=1', 'Replace its token, and set a label'],
      [
        'cluster add b --target-context kind-b --server https://b:6443',
        'The controller reaches it at another address than you do',
      ],
    ],
    load: async () => (await import('./cluster/add/add.ts')).clusterAdd,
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
    load: async () => (await import('./cluster/commands.ts')).clusterGet,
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
    load: async () => (await import('./cluster/commands.ts')).clusterStatus,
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
    load: async () => (await import('./cluster/commands.ts')).clusterWaves,
  },
  {
    path: ['set', 'get'],
    positional: '[NAME]',
    summary: 'List ReleaseSets',
    flags: ['namespace', 'all-namespaces', 'selector', 'output', 'no-headers'],
    examples: [['set get -A -o wide', 'List the sets of all namespaces, with what they wait for']],
    load: async () => (await import('./set/commands.ts')).setGet,
  },
  {
    path: ['set', 'status'],
    positional: '<NAME>',
    summary: 'Show a ReleaseSet, with its Releases in a grid',
    flags: ['namespace', 'output'],
    examples: [['set status addons', 'Show the state and version of each Release']],
    load: async () => (await import('./set/commands.ts')).setStatus,
  },
  {
    path: ['set', 'why'],
    positional: '<NAME>',
    summary: 'Show why a ReleaseSet is not ready',
    flags: ['namespace', 'output'],
    examples: [
      ['set why addons', 'Name the element and field that fail, or the Releases that are not ready'],
    ],
    load: async () => (await import('./set/commands.ts')).setWhy,
  },
  {
    path: ['set', 'plan'],
    positional: '[NAME]',
    summary: 'Show what a ReleaseSet would create, change and delete',
    flags: ['namespace', 'filename', 'output'],
    flagTexts: { filename: 'A file with a ReleaseSet, or - for stdin', output: 'table, json, yaml' },
    examples: [['set plan -f addons.yaml', 'Preview a change, with its waves']],
    load: async () => (await import('./set/plan.ts')).setPlan,
  },
  {
    path: ['set', 'approve-prune'],
    positional: '<NAME>',
    words: '[ID]',
    summary: 'Allow a ReleaseSet to delete the Releases that wait for approval',
    flags: ['namespace'],
    examples: [
      [
        'set approve-prune addons',
        'Approve the list that set why shows; with its ID, only if it is still the same',
      ],
    ],
    load: async () => (await import('./set/commands.ts')).setApprovePrune,
  },
  {
    path: ['fleet', 'get'],
    positional: '[NAME]',
    summary: 'List Fleets, their versions and the state of their rollouts',
    flags: ['namespace', 'all-namespaces', 'selector', 'output', 'no-headers'],
    examples: [
      ['fleet get', 'List Fleets in the current namespace'],
      ['fleet get -A -o wide', 'List Fleets in all namespaces, with what they wait for'],
    ],
    load: async () => (await import('./fleet/commands.ts')).fleetGet,
  },
  {
    path: ['fleet', 'status'],
    positional: '<NAME>',
    summary: 'Show the rollout of a Fleet with all its waves',
    flags: ['namespace', 'watch', 'output'],
    flagTexts: { output: 'table, json, yaml' },
    examples: [
      ['fleet status kura -n fleets', 'Show the rollout on one page'],
      ['fleet status kura --watch', 'Keep watching, and update the page when something changes'],
    ],
    load: async () => (await import('./fleet/commands.ts')).fleetStatus,
  },
  {
    path: ['fleet', 'why'],
    positional: '<NAME>',
    summary: 'Show what a rollout waits for, which members fail, and what to do',
    flags: ['namespace'],
    examples: [
      ['fleet why kura -n fleets', 'Show the members that hold the rollout up, and the commands that help'],
    ],
    load: async () => (await import('./fleet/commands.ts')).fleetWhy,
  },
  {
    path: ['fleet', 'plan'],
    positional: '<NAME>',
    summary: 'Show the waves of the next rollout, and which accounts are in them',
    flags: ['namespace', 'output'],
    flagTexts: { output: 'table, wide, json, yaml' },
    examples: [
      ['fleet plan kura -n fleets', 'Show the waves before a version is rolled out'],
      ['fleet plan kura -o json', 'Print all accounts with their members'],
    ],
    load: async () => (await import('./fleet/plan.ts')).fleetPlan,
  },
  {
    path: ['fleet', 'signals'],
    positional: '<NAME>',
    summary: 'Show what the gate checks of each member',
    flags: ['namespace', 'output', 'no-headers'],
    flagTexts: { output: 'table, json, yaml; wide adds the signals that no member has' },
    examples: [['fleet signals kura -n fleets', 'Show the signals that members have, and their limits']],
    load: async () => (await import('./fleet/lists.ts')).fleetSignals,
  },
  {
    path: ['fleet', 'rollouts'],
    positional: '<NAME>',
    summary: 'List the rollouts of a Fleet, newest first',
    flags: ['namespace', 'output', 'no-headers'],
    examples: [['fleet rollouts kura -n fleets', 'Show which versions were rolled out, and how that ended']],
    load: async () => (await import('./fleet/lists.ts')).fleetRollouts,
  },
  {
    path: ['fleet', 'audit'],
    positional: '<NAME>',
    summary: 'List who has decided what about a Fleet, and why',
    flags: ['namespace', 'output', 'no-headers'],
    examples: [['fleet audit kura -n fleets', 'Show all decisions, newest first']],
    load: async () => (await import('./fleet/lists.ts')).fleetAudit,
  },
  {
    path: ['fleet', 'gate'],
    positional: '<NAME>',
    summary: 'Wait until a version is rolled out and all members are ready, for pipelines',
    flags: ['namespace', 'version', 'timeout', 'allow-unready'],
    flagTexts: { version: 'The version', timeout: 'Give up after this time (default 10m)' },
    examples: [
      [
        'fleet gate kura-staging --version 1.43.0 --timeout 30m',
        'Exit code 0: completed and all members are ready, 1: paused, aborted or superseded, 124: timed out',
      ],
    ],
    load: async () => (await import('./fleet/gate.ts')).fleetGate,
  },
  {
    path: ['fleet', 'pause'],
    positional: '<NAME>',
    summary: 'Pause a rollout: no more members are updated',
    flags: ACTION_FLAGS,
    flagTexts: ACTION_TEXTS,
    examples: [['fleet pause kura --reason INC-1234', 'Pause, and record why']],
    load: async () => (await import('./fleet/act.ts')).fleetPause,
  },
  {
    path: ['fleet', 'resume'],
    positional: '<NAME>',
    summary: 'Continue a paused rollout: members that failed are updated again',
    flags: [...ACTION_FLAGS, 'accept-levels', 'application'],
    flagTexts: ACTION_TEXTS,
    examples: [
      ['fleet resume kura --reason INC-1234', 'Try the same version again'],
      ['fleet resume kura --accept-levels --reason INC-1234', 'Also accept that the outbox is now longer'],
    ],
    load: async () => (await import('./fleet/act.ts')).fleetResume,
  },
  {
    path: ['fleet', 'expedite'],
    positional: '<NAME>',
    summary: 'Update all remaining members at once, after the canary and any approvals',
    flags: [...ACTION_FLAGS, 'skip-canary'],
    flagTexts: ACTION_TEXTS,
    examples: [
      [
        'fleet expedite kura --reason INC-1234',
        'A version that is new to the Fleet still soaks in the canary',
      ],
    ],
    load: async () => (await import('./fleet/act.ts')).fleetExpedite,
  },
  {
    path: ['fleet', 'abort'],
    positional: '<NAME>',
    summary: 'End a rollout; members keep the version that they run',
    flags: ACTION_FLAGS,
    flagTexts: ACTION_TEXTS,
    examples: [['fleet abort kura --reason INC-1234', 'Update no more members']],
    load: async () => (await import('./fleet/act.ts')).fleetAbort,
  },
  {
    path: ['fleet', 'set-version'],
    positional: '<NAME>',
    words: 'VERSION',
    summary: 'Roll a version out, or go back to an earlier one',
    flags: [...ACTION_FLAGS, 'expedite', 'skip-canary', 'application'],
    flagTexts: ACTION_TEXTS,
    examples: [
      ['fleet set-version kura 1.43.1 --reason hotfix', 'Roll a version out in waves'],
      ['fleet set-version kura 1.42.3 --expedite --reason INC-1234', 'Go back: all members at once'],
    ],
    load: async () => (await import('./fleet/act.ts')).fleetSetVersion,
  },
  {
    path: ['fleet', 'approve'],
    positional: '<NAME>',
    summary: 'Let a wave begin that waits for an approval',
    flags: [...ACTION_FLAGS, 'wave', 'version'],
    flagTexts: {
      ...ACTION_TEXTS,
      version: 'The version that you approve; if another one is rolled out, nothing is',
    },
    examples: [
      ['fleet approve kura --version 1.43.0 --wave 2 --reason CHG-1234', 'Approve 1.43.0 for wave 2'],
    ],
    load: async () => (await import('./fleet/act.ts')).fleetApprove,
  },
  {
    path: ['fleet', 'clear-hold'],
    positional: '<NAME>',
    summary: 'Roll out the version of the spec again, after set-version has replaced it',
    flags: ACTION_FLAGS,
    flagTexts: ACTION_TEXTS,
    examples: [['fleet clear-hold kura --reason INC-1234', 'End the hold']],
    load: async () => (await import('./fleet/act.ts')).fleetClearHold,
  },
  {
    path: ['health', 'check'],
    summary: 'Show the health of objects from files, and test health rules, offline',
    flags: ['filename', 'rules', 'no-shipped-rules', 'output', 'no-headers'],
    flagTexts: { output: 'table, wide, json, yaml' },
    isOffline: true,
    examples: [
      ['health check -f objects.yaml', 'Use the rules that come with Convoy'],
      ['health check -f objects/ --rules rules.yaml', 'Use these rules first, then those of Convoy'],
      ['health check -f - -o json', 'Read objects from stdin and print JSON'],
    ],
    load: async () => (await import('./offline/commands.ts')).healthCheck,
  },
  {
    path: ['render'],
    positional: '[NAME]',
    summary: 'Print the objects that a Release, a chart or a folder would apply',
    flags: ['filename', 'namespace', 'show-secrets', 'target-context', 'output'],
    flagTexts: {
      namespace: 'Namespace of the Release. With -f: namespace for objects that have none',
      output: 'yaml (default), json, name',
    },
    examples: [
      ['render podinfo -n apps', 'Render a Release with its current source. Values of Secrets are hidden'],
      ['render -f charts/shop', 'Render a chart, a kustomization or plain manifests, offline'],
      ['render -f release.yaml -f .', 'Render a Release from the repository in this folder, offline'],
    ],
    load: async () => (await import('./print/render.ts')).render,
  },
  {
    path: ['diff'],
    summary: 'Show what a pull request changes in all Releases and sets, without a cluster',
    flags: ['base', 'filename', 'namespace', 'repo', 'output'],
    flagTexts: {
      filename: 'Releases, sets and Clusters that are not in the repository; repeatable',
      namespace: 'Namespace for Releases and sets that have none',
      repo: 'The address by which Releases name this repository (default: those of its remotes)',
      output: 'table, markdown, json, yaml',
    },
    examples: [
      ['diff --base origin/main', 'Compare HEAD with main. Exit code 0: no changes, 1: changes, 2: error'],
      ['diff --base origin/main -o markdown', 'Print a comment for the pull request'],
    ],
    load: async () => (await import('./pull/diff.ts')).diffOfCommits,
  },
  {
    path: ['import'],
    positional: '[NAME]',
    summary: 'Print Releases for applications of Argo CD, Flux or Helm',
    flags: [
      'filename',
      'namespace',
      'repo',
      'variables',
      'sets',
      'write',
      'check',
      'prune',
      'strict',
      'verify',
      'target-context',
      'show-secrets',
    ],
    flagTexts: {
      namespace: 'Namespace of the Helm release. With -f: namespace for objects that have none',
      prune: 'With --write: remove the files whose application is gone, unless you have edited them',
      'show-secrets': 'Print values that may be secret, instead of naming a Secret',
    },
    examples: [
      ['import -f application.yaml', 'Read Applications, Kustomizations or HelmReleases, with their sources'],
      ['import -f clusters/production --write convoy/production', 'Write files that Convoy follows in Git'],
      ['import -f clusters/production --verify', 'Also prove that a handover changes no object'],
      ['import helm/shop -n apps --repo https://charts.example', 'Read an installed Helm release'],
    ],
    load: async () => (await import('./import/import.ts')).importCommand,
  },
  {
    path: ['lint'],
    summary: 'Check Releases and manifests with the rules of the admission webhook, offline',
    flags: ['filename', 'namespace', 'output'],
    flagTexts: {
      output: 'table, json, yaml',
      namespace: 'Namespace for objects that have none (default "default")',
    },
    isOffline: true,
    examples: [
      ['lint -f release.yaml', 'Show errors and warnings. Exit code 1: there are errors'],
      ['lint -f deploy/ -f releases/', 'Check all files in two folders'],
      ['lint -f - -o json', 'Read from stdin and print JSON'],
    ],
    load: async () => (await import('./offline/commands.ts')).lint,
  },
  {
    path: ['dashboard'],
    positional: '[NAME]',
    summary: 'Show Releases in your browser: what is wrong, why, and what to do',
    flags: ['namespace', 'all-namespaces', 'port', 'read-only'],
    flagTexts: {
      'all-namespaces': 'Show all namespaces, also with --namespace and NAME',
      namespace: 'Show only this namespace (default: all, if you may list them)',
    },
    examples: [
      ['dashboard', 'Show all Releases'],
      ['dashboard release/shop -n apps', 'Begin with one Release'],
      ['dashboard fleet/kura -n fleets', 'Begin with one Fleet'],
    ],
    load: async () => (await import('./dashboard/dashboard.ts')).dashboard,
  },
  {
    path: ['install'],
    summary: 'Install Convoy in the cluster, and wait until it works',
    flags: [
      ...['namespace', 'namespaced', 'grant', 'team', 'members'],
      ...INSTALL_FLAGS,
      ...['from-git', 'path', 'branch', 'git-login'],
      ...['dry-run', 'no-shipped-rules', 'output', 'local'],
    ] as const,
    flagTexts: {
      ...INSTALL_TEXTS,
      local: 'Install only what --local needs: CRDs, health rules and roles',
      path: 'With --from-git: the folder of this cluster, from the top of the repository',
      branch: 'With --from-git: the branch (default: that of the repository)',
      'no-shipped-rules': 'With --dry-run: leave the health rules out',
      output: 'With --dry-run: yaml (default), json',
    },
    examples: [
      ['install --grant edit', 'Releases in the current namespace may write its usual objects'],
      ['install --push registry.example/tools/convoy', 'Upload the image first'],
      ['install --namespaced -n shop --grant edit', 'Manage only the namespace shop'],
      ['install --from-git https://git.example/fleet.git --path clusters/prod', 'Follow a folder in Git'],
      ['install --dry-run', 'Print all manifests, and change nothing'],
    ],
    load: async () => (await import('./local/install.ts')).installOrPrepare,
  },
  {
    path: ['upgrade'],
    summary: 'Upgrade Convoy in the cluster to the version of this plugin',
    flags: ['namespace', ...INSTALL_FLAGS],
    flagTexts: INSTALL_TEXTS,
    examples: [
      ['upgrade', 'Keep all settings of the installation'],
      ['upgrade --controller-arg=--concurrency=16', 'Also give the controller a flag'],
    ],
    load: async () => (await import('./install/install.ts')).upgrade,
  },
  {
    path: ['uninstall'],
    summary: 'Remove Convoy from the cluster; Releases and their objects stay',
    flags: ['namespace'],
    flagTexts: { namespace: INSTALL_TEXTS.namespace },
    examples: [['uninstall', 'Delete only what kubectl convoy install has applied']],
    load: async () => (await import('./install/uninstall.ts')).uninstall,
  },
  {
    path: ['doctor'],
    summary: 'Check the installation of Convoy: what is wrong, and how to fix it',
    flags: ['output'],
    flagTexts: { output: 'table, json, yaml' },
    examples: [['doctor', 'Exit code 0: no errors, 1: errors']],
    load: async () => (await import('./doctor/doctor.ts')).doctor,
  },
  {
    path: ['version'],
    summary: 'Show the versions of the plugin, the server and the controller',
    flags: ['client', 'output'],
    examples: [
      ['version', 'Show all three versions'],
      ['version --client', 'Show only the version of the plugin, without connecting to the cluster'],
    ],
    load: async () => (await import('./versionCommand.ts')).version,
  },
];

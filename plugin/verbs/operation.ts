import type { Verb } from './verb.ts';

/** Flags of both `install` and `upgrade`. */
const INSTALL_FLAGS = [
  ...['image', 'push', 'filename', 'image-pull-secret'],
  ...['controller-arg', 'receive-pushes', 'webhook-port', 'arch', 'force', 'yes', 'timeout'],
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
  yes: 'Do not ask if an upgrade changes the defaults of Releases',
  timeout: 'Give up after this time (default 5m)',
};

/** The commands that run or look after Convoy itself. */
export const OPERATION_VERBS: readonly Verb[] = [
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
    load: async () => (await import('../dashboard/dashboard.ts')).dashboard,
  },
  {
    path: ['install'],
    summary: 'Install Convoy in the cluster, and wait until it works',
    flags: [
      ...['namespace', 'namespaced', 'grant', 'team', 'members', 'promote-from'],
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
      ['install --team production --promote-from staging/shop', 'Let production read its earlier stage'],
      ['install --push registry.example/tools/convoy', 'Upload the image first'],
      ['install --namespaced -n shop --grant edit', 'Manage only the namespace shop'],
      ['install --from-git https://git.example/fleet.git --path clusters/prod', 'Follow a folder in Git'],
      ['install --dry-run', 'Print all manifests, and change nothing'],
    ],
    load: async () => (await import('../local/install.ts')).installOrPrepare,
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
    load: async () => (await import('../install/install.ts')).upgrade,
  },
  {
    path: ['uninstall'],
    summary: 'Remove Convoy from the cluster; Releases and their objects stay',
    flags: ['namespace'],
    flagTexts: { namespace: INSTALL_TEXTS.namespace },
    examples: [['uninstall', 'Delete only what kubectl convoy install has applied']],
    load: async () => (await import('../install/uninstall.ts')).uninstall,
  },
  {
    path: ['doctor'],
    summary: 'Check the installation of Convoy: what is wrong, and how to fix it',
    flags: ['output'],
    flagTexts: { output: 'table, json, yaml' },
    examples: [['doctor', 'Exit code 0: no errors, 1: errors']],
    load: async () => (await import('../doctor/doctor.ts')).doctor,
  },
];

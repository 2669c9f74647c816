import type { Verb } from './verb.ts';

/** The commands that work on files. */
export const FILES_VERBS: readonly Verb[] = [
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
    load: async () => (await import('../offline/commands.ts')).healthCheck,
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
    load: async () => (await import('../print/render.ts')).render,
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
    load: async () => (await import('../pull/diff.ts')).diffOfCommits,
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
      'handover',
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
    load: async () => (await import('../import/import.ts')).importCommand,
  },
  {
    path: ['lint'],
    summary: 'Check Releases, manifests and charts with the rules of the webhook, offline',
    flags: ['filename', 'namespace', 'output'],
    flagTexts: {
      output: 'table, json, yaml',
      namespace: 'Namespace for objects that have none (default "default")',
    },
    isOffline: true,
    examples: [
      ['lint -f release.yaml', 'Show errors and warnings. Exit code 1: there are errors'],
      ['lint -f deploy/ -f releases/', 'Check all files in two folders'],
      ['lint -f release.yaml -f charts/shop', 'Render a chart with the values of a Release, and check it'],
      ['lint -f - -o json', 'Read from stdin and print JSON'],
    ],
    load: async () => (await import('../offline/commands.ts')).lint,
  },
];

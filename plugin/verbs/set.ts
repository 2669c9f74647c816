import type { Verb } from './verb.ts';

export const SET_VERBS: readonly Verb[] = [
  {
    path: ['set', 'get'],
    positional: '[NAME]',
    summary: 'List ReleaseSets',
    flags: ['namespace', 'all-namespaces', 'selector', 'output', 'no-headers'],
    examples: [['set get -A -o wide', 'List the sets of all namespaces, with what they wait for']],
    load: async () => (await import('../set/commands.ts')).setGet,
  },
  {
    path: ['set', 'status'],
    positional: '<NAME>',
    summary: 'Show a ReleaseSet, with its Releases in a grid',
    flags: ['namespace', 'output'],
    examples: [['set status addons', 'Show the state and version of each Release']],
    load: async () => (await import('../set/commands.ts')).setStatus,
  },
  {
    path: ['set', 'why'],
    positional: '<NAME>',
    summary: 'Show why a ReleaseSet is not ready',
    flags: ['namespace', 'output'],
    examples: [
      ['set why addons', 'Name the element and field that fail, or the Releases that are not ready'],
    ],
    load: async () => (await import('../set/commands.ts')).setWhy,
  },
  {
    path: ['set', 'plan'],
    positional: '[NAME]',
    summary: 'Show what a ReleaseSet would create, change and delete',
    flags: ['namespace', 'filename', 'output'],
    flagTexts: { filename: 'A file with a ReleaseSet, or - for stdin', output: 'table, json, yaml' },
    examples: [['set plan -f addons.yaml', 'Preview a change, with its waves']],
    load: async () => (await import('../set/plan.ts')).setPlan,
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
    load: async () => (await import('../set/commands.ts')).setApprovePrune,
  },
];

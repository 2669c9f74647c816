import type { Verb } from './verb.ts';

export const WAVES_VERBS: readonly Verb[] = [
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
    load: async () => (await import('../waves/plan.ts')).wavesPlan,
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
    load: async () => (await import('../waves/status.ts')).wavesStatus,
  },
];

import { APPLY_VERBS } from './verbs/apply.ts';
import { CLUSTER_VERBS } from './verbs/cluster.ts';
import { FILES_VERBS } from './verbs/files.ts';
import { FLEET_VERBS } from './verbs/fleet.ts';
import { OPERATION_VERBS } from './verbs/operation.ts';
import { RELEASE_VERBS } from './verbs/release.ts';
import { SET_VERBS } from './verbs/set.ts';
import { WAVES_VERBS } from './verbs/waves.ts';
import type { Verb } from './verbs/verb.ts';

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

/** All commands, in the order of the help. */
export const VERBS: readonly Verb[] = [
  ...APPLY_VERBS,
  ...RELEASE_VERBS,
  ...WAVES_VERBS,
  ...CLUSTER_VERBS,
  ...SET_VERBS,
  ...FLEET_VERBS,
  ...FILES_VERBS,
  ...OPERATION_VERBS,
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

// What users have set in the Deployments of an installation that begins to follow Git (docs/operation/install.md, "A cluster that follows Git").
import type { KubeObject } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { containerOf } from '../../engine/installation/installation.ts';
import { listAt } from '../../engine/objects/podSpec.ts';
import { textAt, valueAt } from '../../engine/objects/pointer.ts';
import { sameJson } from '../../engine/objects/value.ts';
import type { KubeClient } from '../../kube/client.ts';
import { findLive } from '../../kube/find.ts';
import { DEPLOYMENTS } from '../../kube/resource.ts';
import { withOwnSize } from './deployments.ts';

export interface OwnSettings {
  /** For root.yaml. They keep the replicas and the resources. */
  mutations: NonNullable<Release['spec']['mutations']>;
  /** Lines about what no file has. */
  notes: string[];
}

const SIZE = ['/spec/replicas', '/spec/template/spec/containers/0/resources'];

export async function ownSettingsOf(
  client: KubeClient,
  programs: readonly KubeObject[],
  signal: AbortSignal,
): Promise<OwnSettings> {
  const all = await Promise.all(
    programs.map(async (program): Promise<OwnSettings> => {
      const [sized, live] = await Promise.all([
        withOwnSize(client, program, signal),
        findLive(client, DEPLOYMENTS, program.metadata),
      ]);
      const { name } = program.metadata;
      const jsonPatch = SIZE.filter((path) => !sameJson(valueAt(program, path), valueAt(sized, path))).map(
        (path) => ({ op: 'add' as const, path, value: valueAt(sized, path) }),
      );
      const shipped = settingsIn(program, program);
      const own = live === undefined ? [] : settingsIn(live, program).filter((one) => !shipped.includes(one));
      return {
        mutations:
          jsonPatch.length === 0
            ? []
            : [{ type: 'jsonPatch', target: { kind: 'Deployment', name }, jsonPatch }],
        notes: [
          ...(jsonPatch.length === 0 ? [] : [`root.yaml keeps the replicas and resources of ${name}.`]),
          // A variable may hold a password, which must not be committed unasked.
          ...(own.length === 0
            ? []
            : [
                `${name} keeps ${own.join(', ')}, which no file has. For a rebuilt cluster, add that to spec.mutations in root.yaml.`,
              ]),
        ],
      };
    }),
  );
  return { mutations: all.flatMap(({ mutations }) => mutations), notes: all.flatMap(({ notes }) => notes) };
}

/** The names of the variables and volumes of a Deployment. */
function settingsIn(deployment: KubeObject, program: KubeObject): string[] {
  const named = (what: string, items: readonly unknown[]): string[] =>
    items.map((item) => `the ${what} ${textAt(item, '/name') ?? ''}`);
  return [
    ...named('variable', listAt(containerOf(deployment, containerOf(program).name), ['env'])),
    ...named('volume', listAt(deployment, ['spec', 'template', 'spec', 'volumes'])),
  ];
}

import { RESOURCES } from '../../api/group.ts';
import type { ObjectKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import type { LocalRun } from '../../apply/localRun.ts';
import type { Discovery } from '../../kube/discovery/discovery.ts';
import { CliProblem } from '../../client/base/problem.ts';
import type { Session } from '../../client/session/session.ts';
import {
  commandsForAdministrator,
  lacksRights,
  type Need,
  OWN_RIGHTS,
  type Rights,
  WATCH,
} from './rights.ts';

/** What a command with `--local` is about to do. */
export interface Work {
  releases: readonly Release[];
  /** The objects that it writes, as far as they are known. */
  written: readonly ObjectKey[];
  /** Those that it deletes. */
  deleted: readonly ObjectKey[];
  /** Whether it deletes the Releases. */
  deletes?: boolean;
}

/**
 * Checks that the user can do what the controller would, before anything is written.
 * @returns where the controller watches
 * @throws CliProblem
 */
export async function checkWork(
  { client }: Session,
  { rights, discovery }: { rights: Rights; discovery: Discovery },
  { releases, written, deleted }: Work,
): Promise<Pick<LocalRun, 'onlyNamespace' | 'mainNamespace'>> {
  refuseUnsupported(releases, written);
  const homes = [...new Set(releases.map(({ metadata }) => metadata.namespace ?? ''))];
  for (const namespace of homes) {
    const lacking = await rights.lacking(OWN_RIGHTS.map((need) => ({ ...need, namespace })));
    if (lacking.length > 0) throw lacksRights(lacking, await commandsForAdministrator(client, namespace));
  }
  const targets = releases.flatMap(({ spec }) => spec.targetNamespace ?? []);
  const all = new Set([...homes, ...targets, ...[...written, ...deleted].map(({ namespace }) => namespace)]);
  const [only] = all.size === 1 && !(await rights.mayWatchAll()) ? all : [];
  const { resources } = await discovery.all();
  const needsOf = (keys: readonly ObjectKey[], verbs: readonly string[]): Need[] =>
    [...new Map(keys.map((key) => [[key.group, key.kind, key.namespace].join(), key])).values()].flatMap(
      (key) => {
        // A type that the render itself defines cannot be asked for yet.
        const type = resources.find(({ group, kind }) => group === key.group && kind === key.kind);
        return type === undefined
          ? []
          : [
              { type, namespace: key.namespace, verbs },
              { type, namespace: only ?? '', verbs: WATCH },
            ];
      },
    );
  const own = [RESOURCES.Release, RESOURCES.ReleaseInventory].map((type) => ({
    type,
    namespace: only ?? '',
    verbs: WATCH,
  }));
  const lacking = await rights.lacking([
    ...needsOf(written, ['get', 'create', 'patch']),
    ...needsOf(deleted, ['get', 'delete']),
    ...own,
  ]);
  if (lacking.length === 0) return { onlyNamespace: only, mainNamespace: targets[0] ?? homes[0] };
  throw lacksRights(lacking, [
    'ask for these rights: the controller acts as you',
    ...(only === undefined && all.size > 1
      ? [
          'it watches the whole cluster if objects are outside of the namespace of the Release: -n may avoid that',
        ]
      : []),
  ]);
}

function refuseUnsupported(releases: readonly Release[], written: readonly ObjectKey[]): void {
  const remote = releases.find(({ spec }) => spec.clusterRef !== undefined);
  if (remote !== undefined)
    throw new CliProblem(
      `Release ${remote.metadata.name} is for another cluster, and --local only acts as you`,
      {
        hints: [
          'remove spec.clusterRef, and select that cluster with --context',
          'or install a controller: kubectl convoy install',
        ],
      },
    );
  const child = written.find(({ group, kind }) => group === RESOURCES.Release.group && kind === 'Release');
  if (child !== undefined)
    throw new CliProblem(`the files contain the Release ${child.name}, which --local would not reconcile`, {
      hints: [
        'apply the Releases themselves: kubectl convoy apply -f FILE --local',
        'or install a controller: kubectl convoy install',
      ],
    });
}

import pMap from 'p-map';
import { RESOURCES } from '../../api/group.ts';
import { firstLines, shellWord } from '../../api/text.ts';
import type { KubeClient } from '../../kube/client.ts';
import { LEASES } from '../../kube/lease/record.ts';
import { type ApiResource, SECRETS } from '../../kube/resource.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { ownUser, hasRight } from '../../kube/reviews.ts';

/** Verbs on one type. An empty namespace stands for the whole cluster. */
export interface Need {
  type: Pick<ApiResource, 'group' | 'plural'>;
  namespace: string;
  verbs: readonly string[];
}

export const WATCH = ['list', 'watch'];
const ALL = ['get', ...WATCH, 'create', 'patch', 'delete'];
const EVERY_TYPE = { group: '*', plural: '*' };
const CONCURRENCY = 8;
const NAMED = 10;

/** What the controller needs for a Release itself. The ClusterRole `convoy-local` has the same. */
export const OWN_RIGHTS: readonly Omit<Need, 'namespace'>[] = [
  { type: RESOURCES.Release, verbs: ALL },
  { type: { ...RESOURCES.Release, plural: 'releases/status' }, verbs: ['patch'] },
  { type: RESOURCES.ReleaseInventory, verbs: ALL },
  { type: SECRETS, verbs: ALL },
  { type: LEASES, verbs: ['get', 'watch', 'create', 'patch', 'delete'] },
];

/** What the user may do. It asks for wide rights first, so that an administrator needs one request. */
export class Rights {
  readonly #client: KubeClient;
  readonly #answers = new Map<string, Promise<boolean>>();

  constructor(client: KubeClient) {
    this.#client = client;
  }

  /** @returns a line for each type on which a verb is missing */
  async lacking(needs: readonly Need[]): Promise<string[]> {
    const lines = await pMap(needs, (need) => this.#lacking(need), { concurrency: CONCURRENCY });
    return [...new Set(lines.flat())];
  }

  async mayWatchAll(): Promise<boolean> {
    return (await this.#lacking({ type: EVERY_TYPE, namespace: '', verbs: WATCH })).length === 0;
  }

  async #lacking({ type, namespace, verbs }: Need): Promise<string[]> {
    if ((await this.#may('*', EVERY_TYPE, '')) || (await this.#may('*', EVERY_TYPE, namespace))) return [];
    const may = await Promise.all(verbs.map((verb) => this.#may(verb, type, namespace)));
    const missing = verbs.filter((_, index) => may[index] !== true);
    if (missing.length === 0) return [];
    const what = type.group === '' ? type.plural : type.plural.replace(/(?=\/)|$/, `.${type.group}`);
    return [
      `you may not ${missing.join(', ')} ${what} ${namespace === '' ? 'cluster-wide' : `in ${namespace}`}`,
    ];
  }

  #may(verb: string, { group, plural }: Need['type'], namespace: string): Promise<boolean> {
    const [resource, subresource] = plural.split('/');
    const resourceAttributes = { verb, group, resource, subresource, namespace };
    const id = JSON.stringify(resourceAttributes);
    return this.#answers.getOrInsertComputed(id, () => hasRight(this.#client, resourceAttributes));
  }
}

export function lacksRights(lines: readonly string[], hints: readonly string[]): CliProblem {
  return new CliProblem('you lack rights for --local, so nothing was changed', {
    why: firstLines(lines, NAMED),
    hints,
  });
}

/** What an administrator has to run. */
export async function commandsForAdministrator(client: KubeClient, namespace: string): Promise<string[]> {
  const user = (await ownUser(client)) ?? 'USER';
  const binding = `convoy-local-${user.toLowerCase().replaceAll(/[^a-z0-9]+/g, '-')}`;
  return [
    'ask an administrator of the cluster to run:',
    'kubectl convoy install --local',
    `kubectl -n ${namespace} create rolebinding ${binding} --clusterrole=convoy-local --user=${shellWord(user)}`,
  ];
}

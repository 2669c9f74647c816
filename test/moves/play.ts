import { setTimeout as delay } from 'node:timers/promises';
import { RELEASE_LABEL } from '../../api/annotations.ts';
import type { KubeObject } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import type { Cluster } from '../controlplane/cluster.ts';
import { createNamespace } from '../controlplane/fixture.ts';
import { WAIT_LIMIT_MS } from '../controlplane/limits.ts';
import { condition, Releases } from '../integration/controller/fixture.ts';
import { GitServer } from '../sources/gitServer.ts';
import { Repository } from '../sources/repository.ts';
import { releasesPath } from '../support/releases.ts';
import type { Commit } from './histories.ts';
import { COLLECTIONS, filesOf, releaseOf, type Site, thingsOf, type Tree } from './repository.ts';

/**
 * Plays a history, and judges it by Git alone: what is in Git keeps its UID, and in the end the cluster has what Git has. No history
 * lasts as long as the time limit of a prune, so the first rule holds for all kinds.
 * @returns the faults; none if there are none
 */
export async function faultsIn(cluster: Cluster, history: readonly Commit[]): Promise<string[]> {
  const repository = await Repository.create();
  const ca = await cluster.authority();
  const server = await GitServer.start(repository.root, { ca });
  const namespaces = await Promise.all([0, 1, 2].map(() => createNamespace(cluster.api, 'moves')));
  for (const namespace of namespaces) {
    const releases = new Releases(cluster, () => namespace);
    await releases.createSecret('login', { 'ca.crt': ca.pem });
    await releases.createSecret('own-login', { 'ca.crt': ca.pem, username: namespace, password: 'made-up' });
  }
  const play = new Play(cluster, repository, { url: `${server.url}/${repository.name}/.git`, namespaces });
  try {
    for (const [index, commit] of history.entries()) {
      const faults = await play.commit(commit, {
        isFirst: index === 0,
        isLast: index === history.length - 1,
      });
      if (faults.length > 0)
        return [faults.join('; '), ...history.slice(0, index + 1).map(textOf), ...(await play.states())];
    }
    return [];
  } finally {
    await play.end();
  }
}

function textOf({ what, tree, hold, isHasty }: Commit): string {
  const folders = tree.folders.map(
    ({ name, parent, isGated, hasTypo }) =>
      `${parent ?? ''}${isGated ? '|' : '/'}${name}${hasTypo ? '(typo)' : ''}`,
  );
  return `${hold ? `${hold.by} ${hold.folder.name}, ` : ''}${what}${isHasty ? ', hastily' : ''}: ${folders.join(' ')}`;
}

const LOOK_MS = 500;
/** A commit has had its effect if no Release has changed in so many looks. That is longer than an interval. */
const CALM_LOOKS = 8;

class Play {
  readonly #cluster: Cluster;
  readonly #repository: Repository;
  readonly #site: Site;
  readonly #uids = new Map<string, string | undefined>();

  constructor(cluster: Cluster, repository: Repository, site: Site) {
    this.#cluster = cluster;
    this.#repository = repository;
    this.#site = site;
  }

  async commit(
    { tree, hold, isHasty }: Commit,
    { isFirst, isLast }: { isFirst: boolean; isLast: boolean },
  ): Promise<string[]> {
    if (hold !== undefined) await this.#hold(hold);
    await this.#repository.git('rm', '-r', '--quiet', '--ignore-unmatch', '.');
    const id = await this.#repository.commit(filesOf(tree, this.#site));
    for (const folder of tree.folders.filter(({ parent }) => isFirst && parent === undefined)) {
      const release = releaseOf(folder, this.#site);
      await this.#cluster.api.must('POST', releasesPath(release.metadata.namespace), release);
    }
    if (isFirst || isLast) return await this.#untilLikeGit(tree, id);
    await this.#untilCalm(isHasty ? id : undefined);
    return this.#lossesOf(tree, await this.#live());
  }

  async states(): Promise<string[]> {
    return (await this.#releases()).map(({ metadata, status }) => {
      const shown = status?.conditions?.filter(({ type }) => type === 'Ready' || type === 'Pruned') ?? [];
      return `${metadata.name}: ${shown.map(({ reason, message }) => `${reason}: ${message.replaceAll('\n', ' ').slice(0, 300)}`).join('; ')}`;
    });
  }

  async end(): Promise<void> {
    for (const release of await this.#releases()) await this.#patch(release, { spec: { suspend: true } });
    for (const namespace of this.#site.namespaces)
      await this.#cluster.api.must('DELETE', releasesPath(namespace), { propagationPolicy: 'Orphan' });
  }

  /** A pin is to the version that runs. A Release that is in the middle of a rollout is suspended instead. */
  async #hold({ folder, by }: NonNullable<Commit['hold']>): Promise<void> {
    const release = (await this.#releases()).find(({ metadata }) => metadata.name === folder.name);
    if (release === undefined) return;
    const { lastSuccessful, attempt } = release.status ?? {};
    const mayPin = by === 'pin' && lastSuccessful !== undefined && attempt === undefined;
    const metadata = { resourceVersion: release.metadata.resourceVersion };
    await this.#patch(
      release,
      mayPin
        ? { metadata, spec: { pin: { renderRef: lastSuccessful.renderRef } } }
        : { spec: { suspend: true } },
    );
  }

  /** @param seen a commit that ends the wait when a Release has seen it */
  async #untilCalm(seen: string | undefined): Promise<void> {
    const until = performance.now() + WAIT_LIMIT_MS;
    for (let [looks, before] = [0, '']; looks < CALM_LOOKS && performance.now() < until;) {
      await delay(LOOK_MS);
      const releases = await this.#releases();
      if (seen !== undefined && releases.some(({ status }) => status?.source?.revision.includes(seen)))
        return;
      const now = releases.map(({ metadata }) => metadata.resourceVersion).join();
      [looks, before] = [now === before ? looks + 1 : 0, now];
    }
  }

  /** Resumes and unpins all Releases. One that does not look for commits gets a sync request, in place of its interval. */
  async #untilLikeGit(tree: Tree, commit: string): Promise<string[]> {
    const annotations = { 'convoy.kumodo.io/sync': JSON.stringify({ id: commit }) };
    const wanted = new Map([
      ...thingsOf(tree).map(({ name, folder }) => [name, folder] as const),
      ...tree.folders.map(({ name, parent }) => [name, parent] as const),
    ]);
    for (const until = performance.now() + 2 * WAIT_LIMIT_MS; ;) {
      await delay(LOOK_MS);
      const live = await this.#live();
      const releases = [...live.values()].filter(({ kind }) => kind === 'Release') as Release[];
      for (const release of releases) {
        const { spec, status } = release;
        if ((spec.suspend ?? spec.pin) !== undefined)
          await this.#patch(release, { spec: { suspend: null, pin: null } });
        else if (spec.interval === '1h' && status?.source?.revision.includes(commit) === false)
          await this.#patch(release, { metadata: { annotations } });
      }
      const losses = this.#lossesOf(tree, live);
      const open = [
        ...[...live.keys()]
          .filter((name) => !wanted.has(name))
          .map((name) => `${name} has left Git, and stays`),
        ...[...wanted]
          .filter(
            ([name, owner]) => !live.has(name) || live.get(name)?.metadata.labels?.[RELEASE_LABEL] !== owner,
          )
          .map(([name, owner]) => `${name} is not of ${owner}`),
        ...releases
          .filter(
            (one) =>
              condition(one, 'Ready')?.status !== 'True' ||
              condition(one, 'Pruned') !== undefined ||
              !one.status?.source?.revision.includes(commit),
          )
          .map(({ metadata }) => `${metadata.name} is not done`),
      ];
      if (losses.length > 0) return losses;
      if (open.length === 0 || performance.now() > until) return open;
    }
  }

  #lossesOf(tree: Tree, live: ReadonlyMap<string, KubeObject>): string[] {
    return [...thingsOf(tree), ...tree.folders].flatMap(({ name }) => {
      const { uid, deletionTimestamp } = live.get(name)?.metadata ?? {};
      const before = this.#uids.get(name) ?? uid;
      this.#uids.set(name, before);
      return uid === before && deletionTimestamp === undefined ? [] : `${name} is in Git, and was deleted`;
    });
  }

  async #live(): Promise<Map<string, KubeObject>> {
    const [namespace = ''] = this.#site.namespaces;
    const things = await this.#list(Object.values(COLLECTIONS).map((path) => path.replace('*', namespace)));
    const all = [
      ...things.filter(({ metadata }) => metadata.name.startsWith('thing-')),
      ...(await this.#releases()),
    ];
    return new Map(all.map((object) => [object.metadata.name, object]));
  }

  async #releases(): Promise<Release[]> {
    return (await this.#list(this.#site.namespaces.map(releasesPath))) as Release[];
  }

  async #list(paths: readonly string[]): Promise<KubeObject[]> {
    const lists = await Promise.all(paths.map((path) => this.#cluster.api.must('GET', path)));
    return lists.flatMap(({ items }) => items as KubeObject[]);
  }

  /** The Release may have changed or gone meanwhile. */
  async #patch({ metadata: { name, namespace = '' } }: Release, patch: object): Promise<void> {
    const { status, body } = await this.#cluster.api.request(
      'PATCH',
      `${releasesPath(namespace)}/${name}`,
      patch,
    );
    if (![200, 404, 409].includes(status))
      throw new Error(`${name} cannot be patched: ${JSON.stringify(body)}`);
  }
}

import { setTimeout as delay } from 'node:timers/promises';
import { expect } from 'vitest';
import { RELEASE_LABEL } from '../../api/annotations.ts';
import { API_VERSION } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import type { Cluster } from '../controlplane/cluster.ts';
import { createNamespace } from '../controlplane/fixture.ts';
import { WAIT_LIMIT_MS } from '../controlplane/limits.ts';
import { condition, Releases } from '../integration/controller/fixture.ts';
import { GitServer } from '../sources/gitServer.ts';
import { Repository } from '../sources/repository.ts';
import type { useConvoy } from '../integration/plugin/plugin.ts';
import { releasesPath } from '../support/releases.ts';
import type { Commit } from './histories.ts';
import {
  COLLECTIONS,
  filesOf,
  type Folder,
  rootsOf,
  SET,
  type Site,
  thingsOf,
  type Tree,
} from './repository.ts';
import { hasKeysOfGit, isData, type Live, mayStay, Truths } from './truths.ts';

type Convoy = ReturnType<typeof useConvoy>;

/**
 * Plays a history, and judges it by Git alone: nothing is lost (truths.ts), and in the end the cluster has what Git has, once
 * the team has deleted the data that waits or is left. No history
 * lasts as long as the time limit of a prune, so what is in Git keeps its UID whatever its kind.
 * @returns the faults; none if there are none
 */
export async function faultsIn(
  cluster: Cluster,
  convoy: Convoy,
  history: readonly Commit[],
): Promise<string[]> {
  const repository = await Repository.create();
  const ca = await cluster.authority();
  const server = await GitServer.start(repository.root, { ca });
  const namespaces = await Promise.all([0, 1, 2].map(() => createNamespace(cluster.api, 'moves')));
  for (const namespace of namespaces) {
    const releases = new Releases(cluster, () => namespace);
    await releases.createSecret('login', { 'ca.crt': ca.pem });
    await releases.createSecret('own-login', { 'ca.crt': ca.pem, username: namespace, password: 'made-up' });
  }
  const play = new Play(cluster, convoy, repository, {
    url: `${server.url}/${repository.name}/.git`,
    namespaces,
  });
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
    ({ name, parent, isGated, hasTypo, isChart }) =>
      `${parent ?? ''}${isGated ? '|' : '/'}${name}${isChart ? '(chart)' : ''}${hasTypo ? '(typo)' : ''}`,
  );
  const things = tree.things.map(({ name, folder }) => `${folder}:${name.slice('thing-'.length)}`);
  const state = `${folders.join(' ')}; ${things.join(' ')}; grace ${tree.grace ?? 'none'}${tree.hasReplica === true ? '; replica' : ''}`;
  return `${hold ? `${hold.by} ${hold.folder.name}, ` : ''}${what}${isHasty ? ', hastily' : ''}: ${state}`;
}

const setsPath = (namespace: string) => `/apis/${API_VERSION}/namespaces/${namespace}/releasesets`;

const LOOK_MS = 500;
/** A commit has had its effect if no Release has changed in so many looks. That is longer than an interval. */
const CALM_LOOKS = 8;

class Play {
  readonly #cluster: Cluster;
  readonly #convoy: Convoy;
  readonly #repository: Repository;
  readonly #site: Site;
  readonly #truths = new Truths();
  /** The names of what the pipeline has applied. */
  readonly #applied = new Set<string>();

  constructor(cluster: Cluster, convoy: Convoy, repository: Repository, site: Site) {
    this.#convoy = convoy;
    this.#cluster = cluster;
    this.#repository = repository;
    this.#site = site;
  }

  async commit(
    commit: Commit,
    { isFirst, isLast }: { isFirst: boolean; isLast: boolean },
  ): Promise<string[]> {
    const { tree, hold, isHasty, reinstalled } = commit;
    if (hold !== undefined) await this.#hold(hold);
    if (reinstalled !== undefined) await this.#delete(reinstalled);
    await this.#repository.git('rm', '-r', '--quiet', '--ignore-unmatch', '.');
    const id = await this.#repository.commit(filesOf(tree, this.#site));
    const isBetween = !isFirst && !isLast && reinstalled === undefined;
    if (isBetween) await this.#untilCalm(isHasty ? id : undefined);
    await this.#runPipeline(tree);
    if (isBetween) return this.#truths.lossesAfter(commit, await this.#live());
    const faults = await this.#untilLikeGit(commit, id, false);
    return isLast && faults.length === 0 ? await this.#untilLikeGit(commit, id, true) : faults;
  }

  /** The parent or the pipeline creates the Release again. */
  async #delete({ name, home }: Folder): Promise<void> {
    const path = releasesPath(this.#site.namespaces[home] ?? '');
    const { metadata } = await this.#cluster.api.must('DELETE', `${path}/${name}`);
    await expect
      .poll(async () => (await this.#releases()).some((one) => one.metadata.uid === metadata.uid))
      .toBe(false);
    this.#applied.delete(name);
  }

  /** Does what the statuses and `doctor` advise, but spares the passwords of a claim that stays. */
  async #deleteData(releases: readonly Release[], live: Live): Promise<void> {
    for (const { metadata, status } of releases) {
      const waiting = (status?.unpruned?.objects ?? []).filter(
        (one) => ['Grace', 'Claim'].includes(one.for) && !mayStay(one.object.split(' ')[1] ?? '', live),
      );
      const words = waiting.map(({ object }) => object.split(' ', 2).join('/'));
      // Its exit code does not count: the grace may have ended meanwhile.
      if (words.length > 0)
        await this.#convoy(['release', 'prune', metadata.name, ...words, '-n', metadata.namespace ?? '']);
    }
    const { findings } = JSON.parse((await this.#convoy(['doctor', '-o', 'json'])).stdout) as {
      findings: { fix: string[] }[];
    };
    const [namespace = ''] = this.#site.namespaces;
    const left = findings
      .flatMap(({ fix }) => fix)
      .filter((line) => line.startsWith('kubectl delete ') && line.endsWith(` -n ${namespace}`))
      .flatMap((line) => line.split(' ').slice(2, -2))
      .filter((word) => !word.startsWith('secret/') || !mayStay(word.slice('secret/'.length), live));
    if (left.length > 0) await this.#cluster.kubectl('delete', ...left, '-n', namespace);
  }

  /** Creates the new Releases without a parent. It comes when the others have dealt with the commit. */
  async #runPipeline(tree: Tree): Promise<void> {
    for (const root of rootsOf(tree, this.#site).filter(
      ({ metadata }) => !this.#applied.has(metadata.name),
    )) {
      const { name, namespace } = root.metadata;
      await this.#cluster.api.must(
        'POST',
        name === SET ? setsPath(namespace) : releasesPath(namespace),
        root,
      );
      this.#applied.add(name);
    }
  }

  /** Stands in for the time that passes. No parent or set writes the Releases that it has removed, so each one is patched. */
  async #shortenGraces({ grace }: Tree, releases: readonly Release[]): Promise<void> {
    const patch = { spec: { syncPolicy: { prune: { grace } } } };
    const behind = releases.filter(
      ({ spec }) => grace !== undefined && !JSON.stringify(spec).includes(`"grace":"${grace}"`),
    );
    if (behind.length > 0 && this.#applied.has(SET))
      await this.#cluster.api.must('PATCH', `${setsPath(this.#site.namespaces[0] ?? '')}/${SET}`, {
        spec: { template: patch },
      });
    for (const release of behind) await this.#patch(release, patch);
  }

  async states(): Promise<string[]> {
    return (await this.#releases()).map(({ metadata, status }) => {
      const shown = status?.conditions?.filter(({ type }) => type === 'Ready' || type === 'Pruned') ?? [];
      return `${metadata.name}: ${shown.map(({ reason, message }) => `${reason}: ${message.replaceAll('\n', ' ').slice(0, 300)}`).join('; ')}`;
    });
  }

  async end(): Promise<void> {
    await this.#cluster.api.must('DELETE', setsPath(this.#site.namespaces[0] ?? ''));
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

  /**
   * Resumes and unpins all Releases. One that does not look for commits gets a sync request, in place of its interval.
   * @param isTold the team deletes the data that is not in Git. Until then, that may stay
   */
  async #untilLikeGit(last: Commit, commit: string, isTold: boolean): Promise<string[]> {
    const { tree } = last;
    const annotations = { 'convoy.kumodo.io/sync': JSON.stringify({ id: commit }) };
    const wanted = new Map([
      ...thingsOf(tree).map(({ name, folder }) => [name, folder] as const),
      ...tree.folders.map(({ name, parent }) => [name, parent === SET ? undefined : parent] as const),
    ]);
    const isAsWanted = (name: string, live: Live) =>
      live.has(name) && live.get(name)?.metadata.labels?.[RELEASE_LABEL] === wanted.get(name);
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
      // The claim of a late Release must have arrived before its grace ends.
      const hasArrived = thingsOf(tree).every(({ name }) => isAsWanted(name, live));
      if (hasArrived) await this.#shortenGraces(tree, releases);
      const losses = this.#truths.lossesAfter(last, live, isTold);
      const stays = (name: string) => mayStay(name, live) || (!isTold && isData(name, live));
      const isDone = (one: Release) =>
        condition(one, 'Ready')?.status === 'True' &&
        (one.status?.unpruned?.objects ?? []).every(({ object }) => stays(object.split(' ')[1] ?? '')) &&
        // A set gives a member only the commits that change it.
        (one.spec.source.git?.commit !== undefined || one.status?.source?.revision.includes(commit) === true);
      const open = [
        ...[...live.keys()]
          .filter((name) => !wanted.has(name) && !stays(name))
          .map((name) => `${name} has left Git, and stays`),
        ...[...wanted]
          .filter(([name]) => !isAsWanted(name, live))
          .map(([name, owner]) => `${name} is not of ${owner}`),
        ...(hasKeysOfGit(last, live) ? [] : ['the keys of the database are not those of Git']),
        ...releases.filter((one) => !isDone(one)).map(({ metadata }) => `${metadata.name} is not done`),
      ];
      if (losses.length > 0) return losses;
      if (open.length === 0 || performance.now() > until) return open;
      if (isTold) await this.#deleteData(releases, live);
    }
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
    // The items of a built-in type have no kind.
    return lists.flatMap(({ kind, items }) =>
      (items as KubeObject[]).map((item) => ({ ...item, kind: String(kind).replace(/List$/, '') })),
    );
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

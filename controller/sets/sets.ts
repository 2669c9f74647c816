import type { Fleet } from '../../api/fleet/fleet.ts';
import { RESOURCES } from '../../api/group.ts';
import { type KubeObject, storeKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import type { ReleaseSet, ReleaseSetStatus } from '../../api/set.ts';
import { replaced } from '../../engine/notifications/commits.ts';
import { setMessage, setNews } from '../../engine/notifications/messages.ts';
import { withCommits } from '../../engine/sets/commits.ts';
import { decideSet, type SetDecision, type SetSituation } from '../../engine/sets/decide.ts';
import { type Revisions, versionsInUse } from '../../engine/sets/members.ts';
import { isOfSet } from '../../engine/revisions/revision.ts';
import { setStatusOf, type Verdict, withVerdict } from '../../engine/sets/status.ts';
import { ExpansionError } from '../../engine/sets/template.ts';
import type { KubeClient } from '../../kube/client.ts';
import { reflectorOf, type Reflector } from '../../kube/watch/reflector.ts';
import type { AllowedNetworks } from '../../runtime/web/allowedNetworks.ts';
import { Halt } from '../base/halt.ts';
import { ReconcileLoop, type Reconciler, type Requeue, type Turn } from '../base/loop.ts';
import { Notifier } from '../base/notifier.ts';
import { writeStatus } from '../base/own.ts';
import type { Sender } from '../base/sender.ts';
import type { Clusters } from '../clusters/clusters.ts';
import { OwnWrites } from '../fleet/ownWrites.ts';
import { ServiceAccounts } from '../run/serviceAccounts.ts';
import type { Services } from '../run/services.ts';
import { RemoteSources } from '../source/remoteSources.ts';
import { Expansions } from './expansions.ts';
import type { SetRevisions } from '../store/revisions.ts';
import { Rejected, SetWriter } from './writes.ts';

const BACKOFF = { baseMs: 200, maxMs: 30_000 };
/** Changes of Releases that come faster share a reconcile (ms). */
const APART_MS = 500;

export interface SetsOptions {
  releases: Reflector<Release>;
  fleets: Reflector<Fleet>;
  clusters: Pick<Clusters, 'onLabels'>;
  /** Where sources may be. */
  networks: AllowedNetworks;
  sender: Sender;
  /** ServiceAccount for sets without `spec.serviceAccountName`; undefined for the identity of the controller. */
  defaultServiceAccount: string | undefined;
}

interface Known {
  uid: string;
  written: OwnWrites;
  writer: SetWriter;
}

/** Keeps the Releases and the Fleet of each ReleaseSet as engine/sets decides. */
export class Sets {
  readonly #services: Services;
  readonly #options: SetsOptions;
  readonly #loop: ReconcileLoop<ReleaseSet>;
  readonly #sets: Reflector<ReleaseSet>;
  readonly #accounts: ServiceAccounts;
  readonly #sources: RemoteSources;
  readonly #expansions: Expansions;
  readonly #revisions: SetRevisions;
  readonly #notifier: Notifier<ReleaseSet, 'Failed' | 'Recovered'>;
  readonly #known = new Map<string, Known>();

  constructor(services: Services, options: SetsOptions) {
    const { home, log, watchFault, metrics, events } = services;
    this.#services = services;
    this.#options = options;
    this.#loop = new ReconcileLoop('ReleaseSet', services, { backoff: BACKOFF });
    this.#sets = reflectorOf<ReleaseSet>(home.client, RESOURCES.ReleaseSet, {
      onFault: watchFault,
    });
    const wake = (key: string): void => {
      this.#expansions.outdate(key);
      this.#loop.add(key);
    };
    this.#accounts = new ServiceAccounts(home.client, { wake, fault: watchFault });
    const onLeftover = (err: unknown): void => log.warn({ err }, 'deleting the files of a source failed');
    this.#sources = new RemoteSources({ networks: options.networks, wake, onLeftover });
    this.#expansions = new Expansions(this.#sources, services.renderer);
    this.#revisions = services.revisions;
    this.#notifier = new Notifier({
      sender: options.sender,
      messageOf: setMessage,
      clientOf: (set) => this.#clientOf(set),
      onError: (regarding, message) => {
        metrics.notificationsFailed.inc();
        events.record({
          regarding,
          type: 'Warning',
          reason: 'NotificationFailed',
          action: 'Notify',
          message,
        });
      },
    });
    this.#wakeOnChanges();
  }

  async run(signal: AbortSignal): Promise<void> {
    const { releases, fleets } = this.#options;
    const watching = this.#sets.run(signal);
    this.#services.metrics.sets.show(() => this.#sets.list());
    const reconciler: Reconciler<ReleaseSet> = {
      concurrency: 4,
      find: (key) => [this.#sets.get(key)].find((set) => set?.metadata.deletionTimestamp === undefined),
      forget: (key) => this.#forget(key),
      reconcile: (set, turn) =>
        releases.hasSynced && fleets.hasSynced && this.#knownOf(set).written.areSeen
          ? this.#reconcile(set, turn)
          : Promise.resolve({ isPostponed: true, requeueAfterMs: APART_MS }),
      failed: async (_, __, report) => {
        await report();
      },
    };
    await this.#loop.run(reconciler, signal);
    this.#services.metrics.sets.show(() => []);
    this.#accounts.stop();
    await Promise.all([this.#sources.stop(), watching]);
  }

  /** Fetches the sources with this path again. */
  pushed(path: string): void {
    this.#sources.pushed(path);
  }

  refresh(set: ReleaseSet): void {
    this.#sources.refresh(storeKey(set));
  }

  /** The stored revisions that the Fleet of a set uses. */
  async revisionsFor(fleet: Fleet): Promise<{ revisions: Revisions; stored: readonly string[] } | undefined> {
    const set = this.#sets.get(storeKey({ ...fleet.metadata, name: fleet.spec.members.releaseSet ?? '' }));
    return (
      set && {
        revisions: await this.#revisions.load(set, versionsInUse(fleet, [])),
        stored: set.status?.revisions ?? [],
      }
    );
  }

  #wakeOnChanges(): void {
    const { releases, fleets, clusters } = this.#options;
    const inNamespaceOf = ({ metadata }: KubeObject): string[] =>
      this.#sets
        .list()
        .flatMap((set) => (set.metadata.namespace === metadata.namespace ? storeKey(set) : []));

    this.#sets.onChange((set) => this.#loop.add(storeKey(set)));
    this.#sets.addHandler({
      onDelete: (set) =>
        this.#notifier.sendCommits(set, replaced(set.status?.commits ?? [], 'The set was deleted')),
    });
    fleets.onChange((fleet) => this.#loop.add(storeKey(fleet), APART_MS));
    // Any Release may have a name that a set wants.
    releases.onChange((release) => inNamespaceOf(release).forEach((key) => this.#loop.add(key, APART_MS)));
    clusters.onLabels((cluster) => {
      for (const key of inNamespaceOf(cluster)) {
        this.#expansions.outdate(key, { clusters: true });
        this.#loop.add(key, APART_MS);
      }
    });
  }

  async #reconcile(set: ReleaseSet, turn: Turn, { isSecond = false } = {}): Promise<Requeue> {
    const { key, signal } = turn;
    if (set.spec.suspend === true) {
      this.#expansions.forget(key);
      return await this.#stop(set, ['Suspended', 'suspended by spec.suspend'], {});
    }
    let latest: SetSituation['latest'] | undefined;
    try {
      const { result, dueMs } = await this.#expansions.of(set, this.#clientOf(set), signal);
      const requeueAfterMs = dueMs - performance.now();
      if (result instanceof ExpansionError)
        return await this.#stop(
          set,
          ['ExpansionFailed', `${result.message}\nnothing is written or deleted`],
          { requeueAfterMs },
        );
      latest = result;
      const situation = await this.#situationOf(set, result);
      const decision = decideSet(situation);
      if (isSecond || decision.pruning.deletions.length === 0)
        return { requeueAfterMs: Math.min(requeueAfterMs, await this.#carryOut(situation, decision)) };
      // A watch that is late must not decide what is deleted.
      this.#expansions.outdate(key, { clusters: true });
      return await this.#reconcile(set, turn, { isSecond: true });
    } catch (error) {
      if (error instanceof Rejected)
        return await this.#stop(set, ['Rejected', error.message], { retry: true }, latest);
      if (!(error instanceof Halt)) throw error;
      const reason = error.reason === 'Progressing' ? 'Progressing' : 'Rejected';
      return await this.#stop(set, [reason, error.message], { retry: error.resume !== 'event' });
    }
  }

  async #situationOf(set: ReleaseSet, latest: SetSituation['latest']): Promise<SetSituation> {
    const { name, namespace } = set.metadata;
    const near = this.#options.releases.list().filter(({ metadata }) => metadata.namespace === namespace);
    const fleet = this.#options.fleets.get(storeKey(set));
    const versions = [
      set.status?.revision,
      set.status?.generated,
      ...versionsInUse(
        fleet,
        near.filter((release) => isOfSet(release, name)),
      ),
    ];
    const revisions = await this.#revisions.load(set, versions);
    const releases = new Map(near.map((release) => [release.metadata.name, release]));
    const isStale = (release: Release): boolean => this.#services.stale.health.has(release);
    return { set, latest, releases, fleet, revisions, isStale, now: this.#services.now() };
  }

  /** @returns the time until the next reconcile is due (ms) */
  async #carryOut(situation: SetSituation, decision: SetDecision): Promise<number> {
    const { revisions, now } = situation;
    let { set } = situation;
    const { writer } = this.#knownOf(set);
    const client = this.#clientOf(set);
    if (decision.conflicts.length === 0) await writer.test(client, situation, decision);
    for (const revision of decision.store) await this.#revisions.put(set, revision);
    if (decision.conflicts.length === 0) set = await this.#withGenerated(set, decision);
    await writer.write(client, situation, decision);
    const stored = [...revisions.keys(), ...decision.store.map(({ version }) => version)].sort();
    await this.#writeStatus(set, { ...setStatusOf(situation, decision), revisions: stored });
    await this.#revisions.keepOnly(set, stored);
    return decision.requeueAt - now.getTime();
  }

  /** A Release reads that revision before it prunes, to see what the others will take. */
  async #withGenerated(set: ReleaseSet, { generated }: SetDecision): Promise<ReleaseSet> {
    const { client } = this.#services.home;
    if (set.status === undefined || set.status.generated === generated) return set;
    const after = await writeStatus<ReleaseSetStatus, ReleaseSet>(client, RESOURCES.ReleaseSet, set, {
      ...set.status,
      generated,
    });
    if (after !== undefined) this.#knownOf(set).written.wrote(after);
    return after ?? set;
  }

  /** @param latest the Releases that are to blame */
  async #stop(
    set: ReleaseSet,
    verdict: Verdict,
    next: Requeue,
    latest?: SetSituation['latest'],
  ): Promise<Requeue> {
    const status = withVerdict(set, set.status ?? {}, verdict, this.#services.now());
    await this.#writeStatus(set, latest ? withCommits({ set, latest, fleet: undefined }, status) : status);
    return next;
  }

  async #writeStatus(set: ReleaseSet, status: ReleaseSetStatus): Promise<void> {
    const { home, lease } = this.#services;
    const after = await writeStatus<ReleaseSetStatus, ReleaseSet>(home.client, RESOURCES.ReleaseSet, set, {
      ...status,
      lease,
    });
    this.#notifier.sendCommits(set, status.commits);
    if (after === undefined) return;
    this.#knownOf(set).written.wrote(after);
    this.#notifier.send(after, setNews(set.status, status));
  }

  #knownOf(set: ReleaseSet): Known {
    const [key, { uid = '' }] = [storeKey(set), set.metadata];
    const known = this.#known.get(key);
    if (known?.uid === uid) return known;
    this.#forget(key);
    const { releases, fleets } = this.#options;
    const written = new OwnWrites((kind, name) =>
      (kind === 'Release' ? releases : kind === 'Fleet' ? fleets : this.#sets).get(name),
    );
    const created = { uid, written, writer: new SetWriter(written) };
    this.#known.set(key, created);
    return created;
  }

  #forget(key: string): void {
    this.#revisions.forget(this.#known.get(key)?.uid ?? '');
    this.#expansions.forget(key);
    this.#known.delete(key);
  }

  #clientOf(set: ReleaseSet): KubeClient {
    return this.#accounts.clientFor(set, this.#options.defaultServiceAccount);
  }
}

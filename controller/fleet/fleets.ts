import type { Fleet } from '../../api/fleet/fleet.ts';
import { RESOURCES } from '../../api/group.ts';
import { storeKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { byAge } from '../../engine/fleet/members/membership.ts';
import type { SetInput } from '../../engine/sets/input.ts';
import { currentRollout, type Observation } from '../../engine/fleet/state/input.ts';
import { type Decision, tick } from '../../engine/fleet/tick.ts';
import { fleetMessage } from '../../engine/notifications/messages.ts';
import type { KubeClient } from '../../kube/client.ts';
import { ReconcileLoop, type Reconciler, type Requeue, type ReconcileContext } from '../base/loop.ts';
import type { Sender } from '../base/sender.ts';
import type { Reflector } from '../../kube/watch/reflector.ts';
import { Announcer } from './announcer.ts';
import type { FleetView } from '../base/fleetMetrics.ts';
import { ServiceAccounts } from '../run/serviceAccounts.ts';
import type { Services } from '../run/services.ts';
import type { FleetCatalogue } from './catalogue.ts';
import { syncCheckpoint } from './checkpoint.ts';
import { MemberExpressions } from './expressions.ts';
import { MemberRules } from './memberRules.ts';
import { conflictOf, membersOf } from './members.ts';
import { isWaiting, type KnownFleet, learn, nothingKnown, refusalOf } from './known.ts';
import { Notifier } from '../base/notifier.ts';
import { type SetsOfFleets, setViewOf } from './ofSet.ts';
import { OwnWrites } from './ownWrites.ts';
import { Queries } from './queries.ts';
import { RecordWatches } from './recordWatches.ts';
import { type MemberSource, type ReleaseMembers, releaseSource } from './source.ts';
import { MemberSources } from './sources.ts';
import type { Promoting } from '../../engine/fleet/members/promotion.ts';
import { areReleases } from '../../api/fleet/memberKind.ts';
import { Samples } from './samples.ts';
import { signalValues } from './values.ts';
import { asLastSeen, awaitHealth, subjectsOf, type HealthSources, healthSourcesOf } from './currentHealth.ts';
import { makeWrites, MEMBER } from './writer.ts';
import type { PrometheusServer } from '../prometheus/client.ts';

const BACKOFF = { baseMs: 200, maxMs: 30_000 };
const CONCURRENCY = 4;
/** Changes that come faster share a tick. */
const APART_MS = 1_000;
/** Time until the next tick without a change. */
const AGAIN_MS = { Running: 5_000, Paused: 30_000, blocked: 10_000, sampling: 30_000 } as const;

export interface FleetsOptions extends ReleaseMembers {
  catalogue: FleetCatalogue;
  sets: SetsOfFleets;
  /** Prometheus servers by name. */
  prometheus: ReadonlyMap<string, PrometheusServer>;
  sender: Sender;
  /** Whether this controller reconciles a Release. */
  isOwn: (release: Release) => boolean;
  /** ServiceAccount for Fleets without `spec.serviceAccountName`; undefined for the identity of the controller. */
  defaultServiceAccount: string | undefined;
}

/** What a tick knows about the members, and when they were read. */
type Seen = Pick<
  Observation,
  'members' | 'blocker' | 'unanswered' | 'isAsking' | 'memberResource' | 'ofSet'
> & {
  answersAgeMs?: number;
  askedMs?: number;
};

/**
 * Rolls versions out over Fleets. Each change of a Fleet, its members, actions or reports leads to a tick of the engine.
 * The other files of this folder do the work. This class connects them, and keeps the order of a tick in one place: see, decide, write.
 */
export class Fleets {
  readonly #services: Services;
  readonly #options: FleetsOptions;
  readonly #loop: ReconcileLoop<Fleet>;
  readonly #accounts: ServiceAccounts;
  readonly #catalogue: FleetCatalogue;
  readonly #fleets: Reflector<Fleet>;
  readonly #records: RecordWatches;
  readonly #sources: MemberSources;
  readonly #samples: Samples;
  readonly #expressions: MemberExpressions;
  /** `skipWhen` and `failedWhen`, which signals must not deprive of their CPU time. */
  readonly #conditions: MemberExpressions;
  readonly #queries: Queries;
  readonly #rules: MemberRules;
  readonly #announcer: Announcer;
  readonly #known = new Map<string, KnownFleet>();

  constructor(services: Services, options: FleetsOptions) {
    this.#services = services;
    this.#options = options;
    this.#loop = new ReconcileLoop('Fleet', services, { backoff: BACKOFF });
    this.#samples = new Samples(services.reports, options.isOwn);
    this.#expressions = new MemberExpressions(services.now);
    this.#conditions = new MemberExpressions(services.now);
    this.#rules = new MemberRules(services);
    this.#sources = new MemberSources(services, {
      releases: releaseSource(options, this.#samples),
      prometheus: options.prometheus,
      clientOf: (fleet) => this.#clientOf(fleet),
      wake: (fleet) => this.#wake(fleet),
    });
    this.#queries = new Queries({
      servers: options.prometheus,
      onAnswer: (fleet) => this.#wake(fleet),
      onError: (fleet, message) => this.#warn(fleet, 'QueryFailed', message),
    });
    const notifier = new Notifier({
      messageOf: fleetMessage,
      clientOf: (fleet) => this.#clientOf(fleet),
      sender: options.sender,
      onError: (fleet, message) => {
        services.metrics.fleets.notificationsFailed.inc();
        this.#warn(storeKey(fleet), 'NotificationFailed', message);
      },
    });
    this.#announcer = new Announcer(notifier);
    services.metrics.fleets.show(() => this.#views());
    this.#catalogue = options.catalogue;
    this.#fleets = options.catalogue.fleets;
    const { home, watchFault: onFault } = services;
    this.#accounts = new ServiceAccounts(home.client, {
      wake: (key) => this.#loop.add(key),
      fault: onFault,
    });
    this.#records = new RecordWatches(services, (key) => {
      this.#wake(key);
      options.sets.fleetChanged(key);
    });
    this.#wakeOnChanges();
  }

  async run(signal: AbortSignal): Promise<void> {
    const records = [...this.#records.byKind.values()];
    const watching = records.map((watch) => watch.run(signal));
    // If a list fails, the Fleets say so. Otherwise they would keep their last status.
    const lists = [this.#options.releases.synced, this.#fleets.synced, ...records.map(({ first }) => first)];
    await Promise.allSettled([Promise.all(lists)]);
    await this.#loop.run(this.#reconciler, signal);
    this.#accounts.stop();
    await Promise.all([this.#queries.stop(), this.#sources.stop()]);
    this.#services.metrics.fleets.show(() => []);
    await Promise.all(watching);
  }

  /** Call this if a Release, or the report of its pods, has changed. */
  releaseChanged(release: Release): void {
    for (const fleet of this.#catalogue.selecting(release)) this.#wake(storeKey(fleet));
  }

  /** Call this if the ReleaseSet of a Fleet has changed its plan. */
  setChanged(key: string): void {
    this.#loop.add(key);
  }

  /** The rollout and the actions of a Fleet; undefined while one watch may be ahead of another. */
  courseOf(fleet: Fleet): Pick<SetInput, 'rollout' | 'actions'> | undefined {
    if (!this.#hasLists() || this.#known.get(storeKey(fleet))?.written.areSeen === false) return undefined;
    const { rollouts, actions } = this.#records.of(fleet);
    return { rollout: currentRollout({ fleet, rollouts }), actions };
  }

  /** Whether the first lists are complete. @throws the error with which one of them fails */
  #hasLists(): boolean {
    const records = [...this.#records.byKind.values()];
    const hasRecords = records.every(({ hasSynced }) => hasSynced);
    const fault = records.find((one) => !one.hasSynced && one.fault)?.fault ?? this.#catalogue.listFault;
    if (fault !== undefined) throw fault.error;
    return hasRecords && this.#catalogue.hasSynced && this.#options.releases.hasSynced;
  }

  #wakeOnChanges(): void {
    const changed = (release: Release): void => this.releaseChanged(release);
    this.#options.releases.addHandler({
      onAdd: changed,
      // A Release that has lost its label was a member before.
      onUpdate: (release, previous) => [release, previous].forEach(changed),
      onDelete: (release) => {
        this.#samples.forget(release);
        changed(release);
      },
    });
    this.#catalogue.onNamespace((fleet) => this.#wake(storeKey(fleet)));
    this.#fleets.onChange((fleet) => this.#wake(storeKey(fleet)));
  }

  #wake(key: string): void {
    const known = this.#known.get(key);
    const waitMs = known === undefined || known.isBusy ? 0 : known.lastMs + APART_MS - performance.now();
    this.#loop.add(key, waitMs);
  }

  readonly #reconciler: Reconciler<Fleet> = {
    concurrency: CONCURRENCY,
    find: (key) => {
      const fleet = this.#fleets.get(key);
      return fleet?.metadata.deletionTimestamp === undefined ? fleet : undefined;
    },
    forget: async (key) => {
      this.#queries.forget(key);
      this.#announcer.deleted(key);
      this.#known.delete(key);
      await this.#sources.forget(key);
    },
    reconcile: (fleet, turn) => this.#reconcile(fleet, turn),
    // What was written before stays; the next tick continues from there.
    failed: async (fleet, _, report) => {
      if ((await report()) !== undefined) this.#knownOf(storeKey(fleet), fleet).isBusy = false;
    },
  };

  /** One tick: see, decide, write. It is postponed while a step would work from something outdated. */
  async #reconcile(fleet: Fleet, { key, signal }: ReconcileContext): Promise<Requeue> {
    const known = this.#knownOf(key, fleet);
    const before = { lastMs: known.lastMs, fresh: known.freshness.subjects };
    const seen = await this.#observe(fleet, known, signal);
    if (seen === undefined) return { isPostponed: true, requeueAfterMs: APART_MS };

    const decision = this.#tick(fleet, known, seen);
    if (decision.isFinal === true && this.#beginsToRefresh(fleet, known, before.fresh, signal)) {
      // The next tick decides again, and counts the time of this one.
      known.lastMs = before.lastMs;
      return { isPostponed: true };
    }

    await this.#write(fleet, known, decision);
    const ms = Math.min(
      this.#nextTickMs(key, known),
      seen.blocker === undefined ? Infinity : AGAIN_MS.blocked,
    );
    return ms === Infinity ? {} : { requeueAfterMs: ms };
  }

  /** @returns undefined while the watches do not show the last writes, or not all is known about the members */
  async #observe(fleet: Fleet, known: KnownFleet, signal: AbortSignal): Promise<Seen | undefined> {
    if (!this.#hasLists() || !known.written.areSeen) return undefined;
    const written = await syncCheckpoint(this.#services.home.client, fleet, this.#records.rolloutOf(fleet));
    if (written) {
      known.written.wrote(written);
      known.isBusy = true;
      return undefined;
    }
    const source = await this.#sources.of(fleet);
    if (source === undefined) return undefined;
    return 'reason' in source
      ? { members: [], blocker: source }
      : await this.#see(fleet, known, source, signal);
  }

  /**
   * A decision that cannot be taken back needs health that was up to date when the tick began.
   * @returns true if that is not so. The watches then catch up, and wake the Fleet
   */
  #beginsToRefresh(
    fleet: Fleet,
    known: KnownFleet,
    fresh: ReadonlySet<string>,
    signal: AbortSignal,
  ): boolean {
    const sources = this.#healthSourcesOf(fleet, known);
    const subjects = subjectsOf(sources);
    if ([...subjects].every((one) => fresh.has(one))) return false;
    known.freshness.renew(subjects, () => this.#catchUp(sources, signal));
    return true;
  }

  #healthSourcesOf(fleet: Fleet, own: KnownFleet): HealthSources {
    const required = (fleet.spec.requires ?? []).flatMap(
      ({ fleet: name = '' }) => this.#known.get(storeKey({ ...fleet.metadata, name })) ?? [],
    );
    return healthSourcesOf(this.#records.rolloutOf(fleet), own, required);
  }

  #catchUp(healthSources: HealthSources, signal: AbortSignal): Promise<unknown> {
    return Promise.all([
      awaitHealth(healthSources, signal),
      this.#fleets.catchUp('Fleets', signal),
      this.#records.actions.catchUp('FleetActions', signal),
    ]);
  }

  /** @returns undefined if it is not known yet for all members whether they are left out or have failed */
  async #see(
    fleet: Fleet,
    known: KnownFleet,
    source: MemberSource,
    signal: AbortSignal,
  ): Promise<Seen | undefined> {
    known.source = source;
    const ofSet = await setViewOf(fleet, source, this.#options.sets);
    if (ofSet === 'not yet') return undefined;
    if (ofSet !== undefined && 'reason' in ofSet) return { members: [], blocker: ofSet };
    known.content = ofSet?.content;
    const byRule = await this.#rules.of(fleet, signal);
    await this.#pollCrashes(fleet, known, source);
    const older = this.#fleets
      .list()
      .filter(
        (other) =>
          other !== fleet && other.spec.members.kind === fleet.spec.members.kind && byAge(other, fleet) < 0,
      );
    const entitled = await Promise.all(older.map((other) => this.#sources.isEntitled(other)));
    const askedMs = performance.now();
    const values = signalValues(fleet, { expressions: this.#expressions, queries: this.#queries });
    const { own, taken, isIncomplete } = membersOf(fleet, {
      source,
      older: older.filter((_, index) => entitled[index]),
      labelsOf: this.#catalogue.labelsOf,
      expressions: this.#conditions,
      valuesOf: values.of,
      byRule,
      isCrashing: (object) => known.crashing.has(object),
      affected: ofSet?.affected,
    });
    if (isIncomplete) return undefined;
    const { members: before } = known.view;
    const isSame = before.length === own.length && own.every((member, index) => member === before[index]);
    return {
      // The engine remembers what it knows about the same list.
      members: isSame ? before : own,
      blocker: refusalOf(known) ?? conflictOf(fleet, taken),
      unanswered: values.unanswered,
      isAsking: values.isAsking,
      answersAgeMs: this.#queries.ageMs(storeKey(fleet), askedMs),
      memberResource: areReleases(fleet.spec.members) ? undefined : source.resource.plural,
      ofSet: ofSet?.ofSet,
      askedMs,
    };
  }

  async #pollCrashes(fleet: Fleet, known: KnownFleet, source: MemberSource): Promise<void> {
    if (areReleases(fleet.spec.members)) return;
    const { spec, status } = this.#records.rolloutOf(fleet) ?? {};
    const rollout = status?.state === 'Running' ? spec : undefined;
    const nowMs = this.#services.now().getTime();
    await known.crashing.poll(this.#clientOf(fleet), source, { members: known.view.members, rollout, nowMs });
  }

  #tick(fleet: Fleet, known: KnownFleet, { askedMs: nowMs = performance.now(), ...seen }: Seen): Decision {
    const elapsedMs = nowMs - known.lastMs;
    known.lastMs = nowMs;
    const { members } = seen;
    const decision = tick({
      answersAgeMs: 0,
      serviceAccountName: fleet.spec.serviceAccountName ?? this.#options.defaultServiceAccount ?? '',
      ...seen,
      fleet,
      ...this.#records.of(fleet),
      others: this.#requiredBy(fleet),
      memory: known.memory,
      lease: this.#services.lease,
      now: this.#services.now(),
      nowMs,
      upMs: nowMs - known.firstMs,
      elapsedMs,
      unstoredMs: known.unstoredMs,
      sinceSummaryMs: nowMs - known.summarizedMs,
    });
    this.#services.metrics.fleets.ticked(performance.now() - nowMs);
    known.view = { members, verdicts: decision.verdicts, tickedAt: this.#services.now() };
    known.hasTicked = true;
    known.ticked.ring();
    return decision;
  }

  async #write(fleet: Fleet, known: KnownFleet, decision: Decision): Promise<void> {
    const { home, events } = this.#services;
    const writes = decision.writes.filter((write) => !isWaiting(write, known));
    const seen = { fleet, rollout: this.#records.rolloutOf(fleet), tickedAt: known.view.tickedAt };
    known.isBusy = writes.length > 0;
    if (writes.some((write) => write.do === 'writeStatus' && write.object.kind === 'Fleet'))
      known.summarizedMs = known.lastMs;
    const refusals = await makeWrites(writes, {
      fleet,
      events,
      own: home.client,
      members: this.#clientOf(fleet),
      written: known.written,
      content: known.content,
      source: known.source ?? { resource: RESOURCES.Release, get: () => undefined },
    });
    learn(known, decision, refusals);
    this.#services.metrics.fleets.wrote(writes);
    this.#announcer.ticked(seen, writes);
  }

  #requiredBy({ metadata: { namespace = '' }, spec: { requires = [] } }: Fleet): Map<string, Promoting> {
    return new Map(
      requires.flatMap(({ fleet: name = '' }) => {
        const fleet = this.#fleets.get(storeKey({ namespace, name }));
        if (fleet === undefined) return [];
        const stored = { fleet, rollouts: this.#records.rolloutsOf(fleet) };
        return [[name, asLastSeen(stored, this.#known.get(storeKey(fleet)))] as const];
      }),
    );
  }

  #views(): FleetView[] {
    const live = this.#fleets.list().flatMap((fleet) => {
      const view = this.#known.get(storeKey(fleet))?.view;
      return view === undefined ? [] : [{ ...view, fleet, rollout: this.#records.rolloutOf(fleet) }];
    });
    return [
      ...live,
      ...this.#announcer.viewsOfDeleted().filter(({ fleet }) => !this.#known.has(storeKey(fleet))),
    ];
  }

  /** After a write, the watches wake the Fleet, usually at once. */
  #nextTickMs(key: string, { isBusy }: KnownFleet): number {
    const fleet = this.#fleets.get(key);
    const state = fleet && this.#records.rolloutOf(fleet)?.status?.state;
    if (isBusy) return APART_MS;
    // A command waits for the sources of a set only for some time.
    if (
      fleet?.spec.members.releaseSet !== undefined &&
      this.#records.of(fleet).actions.some(({ status }) => status?.result === undefined)
    )
      return APART_MS;
    if (state === 'Running' || state === 'Paused') return AGAIN_MS[state];
    return fleet?.spec.gate?.baseline?.window === undefined ? Infinity : AGAIN_MS.sampling;
  }

  #knownOf(key: string, { metadata: { uid = '' } }: Fleet): KnownFleet {
    const known = this.#known.get(key);
    if (known?.uid === uid) return known;
    const created: KnownFleet = nothingKnown(uid, {
      now: this.#services.now(),
      wake: () => this.#loop.add(key),
      written: new OwnWrites((kind, object) =>
        (kind === MEMBER
          ? created.source
          : kind === 'Fleet'
            ? this.#fleets
            : this.#records.byKind.get(kind)
        )?.get(object),
      ),
    });
    this.#known.set(key, created);
    return created;
  }

  #clientOf(fleet: Fleet): KubeClient {
    return this.#accounts.clientFor(fleet, this.#options.defaultServiceAccount);
  }

  #warn(key: string, reason: string, message: string): void {
    const fleet = this.#fleets.get(key);
    if (fleet === undefined) return;
    this.#services.events.record({ regarding: fleet, type: 'Warning', reason, action: 'Check', message });
  }
}

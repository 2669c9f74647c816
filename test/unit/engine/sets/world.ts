import { SYNC } from '../../../../api/annotations.ts';
import type { Fleet } from '../../../../api/fleet/fleet.ts';
import type { Release } from '../../../../api/release.ts';
import type { ReleaseSet } from '../../../../api/set.ts';
import { type Member, memberOf } from '../../../../engine/fleet/members/member.ts';
import type { MemberChange } from '../../../../engine/members/adapter.ts';
import { SET_MEMBERS } from '../../../../engine/members/set.ts';
import { decideSet } from '../../../../engine/sets/decide.ts';
import { affectedBy, provenBy, versionsInUse, wantedBy } from '../../../../engine/sets/members.ts';
import type { Revision } from '../../../../engine/revisions/revision.ts';
import { setStatusOf } from '../../../../engine/sets/status.ts';
import type { Latest } from '../../../../engine/sets/target.ts';
import { FleetServer, START } from '../fleet/server.ts';

const NOTHING = {
  skippedBy: undefined,
  hasFailed: false,
  isReachable: true,
  sample: undefined,
  values: {},
  idle: new Set<string>(),
};

export interface Watcher {
  /** Whether the pods of a Release with this spec crash. */
  crashes: (release: Release) => boolean;
  onWrite: (before: Release | undefined, after: Release) => void;
  onDelete: (release: Release) => void;
  onStatus: (set: ReleaseSet) => void;
}

/** An API server with one ReleaseSet, its Releases and its Fleet, and the controllers of all three. */
export class SetWorld {
  /** Names of the Releases whose status may be out of date. */
  readonly stale = new Set<string>();
  readonly releases = new Map<string, Release>();
  readonly store = new Map<string, Revision>();
  readonly watcher: Watcher;
  set: ReleaseSet;
  server: Server | undefined;
  /** Undefined while a generator fails. */
  latest: Latest | undefined;
  /** The controller is killed after each write. */
  isKilled = false;
  #ids = 0;

  constructor(set: ReleaseSet, watcher: Watcher) {
    this.set = set;
    this.watcher = watcher;
  }

  get nowMs(): number {
    return this.server?.nowMs ?? 0;
  }

  /** One reconcile of the set. @returns whether it has written anything but its status */
  reconcile(): boolean {
    const { set, latest, server } = this;
    if (latest === undefined) return false;
    const versions = [
      set.status?.revision,
      set.status?.generated,
      ...versionsInUse(server?.fleet, [...this.releases.values()]),
    ];
    const revisions = new Map([...this.store].filter(([version]) => versions.includes(version)));
    const situation = {
      set,
      latest,
      releases: new Map(this.releases),
      fleet: server?.fleet,
      revisions,
      isStale: ({ metadata }: Release) => this.stale.has(metadata.name),
      now: new Date(START + this.nowMs),
    };
    const decision = decideSet(situation);
    const { fleet, store } = decision;
    for (const revision of store) this.store.set(revision.version, revision);
    const writes = [
      ...decision.releases.map((release) => () => this.put(release)),
      ...(typeof fleet === 'object' ? [() => this.#putFleet(fleet)] : []),
      ...decision.pruning.deletions.map((release) => () => {
        this.watcher.onDelete(release);
        this.releases.delete(release.metadata.name);
      }),
    ];
    for (const write of this.isKilled ? writes.slice(0, 1) : writes) write();
    if (this.isKilled && writes.length > 0) return true;
    this.set = { ...set, status: setStatusOf(situation, decision) };
    this.watcher.onStatus(this.set);
    for (const version of this.store.keys())
      if (!revisions.has(version) && !store.some((one) => one.version === version))
        this.store.delete(version);
    return writes.length > 0 || decision.pruning.requeueAt === situation.now.getTime();
  }

  /** Lets time pass. The two controllers take turns. */
  run(ms: number): void {
    for (const end = this.nowMs + ms; this.nowMs < end;) {
      for (let round = 0; [this.reconcile(), (this.server?.tick() ?? 0) > 0].includes(true); round += 1)
        if (round > 500) throw new Error('the set does not settle');
      if (this.server === undefined) return;
      this.server.nowMs += 10_000;
      this.applyAll();
    }
  }

  applyAll(): void {
    for (const release of this.releases.values()) this.#apply(release);
  }

  put(release: Release, isByUser = false): void {
    const before = this.releases.get(release.metadata.name);
    const { uid = String((this.#ids += 1)).padStart(13, '0'), generation = 0 } = before?.metadata ?? {};
    const isChanged = JSON.stringify(before?.spec) !== JSON.stringify(release.spec);
    const metadata = {
      ...release.metadata,
      uid,
      resourceVersion: '1',
      generation: generation + Number(isChanged),
    };
    const after = { ...release, metadata, ...(before?.status && { status: before.status }) };
    if (!isByUser) this.watcher.onWrite(before, after);
    this.releases.set(metadata.name, after);
  }

  #putFleet({ spec }: Fleet): void {
    if (this.server === undefined) this.server = new Server(spec, this);
    else this.server.edit(spec);
  }

  /** What the controller of the Release does. */
  #apply(release: Release): void {
    const { generation: observedGeneration = 0, annotations = {}, name } = release.metadata;
    const { id } = JSON.parse(annotations[SYNC] ?? '{}') as { id?: string };
    const { status } = release;
    if (status?.observedGeneration === observedGeneration && status.sync?.recent?.[0]?.id === id) return;
    const at = new Date(START + this.nowMs).toISOString();
    const isPinned = release.spec.pin !== undefined;
    const [health, reason] =
      !isPinned && this.watcher.crashes(release)
        ? (['False', 'Degraded'] as const)
        : (['True', 'AllHealthy'] as const);
    const common = { lastTransitionTime: at, message: '', observedGeneration };
    const conditions = [
      { ...common, type: 'Applied', status: 'True' as const, reason: isPinned ? 'Pinned' : 'Applied' },
      { ...common, type: 'Healthy', status: health, reason },
      { ...common, type: 'Ready', status: health, reason },
    ];
    const sync = id !== undefined && { sync: { recent: [{ id, force: false, at, result: 'Applied' }] } };
    const lastSuccessful = { renderRef: `sha256:${observedGeneration}`, revision: '', at };
    this.releases.set(name, {
      ...release,
      status: { observedGeneration, conditions, lastSuccessful, ...sync } as NonNullable<Release['status']>,
    });
  }
}

class Server extends FleetServer {
  readonly #world: SetWorld;

  constructor(spec: Fleet['spec'], world: SetWorld) {
    super(spec);
    this.#world = world;
    this.isStrict = false;
    this.maxWrites = world.isKilled ? 1 : Infinity;
  }

  protected observeMembers(): Member[] {
    const { store, releases } = this.#world;
    const wanted = store.get(wantedBy(this.fleet));
    if (wanted === undefined) throw new Error(`revision ${wantedBy(this.fleet)} is not stored`);
    const affected = affectedBy(wanted, [...releases.values()], provenBy(this.fleet, store));
    return Array.from(affected, ([release, place]) =>
      memberOf(release, this.fleet.spec, { ...NOTHING, ...place }),
    );
  }

  protected updateMember({ name }: Member, change: MemberChange): void {
    const { store, releases } = this.#world;
    const live = releases.get(name);
    const patch =
      live &&
      SET_MEMBERS.patch(live, this.fleet.spec.members, {
        ...change,
        generated: store.get(change.version)?.releases.get(name),
      });
    if (live === undefined || patch === undefined || 'refused' in patch)
      throw new Error(`${name} cannot get ${change.version}`);
    const [, labels, annotations, spec] = (patch.patch as { value: never }[]).map(({ value }) => value);
    this.#world.put({
      ...live,
      metadata: { ...live.metadata, labels, annotations },
      spec,
    } as unknown as Release);
  }

  protected live(): void {
    throw new Error('the world moves the clock');
  }
}

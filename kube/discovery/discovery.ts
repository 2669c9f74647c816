import type { ApiResource } from '../resource.ts';
import { KubeError } from '../transport/errors.ts';
import type { Transport } from '../transport/transport.ts';
import { compareVersions } from './crdResources.ts';
import {
  fetchServedGroups,
  type ServedGroups,
  type ServedVersion,
  type Tagged,
} from './discoveryDocument.ts';

/**
 * It is unknown whether the group serves a kind, because the aggregated API server of the group is
 * unavailable.
 */
export class DiscoveryIncomplete extends KubeError {
  override name = 'DiscoveryIncomplete';
  readonly group: string;

  constructor(group: string) {
    super(`API group ${group} is unavailable, so its kinds are unknown: check its APIService`);
    this.group = group;
  }
}

export interface DiscoveryOptions {
  /** Monotonic time in milliseconds. */
  now?: () => number;
  /** Minimum time between two refreshes that are caused by unknown kinds. */
  missIntervalMs?: number;
}

interface Snapshot {
  groups: ServedGroups;
  /** Logical time (#ticks) at which the request started; later changes may be missing. */
  askedAt: number;
  fetchedAt: number;
}

/**
 * Caches which kinds an API server serves. An unknown kind triggers a refresh, which concurrent callers share
 * and which happens at most once per interval, so that unknown kinds do not flood the server.
 */
export class Discovery {
  readonly #transport: Transport;
  readonly #now: () => number;
  readonly #missIntervalMs: number;
  readonly #registered = new Map<string, ApiResource>();
  readonly #invalidatedAt = new Map<string, number>();
  readonly #tagged: Tagged = new Map();
  #allInvalidatedAt = 0;
  #ticks = 0;
  #recent: readonly ApiResource[] = [];
  #listed: { versions: readonly ServedVersion[]; resources: readonly ApiResource[] } = {
    versions: [],
    resources: [],
  };
  #snapshot: Snapshot | undefined;
  #fetching: { askedAt: number; result: Promise<Snapshot> } | undefined;

  constructor(
    transport: Transport,
    { now = () => performance.now(), missIntervalMs = 2_000 }: DiscoveryOptions = {},
  ) {
    this.#transport = transport;
    this.#now = now;
    this.#missIntervalMs = missIntervalMs;
  }

  /**
   * Finds the resource of a kind; without `version`, in the most preferred version of the group that has it.
   * @returns undefined if the kind is not served
   * @throws DiscoveryIncomplete if the group is unavailable, and the errors of Transport
   */
  async resourceFor(group: string, kind: string, version?: string): Promise<ApiResource | undefined> {
    const registered = this.#registeredFor(group, kind, version);
    if (registered !== undefined) return registered;
    const validFrom = Math.max(this.#allInvalidatedAt, this.#invalidatedAt.get(group) ?? 0);
    let snapshot = await this.#since(validFrom);
    let found = find(snapshot, group, kind, version);
    if (found === undefined && this.#now() - snapshot.fetchedAt >= this.#missIntervalMs) {
      snapshot = await this.#fetch();
      found = find(snapshot, group, kind, version);
    }
    found ??= this.#registeredFor(group, kind, version);
    if (found === undefined && isStale(snapshot, group, version)) throw new DiscoveryIncomplete(group);
    return found;
  }

  /** Returns all known resources, and the groups whose list may be incomplete. While nothing changes, it is the same array. */
  async all(): Promise<{ resources: readonly ApiResource[]; incomplete: string[] }> {
    const validFrom = Math.max(this.#allInvalidatedAt, ...this.#invalidatedAt.values());
    const { groups } = await this.#since(validFrom);
    const incomplete = Array.from(groups).flatMap(([group, versions]) =>
      versions.some(({ stale }) => stale) ? [group] : [],
    );
    const known = this.#resourcesIn(groups);
    if (this.#registered.size === 0) return { resources: known, incomplete };
    const listed = new Set(known.map(registryKey));
    const learned = Array.from(this.#registered.values()).filter(
      (resource) => !listed.has(registryKey(resource)),
    );
    return { resources: [...known, ...learned], incomplete };
  }

  /**
   * Returns the resources as they were at most this time ago. A group that is unavailable keeps those that it had before, so that an
   * outage does not look like its removal.
   */
  async recent(maxAgeMs: number): Promise<readonly ApiResource[]> {
    if (this.#now() - (this.#snapshot?.fetchedAt ?? -Infinity) >= maxAgeMs) await this.#fetch();
    const { resources, incomplete } = await this.all();
    if (incomplete.length === 0) return (this.#recent = resources);
    const listed = new Set(resources.map(registryKey));
    const absent = this.#recent.filter(
      (one) => incomplete.includes(one.group) && !listed.has(registryKey(one)),
    );
    this.#recent = [...resources, ...absent];
    return this.#recent;
  }

  /**
   * Adds a resource from a CRD that was just applied. It is used until discovery lists it or its group is
   * invalidated.
   */
  register(resource: ApiResource): void {
    this.#registered.set(registryKey(resource), resource);
  }

  /** Drops the cached data of a group (default: all groups), so that the next lookup asks the API server. */
  invalidate(group?: string): void {
    const now = ++this.#ticks;
    if (group === undefined) this.#allInvalidatedAt = now;
    else this.#invalidatedAt.set(group, now);
    for (const [key, resource] of this.#registered) {
      if (group === undefined || resource.group === group) this.#registered.delete(key);
    }
  }

  #resourcesIn(groups: ServedGroups): readonly ApiResource[] {
    const [versions, last] = [[...groups.values()].flat(), this.#listed.versions];
    if (versions.length !== last.length || versions.some((version, index) => version !== last[index]))
      this.#listed = { versions, resources: versions.flatMap(({ resources }) => resources) };
    return this.#listed.resources;
  }

  /** Returns a snapshot that was requested at or after `validFrom`. */
  async #since(validFrom: number): Promise<Snapshot> {
    if (this.#snapshot !== undefined && this.#snapshot.askedAt >= validFrom) return this.#snapshot;
    if (this.#fetching !== undefined && this.#fetching.askedAt >= validFrom)
      return await this.#fetching.result;
    return await this.#start();
  }

  async #fetch(): Promise<Snapshot> {
    return await (this.#fetching?.result ?? this.#start());
  }

  #start(): Promise<Snapshot> {
    const askedAt = ++this.#ticks;
    const result = fetchServedGroups(this.#transport, this.#tagged).then((groups) =>
      this.#keep({ groups, askedAt, fetchedAt: this.#now() }),
    );
    const fetching = { askedAt, result };
    this.#fetching = fetching;
    const done = (): void => {
      if (this.#fetching === fetching) this.#fetching = undefined;
    };
    result.then(done, done);
    return result;
  }

  #keep(snapshot: Snapshot): Snapshot {
    if (this.#snapshot === undefined || this.#snapshot.askedAt < snapshot.askedAt) this.#snapshot = snapshot;
    for (const [key, { group, kind, version }] of this.#registered) {
      if (find(snapshot, group, kind, version) !== undefined) this.#registered.delete(key);
    }
    return snapshot;
  }

  #registeredFor(group: string, kind: string, version: string | undefined): ApiResource | undefined {
    const candidates = Array.from(this.#registered.values()).filter(
      (resource) =>
        resource.group === group &&
        resource.kind === kind &&
        (version === undefined || resource.version === version),
    );
    return candidates.sort((a, b) => compareVersions(a.version, b.version))[0];
  }
}

function registryKey({ group, version, kind }: ApiResource): string {
  return `${group}|${version}|${kind}`;
}

function versionsOf({ groups }: Snapshot, group: string, version: string | undefined): ServedVersion[] {
  return (groups.get(group) ?? []).filter((served) => version === undefined || served.version === version);
}

function find(
  snapshot: Snapshot,
  group: string,
  kind: string,
  version: string | undefined,
): ApiResource | undefined {
  for (const { resources } of versionsOf(snapshot, group, version)) {
    const found = resources.find((resource) => resource.kind === kind);
    if (found !== undefined) return found;
  }
  return undefined;
}

function isStale(snapshot: Snapshot, group: string, version: string | undefined): boolean {
  return versionsOf(snapshot, group, version).some(({ stale }) => stale);
}

import { type Lease, LEASES } from '../../kube/lease/record.ts';
import { isForbidden } from '../../kube/transport/errors.ts';
import { reflectorOf, type Reflector } from '../../kube/watch/reflector.ts';
import type { Warn } from '../base/problem.ts';
import { leaseOf, lifetimeMs, type Reconciled, whyStaleOf, withoutController } from '../state/liveness.ts';
import {
  type Liveness,
  splitLeaseName,
  readLiveness,
  whyStaleFor,
  warnOfStale,
  warnOfUnreadable,
} from './controllers.ts';
import type { Session } from './session.ts';
import { LocalReleases } from './localReleases.ts';
import type { Release } from '../../api/release.ts';

interface ControllerWatchOptions {
  /** Called when a controller stops or starts, but not for each renewal of its Lease. */
  changed: () => void;
  signal: AbortSignal;
  warn: Warn;
}

const NOT_READ = 'it is not known yet whether a controller runs';

/** Does the same as `asShown` for commands that keep running: it watches each Lease that a status names. */
export class ControllerWatch {
  readonly #session: Session;
  readonly #options: ControllerWatchOptions;
  readonly #local: LocalReleases;
  readonly #reads = new Map<string, Promise<void>>();
  readonly #known = new Map<string, Liveness>();
  readonly #expiries = new Map<string, NodeJS.Timeout>();
  readonly #watches: Promise<void>[] = [];
  /** Pages remember what they know about an object by its identity. */
  #shown = new WeakMap<Reconciled, Reconciled>();
  /** Changes when `shown` may return something else for the same object. */
  version = 0;

  constructor(session: Session, options: ControllerWatchOptions) {
    this.#session = session;
    this.#options = options;
    const changed = (): void => {
      this.version += 1;
      options.changed();
    };
    this.#local = new LocalReleases(session, { changed, signal: options.signal });
  }

  /** Waits until `shown` knows the controllers of these objects. */
  async learn(objects: readonly Reconciled[]): Promise<void> {
    const ids = new Set(objects.flatMap((object) => leaseOf(object) ?? []));
    const local = objects.filter(({ status }) => status?.local !== undefined);
    await Promise.all([
      ...[...ids].map((id) => this.#read(id)),
      ...local.map((one) => this.#local.learn(one as Release)),
    ]);
  }

  /** The object as it is to be shown: it is not ready unless its controller runs. */
  shown<T extends Reconciled>(object: T): T {
    if (object.status?.local !== undefined)
      return this.#local.shown(object as Reconciled as Release) as Reconciled as T;
    const whyStale = this.whyStaleOf(object);
    if (whyStale === undefined) return object;
    if (!this.#shown.has(object)) this.#shown.set(object, withoutController(object, whyStale));
    return this.#shown.get(object) as T;
  }

  /** Why no controller is behind the status of an object; undefined if one is, or if you may not know. */
  whyStaleOf(object: Reconciled): string | undefined {
    const id = leaseOf(object);
    if (id === undefined) return undefined;
    const liveness = this.#known.get(id);
    if (liveness === undefined) void this.#read(id);
    return liveness === undefined ? NOT_READ : whyStaleFor(object, liveness);
  }

  /** The last report, if all controllers that are known have stopped. */
  silentSince(): string | undefined {
    const known = [...this.#known.values()].filter(({ lease }) => lease !== undefined);
    if (known.some(({ whyStale }) => whyStale === undefined)) return undefined;
    return known
      .flatMap(({ lease }) => lease?.spec?.renewTime ?? [])
      .sort()
      .at(-1);
  }

  /** Whether the user may not read the Lease of a controller. */
  get isForbidden(): boolean {
    return [...this.#known.values()].some(({ isForbidden: is }) => is === true);
  }

  /** Resolves after the signal has aborted. */
  async ended(): Promise<void> {
    await Promise.all(this.#reads.values());
    await Promise.all([...this.#watches, this.#local.ended()]);
    for (const timer of this.#expiries.values()) clearTimeout(timer);
  }

  #read(id: string): Promise<void> {
    const reading =
      this.#reads.get(id) ??
      readLiveness(this.#session, id, this.#options.warn).then((liveness) => {
        this.#set(id, liveness);
        if (liveness.isForbidden !== true) this.#watches.push(this.#watch(id));
      });
    this.#reads.set(id, reading);
    return reading;
  }

  async #watch(id: string): Promise<void> {
    const { namespace, name } = splitLeaseName(id);
    const { signal, warn } = this.#options;
    const refused = new AbortController();
    const scope = { namespace, fieldSelector: `metadata.name=${name}` };
    const leases: Reflector<Lease> = reflectorOf<Lease>(this.#session.client, LEASES, {
      scope,
      onFault: ({ error }) => {
        // Later, it may be an API server that starts: it rejects everything for a moment.
        if (!isForbidden(error) || leases.hasSynced) return;
        warnOfUnreadable(id, error, warn);
        this.#set(id, { whyStale: this.#known.get(id)?.whyStale, isForbidden: true });
        refused.abort(error);
      },
    });
    const renewed = (lease: Lease): void => {
      if (lease.spec?.renewTime === this.#known.get(id)?.lease?.spec?.renewTime) return;
      const validMs = lifetimeMs(lease);
      this.#set(id, { lease, validMs, whyStale: validMs > 0 ? undefined : whyStaleOf(id, lease) });
    };
    const deleted = (): void => this.#set(id, { whyStale: whyStaleOf(id, undefined) });
    leases.addHandler({ onAdd: renewed, onUpdate: renewed, onDelete: deleted });
    await leases.run(AbortSignal.any([signal, refused.signal]));
  }

  #set(id: string, liveness: Liveness): void {
    const { lease, whyStale, validMs = 0 } = liveness;
    const before = this.#known.get(id);
    this.#known.set(id, liveness);
    clearTimeout(this.#expiries.get(id));
    // No event reports that a controller is silent.
    if (lease !== undefined && validMs > 0) {
      const expire = (): void => this.#set(id, { lease, whyStale: whyStaleOf(id, lease) });
      this.#expiries.set(id, setTimeout(expire, validMs).unref());
    }
    if (before !== undefined && before.whyStale === whyStale) return;
    if (lease !== undefined && whyStale !== undefined) warnOfStale(whyStale, this.#options.warn);
    this.#shown = new WeakMap();
    this.version += 1;
    this.#options.changed();
  }
}

import { RELEASE_LABEL, RELEASE_NAMESPACE_LABEL } from '../../api/annotations.ts';
import { type KubeObject, storeKey } from '../../api/object.ts';
import { labelsOf } from '../../api/ownership.ts';
import type { KindFacts } from '../../engine/health/subject.ts';
import type { KubeClient, WatchScope } from '../../kube/client.ts';
import type { ApiResource } from '../../kube/resource.ts';
import { unlessAborted } from '../../runtime/time/clock.ts';
import { ConnectionError, isForbidden } from '../../kube/transport/errors.ts';
import { IdleTimeoutError } from '../../kube/transport/watchdog.ts';
import { catchUpWhileOpen } from '../base/catchUp.ts';
import { reflectorOf, type ReflectorFault, type Reflector } from '../../kube/watch/reflector.ts';
import { type Judge, observe, type Observed } from './observed.ts';
import type { TrackedObject } from './trackedObject.ts';

/** Input of a Rejudgement. */
interface RejudgementOptions {
  /** The tracked objects of all Releases. */
  all: () => Iterable<TrackedObject>;
  /** True if the object was assessed by a rule that no longer applies to it. */
  isOutdated: (tracked: TrackedObject) => boolean;
  watchOf: (tracked: TrackedObject) => TypeWatch | undefined;
  judged: (observed: Observed) => Promise<void>;
  /** Reads and assesses one object. */
  look: (tracked: TrackedObject) => Promise<void>;
}

/**
 * Assesses objects again after a change of health rules. Whole objects are not kept in memory, so each type is listed once:
 * only for one Release if its own rules have changed, or for all if a shared rule set has.
 */
export class Rejudgement {
  readonly #source: RejudgementOptions;
  readonly #running = new Map<TypeWatch, Promise<void>>();

  constructor(source: RejudgementOptions) {
    this.#source = source;
  }

  /**
   * Resolves when all `objects` are assessed by the current rules.
   * @throws ApiError, ConnectionError if they cannot be read
   */
  async bring(objects: readonly TrackedObject[]): Promise<void> {
    const { isOutdated, watchOf, look } = this.#source;
    const watches = new Set(objects.filter(isOutdated).map(watchOf));
    for (const watch of watches) {
      if (watch === undefined) continue;
      const own = objects.filter((tracked) => watchOf(tracked) === watch);
      for (let running = this.#running.get(watch); running !== undefined; running = this.#running.get(watch))
        await running;
      if (own.some(isOutdated)) await this.#list(watch);
    }
    // Not in the lists: objects without a label, or of a type that may be read but not listed.
    for (const tracked of objects.filter(isOutdated)) await look(tracked);
  }

  async #list(watch: TypeWatch): Promise<void> {
    const listing = this.#judge(watch).finally(() => this.#running.delete(watch));
    this.#running.set(watch, listing);
    await listing;
  }

  async #judge(watch: TypeWatch): Promise<void> {
    const { all, isOutdated, watchOf, judged } = this.#source;
    const outdated = [...all()].filter((tracked) => watchOf(tracked) === watch && isOutdated(tracked));
    try {
      const observed = await watch.rejudge(selectorOf(new Set(outdated.map(({ release }) => release))));
      await Promise.all(observed.map(judged));
    } catch (error) {
      if (!isForbidden(error)) throw error;
    }
  }
}

function selectorOf(releases: ReadonlySet<string>): string {
  const [only = '', ...others] = releases;
  if (others.length > 0) return RELEASE_LABEL;
  const [namespace = '', name = ''] = labelsOf(only).split('/');
  return `${RELEASE_LABEL}=${name},${RELEASE_NAMESPACE_LABEL}=${namespace}`;
}

export interface TypeWatchHooks {
  seen: (observed: Observed) => void;
  /** @param wasSeen false if there was no event for the deletion; `last` is then the last known state */
  gone: (last: Observed, wasSeen: boolean) => void;
  fault: (fault: ReflectorFault) => void;
  /** Called if objects had changed without an event. They are listed again. */
  missed: (objects: number) => void;
  /** Facts about the kind that its objects do not contain. */
  facts: () => Promise<KindFacts>;
  /** The health rules that Releases have for an object. */
  judges: (object: KubeObject) => readonly Judge[];
  now: () => Date;
}

/** How long after a lost connection a watch may still wait for the next one (ms). */
const BEHIND_MS = 20_000;

/** One watch per type for the objects of all Releases, selected by Convoy's label; or for the objects of a narrower scope. */
export class TypeWatch {
  readonly resource: ApiResource;
  /** Releases that have objects of this type. */
  readonly releases = new Set<string>();
  readonly #client: KubeClient;
  readonly #hooks: TypeWatchHooks;
  readonly #reflector: Reflector<KubeObject>;
  readonly #stop = new AbortController();

  #facts: KindFacts = {};
  readonly #started: Promise<void>;
  /** Time of the last check for missed events, in milliseconds since the epoch. */
  #checkedAt: number;
  /** When the connection was last lost, and the Releases that have not read their objects since. */
  #lost: { at: number; releases: Set<string> } | undefined;

  constructor(client: KubeClient, resource: ApiResource, hooks: TypeWatchHooks, scope: WatchScope) {
    this.resource = resource;
    this.#client = client;
    this.#hooks = hooks;
    this.#checkedAt = hooks.now().getTime();
    this.#reflector = reflectorOf(client, resource, {
      scope,
      onFault: (fault) => {
        if (fault.error instanceof ConnectionError || fault.error instanceof IdleTimeoutError)
          this.#lost = { at: hooks.now().getTime(), releases: new Set(this.releases) };
        hooks.fault(fault);
      },
      transform: (object) => this.#observe(object),
    });
    this.#reflector.addHandler({
      onAdd: (object) => hooks.seen(object as Observed),
      onUpdate: (object) => hooks.seen(object as Observed),
      onDelete: (object, wasSeen) => hooks.gone(object as Observed, wasSeen),
    });

    this.#started = this.#start();
  }

  /** True if the watch is established. */
  get isLive(): boolean {
    return this.#reflector.isFollowing;
  }

  /** Defined if changes of the objects of a Release may not have arrived yet. Call `end` when they have been read again. */
  staleReasonOf(release: string): { end: () => void } | undefined {
    const lost = this.#lost;
    if (lost?.releases.has(release) !== true || this.#hooks.now().getTime() >= lost.at + BEHIND_MS)
      return undefined;
    return { end: () => void lost.releases.delete(release) };
  }

  /** Waits for the first list. Resolves also if that fails, since the controller may not be allowed to watch the type. */
  async ready(signal: AbortSignal): Promise<void> {
    if (!this.isLive) await unlessAborted(this.#started, signal);
  }

  /**
   * Checks for missed events with a list, unless the last check was less than `everyMs` ago.
   * @param everyMs `spec.interval` of one Release; since each of them calls this, the shortest one counts
   */
  async check(everyMs: number): Promise<void> {
    const now = this.#hooks.now().getTime();
    if (!this.isLive || now < this.#checkedAt + everyMs) return;
    this.#checkedAt = now;
    try {
      const missed = await this.#reflector.verify(this.#stop.signal);
      if (missed > 0) this.#hooks.missed(missed);
    } catch (error) {
      if (!this.#stop.signal.aborted) this.#hooks.fault({ during: 'list', error });
    }
  }

  /** Waits until all changes so far are reported. @throws ConnectionError */
  async catchUp(signal: AbortSignal): Promise<void> {
    await catchUpWhileOpen(this.#reflector, this.resource.plural, { signal, closed: this.#stop.signal });
  }

  /** The last seen state of an object. */
  get(object: { namespace: string; name: string }): Observed | undefined {
    return this.#reflector.get(storeKey(object)) as Observed | undefined;
  }

  /** Assesses an object that did not come from the watch. */
  async judge(object: KubeObject): Promise<Observed> {
    await this.#learn();
    return this.#observe(object);
  }

  /** Lists and assesses objects again after a change of health rules. */
  async rejudge(labelSelector: string): Promise<Observed[]> {
    await this.#learn();
    const { items } = await this.#client.listAll(this.resource, { labelSelector });
    return items.map((object) => this.#observe(object));
  }

  stop(): void {
    this.#stop.abort();
  }

  #observe(object: KubeObject): Observed {
    const { now, judges } = this.#hooks;
    return observe(object, { now: now(), facts: this.#facts, judges: judges(object) });
  }

  async #start(): Promise<void> {
    try {
      await this.#learn();
    } catch (error) {
      this.#hooks.fault({ during: 'list', error });
      return;
    } finally {
      void this.#reflector.run(this.#stop.signal);
    }
    await Promise.allSettled([this.#reflector.first]);
  }

  async #learn(): Promise<void> {
    this.#facts = await this.#hooks.facts();
  }
}

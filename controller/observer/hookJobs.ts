import type { KubeObject } from '../../api/object.ts';
import type { KubeClient } from '../../kube/client.ts';
import { type ApiResource, JOBS, selectorOfName } from '../../kube/resource.ts';
import { followObjects } from '../../kube/watch/followObjects.ts';
import type { ReleaseCallbacks } from '../base/wakeups.ts';

/** The Job of a running hook. */
export interface RunningJob {
  /** Key of its Release. */
  release: string;
  namespace: string;
  name: string;
  uid: string;
  /** Default: Jobs. */
  resource?: ApiResource;
}

interface WatchedJob extends RunningJob {
  /** The last state seen; kept after the Job is deleted. */
  last: KubeObject | undefined;
  isGone: boolean;
  stop: AbortController;
}

/**
 * Watches the Jobs of running hooks across reconciles. A Job may be deleted as soon as it ends, for example by a short TTL, and
 * then this is the only record of how it ended.
 */
export class HookJobs {
  readonly #client: KubeClient;
  readonly #on: ReleaseCallbacks;
  readonly #followed = new Map<string, WatchedJob>();

  constructor(client: KubeClient, on: ReleaseCallbacks) {
    this.#client = client;
    this.#on = on;
  }

  /** Wakes the Release at each change of the Job, until the Job is deleted or no longer followed. */
  follow(job: RunningJob): void {
    if (this.#followed.has(job.uid)) return;
    const followed: WatchedJob = { ...job, last: undefined, isGone: false, stop: new AbortController() };
    this.#followed.set(job.uid, followed);
    void this.#follow(followed);
  }

  /** True if changes of the Job wake its Release. */
  isFollowed(uid: string): boolean {
    return this.#followed.get(uid)?.isGone === false;
  }

  /** The last state of the Job that was seen; undefined if it was not watched. */
  lastSeen(uid: string): KubeObject | undefined {
    const { last, isGone = false } = this.#followed.get(uid) ?? {};
    if (last === undefined || !isGone) return last;
    // `kubectl delete` removes a Job at once, so that no state of it says so.
    return { ...last, metadata: { deletionTimestamp: new Date().toISOString(), ...last.metadata } };
  }

  /** Stops watching a Job. Call this only once its outcome is in the status of the Release. */
  unfollow(uid: string): void {
    this.#followed.get(uid)?.stop.abort();
    this.#followed.delete(uid);
  }

  /** Stops watching all Jobs of a deleted Release. */
  forget(release: string): void {
    for (const { uid, release: owner } of [...this.#followed.values()])
      if (owner === release) this.unfollow(uid);
  }

  stop(): void {
    for (const uid of [...this.#followed.keys()]) this.unfollow(uid);
  }

  async #follow(followed: WatchedJob): Promise<void> {
    const { namespace, name, uid, stop, release, resource = JOBS } = followed;
    try {
      await followObjects({
        client: this.#client,
        resource,
        namespace,
        fieldSelector: selectorOfName(name),
        names: () => (followed.isGone ? [] : [name]),
        seen: (_, object) => this.#handle(followed, object),
        signal: stop.signal,
      });
    } catch (error) {
      if (stop.signal.aborted) return;
      this.#followed.delete(uid);
      this.#on.fault({ during: 'watch', error });
      this.#on.wake(release);
    }
  }

  #handle(followed: WatchedJob, object: KubeObject | undefined): void {
    const isSame = object?.metadata.uid === followed.uid;
    const isChanged = !isSame || object.metadata.resourceVersion !== followed.last?.metadata.resourceVersion;
    if (isSame) followed.last = object;
    else followed.isGone = true;
    if (isChanged) this.#on.wake(followed.release);
  }
}

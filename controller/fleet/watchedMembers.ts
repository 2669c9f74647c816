import type { Fleet } from '../../api/fleet/fleet.ts';
import { LAST_APPLIED } from '../../engine/drift/takeOver.ts';
import type { Sample } from '../../engine/fleet/members/member.ts';
import { reportIn } from '../../engine/members/resource.ts';
import type { KubeClient, WatchScope } from '../../kube/client.ts';
import { labelSelectorText } from '../../kube/find.ts';
import type { ApiResource } from '../../kube/resource.ts';
import { reflectorOf, type ReflectorFault, type Reflector } from '../../kube/watch/reflector.ts';
import type { MemberSource } from './source.ts';
import { type KubeObject, storeKey } from '../../api/object.ts';

export interface WatchedOptions {
  client: KubeClient;
  resource: ApiResource;
  now: () => Date;
  onChange: () => void;
  onFault: (fault: ReflectorFault) => void;
}

/** The members of one Fleet that are not Releases, from a watch of their own. */
export class WatchedMembers implements MemberSource {
  readonly resource: ApiResource;
  readonly #watch: Reflector<KubeObject>;
  readonly #now: () => Date;
  readonly #end = new AbortController();
  readonly #running: Promise<void>;
  readonly #samples = new WeakMap<KubeObject, { path: string | undefined; sample: Sample | undefined }>();
  /** When the last report of a member was first seen, by its key. */
  readonly #seen = new Map<string, { sampledAt: string | undefined; atMs: number }>();

  constructor(fleet: Fleet, { client, resource, now, onChange, onFault }: WatchedOptions) {
    this.resource = resource;
    this.#now = now;
    const { apiVersion, kind } = fleet.spec.members;
    this.#watch = reflectorOf(client, resource, {
      scope: scopeOf(fleet, resource),
      transform: (object) => ({ ...object, apiVersion, kind, metadata: trimmed(object) }),
      onFault: (fault) => {
        onFault(fault);
        onChange();
      },
    });
    const onDelete = ({ metadata }: KubeObject): void => {
      this.#seen.delete(storeKey(metadata));
      onChange();
    };
    this.#watch.addHandler({ onAdd: onChange, onUpdate: onChange, onDelete });
    this.#running = this.#watch.run(this.#end.signal);
  }

  /** Whether the members are known. @throws the error with which the API server rejects the watch */
  get isFollowing(): boolean {
    const { isFollowing, fault } = this.#watch;
    if (fault !== undefined) throw fault.error;
    return isFollowing;
  }

  async stop(): Promise<void> {
    this.#end.abort();
    await this.#running;
  }

  list(): KubeObject[] {
    return this.#watch.list();
  }

  get(key: string): KubeObject | undefined {
    return this.#watch.get(key);
  }

  catchUp(signal: AbortSignal): Promise<void> {
    return this.#watch.catchUp(this.resource.plural, signal);
  }

  isOnPausedCluster(): boolean {
    return false;
  }

  isReachable(): boolean {
    return true;
  }

  sampleOf(object: KubeObject, { spec: { members } }: Fleet): Sample | undefined {
    const known = this.#samples.get(object);
    if (known !== undefined && known.path === members.reportPath) return known.sample;
    const report = reportIn(object, members);
    const sample = report && { report, seenMs: this.#seenMs(storeKey(object.metadata), report.sampledAt) };
    this.#samples.set(object, { path: members.reportPath, sample });
    return sample;
  }

  /** A report is as old as the last change of `sampledAt`. Only the first one is judged by the clock of the operator. */
  #seenMs(key: string, sampledAt: string | undefined): number {
    const known = this.#seen.get(key);
    if (known !== undefined && known.sampledAt === sampledAt) return known.atMs;
    const ageMs = this.#now().getTime() - Date.parse(sampledAt ?? '');
    const atMs = Number.isNaN(ageMs)
      ? -Infinity
      : performance.now() - (known === undefined ? Math.max(0, ageMs) : 0);
    this.#seen.set(key, { sampledAt, atMs });
    return atMs;
  }
}

export function scopeOf({ metadata, spec: { members } }: Fleet, { namespaced }: ApiResource): WatchScope {
  const isLocal = namespaced && members.namespaceSelector === undefined;
  return {
    labelSelector: labelSelectorText(members.selector),
    ...(isLocal && { namespace: metadata.namespace ?? '' }),
  };
}

/** Both parts can be larger than the rest of the object. */
function trimmed({ metadata }: KubeObject): KubeObject['metadata'] {
  const { managedFields: _, annotations: { [LAST_APPLIED]: __, ...annotations } = {}, ...rest } = metadata;
  return { ...rest, annotations };
}

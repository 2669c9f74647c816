// Knows the ReleasePolicies, from one watch. While that does not work, and in a command, they are listed for each new version.
import { RESOURCES } from '../../api/group.ts';
import { storeKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import type { ReleasePolicy } from '../../api/releasePolicy.ts';
import type { TargetCluster } from '../../apply/cluster/cluster.ts';
import { closureOf, type PolicyClosure } from '../../engine/policies/closure.ts';
import { selectsRelease } from '../../engine/policies/select.ts';
import { isForbidden, isNotFound, KubeError } from '../../kube/transport/errors.ts';
import { type Reflector, type ReflectorFault, reflectorOf } from '../../kube/watch/reflector.ts';
import { unlessAborted } from '../../runtime/time/clock.ts';
import type { Windows } from '../../engine/promotion/finishing.ts';

const TYPE = RESOURCES.ReleasePolicy;

interface PoliciesOptions {
  home: TargetCluster;
  /** That of the controller; undefined for a command, which knows no installation and runs no watch. */
  ownNamespace: string | undefined;
  /** Called when a policy has changed, with a test for the Releases that it selects or has selected. */
  onChange: (concerns: (release: Release) => boolean) => void;
  onFault: (fault: ReflectorFault) => void;
}

export class Policies {
  readonly #options: PoliciesOptions;
  readonly #watch: Reflector<ReleasePolicy>;

  constructor(options: PoliciesOptions) {
    const { home, ownNamespace, onChange, onFault } = options;
    this.#options = options;
    this.#watch = reflectorOf<ReleasePolicy>(home.client, TYPE, { onFault });
    const changed = (...versions: ReleasePolicy[]): void =>
      onChange((release) => versions.some((policy) => selectsRelease(policy, release, ownNamespace)));
    this.#watch.addHandler({
      onAdd: changed,
      onUpdate: (policy, before) => {
        if (
          policy.metadata.generation !== before.metadata.generation ||
          policy.metadata.uid !== before.metadata.uid
        )
          changed(policy, before);
      },
      onDelete: (policy) => changed(policy),
    });
  }

  async run(signal: AbortSignal): Promise<void> {
    await this.#watch.run(signal);
  }

  /** Waits until the watch has its first list, or has failed to get it. The watch reports that fault itself. */
  async tried(signal: AbortSignal): Promise<void> {
    if (this.#options.ownNamespace === undefined || this.#watch.hasSynced) return;
    await unlessAborted(Promise.allSettled([this.#watch.first]), signal);
  }

  /** The policies that select a Release, as far as the watch knows them. */
  known(release: Release): ReleasePolicy[] {
    return this.#selecting(this.#watch.list(), release);
  }

  /** Why no new version of the Release may start; undefined if it may. Policies that cannot be read count as closed. */
  async closureFor(
    release: Release,
    now: () => Date,
    signal: AbortSignal,
  ): Promise<PolicyClosure | undefined> {
    try {
      const all = this.#watch.isFollowing ? this.#watch.list() : await this.#listFor(release, signal);
      return closureOf(this.#selecting(all, release), now().getTime());
    } catch (error) {
      if (!(error instanceof KubeError)) throw error;
      return {
        policy: undefined,
        why: `the ReleasePolicies cannot be read: ${error.message}`,
        until: undefined,
      };
    }
  }

  async windowsOf(release: Release, now: () => Date, signal: AbortSignal): Promise<Windows> {
    if ((await this.closureFor(release, now, signal)) !== undefined) return 'Closed';
    return this.known(release).some(({ spec }) => spec.windows?.[0] !== undefined) ? 'Open' : 'None';
  }

  #selecting(all: readonly ReleasePolicy[], release: Release): ReleasePolicy[] {
    return all
      .filter((policy) => selectsRelease(policy, release, this.#options.ownNamespace))
      .sort((a, b) => (storeKey(a) < storeKey(b) ? -1 : 1));
  }

  /** @throws KubeError if the policies are not known */
  async #listFor({ metadata: { namespace = '' } }: Release, signal: AbortSignal): Promise<ReleasePolicy[]> {
    const { home, ownNamespace } = this.#options;
    const namespaces = new Set([namespace, home.onlyNamespace ?? ownNamespace ?? namespace]);
    try {
      const lists = [...namespaces].map((one) =>
        home.client.listAll<ReleasePolicy>(TYPE, { namespace: one, signal }),
      );
      return (await Promise.all(lists)).flatMap(({ items }) => items);
    } catch (error) {
      if (isNotFound(error)) return [];
      if (!isForbidden(error)) throw error;
      // The user of a command changes the objects with their own rights, so no policy could bind them.
      if (ownNamespace === undefined) return [];
      // An installation that lacks the CRD usually lacks the right to list policies, too.
      home.discovery.invalidate(TYPE.group);
      if ((await home.discovery.resourceFor(TYPE.group, TYPE.kind)) === undefined) return [];
      throw error;
    }
  }
}

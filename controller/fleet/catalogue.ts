import { isDeepStrictEqual } from 'node:util';
import { areReleases } from '../../api/fleet/memberKind.ts';
import { FLEET_DEFAULTS } from '../../api/limits.ts';
import { versionAt } from '../../engine/members/field.ts';
import type { Fleet } from '../../api/fleet/fleet.ts';
import { RESOURCES } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import {
  hasRights,
  isSelected,
  owningFleetOf,
  wantsPodsReplaced,
} from '../../engine/fleet/members/membership.ts';
import { type PodField, podFieldOf } from '../../engine/reports/podFields.ts';
import { revisionNameOf } from '../../engine/revisions/revision.ts';
import type { KubeClient } from '../../kube/client.ts';
import { NAMESPACES } from '../../kube/resource.ts';
import { reflectorOf, type ReflectorFault, type Reflector } from '../../kube/watch/reflector.ts';
import type { Membership } from '../run/services.ts';

/** All Fleets. Every shard knows them, because each asks the pods of its own Releases for their signals. */
export class FleetCatalogue {
  readonly fleets: Reflector<Fleet>;
  readonly #namespaces: Reflector<KubeObject> | undefined;

  readonly #fields = new WeakMap<Fleet, readonly PodField[]>();

  /** @param isNamespaced a controller for one namespace may not read Namespaces */
  constructor(client: KubeClient, isNamespaced: boolean, onFault: (fault: ReflectorFault) => void) {
    this.fleets = reflectorOf<Fleet>(client, RESOURCES.Fleet, { onFault });
    this.#namespaces = isNamespaced
      ? undefined
      : reflectorOf(client, NAMESPACES, { scope: { metadataOnly: true }, onFault });
  }

  async run(signal: AbortSignal): Promise<void> {
    await Promise.all([this.fleets.run(signal), this.#namespaces?.run(signal)]);
  }

  get hasSynced(): boolean {
    return this.fleets.hasSynced && this.#namespaces?.hasSynced !== false;
  }

  /** Why the first list of Namespaces is not complete. */
  get listFault(): ReflectorFault | undefined {
    return this.#namespaces?.hasSynced === false ? this.#namespaces.fault : undefined;
  }

  /** The Fleets that select a Release, whoever keeps it. */
  selecting(release: Release): Fleet[] {
    return this.fleets.list().filter((fleet) => isSelected(fleet, release, this.labelsOf));
  }

  /** The fields in the reports of its pods that are signals. */
  podFieldsOf(release: Release): readonly PodField[] {
    const keeper = owningFleetOf(release, this.fleets.list().filter(hasRights), this.labelsOf);
    return keeper === undefined ? [] : this.#fieldsOf(keeper);
  }

  /** @returns undefined if no Fleet selects the Release */
  membershipOf(release: Release): Membership | undefined {
    const fleets = this.selecting(release);
    const keeper = owningFleetOf(release, fleets.filter(hasRights), this.labelsOf);
    // A new Fleet has no verdict on its rights yet.
    const { versionPath = FLEET_DEFAULTS.versionPath } = (keeper ?? fleets[0])?.spec.members ?? {};
    if (fleets.length === 0) return undefined;
    const isOfSet = (keeper ?? fleets[0])?.spec.members.releaseSet !== undefined;
    const version = isOfSet ? revisionNameOf(release) : versionAt(release, versionPath).version;
    const isUpdating = keeper !== undefined && wantsPodsReplaced(keeper, version);
    return { version, isOfSource: isOfSet || versionPath.startsWith('/spec/source/'), isUpdating };
  }

  /** Calls `changed` with each Release that joins or leaves a Fleet. */
  onMembership(releases: Reflector<Release>, changed: (release: Release) => void): void {
    const report = (fleet: Fleet): void => {
      if (!areReleases(fleet.spec.members)) return;
      for (const release of releases.list()) if (isSelected(fleet, release, this.labelsOf)) changed(release);
    };
    this.fleets.addHandler({
      onAdd: report,
      onUpdate: (fleet, before) => {
        if (!isDeepStrictEqual(fleet.spec.members, before.spec.members)) [fleet, before].forEach(report);
      },
      onDelete: report,
    });
    releases.addHandler({
      onUpdate: (release, before) => {
        if (isDeepStrictEqual(release.metadata.labels, before.metadata.labels)) return;
        if (this.selecting(release).length !== this.selecting(before).length) changed(release);
      },
    });
  }

  readonly labelsOf = (namespace: string): Record<string, string> | undefined =>
    this.#namespaces?.get(namespace)?.metadata.labels;

  /** Calls `changed` with each Fleet that selects namespaces, if one is created or changed. */
  onNamespace(changed: (fleet: Fleet) => void): void {
    const report = (): void => {
      for (const fleet of this.fleets.list())
        if (fleet.spec.members.namespaceSelector !== undefined) changed(fleet);
    };
    this.#namespaces?.addHandler({ onAdd: report, onUpdate: report });
  }

  #fieldsOf(fleet: Fleet): readonly PodField[] {
    return this.#fields.getOrInsertComputed(fleet, () =>
      (fleet.spec.gate?.signals ?? []).flatMap((signal) => podFieldOf(signal) ?? []),
    );
  }
}

import { clusterName } from '../../api/clusterRef.ts';
import { FLEET_DEFAULTS } from '../../api/limits.ts';
import type { Release } from '../../api/release.ts';
import type { ReleaseSet } from '../../api/set.ts';
import { appliedVersion, wantedVersion } from '../../api/version.ts';
import { conditionOf } from '../status/conditions.ts';
import { applicationOf, digestOf } from '../revisions/revision.ts';

// One commit can move objects between Releases of a set, which get it at different times (docs/reference/deletion.md, "Moving objects to another Release").

const MAX_TWINS = 20;

/** Objects only move within one account on one cluster. */
export function homeOf({ metadata, spec }: Release, fleet: ReleaseSet['spec']['fleet']): string {
  return JSON.stringify([
    clusterName({ metadata, spec }),
    metadata.labels?.[fleet?.accountLabel ?? FLEET_DEFAULTS.accountLabel],
  ]);
}

/** Releases with the same site may have the same objects, as before and after a folder is renamed. */
export function siteOf(
  { metadata, spec }: Release,
  { accountLabel = FLEET_DEFAULTS.accountLabel }: { accountLabel?: string },
): string {
  return (
    metadata.labels?.[accountLabel] ?? JSON.stringify([clusterName({ metadata, spec }), spec.targetNamespace])
  );
}

/** Whether a Release has what its set wants, and has said which objects it takes for that. */
export function hasClaimed(live: Release | undefined, wanted: Release | undefined): boolean {
  if (live === undefined || digestOf(live) !== digestOf(wanted)) return false;
  const { observedGeneration, attempt, conditions } = live.status ?? {};
  const attempted = wantedVersion(live.status);
  const applied = appliedVersion(live.status);
  const { git, oci } = live.spec.source;
  const isTesting =
    attempt?.dryRunPassed === false && conditionOf(conditions, 'Ready')?.reason === 'Progressing';
  return (
    observedGeneration === live.metadata.generation &&
    (attempted ?? applied)?.renderRef !== undefined &&
    !isTesting &&
    !['Source', 'Render', 'Order', 'Cluster'].includes(attempted?.failure?.stage ?? '') &&
    attempted?.revision?.includes(git?.commit ?? oci?.digest ?? '') !== false
  );
}

/** Instances of one application rarely take objects from each other. */
export function isOtherApplication(one: Release, other: Release): boolean {
  return one.spec.source.inline !== undefined || applicationOf(one) !== applicationOf(other);
}

/** Without the other instances of the same application if there are many: each of thousands cannot render all the others. */
export function withoutTwins(member: Release, others: readonly Release[]): Release[] {
  const different = others.filter((one) => applicationOf(one) !== applicationOf(member));
  return others.length - different.length > MAX_TWINS ? different : [...others];
}

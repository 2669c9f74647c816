import { parseDuration } from '../../api/duration.ts';
import type { FleetSpec } from '../../api/fleet/fleet.ts';
import { FLEET_DEFAULTS } from '../../api/limits.ts';
import type { Release } from '../../api/release.ts';
import { placeOf } from '../fleet/members/member.ts';
import { planWaves } from '../fleet/members/waves.ts';
import { conditionOf } from '../status/conditions.ts';
import { applicationsIn } from './applications.ts';
import { type Choice, isLeftOut } from './target.ts';

/** When to look again at a status that may be out of date (ms). If it proves right, nothing is written, and no event comes. */
const STALE_MS = 5_000;

export interface Waiting {
  /** The Releases that are not created yet, by name. */
  releases: Map<string, Release>;
  /** When a soak ends, in milliseconds since the epoch. */
  requeueAt: number;
}

/** Releases with the same site may have the same objects, as before and after a folder is renamed. */
export function siteOf(
  { metadata, spec }: Release,
  { accountLabel = FLEET_DEFAULTS.accountLabel }: Pick<FleetSpec, 'accountLabel'>,
): string {
  return metadata.labels?.[accountLabel] ?? JSON.stringify([spec.clusterRef?.name, spec.targetNamespace]);
}

/**
 * No rollout has proven a new application. So its Releases beyond the first wave wait until one has been ready for the soak of the canary
 * (docs/reference/sets.md, "With a Fleet").
 */
export function waitingForCanary(
  spec: FleetSpec,
  { latest, members }: Choice,
  { now, isSettled, isStale }: { now: Date; isSettled: boolean; isStale: (release: Release) => boolean },
): Waiting {
  const waiting: Waiting = { releases: new Map(), requeueAt: Infinity };
  if (members.length === latest.releases.size) return waiting;
  const live = new Map(members.map((member) => [member.metadata.name, member]));
  const soakMs = parseDuration(spec.canary?.soak ?? FLEET_DEFAULTS.canarySoak) ?? 0;
  const provesAt = (release: Release): number =>
    Math.max(readySince(release) + soakMs, isStale(release) ? now.getTime() + STALE_MS : 0);
  for (const alike of Map.groupBy(latest.releases.values(), applicationsIn(latest.releases)).values()) {
    const existing = alike.flatMap(({ metadata }) => live.get(metadata.name) ?? []);
    if (existing.length === alike.length) continue;
    const placed = alike.map((release) => ({ ...placeOf(release, spec), release }));
    const isTried = ({ release }: (typeof placed)[number]): boolean => live.has(release.metadata.name);
    const first = planWaves(spec, placed, (account) => account.members.some(isTried)).find(
      ({ accounts }) => accounts.length > 0,
    );
    const sites = new Set(
      first?.accounts.flatMap((account) => account.members.map(({ release }) => siteOf(release, spec))),
    );
    const beyond = placed.filter(({ release }) => !sites.has(siteOf(release, spec)));
    // During a rollout, the canary may be ready with something else than the others would get.
    const provenAt = isSettled ? Math.min(...existing.map(provesAt)) : Infinity;
    if (beyond.some(isTried) || provenAt <= now.getTime()) continue;
    waiting.requeueAt = Math.min(waiting.requeueAt, provenAt);
    for (const { release } of beyond) waiting.releases.set(release.metadata.name, release);
  }
  return waiting;
}

function readySince(release: Release): number {
  const ready = conditionOf(release.status?.conditions, 'Ready');
  const isReady = ready?.status === 'True' && ready.observedGeneration === release.metadata.generation;
  return isReady && !isLeftOut(release) ? Date.parse(ready.lastTransitionTime) : Infinity;
}

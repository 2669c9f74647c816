import { FLEET_HOLD } from '../../api/annotations.ts';
import type { FleetSpec } from '../../api/fleet/fleet.ts';
import type { Release } from '../../api/release.ts';
import { placeOf } from '../fleet/members/member.ts';
import { planWaves } from '../fleet/members/waves.ts';
import { applicationsIn } from './applications.ts';
import type { Revisions } from './members.ts';
import {
  digestOf,
  isUnproven,
  type Proven,
  type Revision,
  revisionNameOf,
  revisionOf,
} from '../revisions/revision.ts';

/** What the generators and the template give now. */
export interface Latest {
  releases: Revision['releases'];
  /** What people know the version of a Release by, by its name. */
  origins: ReadonlyMap<string, string>;
  /** That of the first generator with a Git source. */
  commit?: string | undefined;
  /** Paths that a generator cannot read, and that may hold more elements. */
  unread?: readonly string[];
}

export interface Choice {
  latest: Latest;
  /** The Releases of the set that exist and are still generated. */
  members: readonly Release[];
  revisions: Revisions;
  proven: Proven;
}

/** Whether a revision gives each existing Release what the set would give it now. It may have more or fewer elements. */
export function agrees({ releases }: Revision, { latest, members }: Choice): boolean {
  return givesSame(releases, latest.releases, members);
}

function givesSame(a: Revision['releases'], b: Revision['releases'], members: readonly Release[]): boolean {
  return members.every((member) => {
    const { name } = member.metadata;
    return digestOf(a.get(name) ?? member) === digestOf(b.get(name) ?? member);
  });
}

const whole = new WeakMap<Latest, Revision>();

/** The latest expansion as a revision, named after the first Release that it changes. */
export function latestRevision({ latest, members, revisions }: Choice): Revision {
  const known =
    whole.get(latest) ?? [...revisions.values()].find(({ releases }) => isSame(releases, latest.releases));
  const changed = members.find(
    (member) => digestOf(member) !== digestOf(latest.releases.get(member.metadata.name)),
  );
  const revision = known ?? revisionOf(latest.releases, originOf(latest, changed));
  whole.set(latest, revision);
  return revision;
}

function isSame(a: Revision['releases'], b: Revision['releases']): boolean {
  return (
    a.size === b.size && a.entries().every(([name, release]) => digestOf(release) === digestOf(b.get(name)))
  );
}

function originOf({ origins }: Latest, release: Release | undefined): string {
  return origins.get(release?.metadata.name ?? '') ?? origins.values().next().value ?? 'empty';
}

/**
 * The revision for the Fleet: the one that it has, or a completed one, if that makes no difference to the members. Otherwise the latest
 * one, but only for the applications that would be in its canary; the others follow in rollouts of their own.
 */
export function targetOf(spec: FleetSpec, choice: Choice): Revision {
  const { latest, members, revisions, proven } = choice;
  const known = [spec.version, proven.current?.version, ...proven.versions].flatMap(
    (version = '') => revisions.get(version) ?? [],
  );
  const same = known.find((revision) => agrees(revision, choice));
  if (same !== undefined) return same;
  const waiting = new Set(withoutCanary(spec, choice));
  if (waiting.size === 0) return latestRevision(choice);
  // A new element may belong to an application that waits, and must not count as proven afterwards.
  const existing = new Set(members.map(({ metadata }) => metadata.name));
  const releases = new Map([...latest.releases].filter(([name]) => existing.has(name)));
  for (const member of waiting) {
    const { name } = member.metadata;
    // It stays in the revision as it is, so that going back to this revision restores it.
    const present = revisions.get(revisionNameOf(member) ?? '')?.releases.get(name);
    if (present === undefined || isUnproven(member, proven)) releases.delete(name);
    else releases.set(name, present);
  }
  const first = members.find((member) => !waiting.has(member) && isAffected(member, choice));
  return (
    known.find((revision) => givesSame(revision.releases, releases, members)) ??
    revisionOf(releases, originOf(latest, first))
  );
}

function isAffected(member: Release, { latest, proven }: Choice): boolean {
  return (
    digestOf(member) !== digestOf(latest.releases.get(member.metadata.name)) || isUnproven(member, proven)
  );
}

/** The affected members of the applications that have no member in the first wave. */
function withoutCanary(spec: FleetSpec, choice: Choice): Release[] {
  const affected = choice.members.filter((member) => isAffected(member, choice));
  const applicationOf = applicationsIn(choice.latest.releases);
  let placed = affected.map((member) => {
    const wanted = choice.latest.releases.get(member.metadata.name) ?? member;
    return { ...placeOf(member, spec, wanted), member, application: applicationOf(wanted) };
  });
  // With fewer accounts, a percentage takes fewer of them.
  for (let before = Infinity; placed.length < before;) {
    before = placed.length;
    // A canary that is left out after it has got a change does not pass that change on to a later wave.
    const able = placed.filter(({ member }) => !isLeftOut(member) || isUnproven(member, choice.proven));
    const first = planWaves(spec, able, ({ members }) =>
      members.some(({ member }) => isUnproven(member, choice.proven)),
    ).find(({ accounts }) => accounts.length > 0);
    const canary = first?.accounts.flatMap(({ members }) => members) ?? [];
    const active = canary.filter(({ member }) => !isLeftOut(member));
    const tried = new Set((active.length > 0 ? active : canary).map(({ application }) => application));
    if (tried.size > 0) placed = placed.filter(({ application }) => tried.has(application));
  }
  const taken = new Set(placed.map(({ member }) => member));
  return affected.filter((member) => !taken.has(member));
}

export function isLeftOut({ metadata, spec }: Release): boolean {
  return spec.suspend === true || spec.pin !== undefined || metadata.annotations?.[FLEET_HOLD] !== undefined;
}

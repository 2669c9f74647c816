import { PRUNE, PRUNE_DISABLED } from '../../api/annotations.ts';
import type { Release } from '../../api/release.ts';
import { digestOf } from '../revisions/revision.ts';
import { applicationsIn } from './applications.ts';
import { accountFor } from './firstWave.ts';
import { type Change, deletionOf, digestsOf, isHeld, isSameContent, type Ledger } from './record.ts';
import { isLeftOut, nameOf, type Scene } from './situation.ts';

// Compares what is generated with the record: which changes are new, which go on, and which have left the source.

export function trackChanges(scene: Scene, ledger: Ledger): Ledger {
  const { latest, live, applications } = scene;
  const earlierOf = finderIn(ledger.changes.filter(({ kind }) => kind !== 'Deletion'));
  const isAffected = affectedIn(scene, ledger);
  const contents = [...applications].flatMap(([name, generated]) => {
    const change = continued(scene, { name, generated }, earlierOf(name, generated));
    return generated.some(isAffected) || isRolling(ledger, change) ? change : [];
  });
  const removed = ledger.removed.filter((name) => live.has(name) && !latest.releases.has(name));
  const deletions = deletionsOf(scene, { ...ledger, removed });
  const deleting = new Set(deletions.flatMap(({ wanted }) => wanted.map(([name]) => name)));
  const leaving = new Set(removed);
  const good = [...ledger.good].filter(
    ([name]) => latest.releases.has(name) || deleting.has(name) || (live.has(name) && !leaving.has(name)),
  );
  return { ...ledger, good: new Map(good), removed, changes: [...contents, ...deletions] };
}

/**
 * Returns whether a generated Release takes part in the change of its application: its content is not the good one, or it lacks that
 * and can get it. So a Release that nothing changes proves nothing.
 */
export function affectedIn({ live }: Scene, { good, newcomers }: Ledger): (wanted: Release) => boolean {
  const waiting = new Set(newcomers);
  return (wanted) => {
    const name = nameOf(wanted);
    if (!isSameContent(wanted, good.get(name))) return !waiting.has(name);
    const release = live.get(name);
    return release !== undefined && !isSameContent(wanted, release) && !isLeftOut(release);
  };
}

/** Its last Releases are written, but the Fleet still judges them. */
function isRolling({ plans: [plan] }: Ledger, change: Change): boolean {
  return plan !== undefined && change.plan === plan.version && !isHeld(change);
}

/** The name of an application can change while its Releases stay, as with a new `spec.application`. A held change comes first. */
function finderIn(
  changes: readonly Change[],
): (name: string, releases: readonly Release[]) => Change | undefined {
  const byName = new Map(changes.map((change) => [change.name, change]));
  const byRelease = new Map(
    changes.flatMap((change) => change.wanted.map(([name]) => [name, change] as const)),
  );
  return (name, releases) => {
    const found = [byName.get(name), ...releases.map((one) => byRelease.get(nameOf(one)))].filter(
      (one) => one !== undefined,
    );
    return found.find(isHeld) ?? found[0];
  };
}

/** Adding or removing Releases does not change an application. Nor does a change of only some, once the canary is gone. */
function continued(
  scene: Scene,
  { name, generated }: { name: string; generated: readonly Release[] },
  before: Change | undefined,
): Change {
  const wanted = digestsOf(generated);
  if (before === undefined) return { name, kind: 'Content', state: 'Open', wanted };
  const known = new Map(before.wanted);
  const isEdited = wanted.some(([release, digest]) => (known.get(release) ?? digest) !== digest);
  const isRemaining = wanted.some(([release, digest]) => known.get(release) === digest);
  const change = { ...before, name, wanted: [...new Map([...known, ...wanted])] };
  const isProvable = before.hasPassedCanary === true || hasCanary(scene, change);
  if (isEdited && (isProvable || !isRemaining))
    return { name, kind: kindAfter(scene, before, generated), state: 'Open', wanted };
  if (isProvable || isHeld(change)) return change;
  return {
    ...change,
    state: 'Failed',
    why: `its first wave (${before.canary?.slice(0, 3).join(', ') ?? ''}) was taken out before it had proven the change`,
  };
}

/** The fix of an install is one too, unless the application runs beyond its first wave. */
function kindAfter(
  scene: Scene,
  { kind, canary = [] }: Change,
  generated: readonly Release[],
): Change['kind'] {
  const isBeyond = (one: Release): boolean =>
    digestOf(scene.live.get(nameOf(one))) !== undefined && !canary.includes(accountFor(scene, one));
  return kind === 'Install' && !generated.some(isBeyond) ? 'Install' : 'Content';
}

/** Whether a Release of the first wave is still generated. True if the change has had no first wave yet. */
export function hasCanary(scene: Scene, { canary, wanted }: Change): boolean {
  if (canary === undefined) return true;
  const accounts = new Set(canary);
  return wanted.some(([name]) =>
    [scene.latest.releases.get(name)].some((one) => one && accounts.has(accountFor(scene, one))),
  );
}

/** An orphan that is gone stays in its change, so that its wave remains the first. */
function deletionsOf({ set, latest, orphans, live }: Scene, ledger: Ledger): Change[] {
  if (set.spec.prune?.orphaned !== true) return [];
  const removed = new Set(ledger.removed);
  const due = orphans.filter(
    ({ metadata }) =>
      metadata.annotations?.[PRUNE] !== PRUNE_DISABLED &&
      metadata.deletionTimestamp === undefined &&
      !removed.has(metadata.name),
  );
  const before = ledger.changes.filter(({ kind }) => kind === 'Deletion');
  const earlierOf = finderIn(before);
  const names = new Map(
    before.filter((one) => isRolling(ledger, one)).map((one): [Change, string[]] => [one, []]),
  );
  for (const [application, own] of due.length === 0 ? [] : Map.groupBy(due, applicationsIn(live))) {
    const name = deletionOf(application);
    const change = earlierOf(name, own) ?? { name, kind: 'Deletion', state: 'Open', wanted: [] };
    names.set(change, [...(names.get(change) ?? []), ...own.map(nameOf)]);
  }
  return [...names].flatMap(([change, own]) => {
    const staying = change.wanted.filter(([name]) => !latest.releases.has(name));
    const wanted = [...new Map([...staying, ...own.map((name): [string, string] => [name, ''])])];
    return wanted.length === 0
      ? []
      : { ...change, wanted, plan: staying.length < change.wanted.length ? undefined : change.plan };
  });
}

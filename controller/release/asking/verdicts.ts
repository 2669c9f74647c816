import type { InventoryEntry, Leaving } from '../../../api/inventory.ts';
import { keyString, type ObjectKey, storeKey } from '../../../api/object.ts';
import { RemovedReleases } from '../../../apply/live/removedReleases.ts';
import type { Inventory } from '../../../apply/stored/inventory.ts';
import { defined } from '../../../engine/objects/value.ts';
import { takenBackBy } from '../../../engine/plan/deletion.ts';
import { objectsOfPlan } from '../../../engine/plan/plan.ts';
import {
  type Answers,
  mayGoNow,
  type Situation,
  type Verdict,
  isWorthAsking,
} from '../../../engine/prune/verdict.ts';
import { timestamp } from '../../../engine/status/conditions.ts';
import type { CurrentRender, ReleaseRun } from '../../run/run.ts';
import { wishesOf } from './reader.ts';
import { askNeighbors } from './round.ts';

/** Records by which change objects have left, unless that is known. @param current undefined if the Release is being deleted */
export function markLeaving(
  { services, release, stored }: Pick<ReleaseRun, 'services' | 'release' | 'stored'>,
  inventory: Inventory,
  entries: readonly InventoryEntry[],
  current: Pick<CurrentRender, 'purpose' | 'revision'> | undefined,
): InventoryEntry[] {
  const { replaced, lastAttempted, source } = stored.release.status ?? {};
  const now = timestamp(services.now());
  const goesBack =
    (current === undefined ? takenBackBy(release) !== undefined : current.purpose !== 'Sync') || undefined;
  const change =
    current === undefined
      ? {
          at: release.metadata.deletionTimestamp ?? now,
          after: lastAttempted?.revision,
          by: source?.revision,
        }
      : { at: replaced?.at ?? now, after: replaced?.revision, by: current.revision };
  const leaving: Leaving = defined(goesBack ? { at: now, goesBack } : change);
  return entries.map((entry) => {
    const marked =
      inventory.get(entry)?.leaving === undefined ? { ...entry, leaving } : (inventory.get(entry) ?? entry);
    inventory.set(marked);
    return marked;
  });
}

interface Occasion extends Pick<Situation, 'isUrgent'> {
  /** Undefined if the Release is being deleted. */
  current: CurrentRender | undefined;
  /** Whether a deletion may not wait. */
  mustEnd?: () => Promise<boolean>;
}

/**
 * Asks the neighbors, and decides for each object whether it may go now.
 * @param entries see markLeaving
 * @returns by the keys of the objects
 * @throws ApiError, ConnectionError
 */
export async function verdictsFor(
  run: ReleaseRun,
  entries: readonly InventoryEntry[],
  { current, isUrgent = false, mustEnd }: Occasion,
): Promise<Map<string, Verdict>> {
  const { services, stored, signal } = run;
  const { questions, heirs } = services;
  const release = { ...stored.release, metadata: run.release.metadata };
  const manifests = current === undefined ? [] : objectsOfPlan(current.plan).map(({ object }) => object);
  const asked = entries.filter((entry) => isWorthAsking(entry, { release, manifests }));
  const own = current && {
    ...wishesOf(current.rendered),
    revision: current.revision,
    inputs: current.inputs,
  };
  const occasion = JSON.stringify([release.metadata.generation, own?.renderRef, own?.revision]);
  const start = (ended: AbortSignal) => askNeighbors({ ...run, release, signal: ended }, asked, own);
  const round =
    asked.length === 0 ? undefined : await questions.ask(storeKey(release), occasion, start, signal);
  const waiting = heirs.waitingFor(release);
  const uids = new Map(entries.map((entry) => [keyString(entry), entry.uid ?? '']));
  const answersFor = (key: ObjectKey): Answers | undefined => {
    const answers = round?.answers.get(keyString(key));
    const heir = answers?.heir ?? waiting.get(uids.get(keyString(key)) ?? '');
    return heir === undefined ? answers : { heir, silent: [] };
  };
  const heirUids =
    current === undefined ? entries.flatMap((entry) => answersFor(entry)?.heir?.uid ?? []) : [];
  const removedHeirs = await removedAmong(run, new Set(heirUids));
  const situation = { release, manifests, answersFor, removedHeirs, isUrgent, now: services.now().getTime() };
  const within = (limitMs: number): Map<string, Verdict> =>
    new Map(entries.map((entry) => [keyString(entry), mayGoNow(entry, { ...situation, limitMs })]));
  const verdicts = within(questions.limitMs);
  return [...verdicts.values()].some(({ is }) => is === 'wait') && (await mustEnd?.()) === true
    ? within(0)
    : verdicts;
}

/** Those of the other Releases with these UIDs that a prune is going to delete. */
async function removedAmong(
  { services, release }: ReleaseRun,
  uids: ReadonlySet<string>,
): Promise<Set<string>> {
  const found = new Set<string>();
  if (uids.size === 0) return found;
  const removed = new RemovedReleases(services.home.client);
  for (const { metadata } of services.heirs.releases.list()) {
    const { uid = '' } = metadata;
    if (uids.has(uid) && uid !== release.metadata.uid && (await removed.has(metadata))) found.add(uid);
  }
  return found;
}

/** No event tells of a server that answers again, or of the source of a suspended Release (ms). */
const AGAIN_MS = { least: 2_000, most: 300_000 };

/** When the objects that wait are decided again at the latest, in milliseconds since the epoch. */
export function nextQuestionAt(waiting: readonly InventoryEntry[], now: number): number | undefined {
  const next = waiting.reduce((earliest, { leaving }) => {
    const { for: what, until = '' } = leaving?.wait ?? {};
    const pauseMs = Math.min(
      Math.max((now - Date.parse(leaving?.at ?? '')) / 2, AGAIN_MS.least),
      AGAIN_MS.most,
    );
    const end = Date.parse(until) > now ? Date.parse(until) : Infinity;
    return Math.min(earliest, end, what === 'Answer' || what === 'Handover' ? now + pauseMs : Infinity);
  }, Infinity);
  return next === Infinity ? undefined : next;
}

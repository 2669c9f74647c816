// Says which stage runs which revision, and what waits for what. It is what `release stages -o json` prints.
import { storeKey } from '../../api/object.ts';
import type { Release, RevisionEntry } from '../../api/release.ts';
import { appliedVersion, phaseOf } from '../../api/version.ts';
import { readinessOf } from '../state/readiness.ts';
import { waitingRevisionOf } from '../state/waitingRevision.ts';
import { defined } from '../../engine/objects/value.ts';
import { runningRevision, type SeenRevision } from '../../engine/promotion/seen.ts';
import { entryThatTested, type PromotionStage } from '../../engine/promotion/stages.ts';
import { type CommitFacts, commitFactsOf, revisionWord } from '../../engine/source/revisions.ts';
import { syncCommand } from '../../engine/summary/remedies.ts';

/** The status has Pending also for a revision that has not begun, and for one whose rollout has failed. */
export type ShownState = RevisionEntry['state'] | 'Waiting' | 'Failed';

export interface StagesReport {
  /** Each one comes after those that it promotes from. */
  stages: StageRow[];
  /** Newest first. */
  revisions: RevisionRow[];
}

export interface StageRow {
  /** `namespace/name` */
  stage: string;
  /** Set in place of all other fields if the Release could not be read. */
  problem?: 'missing' | 'unreadable';
  /** The revision whose objects are applied, and its state in this stage. */
  runs?: string;
  state?: ShownState;
  /** The reason of the condition Ready. */
  reason?: string;
  /** The revision that is to start next, and why it has not. */
  next?: string;
  waitsFor?: string;
  /** When the oldest revision was seen that has not reached the stage. */
  behindSince?: string;
  /** The command that approves `next`. */
  approve?: string;
}

export interface RevisionRow extends Partial<CommitFacts> {
  revision: string;
  seenAt: string;
  /** By stage. */
  states: Record<string, ShownState>;
}

export function stagesReport(stages: readonly PromotionStage[]): StagesReport {
  const releases = stages.flatMap(({ release }) => (typeof release === 'object' ? release : []));
  return {
    stages: stages.map(stageRow),
    revisions: revisionsAmong(releases).map((seen) => revisionRow(seen, releases)),
  };
}

function stageRow({ key, release }: PromotionStage): StageRow {
  if (typeof release !== 'object') return { stage: key, problem: release };
  const { metadata, status } = release;
  const running = runningRevision(status);
  const waiting = waitingRevisionOf(release);
  const isOffered = waiting?.needsApproval === true;
  return defined({
    stage: key,
    runs: running?.revision ?? appliedVersion(status)?.revision,
    state: running && shownState(running, release),
    reason: readinessOf(release).reason,
    next: waiting?.revision,
    waitsFor: waiting?.why,
    behindSince: status?.behindSince,
    approve: isOffered
      ? syncCommand({ name: metadata.name, namespace: metadata.namespace ?? '', revision: waiting.revision })
      : undefined,
  });
}

/** Each revision once, with the time at which a stage has first seen it. */
function revisionsAmong(releases: readonly Release[]): SeenRevision[] {
  const all = releases.flatMap(({ status = {} }): SeenRevision[] => [
    ...(status.revisions ?? []),
    ...(status.nextRevision ? [status.nextRevision] : []),
  ]);
  const newestFirst = all.toSorted((a, b) => Date.parse(b.seenAt) - Date.parse(a.seenAt));
  const earliest = new Map(newestFirst.map((seen) => [revisionWord(seen.revision), seen]));
  return [...earliest.values()].toSorted((a, b) => Date.parse(b.seenAt) - Date.parse(a.seenAt));
}

function revisionRow(seen: SeenRevision, releases: readonly Release[]): RevisionRow {
  const { revision, seenAt } = seen;
  const states = releases.flatMap((release): [string, ShownState][] => {
    const entry = entryThatTested(seen, release);
    if (entry === undefined) return [];
    return [[storeKey(release), shownState(entry, release)]];
  });
  const commitNotes = releases.flatMap(({ status }) => status?.commitNotes ?? []);
  return {
    revision,
    seenAt,
    ...commitFactsOf({ commitNotes }, revision),
    states: Object.fromEntries(states),
  };
}

function shownState({ state, renderRef }: RevisionEntry, release: Release): ShownState {
  if (state !== 'Pending') return state;
  if (renderRef === undefined) return 'Waiting';
  return ['Failed', 'RollingBack', 'RolledBack'].includes(phaseOf(release, renderRef)) ? 'Failed' : 'Pending';
}

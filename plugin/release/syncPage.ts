import type { Release } from '../../api/release.ts';
import type { SyncRequest } from '../../api/syncRequest.ts';
import type { SyncState } from '../../client/follow/requestFollower.ts';
import { printable } from '../../client/text/text.ts';
import { fieldsText } from '../../engine/status/allowances.ts';
import { count } from '../../api/text.ts';
import { headline, type Page, paragraph } from '../../client/lines/page.ts';
import type { InventoryView } from '../../client/session/inventory.ts';
import { readinessOf } from '../../client/state/readiness.ts';
import { type WaveState, waveStates } from '../../client/state/waveStates.ts';
import { span } from '../../client/text/span.ts';
import type { ProgressLines } from '../page/progress.ts';
import { waveLine, waveTable } from '../waves/page.ts';
import { rolloutFields, rolloutLine } from './rolloutFields.ts';

/** A Release while a command waits for it. */
export interface SyncView {
  release: Release;
  inventory: InventoryView;
  state: Pick<SyncState, 'phase'>;
  /** When the sync was requested or joined, in milliseconds since the epoch. */
  since: number;
}

export interface RequestView extends SyncView {
  state: SyncState;
  request: Pick<SyncRequest, 'id' | 'force'>;
}

const PHASES: Readonly<Record<SyncState['phase'], string>> = {
  queued: 'is waiting for the controller',
  running: 'is in progress',
  done: 'is done',
  failed: 'has failed',
};

/** What `release sync --wait` draws on a terminal: progress, what the sync is waiting for, and the waves. */
export function syncPage({ release, inventory, state, since }: SyncView, page: Page): string[] {
  const { name, namespace = '' } = release.metadata;
  const waves = wavesOf(release, inventory, page.now);
  return [
    ...headline(
      page,
      `Sync of ${name} in ${namespace}`,
      ` ${PHASES[state.phase]}: ${progressText(waves)}, ${span(page.now.getTime() - since)}`,
    ),
    ...(state.phase === 'failed' ? [] : paragraph(page, waitsFor(release))),
    ...(state.phase === 'queued' ? [] : rolloutFields(release, page)),
    ...(waves.length === 0 ? [] : waveTable(waves, page)),
  ];
}

/** The same view as lines for output that is not a terminal. The text of a line changes only if the state does. */
export function syncLines({ release, inventory, state, request }: RequestView, now: Date): ProgressLines {
  return new Map([
    ['sync', `${PHASES[state.phase]} (request ${request.id})`],
    ...(state.phase === 'queued'
      ? []
      : wavesOf(release, inventory, now).map((wave) => [`wave ${wave.number}`, waveLine(wave)] as const)),
    ...rolloutTold(release),
    ['release', waitsFor(release)],
  ]);
}

/** The rollout as a line of the output of `--watch` and `--wait`. */
export function rolloutTold(release: Release): [string, string][] {
  const line = rolloutLine(release);
  return line === undefined ? [] : [['rollout', line]];
}

/** A summary such as `35 objects in 3 waves, after 12s`. */
export function doneText({ release, inventory, since }: SyncView, now: Date): string {
  if (release.metadata.deletionTimestamp !== undefined) return 'the Release is deleted';
  const waves = wavesOf(release, inventory, now);
  const objects = waves.reduce((sum, wave) => sum + wave.objects, 0);
  const edits = (release.status?.allowedDrift ?? []).map(
    (one) =>
      `Emergency edits of ${printable(fieldsText(one))} are kept until ${one.until}, whatever this version says.`,
  );
  const end =
    edits.length === 0 ? [] : ['To end one now, repeat `kubectl convoy release allow-drift` with --for 0.'];
  const done = `${count(objects, 'object')} in ${count(waves.length, 'wave')}, after ${span(now.getTime() - since)}`;
  return [done, ...edits, ...end].join('\n');
}

/** The Ready condition on one line. */
export function waitsFor(release: Release): string {
  const { status, reason, message } = readinessOf(release);
  if (status === 'True') return `ready: ${message}`;
  return reason === '-' ? message : `${reason}: ${message}`;
}

/** Until the new version is being applied, the waves are those of the version before. */
export function wavesOf(release: Release, inventory: InventoryView, now: Date): WaveState[] {
  if (readinessOf(release).reason === 'WaitingForSync' || release.status?.running !== undefined) return [];
  return waveStates(release, 'unreadable' in inventory ? [] : inventory, now);
}

export function progressText(waves: readonly WaveState[]): string {
  const done = waves.filter(({ progress }) => progress.phase === 'done').length;
  return `${done} of ${count(waves.length, 'wave')} done`;
}

// What `apply` and `rollback` show while they wait: a page that a terminal redraws, or the lines of a log. failure.ts tells the outcome.
//
// Example: wave 1 waits for a Deployment whose pods crash. The page shows the table of the waves, the crash, and when the version goes back.
import type { Release } from '../../api/release.ts';
import { fallbackVersion } from '../../api/version.ts';
import type { RolloutState } from '../../client/follow/rolloutFollower.ts';
import { rolloutDeadline } from '../../client/lines/deadline.ts';
import { field, headline, type Page, paragraph } from '../../client/lines/page.ts';
import { readinessOf } from '../../client/state/readiness.ts';
import { span } from '../../client/text/span.ts';
import { podCauseIn } from '../../engine/pods/podGroups.ts';
import { timestamp } from '../../engine/status/conditions.ts';
import { progressText, type SyncView, waitsFor, wavesOf } from '../release/syncPage.ts';
import { waveLine, waveTable } from '../waves/page.ts';
import type { Cause } from './causes.ts';
import { versionName, withVersionNames } from './versionName.ts';
import { failsCommand } from '../../engine/summary/reasons.ts';
import { policyOf } from '../../engine/objects/policy.ts';
import { isRolledBack } from '../../engine/objects/verdicts.ts';

/** Until then, a log leaves out the states that a quick rollout only passes through (ms). */
const QUIET_MS = 5_000;

export interface RolloutView extends SyncView {
  state: RolloutState;
  causes: readonly Cause[];
  advice?: string | undefined;
}

/** The page that a terminal redraws. After a failure, the report takes its place. */
export function frameOf(view: RolloutView, page: Page): string[] {
  const { release, inventory, state, since, causes, advice } = view;
  if (state.phase === 'failed') return [];
  const { name, namespace = '' } = release.metadata;
  const subject = `Rollout of ${name} in ${namespace}`;
  const took = span(page.now.getTime() - since);
  if (state.phase === 'queued') return headline(page, subject, ` is waiting for the controller, ${took}`);
  const waves = isRolledBack(release) || isBeforeApply(release) ? [] : wavesOf(release, inventory, page.now);
  const table = waves.length === 0 ? [] : waveTable(waves, page);
  if (state.phase === 'done') return table;
  const left = (until: number): string => `in ${span(Math.max(until - page.now.getTime(), 0))}`;
  const waits = waitsText(release);
  return [
    ...headline(page, subject, `: ${waves.length === 0 ? '' : `${progressText(waves)}, `}${took}`),
    ...(waits === undefined ? [] : paragraph(page, waits)),
    ...table,
    ...field(page, 'Rollout', nextStepText(release, left)),
    ...causes.flatMap(({ text }) => field(page, 'Cause', text, 'bad')),
    ...field(page, 'Try', advice),
  ];
}

/** The lines of a log, by their subjects. Each is printed when it changes. */
export function linesOf(view: RolloutView, now: Date): [string, string][] {
  const { release, inventory, state, causes, since, advice } = view;
  if (state.phase === 'queued' || state.phase === 'failed') return [];
  const waves =
    isRolledBack(release) || hasFailed(release) || isBeforeApply(release)
      ? []
      : wavesOf(release, inventory, now);

  const isSlow = now.getTime() - since >= QUIET_MS;
  const isWaiting = readinessOf(release).reason.startsWith('WaitingFor');
  // A wave `behind` a closed gate has not begun, and one that is `due` is about to.
  const shown = waves.filter(({ progress: { phase } }) => phase !== 'behind' && (isSlow || phase !== 'due'));
  const lines = shown.map((wave): [string, string] => [`wave ${wave.number}`, waveLine(wave)]);
  if (state.phase === 'done') return lines;

  const add = (subject: string, text: string | undefined): void => {
    if (text !== undefined) lines.push([subject, text]);
  };
  if (isSlow || isWaiting) add('release', waitsText(release));
  for (const [at, { first }] of causes.entries()) add(at === 0 ? 'cause' : `cause ${at + 1}`, first);
  add(
    'rollout',
    nextStepText(release, (until) => `at ${timestamp(new Date(until))}`),
  );
  if (isSlow) add('try', advice);
  return lines;
}

/** While a hook runs before the apply, the waves are those of the version before, and the deadline has not begun. */
function isBeforeApply({ status }: Release): boolean {
  const { hooks = [] } = status ?? {};
  return hooks.some(
    ({ phase, state }) => phase === 'preSync' && (state === 'Running' || state === 'Pending'),
  );
}

function hasFailed(release: Release): boolean {
  return failsCommand(readinessOf(release).reason);
}

/** What the Release waits for. Lines about pods are left out, since the causes have them. */
function waitsText(release: Release): string | undefined {
  const { status, reason } = readinessOf(release);
  if (status === 'True' || hasFailed(release) || (isRolledBack(release) && reason !== 'WaitingForHook'))
    return undefined;
  const lines = withVersionNames(release, waitsFor(release)).split('\n');
  return lines.filter((line) => podCauseIn(line) === undefined).join('\n');
}

/** What happens next with the version. @param when turns the deadline into words such as `in 2m` */
function nextStepText(release: Release, when: (until: number) => string): string | undefined {
  const { rollout } = release.status ?? {};
  const fallback = fallbackVersion(release.status);
  if (rollout === undefined) return undefined;
  const earlier = versionName(release, fallback?.renderRef);
  if (isRolledBack(release)) return `going back to ${earlier}`;
  if (isBeforeApply(release)) return undefined;
  const until = rolloutDeadline(release)?.until;
  if (until === undefined) return undefined;
  const goesBack =
    policyOf(release).rollsBack && fallback !== undefined && fallback.renderRef !== rollout.renderRef;
  return `if it is not healthy ${when(until)}, it ${goesBack ? `goes back to ${earlier}` : 'fails'}`;
}

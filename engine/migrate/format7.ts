// From format 7 to 8. Health was only assessed with `spec.healthAssessment`, a version stopped when the next one could not start, and
// some verdicts stood only in messages.
import type { FleetStatus } from '../../api/fleet/fleet.ts';
import { OUTAGE } from '../../api/fleet/rollout.ts';
import type { InventoryEntry, Wait } from '../../api/inventory.ts';
import { MAX_WARNINGS, NEVER } from '../../api/limits.ts';
import { describe, storeKey } from '../../api/object.ts';
import type { ReleaseSpec, ReleaseStatus } from '../../api/release.ts';
import { policyOf } from '../objects/policy.ts';
import { defined, omit } from '../objects/value.ts';
import { conditionIn, type Step, type StoredStatus } from './step.ts';

export const FROM_7: Step = { release: withVerdicts, inventory: withEndsOfWaits, fleet: withExceptions };

/** The new rules must neither trust nor move what is there. */
function withVerdicts({ spec, status }: StoredStatus): ReleaseStatus {
  const { history, hookSync, hooks = [] } = status;
  const hasFailedTest = hooks.some(({ phase, state }) => phase === 'postSync' && state === 'Failed');
  const { postSync, ifStranded: stranded } = policyOf({ spec });
  // A failed hook that had counted would have ended the rollout.
  const isOpen = status.rollout?.state === 'Progressing' || status.rollout?.state === 'Failed';
  const isAdvisory = hasFailedTest && isOpen && postSync === undefined;
  const sync = hookSync && isAdvisory ? { ...hookSync, isAdvisory } : hookSync;
  // A checkpoint has no conditions.
  const wasAssessed =
    status.conditions === undefined
      ? spec.healthAssessment !== undefined
      : conditionIn(status, 'Healthy')?.reason !== 'NotAssessed';
  const marked = defined({
    ...status,
    ...saidInMessages(status),
    history: wasAssessed ? history : history?.map((entry) => ({ ...entry, unproven: true })),
    hookSync: sync,
  });
  return stranded === 'RollBack' ? goingOn(marked) : atRest(marked);
}

/** Only messages said these things. The health of objects is assessed again anyway. */
function saidInMessages(status: ReleaseStatus): ReleaseStatus {
  const { rollout, jobs = [] } = status;
  const messageOf = (type: 'Applied' | 'Healthy'): string => conditionIn(status, type)?.message ?? '';
  const isRollbackAhead = rollout?.message?.includes('it will be rolled back if it is not healthy') === true;
  const degraded = jobs.filter(({ namespace, name }) =>
    messageOf('Healthy').includes(`${describe({ group: 'batch', kind: 'Job', namespace, name })} (Degraded`),
  );
  return defined({
    rollout: isRollbackAhead ? { ...rollout, isRollbackAhead } : undefined,
    drift: /^Drifted: .*/m.exec(messageOf('Applied'))?.[0],
    degradedJobs: degraded.length === 0 ? undefined : degraded.slice(0, MAX_WARNINGS).map(storeKey),
  });
}

/** A version that was being judged or taken back goes on, and takes its hooks along. */
function goingOn(status: ReleaseStatus): ReleaseStatus {
  const { stranded, hookSync, hooks } = status;
  if (stranded === undefined || stranded.state === 'Failed') return atRest(status);
  const own = omit(stranded, 'since', 'hasPassedHooks');
  return hookSync?.renderRef === stranded.renderRef
    ? { ...omit(status, 'hookSync', 'hooks'), stranded: defined({ ...own, hookSync, hooks }) }
    : { ...status, stranded: own };
}

/** `since` keeps a version at rest. Without a rollback policy, a version that had lost its source had no such record. */
function atRest(status: ReleaseStatus): ReleaseStatus {
  const { renderRef, revision = '', at = '', failure } = status.lastAttempted ?? {};
  const hasNoRender = failure?.stage === 'Source' || failure?.stage === 'Render';
  if (renderRef === undefined || !hasNoRender || (status.stranded ?? status.pin) !== undefined) return status;
  return { ...status, stranded: { state: 'Progressing', renderRef, revision, startedAt: at, since: at } };
}

/** Other objects than data were kept too, such as a removed Release. An upgrade does not cut their wait short. */
function withEndsOfWaits(entries: readonly InventoryEntry[]): InventoryEntry[] {
  const ends = entries.flatMap(({ leaving }) => leaving?.notBefore ?? endOf(leaving?.wait) ?? []);
  const last = ends.sort().at(-1);
  return entries.map((entry) => {
    const { leaving, group, kind } = entry;
    if (leaving === undefined || leaving.generated !== undefined) return entry;
    const notBefore = leaving.wait?.for === 'Object' ? last : endOf(leaving.wait);
    return {
      ...entry,
      leaving: defined({ ...leaving, generated: group === '' && kind === 'Secret', notBefore }),
    };
  });
}

function endOf(wait: Wait | undefined): string | undefined {
  return ['Grace', 'Claim', 'Answer'].includes(wait?.for ?? '') ? (wait?.until ?? NEVER) : undefined;
}

function withExceptions({ status }: { status: FleetStatus }): FleetStatus {
  const isUndone = conditionIn(status, 'Converged')?.message.startsWith('After a rollback, ') === true;
  return isUndone ? { ...status, exceptions: ['RolledBack'] } : status;
}

/** Only its message said who has paused a Fleet, and whether the pause ends by itself. */
export function pauseIn(message: string): { by: 'Operator' | 'Gate'; signal?: string } {
  if (message.toLowerCase().startsWith('paused by')) return { by: 'Operator' };
  const endsByItself = message.includes('the rollout resumes by itself when it is back');
  return { by: 'Gate', ...(endsByItself && { signal: OUTAGE }) };
}

/** A change in the record of a set. */
export interface StoredChange {
  name: string;
  wanted: (readonly [release: string, digest: string])[];
  why?: string | undefined;
  goesBack?: boolean | undefined;
  hasNewer?: boolean | undefined;
}

type Dropped = Partial<
  Record<'held' | 'failed' | 'joined' | 'hasDeferred' | 'isOvertaken' | 'keepsPause', unknown>
>;

/** Formats 6 and 7 could hold a part of production. Now all of it is held then, which must move no Release. */
export function heldAsAWhole(changes: readonly (StoredChange & Dropped)[]): StoredChange[] {
  return changes.map((one) => {
    const change = omit(one, 'held', 'failed', 'joined', 'hasDeferred', 'isOvertaken', 'keepsPause');
    if (one.held === undefined) return change;
    if (one.goesBack === true) {
      const others = changes.filter(({ name, goesBack }) => name === one.name && goesBack !== true);
      const resumed = others.flatMap(({ wanted }) => wanted.map(([name]) => name));
      return others.length === 0 ? change : { ...change, resumed };
    }
    // A partial fix or revert was a commit, too.
    const hasNewer = one.hasNewer === true || one.why?.includes(' proves nothing for ') === true;
    return { ...change, hasNewer: hasNewer || undefined, ...(one.keepsPause === true && { isPaused: true }) };
  });
}

/** `content.helm.deleteHooks` was a second name. @returns undefined if the spec does not have it */
export function withOneName({ content, ...spec }: ReleaseSpec): ReleaseSpec | undefined {
  const { deleteHooks, ...helm }: { deleteHooks?: boolean; values?: unknown } = content?.helm ?? {};
  return deleteHooks === undefined
    ? undefined
    : { ...spec, content: { deleteHooks, ...content, helm } as NonNullable<typeof content> };
}

// Makes and reads the *checkpoint*: the part of a status that cannot be observed again, such as the history. Backups leave statuses out, so
// the inventory of the Release has a copy (docs/operation/backup.md, "What Convoy remembers").
//
// Example: v2 was rolled back, and then the cluster is restored from a backup. The checkpoint says that v2 has failed, so the controller
// applies v1 again and does not retry v2. Each change of the checkpoint costs a write, so it leaves out steps that are merely under way.
import { ROLLBACK_PIN } from '../../api/annotations.ts';
import { jsonObjectIn } from '../../api/json.ts';
import type { HookStatus, Release, ReleaseStatus } from '../../api/release.ts';
import { canonicalJson } from '../objects/canonical.ts';
import { defined, isMap, omit } from '../objects/value.ts';
import { FORMAT } from '../../api/format.ts';
import { lastHooksIn } from './stranded.ts';

export interface Checkpoint {
  status: ReleaseStatus;
  /** What users set with commands, and what the manifest of the Release therefore lacks. */
  spec: Pick<Release['spec'], 'pin' | 'suspend' | 'suspendReason'>;
  /** The annotation `rollback-pin`. */
  pinMark?: string;
  /** The namespace of the Release, by which a restore into another one is noticed. */
  namespace?: string;
}

const MAX_MESSAGE = 1_000;

/** @returns JSON, which is the same for the same content */
export function checkpointOf({ metadata, spec }: Release, status: ReleaseStatus): string {
  const { chart, contentType, target, lastSuccessful, lastHealthy, history, pin, jobs } = status;
  const { rollout, attempt, probation, sync, unfinished } = status;
  const stranded = status.stranded?.state === 'Progressing' ? undefined : status.stranded;
  // If a stranded version is left out, its hooks stay. Otherwise it would pass after a restore without the hooks that it still owes.
  const { hookSync, hooks } = stranded === undefined ? lastHooksIn(status) : status;
  const isRollingBack = attempt?.kind === 'Rollback';
  const isUndecided = rollout?.state === 'Progressing' && !isRollingBack;
  const persistent = defined({
    chart,
    contentType,
    target,
    lastSuccessful,
    lastHealthy,
    history,
    pin,
    jobs,
    hookSync,
    copiedFrom: status.copiedFrom,
    format: FORMAT,
    rollout: isUndecided ? undefined : rollout && shortened(rollout),
    stranded:
      stranded &&
      defined({ ...omit(stranded, 'message', 'attempt'), hooks: persistentHooks(stranded.hooks) }),
    attempt: isRollingBack ? omit(attempt, 'waves', 'request') : undefined,
    probation: probation?.hasFailed === true ? probation : undefined,
    unfinished: unfinished?.map(shortened),
    hooks: persistentHooks(hooks),
    // The annotation of the last request is restored too, and must not count as a new one.
    sync: sync?.recent && {
      recent: sync.recent
        .slice(0, 1)
        .map((one) => ({ ...one, result: 'Skipped: it is from before a restore' })),
    },
  });
  return canonicalJson(
    defined({
      status: persistent,
      spec: defined({ pin: spec.pin, suspend: spec.suspend, suspendReason: spec.suspendReason }),
      pinMark: metadata.annotations?.[ROLLBACK_PIN],
      namespace: metadata.namespace,
    }),
  );
}

function persistentHooks(hooks: readonly HookStatus[] | undefined): HookStatus[] | undefined {
  return hooks?.map((hook) => persistentHook(hook, hooks));
}

/** A phase that was under way begins again, since its Jobs may not be restored. */
function persistentHook(hook: HookStatus, all: readonly HookStatus[]): HookStatus {
  const { name, phase, namespace, object } = hook;
  const isOpen = all.some(
    (one) => one.phase === phase && (one.state === 'Running' || one.state === 'Pending'),
  );
  if (!isOpen) return shortened(omit(hook, 'runsOn'));
  return defined({
    name,
    phase,
    namespace,
    state: 'Pending' as const,
    object: object && omit(object, 'deleted'),
  });
}

function shortened<T extends { message?: string }>(entry: T): T {
  return entry.message === undefined ? entry : { ...entry, message: entry.message.slice(0, MAX_MESSAGE) };
}

/** @returns undefined if the text is no checkpoint. The API server checks its fields when they are written */
export function readCheckpoint(text: string): Checkpoint | undefined {
  const found = jsonObjectIn<Checkpoint>(text);
  return isMap(found?.status) && isMap(found.spec) ? (found as Checkpoint) : undefined;
}

/** Whether a status knows of no version, as that of a new or a restored Release. */
export function knowsNoVersion({ lastSuccessful, lastAttempted, chart }: ReleaseStatus = {}): boolean {
  return (lastSuccessful ?? lastAttempted?.renderRef ?? chart) === undefined;
}

/** The status without the outputs of helm that were not restored. Their random values are then taken from the cluster. */
export function withOutputs(status: ReleaseStatus, held: readonly string[]): ReleaseStatus {
  const { chart } = status;
  if (chart === undefined) return status;
  const renders = chart.renders.map((one) => (held.includes(one.output ?? '') ? one : omit(one, 'output')));
  return { ...status, chart: { ...chart, renders } };
}

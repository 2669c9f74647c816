// Ends an `apply --atomic` that has not succeeded: the earlier version runs, and nothing more happens until the next command
// (docs/guides/apply.md, "If --atomic does not succeed").
//
// Example: the user interrupts the rollout of v2. The command pins the Release to v1, and waits until v1 runs. A first install has no version
// to go back to, so the command suspends it instead.
import type { Release } from '../../api/release.ts';
import { lastPassed, wantedVersion } from '../../api/version.ts';
import { entryKey } from '../../apply/stored/inventory.ts';
import { readInventory } from '../../client/session/inventory.ts';
import { readinessOf } from '../../client/state/readiness.ts';
import { versionZeroOf } from '../../engine/rollout/renders.ts';
import { versionsOf } from '../../engine/rollout/versions.ts';
import { ATOMIC_REASON, hasSameInput } from './holds.ts';
import type { Invocation } from '../cli/command.ts';
import { Driver } from './drive.ts';
import { type Begun, followRollouts } from './follow.ts';
import { refuseOvertaken, withMark } from './mark.ts';
import type { RolloutView } from './progress.ts';
import { reportRollouts } from './report.ts';
import { writePin } from './rollback.ts';
import type { Replaced } from './rollOut.ts';
import { withoutTimeout } from './settings.ts';
import { isUploadedValue, uploadNames } from './uploads.ts';
import { versionName } from './versionName.ts';
import { isSameSpec, writeRelease } from './write.ts';
import { isRolledBack } from '../../engine/objects/verdicts.ts';

/** What the command has to do for one Release. */
type Step =
  | { do: 'Nothing' }
  /** The controller is taking the version back already. */
  | { do: 'Wait' }
  | { do: 'Suspend' }
  | { do: 'Pin'; renderRef: string };

/** @param options `waits`: a controller answers, so the command ends when the earlier version runs */
export async function goBack(
  given: Invocation,
  replaced: readonly Replaced[],
  { waits }: { waits: boolean },
): Promise<void> {
  // Without a handler, a second signal ends the process.
  const call = { ...given, io: { ...given.io, onInterrupt: () => () => undefined } };
  let ended: RolloutView[] = [];
  await Driver.use(call, async (driver) => {
    const { session } = driver;
    const steps = await Promise.all(
      replaced.map(async (one) => stepFor(one, await driver.find(one.written.metadata))),
    );
    const due = replaced.filter((_, index) => steps[index]?.do !== 'Nothing');
    if (due.length === 0) return 0;
    const releases = due.map(({ written }) => written);
    const inventories = await Promise.all(
      releases.map((one) => (call.flags.local ? readInventory(session, one) : Promise.resolve([]))),
    );
    const written = inventories.flatMap((entries) => ('unreadable' in entries ? [] : entries.map(entryKey)));
    return await driver.run({ releases, written, deleted: [] }, async (run) => {
      const begun: Begun[] = [];
      for (const one of due) {
        const release = await takeBack(call, driver, one);
        if (release !== undefined) begun.push({ release });
      }
      if (begun.length === 0 || !waits) return 0;
      run.start(begun.map(({ release }) => release));
      ended = await followRollouts(call, session, run, begun);
      return 0;
    });
  });
  reportRollouts(call, ended, { isLocal: call.flags.local, next: () => undefined, retries: true });
}

/** @throws CliProblem if a later command has written the Release */
function stepFor({ before, written }: Replaced, live: Release | undefined): Step {
  if (live === undefined || live.metadata.uid !== written.metadata.uid) return { do: 'Nothing' };
  refuseOvertaken(live, before ?? written);
  const { metadata, spec, status = {} } = live;
  const hasSomebodyStoppedIt =
    metadata.deletionTimestamp !== undefined || spec.pin !== undefined || spec.suspend === true;
  // The write of the command may never have been stored.
  if (hasSomebodyStoppedIt || !hasSameInput(live, written)) return { do: 'Nothing' };

  const isStatusCurrent = status.observedGeneration === metadata.generation;
  const readiness = readinessOf(live);
  if (isStatusCurrent && isRolledBack(live) && hasOnlyUploads(live)) {
    const hasRollbackEnded = readiness.reason === 'RolledBack' || status.attempt === undefined;
    return { do: hasRollbackEnded ? 'Nothing' : 'Wait' };
  }

  const isReady = isStatusCurrent && readiness.status === 'True';
  const earlier = (before && lastPassed(before)?.renderRef) ?? takenOverIn(live);
  if (earlier === undefined) return { do: isReady ? 'Nothing' : 'Suspend' };

  const wanted = wantedVersion(status);
  const isUntouched =
    isSameSpec(live, before) && wanted?.failure === undefined && status.attempt === undefined;
  const runsEarlier = isStatusCurrent && wanted?.renderRef === earlier && (isReady || isUntouched);
  return runsEarlier ? { do: 'Nothing' } : { do: 'Pin', renderRef: earlier };
}

/**
 * Version 0 is what the objects were before Convoy took them over. It only counts once a later version has changed an object, since a pin
 * would otherwise be the first thing to change them.
 */
function takenOverIn(live: Release): string | undefined {
  return versionsOf(live).length > 1 ? versionZeroOf(live.status) : undefined;
}

/** Whether only a command can change the input. Any other input can change by itself, and would then bring the failed version again. */
function hasOnlyUploads({ spec }: Release): boolean {
  const { helm: { valuesSource, valuesFrom = [] } = {}, variablesFrom = [] } = spec.content ?? {};
  const isUpload = (source: Release['spec']['source']): boolean =>
    uploadNames({ spec: { source } }).length > 0;
  return (
    isUpload(spec.source) &&
    isUpload(valuesSource ?? spec.source) &&
    valuesFrom.every(isUploadedValue) &&
    variablesFrom.length === 0
  );
}

/** @returns the Release, if its way back has to be waited for */
async function takeBack(call: Invocation, driver: Driver, replaced: Replaced): Promise<Release | undefined> {
  const live = await driver.find(replaced.written.metadata);
  if (live === undefined) return undefined;
  const step = stepFor(replaced, live);
  switch (step.do) {
    case 'Nothing':
      return undefined;
    case 'Wait':
      return live;
    case 'Suspend':
      await suspend(call, driver, live);
      return undefined;
    case 'Pin':
      return await pinTo(call, driver, live, step.renderRef);
  }
}

async function suspend({ io }: Invocation, driver: Driver, live: Release): Promise<void> {
  const { name, namespace = '' } = live.metadata;
  const spec = { ...withoutTimeout(live).spec, suspend: true, suspendReason: ATOMIC_REASON };
  await writeRelease(
    driver.session.client,
    withMark({ ...live, spec }, live, { by: await driver.user() }),
    live,
  );
  io.stdout.write(
    `Release ${name} in ${namespace} has no version to go back to. It is suspended until the next apply.\n`,
  );
}

async function pinTo({ io }: Invocation, driver: Driver, live: Release, renderRef: string): Promise<Release> {
  const { name, namespace = '' } = live.metadata;
  // A plain pin would wait for a migration that has outlasted its timeout, and may never end.
  const force = live.status?.hooks?.some(({ runsOn }) => runsOn) === true;
  const pin = { renderRef, reason: ATOMIC_REASON, asRollback: true, ...(force && { force }) };
  const entry = live.status?.history?.find((one) => one.renderRef === renderRef);
  const release = await writePin(driver, live, { pin, to: String(entry?.number ?? renderRef) });
  io.stdout.write(
    `Release ${name} in ${namespace} goes back to ${versionName(release, renderRef)}. It is pinned until the next apply.\n`,
  );
  return release;
}

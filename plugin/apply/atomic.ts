// The one ending of `apply --atomic` that has not succeeded: the earlier version runs, and nothing more happens until the next command
// (docs/guides/apply.md, "If --atomic does not succeed").
import type { Release } from '../../api/release.ts';
import { lastPassed, wantedVersion } from '../../api/version.ts';
import { entryKey } from '../../apply/stored/inventory.ts';
import { readInventory } from '../../client/session/inventory.ts';
import { readinessOf } from '../../client/state/readiness.ts';
import { versionZeroOf } from '../../engine/rollout/renders.ts';
import { versionsOf } from '../../engine/rollout/versions.ts';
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
import { ATOMIC_REASON, hasSameInput } from './wanted.ts';
import { isSameSpec, writeRelease } from './write.ts';
import { isRolledBack } from '../../engine/objects/verdicts.ts';

/** What a Release needs. `Wait`: the controller is taking the version back, and only a command can bring another one. */
type Step = 'Nothing' | 'Wait' | 'Suspend' | { pin: string };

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
    const due = replaced.filter((_, index) => steps[index] !== 'Nothing');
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
  if (live === undefined || live.metadata.uid !== written.metadata.uid) return 'Nothing';
  refuseOvertaken(live, before ?? written);
  const { metadata, spec, status = {} } = live;
  // Somebody else has decided about it, or the input of the command was never stored.
  const isOthers = (metadata.deletionTimestamp ?? spec.pin) !== undefined || spec.suspend === true;
  if (isOthers || !hasSameInput(live, written)) return 'Nothing';

  const isSeen = status.observedGeneration === metadata.generation;
  const { status: ready, reason } = readinessOf(live);
  if (isSeen && isRolledBack(live) && hasOnlyUploads(live))
    return reason === 'RolledBack' || status.attempt === undefined ? 'Nothing' : 'Wait';
  const earlier = (before && lastPassed(before)?.renderRef) ?? takenOverIn(live);
  if (earlier === undefined) return isSeen && ready === 'True' ? 'Nothing' : 'Suspend';
  const { renderRef, failure } = wantedVersion(status) ?? {};
  const isAtRest =
    ready === 'True' || (isSameSpec(live, before) && (failure ?? status.attempt) === undefined);
  return isSeen && renderRef === earlier && isAtRest ? 'Nothing' : { pin: earlier };
}

/** Version 0, once the takeover has changed an object. Until then, a pin would be the first thing to change them. */
function takenOverIn(live: Release): string | undefined {
  return versionsOf(live).length > 1 ? versionZeroOf(live.status) : undefined;
}

/** Any other input can change by itself, and would then bring the failed version again. */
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
async function takeBack(
  { io }: Invocation,
  driver: Driver,
  replaced: Replaced,
): Promise<Release | undefined> {
  const live = await driver.find(replaced.written.metadata);
  const step = stepFor(replaced, live);
  if (live === undefined || step === 'Nothing') return undefined;
  if (step === 'Wait') return live;
  const { name, namespace = '' } = live.metadata;
  if (step === 'Suspend') {
    const spec = { ...withoutTimeout(live).spec, suspend: true, suspendReason: ATOMIC_REASON };
    await writeRelease(
      driver.session.client,
      withMark({ ...live, spec }, live, { by: await driver.user() }),
      live,
    );
    io.stdout.write(
      `Release ${name} in ${namespace} has no version to go back to. It is suspended until the next apply.\n`,
    );
    return undefined;
  }
  // A plain pin would wait for a migration that has outlasted its timeout, and may never end.
  const force = live.status?.hooks?.some(({ runsOn }) => runsOn) === true;
  const pin = { renderRef: step.pin, reason: ATOMIC_REASON, asRollback: true, ...(force && { force }) };
  const to = String(
    live.status?.history?.find(({ renderRef }) => renderRef === step.pin)?.number ?? step.pin,
  );
  const release = await writePin(driver, live, { pin, to });
  io.stdout.write(
    `Release ${name} in ${namespace} goes back to ${versionName(release, step.pin)}. It is pinned until the next apply.\n`,
  );
  return release;
}

// Where the controller does not roll back by itself, `apply --atomic` goes back before it exits, as helm does: after a signal, and from the
// failed version of an earlier command (docs/guides/apply.md, "A cancelled job").
import type { Release } from '../../api/release.ts';
import { entryKey } from '../../apply/stored/inventory.ts';
import { readInventory } from '../../client/session/inventory.ts';
import { pinnedNumber, versionZeroOf } from '../../engine/rollout/renders.ts';
import type { Invocation } from '../cli/command.ts';
import { isTakenBack } from './causes.ts';
import { Driver } from './drive.ts';
import { type Begun, followRollouts } from './follow.ts';
import { refuseOvertaken } from './mark.ts';
import type { RolloutView } from './progress.ts';
import { reportRollouts } from './report.ts';
import { writePin } from './rollback.ts';
import { ATOMIC_PIN } from './wanted.ts';
import { versionName } from './versionName.ts';
import { lastPassed } from '../../engine/health/passed.ts';

/**
 * @param replaced the Releases as they were before the command. After a takeover, the way back is version 0
 * @returns whether there was a way back to wait for
 */
export async function goBack(given: Invocation, replaced: readonly Release[]): Promise<boolean> {
  // Without a handler, a second signal ends the process.
  const call = { ...given, io: { ...given.io, onInterrupt: () => () => undefined } };
  let ended: RolloutView[] = [];
  await Driver.use(call, async (driver) => {
    const { session } = driver;
    const inventories = await Promise.all(
      replaced.map((one) => (call.flags.local ? readInventory(session, one) : Promise.resolve([]))),
    );
    const written = inventories.flatMap((entries) => ('unreadable' in entries ? [] : entries.map(entryKey)));
    return await driver.run({ releases: replaced, written, deleted: [] }, async (run) => {
      const begun: Begun[] = [];
      for (const before of replaced) {
        const release = await takeBack(call, driver, before);
        if (release !== undefined) begun.push({ release });
      }
      if (begun.length === 0) return 0;
      run.start(begun.map(({ release }) => release));
      ended = await followRollouts(call, session, run, begun);
      return 0;
    });
  });
  reportRollouts(call, ended, { isLocal: call.flags.local, next: () => undefined, retries: true });
  return ended.length > 0;
}

/** Pins the version that was healthy before the command. @returns undefined if there is nothing to wait for */
async function takeBack({ io }: Invocation, driver: Driver, before: Release): Promise<Release | undefined> {
  const live = await driver.find(before.metadata);
  const renderRef = lastPassed(before)?.renderRef ?? versionZeroOf(live?.status);
  if (live === undefined || renderRef === undefined || (live.spec.suspend ?? live.spec.pin) !== undefined)
    return undefined;
  refuseOvertaken(live, before);
  const { lastAttempted, observedGeneration } = live.status ?? {};
  const isSeen = observedGeneration === live.metadata.generation;
  // The version has failed already, or the command has brought no other one.
  if (isSeen && (isTakenBack(live) || lastAttempted?.renderRef === renderRef)) return live;
  // A plain pin would wait for a migration that has outlasted its timeout, and may never end.
  const force = live.status?.hooks?.some(({ runsOn }) => runsOn) === true;
  const pin = { renderRef, reason: ATOMIC_PIN, ...(force && { force }) };
  const to = String(pinnedNumber({ ...live, spec: { ...live.spec, pin } }) ?? renderRef);
  const release = await writePin(driver, live, { pin, to });
  const { name, namespace = '' } = live.metadata;
  io.stdout.write(
    `Release ${name} in ${namespace} goes back to ${versionName(release, renderRef)}. It is pinned until the next apply.\n`,
  );
  return release;
}

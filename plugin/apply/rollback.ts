import { ROLLBACK_PIN } from '../../api/annotations.ts';
import type { Release } from '../../api/release.ts';
import { entryKey } from '../../apply/stored/inventory.ts';
import { findHeld, pinOf } from '../../client/act/release.ts';
import { diffRelease } from '../../client/diff/diffRelease.ts';
import { releaseInput } from '../../client/diff/input.ts';
import { isInDoubt } from '../../client/diff/report.ts';
import type { Session } from '../../client/session/session.ts';
import { goodVersionBefore, goodVersionBehindFailure, versionsOf } from '../../engine/rollout/versions.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { parseReference, type Reference } from '../../client/history/stored.ts';
import { textOf } from '../../client/lines/text.ts';
import { printProblem } from '../cli/problemLines.ts';
import { doubt } from '../diff/diff.ts';
import { diffPage } from '../diff/page.ts';
import { getRelease } from '../../client/session/get.ts';
import { readInventory } from '../../client/session/inventory.ts';
import { readinessOf } from '../../client/state/readiness.ts';
import { Driver } from './drive.ts';
import { followRollouts } from './follow.ts';
import type { RolloutView } from './progress.ts';
import { reportRollouts } from './report.ts';
import { refuseEnding } from './manager.ts';
import { isRollbackPin } from './wanted.ts';
import { writeRelease } from './write.ts';
import type { Invocation } from '../cli/command.ts';
import { pinnedNumber } from '../../engine/rollout/renders.ts';
import { refuseOvertaken, withMark } from './mark.ts';
import { withoutTimeout } from './settings.ts';
import { refuseOtherNamespace } from './helmTarget.ts';

/** Ends the mark of a pin that replaces one of `release pin`, so that no `apply` ends it either. */
const HELD = ',held';

/** `rollback NAME`: pins a Release to an earlier version, shows what changes, and waits. */
export const rollback = async (call: Invocation): Promise<number> => {
  const { flags, io, name = '' } = call;
  const asked = flags.to === undefined ? undefined : parseReference(flags.to, '--to');
  let ended: RolloutView[] = [];
  const code = await Driver.use(call, async (driver) => {
    const { session } = driver;
    refuseOtherNamespace(call, session);
    const read = await getRelease(session, name);
    await driver.requireController([session.namespace], [read]);
    const inventory = flags.local ? await readInventory(session, read) : [];
    const written = 'unreadable' in inventory ? [] : inventory.map(entryKey);
    return await driver.run({ releases: [read], written, deleted: [] }, async (run) => {
      const live = await getRelease(session, name);
      refuseEnding(live);
      refuseSuspended(live);
      refuseOvertaken(live, read);
      const running = asked === undefined ? goodVersionBehindFailure(live) : undefined;
      if (running !== undefined) {
        io.stdout.write(staysText(live, running));
        return 0;
      }
      const named = await findHeld(session, live, asked ?? versionBefore(live));
      const to = String(named.number ?? named.renderRef);
      io.stdout.write(`Release ${name} in ${session.namespace} goes back to version ${to}.\n\n`);
      await showChanges(call, session, parseReference(to, '--to'));
      io.stdout.write('\n');
      const pin = pinOf(named, flags.reason ?? live.spec.pin?.reason ?? 'kubectl convoy rollback');
      const mark = live.spec.pin === undefined || isRollbackPin(live) ? to : to + HELD;
      const metadata = {
        ...live.metadata,
        annotations: { ...live.metadata.annotations, [ROLLBACK_PIN]: mark },
      };
      const release = await writeRelease(
        session.client,
        withMark({ ...live, metadata, spec: { ...withoutTimeout(live).spec, pin } }, live, {
          by: await driver.user(),
        }),
        live,
      );
      run.start([release]);
      ended = await followRollouts(call, session, run, [{ release }]);
      return 0;
    });
  });
  if (code !== 0) return code;
  const result = reportRollouts(call, ended, {
    isLocal: flags.local,
    next: (release) => `it stays pinned. To choose another version with --to: ${historyCommand(release)}`,
    retries: true,
  });
  if (result === 0) for (const { release } of ended) io.stdout.write(wayBack(release, call));
  return result;
};

function refuseSuspended({ metadata: { name, namespace = '' }, spec }: Release): void {
  if (spec.suspend === true)
    throw new CliProblem(`Release ${name} in ${namespace} is suspended, so nothing would be applied`, {
      hints: [
        `choose the version first: kubectl convoy release pin ${name} -n ${namespace} --to NUMBER --reason TEXT`,
        `then: kubectl convoy release resume ${name} -n ${namespace}`,
      ],
    });
}

/** A second rollback goes further back, never forth to the version that the first one has left. One that is not complete is continued. */
function versionBefore(release: Release): Reference {
  const { pin } = release.spec;
  if ((isRollbackPin(release) || isRollbackPin(release, HELD)) && readinessOf(release).status !== 'True')
    return parseReference(String(pinnedNumber(release) ?? pin?.renderRef), 'spec.pin');
  const versions = versionsOf(release);
  const pinned = release.status?.pin;
  const at = versions.findLastIndex(
    ({ renderRef, number }) => renderRef === pinned?.renderRef && (pinned.history ?? number) === number,
  );
  const number = goodVersionBefore(versions, Math.max(at, 0))?.number;
  if (number !== undefined) return { number };
  const { name, namespace = '' } = release.metadata;
  throw new CliProblem(`Release ${name} in ${namespace} has no healthy version before the present one`, {
    hints: [`to list the versions, one of which you can choose with --to: ${historyCommand(release)}`],
  });
}

function staysText(release: Release, number: number): string {
  const { name, namespace = '' } = release.metadata;
  return `Release ${name} in ${namespace} runs version ${number}, since the one after it has failed. Nothing was changed.
To pin it, add --to ${number}. To choose an earlier one: ${historyCommand(release)}\n`;
}

function historyCommand({ metadata: { name, namespace = '' } }: Release): string {
  return `kubectl convoy release history ${name} -n ${namespace}`;
}

function wayBack(release: Release, { flags }: Invocation): string {
  const { name, namespace = '' } = release.metadata;
  const end = isRollbackPin(release) ? ' `apply` with a changed input ends that.' : '';
  const then = flags.local ? `  kubectl convoy apply ${name} -n ${namespace} --local\n` : '';
  return `It is pinned, and ignores its source, also new commits.${end} To return to the source as it is:
  kubectl convoy release unpin ${name} -n ${namespace}\n${then}`;
}

/** An error is only printed: going back is urgent. */
async function showChanges(
  { io, name = '', paint, width }: Invocation,
  session: Session,
  to: Reference,
): Promise<void> {
  try {
    const changes = await diffRelease(session, await releaseInput(session, name, to));
    io.stdout.write(textOf(diffPage(changes, { now: io.now(), width, paint })));
    if (isInDoubt(changes)) printProblem(doubt(changes), io);
  } catch (error) {
    printProblem(error, io);
  }
}

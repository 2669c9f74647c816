import { ROLLBACK_PIN } from '../../api/annotations.ts';
import type { Release } from '../../api/release.ts';
import { entryKey } from '../../apply/stored/inventory.ts';
import { findHeld, pinOf } from '../../client/act/release.ts';
import { diffRelease } from '../../client/diff/diffRelease.ts';
import { releaseInput } from '../../client/diff/input.ts';
import { isInDoubt } from '../../client/diff/report.ts';
import type { Session } from '../../client/session/session.ts';
import { isPinHeldUp } from '../../client/state/heldPin.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { parseReference, type Reference } from '../../client/history/stored.ts';
import { textOf } from '../../client/lines/text.ts';
import { printProblem } from '../cli/problemLines.ts';
import { doubt } from '../diff/diff.ts';
import { diffPage } from '../diff/page.ts';
import { getRelease } from '../../client/session/get.ts';
import { readInventory } from '../../client/session/inventory.ts';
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
import { HELD, historyCommand, type RollbackTarget, rollbackTargetOf } from './rollbackTarget.ts';

/** `rollback NAME`: pins a Release to an earlier version, shows what changes, and waits. */
export const rollback = async (call: Invocation): Promise<number> => {
  const { flags, io, name = '' } = call;
  const asked = flags.to === undefined ? undefined : parseReference(flags.to, '--to');
  const advise = (release: Release): string | undefined => forceAdvice(release, call);
  let ended: RolloutView[] = [];
  const code = await Driver.use(call, async (driver) => {
    const { session } = driver;
    refuseOtherNamespace(call, session);
    const read = await getRelease(session, name);
    await driver.requireController([session.namespace], [read]);
    const inventory = flags.local ? await readInventory(session, read) : [];
    const written = 'unreadable' in inventory ? [] : inventory.map(entryKey);
    return await driver.run({ releases: [read], written, deleted: [], advise }, async (run) => {
      const live = await getRelease(session, name);
      refuseEnding(live);
      refuseSuspended(live);
      refuseOvertaken(live, read);
      const target: RollbackTarget = asked === undefined ? rollbackTargetOf(live) : { to: asked };
      if ('stays' in target) {
        io.stdout.write(staysText(live, target.stays));
        return 0;
      }
      const named = await findHeld(session, live, target.to);
      const to = String(named.number ?? named.renderRef);
      io.stdout.write(`Release ${name} in ${session.namespace} goes back to version ${to}.\n\n`);
      await showChanges(call, session, parseReference(to, '--to'));
      io.stdout.write('\n');
      const pin = pinOf(named, {
        reason: flags.reason ?? live.spec.pin?.reason ?? 'kubectl convoy rollback',
        force: flags.force || (target.isContinued && live.spec.pin?.force),
      });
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
      ended = await followRollouts(call, session, run, [{ release, advise }]);
      return 0;
    });
  });
  if (code !== 0) return code;
  const result = reportRollouts(call, ended, {
    isLocal: flags.local,
    next: (release) =>
      advise(release) ?? `it stays pinned. To choose another version with --to: ${historyCommand(release)}`,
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

/** It names the version, since a rollback without `--to` would go further back if this one had ended meanwhile. */
function forceAdvice(release: Release, { flags }: Invocation): string | undefined {
  if (!isPinHeldUp(release)) return undefined;
  const { name, namespace = '' } = release.metadata;
  const to = pinnedNumber(release) ?? release.spec.pin?.renderRef ?? '';
  return `to skip hooks and gates: kubectl convoy rollback ${name} -n ${namespace} --to ${to} --force${flags.local ? ' --local' : ''}`;
}

function staysText(release: Release, number: number): string {
  const { name, namespace = '' } = release.metadata;
  return `Release ${name} in ${namespace} runs version ${number}, since the one after it has failed. Nothing was changed.
To pin it, add --to ${number}. To choose an earlier one: ${historyCommand(release)}\n`;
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

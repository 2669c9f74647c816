import type { Release } from '../../api/release.ts';
import type { Command, Invocation } from '../cli/command.ts';
import { getRelease } from '../session/get.ts';
import { withSession } from '../session/session.ts';
import { changeRelease, printChanged, refuseWide } from './pin.ts';
import { printable } from '../text/text.ts';

/** `release suspend NAME`: stops applying the Release. */
export const releaseSuspend: Command = async (invocation) => {
  await setSuspend(invocation, true);
  return 0;
};

/** `release resume NAME`: applies the Release again. */
export const releaseResume: Command = async (invocation) => {
  await setSuspend(invocation, false);
  return 0;
};

async function setSuspend(invocation: Invocation, suspend: boolean): Promise<void> {
  const { flags, io, name = '' } = invocation;
  refuseWide(invocation);
  await withSession(flags, io.env, async (session) => {
    const release = await getRelease(session, name);
    const isUnchanged = (release.spec.suspend ?? false) === suspend;
    const { reason } = flags;
    const changed =
      isUnchanged && (reason === undefined || reason === release.spec.suspendReason)
        ? release
        : await changeRelease(session, release, {
            suspend: suspend ? true : null,
            suspendReason: reason ?? null,
          });
    await printChanged(invocation, changed, (suspend ? suspendedLines : resumedLines)(changed, isUnchanged));
  });
}

function suspendedLines({ metadata, spec }: Release, already: boolean): string[] {
  const { name, namespace = '' } = metadata;
  return [
    `Release ${name} in ${namespace} is ${already ? 'already ' : ''}suspended. Changes are not applied, and drift is not corrected.`,
    ...(spec.suspendReason === undefined ? [] : [`Its reason is now: ${printable(spec.suspendReason)}`]),
    `Resume it with: kubectl convoy release resume ${name} -n ${namespace}`,
  ];
}

function resumedLines({ metadata, spec }: Release, already: boolean): string[] {
  const { name, namespace = '' } = metadata;
  const by = spec.pin === undefined ? 'its current source' : 'the pinned version';
  const text = already ? `is not suspended: Convoy applies ${by}` : `is resumed: Convoy applies ${by}`;
  return [
    `Release ${name} in ${namespace} ${text}.`,
    `Follow it with: kubectl convoy release status ${name} -n ${namespace} --watch`,
  ];
}

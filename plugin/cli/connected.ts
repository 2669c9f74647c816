import { interruptible } from './live.ts';
import { withSession, type Session } from '../../client/session/session.ts';
import type { Invocation } from './command.ts';

/** Runs a command that keeps running until it ends or the user interrupts it. @returns the exit code */
export async function whileConnected(
  { flags, io }: Invocation,
  run: (session: Session, interrupted: AbortSignal) => Promise<number>,
): Promise<number> {
  // Other commands have a result to wait for.
  const unread = flags.watch && io.stdout.closed !== undefined ? [io.stdout.closed] : [];
  try {
    return await interruptible(io, (signal) =>
      withSession(flags, io.env, (session) => run(session, AbortSignal.any([signal, ...unread]))),
    );
  } catch (error) {
    if (unread.some(({ reason }) => reason === error)) return 0;
    throw error;
  }
}

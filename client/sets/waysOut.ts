import type { ApplicationRow, ReleaseSet } from '../../api/set.ts';
import { deletionOf, PROVES_NOTHING } from '../../engine/sets/record.ts';

/** The commands that take a held change on or back. */
export function waysOut(
  { name: set, namespace = '' }: ReleaseSet['metadata'],
  { name, lastGood }: ApplicationRow,
): { on: string; back?: string } {
  const quoted = /^\w[\w./-]*$/.test(name) ? name : `'${name.replaceAll("'", String.raw`'\''`)}'`;
  const rest = `${quoted} -n ${namespace} --reason "…"`;
  return {
    on: `kubectl convoy fleet resume ${set} --application ${rest}`,
    ...(lastGood !== undefined && {
      back: `kubectl convoy fleet set-version ${set} ${lastGood} --expedite --application ${rest}`,
    }),
  };
}

/** What else ends the hold. It leads to those commands. */
export function adviceFor({ name, state, release, message = '' }: ApplicationRow): string {
  if (name.startsWith(deletionOf(''))) return 'Revert the removal, or decide:';
  if (message.includes(PROVES_NOTHING))
    return 'Its other Releases may be about to get the same fault, and no canary is left for it. Fix or revert them in one commit: any commit that changes all of them ends the stop. Or decide:';
  return state === 'Failed' && release !== undefined
    ? `Push a fix that changes ${release} and each other Release with the same fault, revert all of the change, or decide:`
    : `Push a commit that changes each of its held Releases and no other application, revert all of the change, or decide:`;
}

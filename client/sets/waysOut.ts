import type { ApplicationRow, ReleaseSet } from '../../api/set.ts';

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

// What `apply`, `rollback` and `delete` would lose that no version can bring back (docs/guides/apply.md, "What would be lost").
import { describe, keyOf, keyString, type ObjectKey } from '../../api/object.ts';
import { count } from '../../api/text.ts';
import type { ObjectChange, Upcoming } from '../../client/diff/changes.ts';
import { containersOfAnyKind, hasContainers } from '../../engine/objects/podSpec.ts';
import { isRelease, mayHoldData } from '../../engine/plan/deletion.ts';
import { keysOfLastVersion } from '../../engine/plan/lostKeys.ts';
import { recordedByHelm } from './takeover.ts';

export interface Loss {
  kind: 'storage' | 'objects' | 'values';
  what: string;
  lines: string[];
  /** How to avoid it, if it is a mistake. */
  hints: string[];
}

/** @param upcoming the new version of an `apply`. Without it, only storage is looked for */
export async function lossesOf(changes: readonly ObjectChange[], upcoming?: Upcoming): Promise<Loss[]> {
  const all = [
    lostStorage(changes),
    upcoming && lostObjects(changes, upcoming),
    upcoming && (await lostValues(changes, upcoming)),
  ];
  return all.filter((loss) => loss !== undefined);
}

function lostStorage(changes: readonly ObjectChange[]): Loss | undefined {
  const lines = changes
    .filter(({ key, mayGo = false }) => mayGo && mayHoldData(key))
    .map(({ key }) => describe(key));
  const what = `This deletes ${count(lines.length, 'object')} that may hold data`;
  return lines.length === 0 ? undefined : { kind: 'storage', what, lines, hints: [] };
}

/** Cluster-wide objects do not count as remaining, since the overlays of all environments have the same ones. */
function lostObjects(
  changes: readonly ObjectChange[],
  { release, render, inventory }: Upcoming,
): Loss | undefined {
  if ('unreadable' in inventory || !changes.some(({ mayGo }) => mayGo === true)) return undefined;
  const running = inventory.filter(({ uid, leaving }) => uid !== undefined && leaving === undefined);
  const next = render.objects.map((object) => ({ object, key: keyOf(object) }));
  const namespacesOf = (keys: readonly ObjectKey[]): string[] =>
    [...new Set(keys.flatMap(({ namespace }) => namespace || []))].sort();
  const [from, to] = [namespacesOf(running), namespacesOf(next.map(({ key }) => key))];
  const old = new Set(
    running.filter(({ namespace }) => from.length === 0 || namespace !== '').map(keyString),
  );
  if (old.size === 0 || next.some(({ key }) => old.has(keyString(key)))) return undefined;
  const { name, namespace = '' } = release.metadata;
  const loss = {
    kind: 'objects',
    what: `Release ${name} in ${namespace} would lose all its objects`,
  } as const;
  if (next.length > 0 && next.every(({ key }) => isRelease(key)) && !running.some(isRelease))
    return {
      ...loss,
      lines: [`its new source has only other Releases, such as ${next[0]?.key.name ?? ''}`],
      hints: ['to apply those by themselves, give no NAME or other files: kubectl convoy apply -f FILE'],
    };
  // Environments may share a namespace, such as that of their dashboards.
  if (from.some((one) => !to.includes(one)) && to.some((one) => !from.includes(one)))
    return {
      ...loss,
      lines: [`they are in ${from.join(', ')}, and those of the new version in ${to.join(', ')}`],
      hints: ['for another environment, use another NAME, or give its namespace with -n'],
    };
  const workload = running.find(({ group, kind }) => hasContainers(group, kind));
  if (workload === undefined || next.some(({ object }) => containersOfAnyKind(object).length > 0))
    return undefined;
  return {
    ...loss,
    lines: [`it has ${describe(workload)}, and the new version has no workload`],
    hints: ['check that -f names all files of the application'],
  };
}

/** Only a first version stores what it takes over. So only then is a key safe that the last tool would have changed too. */
async function lostValues(changes: readonly ObjectChange[], upcoming: Upcoming): Promise<Loss | undefined> {
  if (!changes.some(({ lost }) => lost !== undefined)) return undefined;
  const { metadata, status } = upcoming.release;
  const recorded = await recordedByHelm(upcoming);
  const lines = changes.flatMap(({ key, lost }) => {
    if (lost === undefined) return [];
    const known =
      status?.lastSuccessful === undefined
        ? keysOfLastVersion(lost.live, recorded.get(keyString(key)))
        : new Set();
    return lost.keys
      .filter(({ name }) => !known.has(name))
      .map(({ name, how }) => `${describe(key)}: its key ${name} would be ${how}`);
  });
  const what = `Release ${metadata.name} in ${metadata.namespace ?? ''} would destroy values that no version has`;
  const hints = ['to keep them: leave the object out of your files, or put the values into them'];
  return lines.length === 0 ? undefined : { kind: 'values', what, lines, hints };
}

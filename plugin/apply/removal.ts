// Finds out what `delete` would delete and what would stay, and lists that.
//
// Example: a Release has a StatefulSet and a Service. Both go. The claims of the StatefulSet stay since they have data, and the list advises
// `--with-data`.
import type { InventoryEntry } from '../../api/inventory.ts';
import { describe, keyString, type ObjectKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { count } from '../../api/text.ts';
import { entryKey, Inventory } from '../../apply/stored/inventory.ts';
import { previewRemoval } from '../../apply/preview/previewDeletions.ts';
import { hooksLeftBy } from '../../apply/delete/leftHooks.ts';
import { claimsBehind } from '../../apply/delete/templateClaims.ts';
import { isRelease, planDeletion } from '../../engine/plan/deletion.ts';
import { isClaim } from '../../engine/plan/successors.ts';
import { isCustom, isSecret } from '../../engine/prune/data.ts';
import { deleteCommands } from '../../engine/status/warnings.ts';
import { Discovery } from '../../kube/discovery/discovery.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { readInventory } from '../../client/session/inventory.ts';
import type { Driver } from './drive.ts';
import { TargetUnreachable, withTarget, asTarget } from '../../client/session/target.ts';
import { printable } from '../../client/text/text.ts';
import type { Invocation } from '../cli/command.ts';
import { policyOf } from '../../engine/objects/policy.ts';
import { unlistedOfDisposable } from '../../apply/delete/disposable.ts';

/** What a deletion does. */
export interface Removal {
  /** By delete wave. */
  going: { wave: number; entries: InventoryEntry[] }[];
  staying: { key: ObjectKey; why: string }[];
  /** The objects of hooks, which no inventory lists. They stay, as with Helm. */
  hooks: ObjectKey[];
  /** The claims of the templates of its StatefulSets, which no inventory lists. */
  claims: string[];
}

export async function removalOf({ io }: Invocation, driver: Driver, release: Release): Promise<Removal> {
  const applied = await readInventory(driver.session, release);
  if ('unreadable' in applied)
    throw new CliProblem('it is not known what would be deleted', {
      why: [applied.unreadable],
      hints: ['ask for the right to get releaseinventories'],
    });
  const { entries, reasons, claims, hooks } = await reasonsToStay({ io }, driver, release, applied);
  const reasonOf = (entry: InventoryEntry): string | undefined => reasons.get(keyString(entry));
  return {
    claims,
    hooks,
    going: planDeletion(entries.filter((entry) => reasonOf(entry) === undefined)).map(
      ({ deleteOrder, stages }) => ({
        wave: deleteOrder,
        entries: stages.flatMap((stage) => stage.entries),
      }),
    ),
    staying: entries
      .filter((entry) => reasonOf(entry) !== undefined)
      .map((entry) => ({ key: entryKey(entry), why: reasonOf(entry) ?? '' })),
  };
}

/** @returns `entries`: the objects of the Release; `reasons`: why each of them stays that does, by its key; and what else stays */
async function reasonsToStay(
  { io }: Pick<Invocation, 'io'>,
  { session, discovery }: Driver,
  release: Release,
  applied: readonly InventoryEntry[],
): Promise<
  Pick<Removal, 'claims' | 'hooks'> & { entries: readonly InventoryEntry[]; reasons: Map<string, string> }
> {
  if (policyOf(release).keepsObjects) {
    const why = 'spec.syncPolicy.deletionPolicy is Orphan';
    return {
      entries: applied,
      reasons: new Map(applied.map((entry) => [keyString(entry), why])),
      claims: [],
      hooks: [],
    };
  }
  return await withTarget(session, release, async (there) => {
    const target = asTarget(there, session, there === session ? discovery : new Discovery(there.transport));
    const { signal } = new AbortController();
    const entries = [...applied, ...(await unlistedOfDisposable(target, release, { applied, signal }))];
    const scope = { target, home: session.client, release, inventory: new Inventory(entries) };
    const left = (await previewRemoval(scope, io.now())).filter(({ action }) => action === 'leave');
    const reasons = new Map(left.map(({ key, remarks }) => [keyString(key), remarks.join(', ')]));
    const going = entries.filter((entry) => !reasons.has(keyString(entry)));
    const [behind, hooks] = await Promise.all([
      claimsBehind(target, { ...scope, entries: going }, signal),
      hooksLeftBy(target, release, { applied: entries, signal }),
    ]);
    return { entries, reasons, claims: behind.map(({ claim }) => describe(claim)), hooks };
  }).catch((error: unknown) => {
    if (!(error instanceof TargetUnreachable)) throw error;
    io.stderr.write(
      `Warning: some of these objects may stay, since they cannot be read from here: ${printable(error.message)}\n`,
    );
    return { entries: applied, reasons: new Map(), claims: [], hooks: [] };
  });
}

export function removalLines(release: Release, removal: Removal, withData: boolean): string[] {
  const { name, namespace = '' } = release.metadata;
  const { going, staying, claims, hooks } = removal;
  const total = going.reduce((sum, { entries }) => sum + entries.length, 0);
  const section = (title: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : [title, ...lines.map((line) => `    ${line}`)];
  return [
    `Deleting Release ${name} in ${namespace} deletes ${count(total, 'object')}${total === 0 ? '.' : ', in this order:'}`,
    ...going.flatMap(({ wave, entries }) => [
      ...(going.length > 1 ? [`  delete wave ${wave}`] : []),
      ...entries.map(
        (entry) => `    ${describe(entryKey(entry))}${withData && isRelease(entry) ? ', with its data' : ''}`,
      ),
    ]),
    ...section('It also deletes the claims of their templates:', withData ? claims : []),
    ...section('These stay:', [
      ...staying.map(({ key, why }) => `${describe(key)}: ${why}`),
      ...(withData ? [] : claims.map((claim) => `${claim}: it has data`)),
      ...hooks.map((key) => `${describe(key)}: a hook has made it`),
    ]),
    ...(withData || policyOf(release).keepsObjects ? [] : adviceOnData(removal)),
    ...section('To delete the objects of hooks afterwards:', deleteCommands(hooks)),
  ];
}

function adviceOnData({ staying, claims }: Removal): string[] {
  const keys = staying.map(({ key }) => key);
  if (keys.some(isCustom))
    return [
      'To delete the data too, add --with-data now: a custom resource goes only while its operator runs.',
    ];
  const hasData = claims.length > 0 || keys.some((key) => isClaim(key) || isSecret(key));
  return hasData ? ['To delete the data too, add --with-data.'] : [];
}

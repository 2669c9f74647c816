import type { InventoryEntry } from '../../api/inventory.ts';
import { byKey, describe, keyString, type KubeObject, type ObjectKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { count, firstLines } from '../../api/text.ts';
import { CliProblem } from '../../client/base/problem.ts';
import type { Secrecy } from '../../client/compare/secrecy.ts';
import type { Session } from '../../client/session/session.ts';
import { printable } from '../../client/text/text.ts';
import { sameJson } from '../../engine/objects/value.ts';
import { mayHoldData } from '../../engine/plan/deletion.ts';
import { objectsOfPlan, type Plan } from '../../engine/plan/plan.ts';
import type { Invocation } from '../cli/command.ts';
import { firstLine } from '../cli/io.ts';
import { textOf } from '../../client/lines/text.ts';

// What `apply` says that it is about to do.

const NAMED = 20;

export type Changes = Record<'created' | 'changed' | 'pruned' | 'left', ObjectKey[]>;

/** The objects of the version that runs; undefined if the plugin cannot read them, as from a registry. */
export async function runningObjects(
  session: Session,
  release: Release,
): Promise<ReadonlyMap<string, KubeObject> | undefined> {
  const { renderRef } = release.status?.lastSuccessful ?? {};
  if (renderRef === undefined) return undefined;
  const { objectsOf, StoredRenders } = await import('../../client/history/stored.ts');
  try {
    return byKey(
      objectsOf(await (await StoredRenders.of(session, release)).read({ renderRef, number: undefined })),
    );
  } catch (error) {
    if (error instanceof CliProblem) return undefined;
    throw error;
  }
}

interface Before {
  inventory: readonly InventoryEntry[];
  running: ReadonlyMap<string, KubeObject> | undefined;
  prunes: boolean;
}

export function changesOf(
  { objects, plan, secrecy }: { objects: readonly KubeObject[]; plan: Plan; secrecy: Secrecy },
  { inventory, running, prunes }: Before,
): Changes {
  const [next, applied] = [
    byKey(objects),
    new Set(inventory.filter(({ uid }) => uid !== undefined).map(keyString)),
  ];
  const planned = objectsOfPlan(plan).map(({ key }) => key);
  const differs = (id: string): boolean =>
    applied.has(id) && running !== undefined && !sameJson(running.get(id), next.get(id));
  const gone = inventory.filter((entry) => entry.uid !== undefined && !next.has(keyString(entry)));
  const said = (keys: readonly ObjectKey[]): ObjectKey[] =>
    keys.map((key) => (secrecy.hasSecretName(keyString(key)) ? secrecy.sayKey(key) : key));
  return {
    created: said(planned.filter((key) => !applied.has(keyString(key)))),
    changed: said(planned.filter((key) => differs(keyString(key)))),
    pruned: said(gone.filter(({ kept }) => prunes && kept !== true)),
    left: said(gone.filter(({ kept }) => !prunes || kept === true)),
  };
}

/** Each object that is pruned is named. */
export function changeLines({ created, changed, pruned, left }: Changes): string[] {
  const linesOf = (verb: string, keys: ObjectKey[], most = NAMED): string[] =>
    firstLines(keys, most, describe).map((text) => `  ${verb.padEnd(6)} ${printable(text)}`);
  return [
    ...linesOf('create', created),
    ...linesOf('change', changed),
    ...linesOf('prune', pruned, Infinity),
    ...linesOf('leave', left),
  ];
}

/** In a terminal, asks before objects with data are pruned. @throws CliProblem if the answer is no */
export async function confirmPrunes({ io, flags }: Invocation, pruned: readonly ObjectKey[]): Promise<void> {
  const withData = pruned.filter(mayHoldData);
  // Some CI systems give their jobs a terminal at which nobody sits.
  if (
    withData.length === 0 ||
    flags.yes ||
    !io.stdout.isTTY ||
    io.hasKeyboard?.() !== true ||
    (io.env['CI'] ?? '') !== ''
  )
    return;
  io.stdout.write(
    textOf([
      `This prunes ${count(withData.length, 'object')} that may hold data:`,
      ...withData.map((key) => `  ${printable(describe(key))}`),
    ]),
  );
  io.stdout.write('Continue? [y/N] ');
  if (!/^y(?:es)?$/i.test((await firstLine(io.stdin)).trim()))
    throw new CliProblem('nothing was changed', { hints: ['answer y, or add --yes'] });
}

import { describe, keyOf, keyString, type ObjectKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { isPointer } from '../../api/allowedDrift.ts';
import { closest } from '../../api/text.ts';
import { CliProblem, usageProblem } from '../../client/base/problem.ts';
import { StoredRenders } from '../../client/history/stored.ts';
import type { Session } from '../../client/session/session.ts';
import { runningRender } from '../../client/state/waveStates.ts';
import type { StoredRender } from '../../api/storedRender.ts';
import { keysOf, escapedKey } from '../../engine/objects/pointer.ts';
import { objectsOfStored } from '../../engine/render/storedObjects.ts';

/** Also accepts `spec.replicas` and `.spec.containers[0].image`, as other commands of kubectl write them. */
export function pointerOf(path: string): string {
  const steps = path
    .replace(/^\./, '')
    .replaceAll(/\[(\d+|\*)\]/g, '.$1')
    .split('.');
  const pointer = path.startsWith('/') ? path : `/${steps.join('/')}`;
  if (isPointer(pointer) && (path.startsWith('/') || !/[/[\]\\]/.test(steps.join('')))) return pointer;
  throw usageProblem(
    `invalid path ${JSON.stringify(path)}`,
    'use a JSON pointer such as /spec/replicas, with ~1 for a / in a key',
  );
}

/**
 * A path with a typing error would protect nothing.
 * @returns why the paths could not be checked, if the user cannot read the render
 * @throws CliProblem if the source does not set one of them
 */
export async function checkPaths(
  session: Session,
  release: Release,
  key: ObjectKey,
  paths: readonly string[],
): Promise<string | undefined> {
  if (paths.length === 0) return undefined;
  let stored: StoredRender;
  try {
    const store = await StoredRenders.of(session, release);
    stored = await store.read({ renderRef: runningRender(release) ?? '', number: undefined });
  } catch (error) {
    if (error instanceof CliProblem) return error.message;
    throw error;
  }
  const manifest = objectsOfStored(stored).find((object) => keyString(keyOf(object)) === keyString(key));
  const wrong = paths.find((path) => !has(manifest, keysOf(path)));
  if (manifest === undefined || wrong === undefined) return undefined;
  const known = pointersIn(manifest, '');
  const near = known.find((path) => path.endsWith(wrong)) ?? closest(wrong, known);
  throw new CliProblem(`the source does not set ${wrong} of ${describe(key)}`, {
    why: ['Convoy only corrects fields that the source sets; you can edit others at any time'],
    hints: [near === undefined ? 'to allow all fields, name no path' : `use ${near}`],
  });
}

function partsOf(value: unknown): [string, unknown][] {
  return typeof value === 'object' && value !== null ? Object.entries(value) : [];
}

function has(value: unknown, [step, ...rest]: readonly string[]): boolean {
  return (
    step === undefined ||
    partsOf(value).some(([name, part]) => (step === '*' || step === name) && has(part, rest))
  );
}

function pointersIn(value: unknown, path: string): string[] {
  return partsOf(value).flatMap(([name, part]) => {
    const own = `${path}/${escapedKey(name)}`;
    return [own, ...pointersIn(part, own)];
  });
}

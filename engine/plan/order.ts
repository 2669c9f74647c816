import { RESOURCES } from '../../api/group.ts';
import { describe, keyOf, type KubeObject } from '../../api/object.ts';
import { sortObjects } from '../objects/canonical.ts';
import { chartPhasesOf, type ObjectAnnotations, readAnnotations } from './annotations.ts';
import { NeedsIndex } from './plan.ts';

/**
 * Checks the order of dependent objects: an object must not be applied before its Namespace or type, deleted after
 * it, or purged before it is applied (docs/reference/waves.md, "Stages").
 * @returns a message for each violation, with both objects, both numbers and the solution
 */
export function orderProblems(objects: readonly KubeObject[]): string[] {
  const index = new NeedsIndex(objects.filter((object) => chartPhasesOf(object) === undefined));
  return sortObjects(objects).flatMap((object) => {
    const own = readAnnotations(object);
    // For a hook, `sync-wave` is only its position among the hooks of its phase.
    if (own.hook !== undefined || own.chartPhases !== undefined) return [];
    const { type, namespace } = index.of(object);
    return [
      ...purgeProblems(object, own),
      ...(type === undefined ? [] : pairProblems(object, own, type, 'its type')),
      ...(namespace === undefined ? [] : pairProblems(object, own, namespace, 'its namespace')),
    ];
  });
}

function pairProblems(
  object: KubeObject,
  own: ObjectAnnotations,
  needed: KubeObject,
  role: string,
): string[] {
  const name = describe(keyOf(object));
  const neededName = describe(keyOf(needed));
  const other = readAnnotations(needed);
  const problems: string[] = [];
  if (own.wave < other.wave) {
    problems.push(
      `${name} (wave ${own.wave}) would be applied before ${role} ${neededName} (wave ${other.wave}): ` +
        `give it sync-wave ${other.wave} or higher, or ${neededName} ${own.wave} or lower`,
    );
  }
  if (own.deleteOrder > other.deleteOrder) {
    problems.push(
      `${name} (delete-order ${own.deleteOrder}) would be deleted after ${role} ${neededName} ` +
        `(delete-order ${other.deleteOrder}): give it delete-order ${other.deleteOrder} or lower, ` +
        `or ${neededName} ${own.deleteOrder} or higher`,
    );
  }
  return problems;
}

function purgeProblems(object: KubeObject, { wave, purgeOrder }: ObjectAnnotations): string[] {
  if (purgeOrder === undefined || purgeOrder >= wave) return [];
  const name = describe(keyOf(object));
  return [
    `${name} (wave ${wave}) would be purged before it is applied (purge-order ${purgeOrder}): give it purge-order ${wave} or higher`,
  ];
}

/** A source must not contain inventories, because Convoy deletes the objects that they list. */
const RECORD = RESOURCES.ReleaseInventory;
/** Maximum number of objects listed in the message. */
const NAMED = 10;

/** Returns an error if a render contains objects that only Convoy may write. */
export function recordProblem(objects: readonly KubeObject[]): string | undefined {
  const keys = objects.map(keyOf).filter(({ group, kind }) => group === RECORD.group && kind === RECORD.kind);
  if (keys.length === 0) return undefined;
  const names = keys.slice(0, NAMED).map(describe).join(', ');
  return `${names}: a ReleaseInventory is written only by Convoy: remove it from the source`;
}

import type { Slot } from './world.ts';

/** An object in a render. */
export interface ModelObject extends Slot {
  wave: number;
  deleteOrder: number;
  /** Whether it has the annotation `prune: disabled`. */
  kept: boolean;
  /** Whether it has a purge-order, which is the number of its wave. */
  isPurged?: true;
}

/** The expected result of a step. */
export interface Expected {
  /** Reason of the Ready condition; undefined: the Release is deleted. */
  reason: 'Applied' | 'OrderInvalid' | undefined;
  /** Objects that must be written; all others of the render may be. */
  changed: string[];
  render: ModelObject[];
  /** Objects that are deleted at the end of their own wave. */
  purged: ModelObject[];
  /** Groups of deleted objects: each is gone before the next one starts. */
  deletions: ModelObject[][];
}

const NOTHING = { changed: [], render: [], purged: [], deletions: [] };

/** Order by kind within a wave (docs/reference/waves.md, "Stages"). Deletion uses the reverse order. */
const STAGES: Readonly<Record<string, number>> = {
  Namespace: 0,
  CustomResourceDefinition: 1,
  ServiceAccount: 2,
  Role: 2,
  RoleBinding: 2,
  ValidatingWebhookConfiguration: 4,
  Boat: 5,
};

function stageOf({ kind }: Slot): number {
  return STAGES[kind] ?? 3;
}

/** Whether an object requires the other one. */
export function needs(object: Slot, other: Slot): boolean {
  return (
    (object.kind === 'Boat' && other.kind === 'CustomResourceDefinition') ||
    (other.kind === 'Namespace' && object.namespace === other.object.metadata['name'])
  );
}

/**
 * Whether an object is applied before another one: it has a lower wave, is required by the other one, or has a lower stage
 * in the same wave. But an instance waits only for its CRD and namespace, and only instances wait for a CRD.
 */
export function isAppliedBefore(first: ModelObject, then: ModelObject): boolean {
  if (first.wave !== then.wave) return first.wave < then.wave;
  const isStaged = then.kind !== 'Boat' && first.kind !== 'CustomResourceDefinition';
  return needs(then, first) || (isStaged && stageOf(first) < stageOf(then));
}

/**
 * The documented rules for the objects and the inventory of a Release, without the implementation. Tests compare the
 * controller with this second, simpler version of the rules.
 */
export class ReleaseModel {
  readonly live = new Map<string, ModelObject>();
  readonly inventory = new Map<string, ModelObject>();
  /** Whether another user has an instance of the type in the render. */
  hasForeignInstance = false;
  readonly #prune: boolean;
  /** Namespaces that existed before the Release applied them. They are kept. */
  readonly #former = new Set<string>();

  /** Removed objects that wait because pruning is off. A deletion leaves them. */
  #unpruned: ModelObject[] = [];

  constructor(prune: boolean) {
    this.#prune = prune;
  }

  /** The source changes to this render. */
  apply(render: ModelObject[]): Expected {
    if (isOutOfOrder(render)) return { reason: 'OrderInvalid', ...NOTHING };
    const changed = render.filter((object) => !isSame(object, this.live.get(object.id))).map(({ id }) => id);
    const purged = render.filter(({ isPurged }) => isPurged);
    for (const object of render.filter(({ kind }) => kind === 'Namespace')) {
      if (!this.live.has(object.id)) this.#former.delete(object.id);
      else if (!this.inventory.has(object.id)) this.#former.add(object.id);
    }
    for (const object of render) {
      if (!object.isPurged) this.live.set(object.id, object);
      this.inventory.set(object.id, object);
    }
    const rendered = new Set(render.map(({ id }) => id));
    const redundant = [...this.inventory.values()].filter(({ id }) => !rendered.has(id));
    const applied = { reason: 'Applied', changed, render, purged } as const;
    if (this.#prune) return { ...applied, deletions: this.#remove(redundant) };
    for (const entry of redundant) {
      const isInUse = entry.kind === 'Namespace' && isUsed(entry, render);
      if (isInUse || entry.kept || entry.isPurged || this.#former.has(entry.id))
        this.inventory.delete(entry.id);
    }
    this.#unpruned = redundant.filter(({ id }) => this.inventory.has(id));
    return { ...applied, deletions: [] };
  }

  /** The Release is deleted. */
  delete(): Expected {
    for (const { id } of this.#unpruned) this.inventory.delete(id);
    const deletions = this.#remove([...this.inventory.values()]);
    return { reason: undefined, ...NOTHING, deletions };
  }

  #remove(entries: ModelObject[]): ModelObject[][] {
    const staying = [...this.inventory.values()].filter((entry) => !entries.includes(entry));
    const going = entries.filter((entry) => !(entry.kind === 'Namespace' && isUsed(entry, staying)));
    const left = [...this.#unpruned];
    const deletions: ModelObject[][] = [];
    for (const group of deletionGroups(going)) {
      const leaving = group.filter((entry) => this.#isLeft(entry, left));
      left.push(...leaving);
      const deleted = group.filter((entry) => !leaving.includes(entry) && !entry.isPurged);
      for (const entry of deleted) this.#deleteLive(entry);
      if (deleted.length > 0) deletions.push(deleted);
    }
    for (const { id } of going) this.inventory.delete(id);
    return deletions;
  }

  #isLeft(entry: ModelObject, left: ModelObject[]): boolean {
    if (entry.kept || this.#former.has(entry.id)) return true;
    // Objects that an earlier step left in it keep it, too.
    if (entry.kind === 'Namespace')
      return isUsed(entry, [...left, ...[...this.live.values()].filter(({ kept }) => kept)]);
    if (entry.kind !== 'CustomResourceDefinition') return false;
    return this.hasForeignInstance || isUsed(entry, [...this.live.values()]);
  }

  /** A Namespace is deleted with its objects that are no longer in the inventory. */
  #deleteLive(entry: ModelObject): void {
    this.live.delete(entry.id);
    for (const object of this.live.values()) if (needs(object, entry)) this.live.delete(object.id);
  }
}

function isUsed(entry: ModelObject, by: ModelObject[]): boolean {
  return by.some((object) => needs(object, entry));
}

function isOutOfOrder(render: ModelObject[]): boolean {
  return render.some((object) =>
    render.some(
      (other) => needs(object, other) && (object.wave < other.wave || object.deleteOrder > other.deleteOrder),
    ),
  );
}

function isSame(a: ModelObject, b: ModelObject | undefined): boolean {
  return (
    b !== undefined &&
    a.wave === b.wave &&
    a.deleteOrder === b.deleteOrder &&
    a.kept === b.kept &&
    JSON.stringify(a.object) === JSON.stringify(b.object)
  );
}

/** By ascending delete-order, then in reverse order of the stages, and required objects last. */
function deletionGroups(entries: ModelObject[]): ModelObject[][] {
  const orderOf = (entry: ModelObject): number =>
    Math.max(
      ...[entry, ...entries.filter((other) => needs(other, entry))].map(({ deleteOrder }) => deleteOrder),
    );
  const groups = Map.groupBy(entries, (entry) => 10 * orderOf(entry) - stageOf(entry));
  return [...groups].sort(([a], [b]) => a - b).map(([, group]) => group);
}

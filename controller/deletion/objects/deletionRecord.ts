import { describe, type ObjectKey } from '../../../api/object.ts';
import { entryKey } from '../../../apply/stored/inventory.ts';
import { type LeftNamespace, namespaceAdvice } from '../../../engine/status/warnings.ts';
import { report } from '../../run/report.ts';
import type { DeletionRun, Removed } from './deletionScope.ts';

/** Why objects are deleted. */
export type DeletionCause =
  /** The source no longer has them. */
  | 'Prune'
  /** Their purge-order is reached. */
  | 'Purge'
  /** The Release is deleted. */
  | 'Delete';

const LEFT_BEHIND: Readonly<Record<DeletionCause, string>> = {
  Prune: 'is no longer in the source, but left',
  Purge: 'is to be purged, but left',
  Delete: 'is left behind',
};

/** Records what has become of the objects of one deletion: in the inventory, in events and in metrics. */
export class DeletionRecord {
  /** Objects that are kept on purpose. */
  readonly left: ObjectKey[] = [];
  /** The Namespaces among them that stay because of objects in them. */
  readonly namespaces: LeftNamespace[] = [];
  readonly #run: DeletionRun;
  readonly #options: Pick<Removed, 'inventory'> & { cause: DeletionCause };

  constructor(run: DeletionRun, options: Pick<Removed, 'inventory'> & { cause: DeletionCause }) {
    this.#run = run;
    this.#options = options;
  }

  /** The object is deleted. */
  deleted(key: ObjectKey): void {
    this.drop(key);
    this.#run.services.metrics.deleted.inc();
  }

  /** The object stays on the cluster for good. */
  leave(
    key: ObjectKey & { uid?: string },
    why: string,
    { isOccupied = false }: { isOccupied?: boolean } = {},
  ): void {
    if (isOccupied) this.namespaces.push({ name: key.name, uid: key.uid ?? '', why });
    this.reportLeft(key, isOccupied ? `${why} – ${namespaceAdvice(key.name)}` : why);
    this.left.push(entryKey(key));
    // The entry stays so that the Namespace of the object stays. A cluster-scoped one needs none, and its event must not repeat.
    if (key.namespace === '') this.drop(key);
  }

  /** An object that is handed over has had its event. */
  reportLeft(key: ObjectKey, why: string): void {
    const { services, release } = this.#run;
    const { cause, inventory } = this.#options;
    if (inventory.get(key)?.handedOver === true) return;
    const message = `${describe(key)} ${LEFT_BEHIND[cause]}: ${why}`;
    report(services, release, { type: 'Warning', reason: 'LeftBehind', action: cause, message });
  }

  /** The inventory no longer lists it. */
  drop(key: ObjectKey): void {
    const { cause, inventory } = this.#options;
    if (cause === 'Purge') inventory.purged(key);
    else inventory.drop(key);
  }
}

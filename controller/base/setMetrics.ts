import type { ReleaseSet } from '../../api/set.ts';
import { conditionOf } from '../../engine/status/conditions.ts';
import type { Instruments, Row } from '../../runtime/program/instruments.ts';

/** What the statuses of the ReleaseSets say. */
export class SetMetrics {
  #sets: () => readonly ReleaseSet[] = () => [];

  constructor(meter: Instruments) {
    meter.computed(
      'convoy_set_ready',
      '1 if all Releases of a set are up to date and ready',
      ['namespace', 'set', 'reason'],
      () => this.#sets().map(readyRow),
    );
    meter.computed('convoy_set_releases', 'Releases of a set by state', ['namespace', 'set', 'state'], () =>
      this.#sets().flatMap(stateRows),
    );
  }

  show(sets: () => readonly ReleaseSet[]): void {
    this.#sets = sets;
  }
}

function readyRow({ metadata: { namespace = '', name: set }, status }: ReleaseSet): Row {
  const ready = conditionOf(status?.conditions, 'Ready');
  return [{ namespace, set, reason: ready?.reason ?? '' }, Number(ready?.status === 'True')];
}

function stateRows({ metadata: { namespace = '', name: set }, status }: ReleaseSet): Row[] {
  return Object.entries(status?.releases ?? {}).map(([state, count]) => [{ namespace, set, state }, count]);
}

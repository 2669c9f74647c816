import type { FleetAction } from '../../api/fleet/action.ts';
import type { Fleet } from '../../api/fleet/fleet.ts';
import type { FleetRollout } from '../../api/fleet/rollout.ts';
import type { FleetWave } from '../../api/fleet/wave.ts';
import { RESOURCES } from '../../api/group.ts';
import { type KubeObject, storeKey } from '../../api/object.ts';
import { byAge } from '../../engine/fleet/members/membership.ts';
import type { Observation } from '../../engine/fleet/state/input.ts';
import { reflectorOf, type Reflector } from '../../kube/watch/reflector.ts';
import type { Services } from '../run/services.ts';
import { ofFleet, ofFormer } from './records.ts';

type Watch = Pick<Reflector<KubeObject>, 'run' | 'first' | 'fault' | 'hasSynced' | 'get'>;

/** The rollouts, waves and actions of all Fleets. */
export class RecordWatches {
  readonly #rollouts: Reflector<FleetRollout>;
  readonly #waves: Reflector<FleetWave>;
  readonly actions: Reflector<FleetAction>;
  readonly byKind: ReadonlyMap<string, Watch>;

  /** @param wake gets the key of a Fleet whose records have changed */
  constructor({ home, watchFault: onFault }: Services, wake: (fleet: string) => void) {
    this.#rollouts = reflectorOf(home.client, RESOURCES.FleetRollout, { onFault });
    this.#waves = reflectorOf(home.client, RESOURCES.FleetWave, { onFault });
    this.actions = reflectorOf(home.client, RESOURCES.FleetAction, { onFault });
    this.byKind = new Map<string, Watch>([
      ['FleetRollout', this.#rollouts],
      ['FleetWave', this.#waves],
      ['FleetAction', this.actions],
    ]);
    const changed = ({ metadata, spec }: FleetRollout | FleetAction): void =>
      wake(storeKey({ ...metadata, name: spec.fleet }));
    this.#rollouts.onChange(changed);
    this.actions.onChange(changed);
    this.#waves.onChange(({ metadata }) => {
      const [owner] = metadata.ownerReferences ?? [];
      const rollout = owner && this.#rollouts.get(storeKey({ ...metadata, name: owner.name }));
      if (rollout !== undefined) changed(rollout);
    });
  }

  of(fleet: Fleet): Pick<Observation, 'rollouts' | 'waves' | 'actions' | 'former'> {
    return {
      rollouts: this.rolloutsOf(fleet),
      waves: this.#waves.list().filter(({ metadata }) => metadata.namespace === fleet.metadata.namespace),
      actions: ofFleet(fleet, this.actions.list()).sort(byAge),
      former: ofFormer(fleet, [...this.#rollouts.list(), ...this.actions.list()]),
    };
  }

  rolloutsOf(fleet: Fleet): FleetRollout[] {
    return ofFleet(fleet, this.#rollouts.list()).sort((a, b) => a.spec.number - b.spec.number);
  }

  /** The one that the status of the Fleet names. */
  rolloutOf({ metadata, status }: Fleet): FleetRollout | undefined {
    return this.#rollouts.get(storeKey({ ...metadata, name: status?.rollout ?? '' }));
  }
}

import type { Fleet } from '../../api/fleet/fleet.ts';
import type { FleetRollout } from '../../api/fleet/rollout.ts';
import type { Member } from './member.ts';
import { currentRollout, type Situation } from './situation.ts';
import { mostCommon } from './start.ts';
import type { Update } from './updates.ts';
import { isProven } from './canary.ts';

/** Which version a member has to have (docs/fleet-members.md, "Versions of members"). */
export class Versions {
  readonly #fleet: Fleet;
  readonly #rollout: FleetRollout | undefined;
  readonly #updates: readonly Update[];
  readonly #byMember: ReadonlyMap<string, Update>;

  constructor({
    fleet,
    rollouts,
    updates,
    updateOf,
  }: Pick<Situation, 'fleet' | 'rollouts' | 'updates' | 'updateOf'>) {
    this.#fleet = fleet;
    this.#rollout = currentRollout({ fleet, rollouts });
    this.#updates = updates;
    this.#byMember = updateOf;
  }

  /** @returns undefined if the Fleet leaves the version to the member */
  of({ uid, account }: Pick<Member, 'uid' | 'account'>): string | undefined {
    const rollout = this.#rollout;
    if (rollout === undefined) {
      const { version, members } = this.#fleet.status ?? {};
      return members?.total === 0 ? version : undefined;
    }
    const update = this.#byMember.get(uid);
    if (update === undefined) return this.#ofNewMember(rollout, account);
    const isReached = update.record.state !== 'Waiting' || this.#hasCompleted(rollout, update.wave);
    return isReached ? rollout.spec.version : update.record.from;
  }

  /** A new member gets what its account runs. */
  #ofNewMember(rollout: FleetRollout, account: string): string | undefined {
    const { currentVersion, completedVersions = [] } = this.#fleet.status ?? {};
    const others = this.#updates.filter(({ record }) => record.account === account);
    const wave = others[0]?.wave ?? rollout.spec.waves.length - 1;
    if (this.#hasCompleted(rollout, wave)) return rollout.spec.version;
    const before = mostCommon(others.flatMap(({ record }) => record.from ?? []));
    return before !== undefined && completedVersions.includes(before) ? before : currentVersion;
  }

  #hasCompleted(rollout: FleetRollout, wave: number): boolean {
    const { state, wave: current = 0 } = rollout.status ?? {};
    return state === 'Completed' || (wave < current && isProven(rollout));
  }
}

import type { FleetSpec } from '../../../../../api/fleet/fleet.ts';
import { type Member, memberOf } from '../../../../../engine/fleet/members/member.ts';
import { inputOf } from '../../../../../engine/fleet/state/input.ts';
import { versionFor } from '../../../../../engine/fleet/state/versions.ts';
import type { MemberChange } from '../../../../../engine/members/adapter.ts';
import { wantsPodsReplaced } from '../../../../../engine/fleet/members/membership.ts';
import { FleetServer } from '../server.ts';
import { Instance, type Physics } from './instance.ts';

export const FIRST = '1.0.0';
export type Manifest = Partial<Pick<Instance, 'version' | 'attempt' | 'isHeld' | 'isRestored'>>;
const NONE = new Set<string>();

/** A Fleet whose members have pods. */
export class Estate extends FleetServer {
  readonly instances = new Map<string, Instance>();
  readonly physics: Physics;
  /** The number of errors of pods that have none: many operators leave it out. */
  errorsOf: (version: string) => number | undefined = () => 0;
  /** The value of the first signal of the Fleet. */
  measure = ({ symptoms, pods }: Instance): number | 'idle' | undefined =>
    symptoms.includes('errors') ? 900 : pods[0] && this.errorsOf(pods[0].version);
  /** Called before the Fleet changes the version of a member. */
  onUpdate?: (instance: Instance, version: string) => void;

  constructor(spec: FleetSpec, physics: Omit<Physics, 'nowMs'>) {
    super(spec);
    this.physics = { ...physics, nowMs: () => this.nowMs };
    this.runningTickMs = 10_000;
  }

  get members(): Instance[] {
    return [...this.instances.values()].filter(({ isLabelled }) => isLabelled);
  }

  /** An object that has been running for a long time. */
  addRunning(name: string, version: string): Instance {
    const instance = new Instance(name, version, this.physics);
    Object.assign(instance, { createdMs: -86_400_000, pods: [{ version, startedMs: -86_400_000 }] });
    this.instances.set(name, instance);
    return instance;
  }

  /** Applies a manifest, by default with the first version. The webhook may give it another one. */
  create(name: string, manifest: Manifest = {}): Instance {
    this.instances.delete(name);
    const { version = FIRST, ...marks } = manifest;
    const made = (its: string): Instance => Object.assign(new Instance(name, its, this.physics), marks);
    const instance = made(versionFor(inputOf(this.observe()), this.#memberOf(made(version))) ?? version);
    this.instances.set(name, instance);
    return instance;
  }

  protected observeMembers(): Member[] {
    return this.members.map((instance) => this.#memberOf(instance));
  }

  #memberOf(instance: Instance): Member {
    const { spec } = this.fleet;
    const signal = spec.gate?.signals?.[0]?.name ?? '';
    const { symptoms, isLeftOut, object } = instance;
    const value = this.measure(instance);
    return memberOf(object, spec, {
      skippedBy: isLeftOut && this.physics.kind !== 'Release' ? 'selected by skipWhen' : undefined,
      hasFailed: symptoms.includes('failed'),
      values: typeof value === 'number' ? { [signal]: value } : {},
      ...{ isReachable: true, sample: undefined, idle: value === 'idle' ? new Set([signal]) : NONE },
    });
  }

  protected updateMember({ name }: Member, { version, attempt }: MemberChange): void {
    const instance = this.instances.get(name) as Instance;
    if (instance.version !== version) this.onUpdate?.(instance, version);
    instance.version = version;
    instance.attempt = attempt?.id ?? instance.attempt;
  }

  protected override replacePods({ name }: Member): void {
    this.instances.get(name)?.deleteStuckPods();
  }

  protected live(): void {
    const { kind } = this.physics;
    for (const instance of this.instances.values()) {
      const byFleet =
        instance.isLabelled && !instance.isPaused && wantsPodsReplaced(this.fleet, instance.version);
      // The controller of Releases does this after a pin, and the operator always.
      if (kind === 'Cache' || (kind === 'Release' && (instance.pinned !== undefined || byFleet)))
        instance.deleteStuckPods();
      instance.live();
    }
  }
}

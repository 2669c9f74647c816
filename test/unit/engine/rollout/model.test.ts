import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { HEALTH_STATES, type HealthState } from '../../../../api/healthRules.ts';
import type { RolloutHealth } from '../../../../engine/rollout/rollout.ts';
import { Machine, refOf, type Step } from './machine.ts';
import { MINUTE } from './support.ts';
import { type RollbackPolicy } from '../../../../engine/objects/policy.ts';

/** Changes the simulated Release and reconciles it. */
class Event implements fc.Command<object, Machine> {
  readonly #name: string;
  readonly #happen: (machine: Machine) => void;

  constructor(name: string, happen: (machine: Machine) => void) {
    this.#name = name;
    this.#happen = happen;
  }

  check(): boolean {
    return true;
  }

  run(_: object, machine: Machine): void {
    this.#happen(machine);
    const heldBefore = new Set(machine.held);
    const step = machine.reconcile();
    checkInvariants(step, machine, heldBefore);
    const again = machine.reconcile();
    checkInvariants(again, machine, machine.held);
    // Without another event, the decision must stay the same.
    if (step.after?.state === 'RolledBack') expect(again.after).toEqual(step.after);
  }

  toString(): string {
    return this.#name;
  }
}

function checkInvariants(step: Step, machine: Machine, held: ReadonlySet<string>): void {
  const { before, after, isPinned, wasPinned, isNew, isForced, waveFailed } = step;
  const isRestarted = isNew || isForced || wasPinned || isPinned || machine.rollback === undefined;
  if (machine.rollback === undefined) expect(after, 'there is no rollout without a policy').toBeUndefined();

  // Only a new render, a pin or a forced sync can end the state RolledBack, and a rollback is never rolled back.
  if (before?.state === 'RolledBack' && !isRestarted) {
    expect(after).toEqual(before);
    expect(machine.lastHealthy).toBe(step.lastHealthyBefore);
  }
  // After a rollback, the failed render is not applied.
  if (after?.state === 'RolledBack' && !isPinned) {
    expect(step.applied).toBe(machine.lastHealthy);
    expect(step.applied).not.toBe(after.renderRef);
  }
  // The state Succeeded only ends for the same reasons or after a failed wave.
  if (before?.state === 'Succeeded' && after?.state !== 'Succeeded' && !waveFailed)
    expect(isRestarted).toBe(true);

  // lastHealthy is never removed, and only changes to a render that was completely Healthy.
  if (step.lastHealthyBefore !== undefined) expect(machine.lastHealthy).toBeDefined();
  if (machine.lastHealthy !== step.lastHealthyBefore)
    expect(step.seen.some(isHealthy(machine.lastHealthy ?? ''))).toBe(true);

  // The health of other renders, or missing health, does not affect the decision.
  const isDecided =
    after !== undefined && !isPinned && after.state !== before?.state && after.state !== 'Progressing';
  if (isDecided && after.state === 'Succeeded') expect(step.seen.some(isHealthy(after.renderRef))).toBe(true);
  if (isDecided && after.state !== 'Succeeded' && !waveFailed) {
    expect(step.seen.some(isUnhealthy(after.renderRef))).toBe(true);
    expect(machine.now).toBeGreaterThanOrEqual(after.startedAt + 5 * MINUTE);
  }
  // A rollback only happens if the policy allows it and the store contains the render.
  if (after?.state === 'RolledBack' && before?.state !== 'RolledBack') {
    expect(held.has(machine.lastHealthy ?? '')).toBe(true);
    expect(machine.rollback).not.toBe('Never');
  }
  // With a pin, only a failed wave changes the state.
  if (isPinned && !waveFailed && machine.rollback !== undefined) expect(after).toEqual(before);
  if (isPinned) expect(step.applied).toBe(refOf(machine.pin ?? 0));
}

type Test = (health: RolloutHealth | undefined) => boolean;

const isHealthy =
  (renderRef: string): Test =>
  (health) =>
    health?.renderRef === renderRef && health.counts.healthy === 4 && health.missing === 0;

const isUnhealthy =
  (renderRef: string): Test =>
  (health) =>
    health?.renderRef === renderRef && (health.counts.progressing === 1 || health.counts.degraded === 1);

const render = fc.integer({ min: 1, max: 4 });
const POLICIES: readonly (RollbackPolicy | undefined)[] = [
  'Never',
  'OnReleaseFailure',
  'OnWaveFailure',
  undefined,
];

const events: fc.Arbitrary<fc.Command<object, Machine>>[] = [
  render.map((number) => new Event(`render ${number}`, (machine) => void (machine.source = number))),
  fc
    .tuple(render, fc.constantFrom<HealthState>(...HEALTH_STATES))
    .map(
      ([number, state]) =>
        new Event(`${number} ${state}`, (machine) => machine.healthOfRender.set(number, state)),
    ),
  fc
    .constantFrom(1000, MINUTE, 5 * MINUTE)
    .map((ms) => new Event(`${ms} ms pass`, (machine) => void (machine.now += ms))),
  fc.constant(new Event('forced sync', (machine) => void (machine.isForced = true))),
  fc.constant(new Event('sync', (machine) => void (machine.isAsked = true))),
  render.map((number) => new Event(`pin ${number}`, (machine) => void (machine.pin = number))),
  fc.constant(new Event('unpin', (machine) => void (machine.pin = undefined))),
  fc
    .constantFrom(...POLICIES)
    .map((policy) => new Event(`policy ${policy}`, (machine) => void (machine.rollback = policy))),
  fc
    .constantFrom('Automatic', 'Manual')
    .map((mode) => new Event(mode, (machine) => void (machine.mode = mode as Machine['mode']))),
  fc.constant(new Event('the store loses all renders', (machine) => machine.held.clear())),
  fc
    .boolean()
    .map((fails) => new Event(`waves fail: ${fails}`, (machine) => void (machine.waveFails = fails))),
  fc.constant(new Event('restart', (machine) => machine.restart())),
];

test('The rules for rollouts are met after any sequence of events', async () => {
  await fc.assert(
    fc.property(fc.commands(events, { maxCommands: 60, size: 'max' }), (commands) => {
      fc.modelRun(() => ({ model: {}, real: new Machine() }), commands);
    }),
    { numRuns: 500 },
  );
});

test('The simulation reaches every state', () => {
  const seen = new Set<string>();
  const drive = (machine: Machine, happen: () => void): void => {
    happen();
    seen.add(machine.reconcile().after?.state ?? 'none');
  };
  const machine = new Machine();
  machine.healthOfRender.set(2, 'Degraded');
  drive(machine, () => undefined);
  drive(machine, () => void (machine.source = 2));
  drive(machine, () => void (machine.now += 5 * MINUTE));
  drive(machine, () => void (machine.isForced = true));
  drive(machine, () => void ([machine.rollback, machine.now] = ['Never', machine.now + 5 * MINUTE]));
  drive(machine, () => void (machine.rollback = undefined));
  expect([...seen]).toEqual(['Succeeded', 'Progressing', 'RolledBack', 'Failed', 'none']);
});

import type { Static } from 'typebox';
import { type KindDefinition, AGE } from '../kind.ts';
import { MAX_SIGNALS, MEMBERS_PER_SHARD } from '../limits.ts';
import type { KubeObject } from '../object.ts';
import { boolean, integer, list, number, numberMap, object, oneOf, optional, string } from '../schema.ts';
import { storedFormat } from '../fragments.ts';

/** States of the update of one member. */
const MEMBER_STATES = ['Waiting', 'Scheduled', 'Converged', 'Failed', 'Unreachable'] as const;
const EXEMPTIONS = ['Unhealthy', 'Unmeasured'] as const;

const levels = (description: string) => optional(numberMap(description, { maxProperties: MAX_SIGNALS + 8 }));

const signals = (description: string) =>
  optional(list(description, string('A signal.', 63), { maxItems: MAX_SIGNALS }));

const traffic = {
  idle: signals('The signals for which it had too little traffic before the update.'),
  busy: signals('The signals for which it had traffic before the update.'),
};

const member = object('One member.', {
  namespace: string('Namespace of the member; empty if it has none.', 63),
  name: string('Name of the member.', 253),
  uid: string('UID of the member.', 128),
  account: string('Its account.', 317),
  from: optional(string('The version that it had when the rollout was created.', 1024)),
  state: oneOf(
    'Waiting: not updated yet. Scheduled: being updated. Converged: runs the version. Failed: the update failed. Unreachable: its Cluster does not answer.',
    MEMBER_STATES,
  ),
  attempt: optional(integer('The attempt of the rollout in which it was scheduled.', { minimum: 1 })),
  clock: optional(number('Reading of the clock of the rollout when it was scheduled.')),
  passed: optional(boolean('Whether it has passed the gate since its update.')),
  exempt: optional(
    oneOf(
      'Why the gate does not check it. Unhealthy: it already failed before the update. Unmeasured: its health was not known.',
      EXEMPTIONS,
    ),
  ),
  baseline: levels('Its signals before the update, by name.'),
  ...traffic,
  wasFailing: levels('The values from Prometheus that failed already when its update began.'),
  early: optional(
    object('Only in rollouts of format 6 and earlier. It has no effect.', {
      approval: optional(string('The name of the wave whose approval it needed for that version.', 63)),
      hasFailed: optional(boolean('Whether it was seen failing with that version.')),
    }),
  ),
  kept: optional(
    object('If it has a version that never completed: what it had before that one.', {
      baseline: levels('Its signals.'),
      ...traffic,
      exempt: optional(oneOf('Why the gate did not check it.', EXEMPTIONS)),
      failedBefore: optional(boolean('Whether it had a failure.')),
      render: optional(string('Its render, if that did not name its version.', 16)),
    }),
  ),
  failedBefore: optional(boolean('It has had a failure since before its update, which does not count.')),
  mustRecover: optional(
    boolean('Its failure has to go: it was left behind, or its version never completed.'),
  ),
  failedIn: optional(integer('The attempt in which it was last seen failing, if it has not passed since.')),
  failedSignal: optional(
    string('A signal that it has failed with the version, if it has not passed since.', 63),
  ),
  lapse: optional(
    object(
      'In the canary: when it last passed again after it had got worse, until it has passed a whole soak.',
      {
        attempt: integer('The attempt in which it failed.'),
        wave: integer('The current wave when it passed again.'),
        clock: optional(number('Reading of the clock of the rollout when it passed again.')),
      },
    ),
  ),
  laterIn: optional(
    integer('The attempt in which it has joined with a later version. That one does not update it.'),
  ),
  render: optional(
    string('The start of the digest of its render before the update, if that did not name its version.', 16),
  ),
  reference: levels('While it belongs to the control group: its signals when the rollout began.'),
  control: levels('How much the control group had changed when it was scheduled.'),
});

const spec = object('The members and the state of their updates.', {
  ...storedFormat,
  members: list('The members, grouped by account.', member, { maxItems: MEMBERS_PER_SHARD }),
});

export type FleetWaveSpec = Static<typeof spec>;
export type FleetWaveMember = FleetWaveSpec['members'][number];
export interface FleetWave extends KubeObject {
  kind: 'FleetWave';
  spec: FleetWaveSpec;
}

export const FLEET_WAVE: KindDefinition = {
  kind: 'FleetWave',
  singular: 'fleetwave',
  shortName: 'fwv',
  description:
    'The members of one wave of a FleetRollout. Written by the controller, `<rollout>-<wave>-<part>`.',
  spec,
  columns: [AGE],
};

import type { Static } from 'typebox';
import { APPROVALS, fleetVersion, ROLLOUT_MODES } from './fleet.ts';
import { commonStatus, message } from '../fragments.ts';
import { type KindDefinition, AGE, column, ofCondition, wideColumn } from '../kind.ts';
import { MAX_FAILING, MAX_CANARIES } from '../limits.ts';
import type { KubeObject } from '../object.ts';
import {
  boolean,
  integer,
  type KeywordRule,
  list,
  number,
  object,
  objectName,
  oneOf,
  optional,
  string,
  time,
} from '../schema.ts';

const ROLLOUT_STATES = ['Running', 'Paused', 'Completed', 'Aborted', 'Superseded'] as const;
const WAVE_STEPS = ['Waiting', 'Updating', 'Soaking'] as const;
/** What a rollout can wait for. */
export const WAITS = [
  'Measurement',
  'Update',
  'Gate',
  'Soak',
  'Decision',
  'Requirement',
  'Approval',
  'Window',
  'Pods',
] as const;
/** Wave 0, at most 20 of the spec, and the rest. */
const MAX_WAVES = 22;

/** The spec is the record of a decision, so it cannot be changed. */
export const immutable: KeywordRule = { rule: 'self == oldSelf', message: 'the spec is immutable' };

const waveNumber = integer('Number of the wave, starting with 0 for the own accounts.', {
  maximum: MAX_WAVES,
});

const spec = object(
  'The plan of the rollout. Immutable.',
  {
    fleet: objectName('The Fleet.'),
    number: integer('Number of the rollout of this Fleet, starting at 1.', { minimum: 1 }),
    version: fleetVersion('The version that is rolled out.'),
    sourceVersion: optional(fleetVersion('The version that was wanted before.')),
    completedBefore: boolean('Whether the Fleet has completed a rollout of this version before.'),
    joining: optional(boolean('It is only for members that have joined or returned since the last one.')),
    waves: list(
      'The waves, in order.',
      object('One wave.', {
        number: waveNumber,
        name: string('Name for messages.', 63),
        percent: optional(integer('Its limit, as in the Fleet.')),
        accounts: integer('Number of accounts.'),
        members: integer('Number of members.'),
        soak: string('How long the gate must hold after the wave is updated, as a duration.', 32),
        approval: optional(oneOf('If Required, the wave waits for an approval.', APPROVALS)),
      }),
      { maxItems: MAX_WAVES },
    ),
  },
  { rules: [immutable] },
);

const failing = {
  member: string('Namespace and name of the member.', 317),
  region: optional(string('Its region.', 63)),
  signal: string('The signal that fails.', 63),
  value: optional(number('The value of the signal.')),
  baseline: optional(number('Its value before the update.')),
};

const status = object('Progress of the rollout; written only by the controller.', {
  ...commonStatus,
  state: optional(oneOf('State of the rollout.', ROLLOUT_STATES)),
  mode: optional(
    oneOf(
      'Progressive: in waves. Expedited: all at once. CanaryFirst: all at once after the canary.',
      ROLLOUT_MODES,
    ),
  ),
  attempt: optional(
    integer('Number of times that members were updated: each resume adds one.', { minimum: 1 }),
  ),
  wave: optional(waveNumber),
  step: optional(
    oneOf(
      'Waiting: until the wave may begin. Updating: until all members run the version and pass the gate. Soaking: the gate has to hold.',
      WAVE_STEPS,
    ),
  ),
  waiting: optional(
    object('What the rollout waits for.', {
      for: oneOf('Kind of the reason.', WAITS),
      since: time('Since when.'),
      until: optional(
        time('When the wait ends, or else the rollout pauses. Absent if it waits for a person.'),
      ),
      message: message('In one sentence.'),
    }),
  ),
  startedAt: optional(time('When the rollout started.')),
  waveStartedAt: optional(time('When the current wave started.')),
  healthySince: optional(time('Since when all updated members pass the gate.')),
  endedAt: optional(time('When the rollout ended.')),
  clock: optional(
    object(
      'Seconds that the rollout was running under a live controller. Soaks and deadlines are measured with it.',
      {
        now: number('The present reading.'),
        deadlineFrom: optional(number('The reading from which the deadline of the wave runs.')),
        healthyFrom: optional(
          number('The reading from which the gate has held. It runs on until the next wave begins.'),
        ),
      },
    ),
  ),
  canary: optional(
    object('The evidence for a version that the Fleet never completed.', {
      wave: integer('The wave that has to prove it: the first one with members.', { maximum: MAX_WAVES }),
      witnesses: optional(
        list('UIDs of its members that have held the gate since the soak began.', string('A UID.', 128), {
          maxItems: MAX_CANARIES,
        }),
      ),
      provenBy: optional(string('The member that has held the gate for the whole soak.', 317)),
      skippedBy: optional(objectName('The FleetAction that has skipped the canary.')),
    }),
  ),
  following: optional(
    integer('Members that have joined during the last wave, and get a rollout of their own.'),
  ),
  approved: optional(list('The waves that were approved.', waveNumber, { maxItems: MAX_WAVES })),
  bypassesWindows: optional(boolean('Whether it was expedited by a user who may bypass the windows.')),
  lastFailed: optional(
    object('The member that last made the soak start over, in this wave or in the wait for it.', failing),
  ),
  idleWave: optional(
    integer('The wave that has paused for lack of traffic. A resume passes it, unless it is the canary.'),
  ),
  late: optional(
    list(
      'The first members that do not run the version yet, although it is their turn.',
      object('One member.', {
        member: failing.member,
        region: failing.region,
        why: message('What the rollout waits for.'),
        detail: optional(message('What the member says.')),
      }),
      { maxItems: MAX_FAILING },
    ),
  ),
  outage: optional(
    string(
      'Only in a set: a member whose Cluster does not answer, if the rollout waits for nothing else.',
      317,
    ),
  ),
  lastAction: optional(objectName('The last FleetAction that changed this rollout.')),
  pause: optional(
    object('Why the rollout is paused.', {
      by: oneOf('The gate, or a person.', ['Gate', 'Operator']),
      wave: waveNumber,
      ...failing,
      member: optional(failing.member),
      signal: optional(failing.signal),
      message: message('In one sentence.'),
      at: time('When.'),
    }),
  ),
  waves: optional(
    list(
      'Progress of each wave.',
      object('One wave.', {
        number: waveNumber,
        members: integer('Members that exist and are not left out.'),
        converged: integer('Members that run the version.'),
        failed: integer('Members whose update has failed.'),
        unreachable: optional(integer('Members on clusters that do not answer.')),
        skipped: optional(integer('Members that are left out and do not run the version.')),
        exempt: integer('Members that the gate does not check.'),
        failing: integer('Updated members that fail the gate.'),
      }),
      { maxItems: MAX_WAVES },
    ),
  ),
  signals: optional(integer('Number of signals that the gate checks.')),
  failing: optional(
    list(
      'The updated members that fail the gate, the worst first.',
      object('One member.', {
        ...failing,
        since: time('Since when.'),
        why: optional(message('Why it fails, if no value shows that.')),
      }),
      { maxItems: MAX_FAILING },
    ),
  ),
});

export type FleetRolloutSpec = Static<typeof spec>;
export type FleetRolloutStatus = Static<typeof status>;
export interface FleetRollout extends KubeObject {
  kind: 'FleetRollout';
  spec: FleetRolloutSpec;
  status?: FleetRolloutStatus;
}

export const FLEET_ROLLOUT: KindDefinition = {
  kind: 'FleetRollout',
  singular: 'fleetrollout',
  shortName: 'frl',
  description:
    'One rollout of a version to the members of a Fleet: its plan and its progress. Written by the controller.',
  spec,
  status,
  columns: [
    column('Version', '.spec.version', 'The version'),
    column('From', '.spec.sourceVersion', 'The version that was wanted before'),
    column('State', '.status.state', 'State of the rollout'),
    column('Wave', '.status.wave', 'The current wave', 'integer'),
    wideColumn('Attempt', '.status.attempt', 'The attempt', 'integer'),
    AGE,
    column('Message', ofCondition('Ready', 'message'), 'Details of the state'),
  ],
};

/** The signal of a pause for which the Fleet of a set only waits for a Cluster. */
export const OUTAGE = 'ClusterUnavailable';

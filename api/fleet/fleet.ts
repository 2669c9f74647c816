import Type, { type Static } from 'typebox';
import { commonStatus, leaseStatus, labelSelector, restrictingSelector } from '../fragments.ts';
import { type KindDefinition, AGE, column, ofCondition, wideColumn } from '../kind.ts';
import {
  FLEET_DEFAULTS,
  MAX_COMPLETED_VERSIONS,
  MAX_NAMED_MEMBERS,
  MAX_SIGNALS,
  MAX_VERSIONS,
  VERSION_PATTERN,
} from '../limits.ts';
import { receiverOf } from '../notifications.ts';
import type { KubeObject } from '../object.ts';
import {
  boolean,
  countOrPercentage,
  duration,
  integer,
  interval,
  type KeywordRule,
  list,
  object,
  objectName,
  oneOf,
  optional,
  string,
  time,
} from '../schema.ts';
import { MAX_EXPRESSION, signal } from './signal.ts';
import { timeWindow } from './window.ts';

const FLEET_MODES = ['Progressive', 'Expedited'] as const;
/** CanaryFirst: in waves until the canary has completed, then Expedited. */
export const ROLLOUT_MODES = ['Progressive', 'CanaryFirst', 'Expedited'] as const;
export const APPROVALS = ['Required'] as const;
const PRESETS = ['Default', 'None'] as const;
const MAX_WAVES = 20;
const RELEASE = 'Release';

/** A version as it is written to the members. */
export const fleetVersion = (description: string) =>
  string(description, 128, {
    minLength: 1,
    pattern: VERSION_PATTERN,
    typeName: 'version',
    expected:
      'a version such as 1.43.0: letters, digits and _ . + -, at most 128, not starting with . + or -',
  });

const fieldPath = (part: 'spec' | 'status', description: string, documentedDefault: string) =>
  string(description, 512, {
    pattern: `^/${part}(/[^/]+)+$`,
    typeName: 'JSON Pointer',
    expected: `a JSON Pointer such as ${documentedDefault}`,
    documentedDefault,
  });

const key = (description: string, documentedDefault: string) =>
  string(description, 316, {
    minLength: 1,
    pattern: '^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$',
    expected: 'the key of a label or annotation, such as example.com/account',
    documentedDefault,
  });

const kindImmutable: KeywordRule = {
  rule: 'self.kind == oldSelf.kind',
  message: 'members.kind is immutable: create another Fleet for members of another kind',
};

interface MembersLike {
  apiVersion?: string;
  kind?: string;
  versionPath?: string;
  observedVersionPath?: string;
  container?: string;
}

const otherKindNeedsPaths: KeywordRule = {
  rule: "self.kind == 'Release' || has(self.container) || (has(self.versionPath) && has(self.observedVersionPath))",
  message: 'members of another kind than Release need versionPath and observedVersionPath, or container',
  check: ({ kind, container, versionPath, observedVersionPath }: MembersLike) =>
    kind === RELEASE ||
    container !== undefined ||
    (versionPath !== undefined && observedVersionPath !== undefined),
};

const containerNeedsWorkload: KeywordRule = {
  rule: "!has(self.container) || (self.apiVersion == 'apps/v1' && self.kind in ['Deployment', 'StatefulSet', 'DaemonSet'] && !has(self.versionPath) && !has(self.observedVersionPath))",
  message: 'container is for a Deployment, StatefulSet or DaemonSet of apps/v1, in place of both paths',
  check: ({ apiVersion, kind = '', container, versionPath, observedVersionPath }: MembersLike) =>
    container === undefined ||
    (apiVersion === 'apps/v1' &&
      ['Deployment', 'StatefulSet', 'DaemonSet'].includes(kind) &&
      (versionPath ?? observedVersionPath) === undefined),
};

const members = object(
  'The objects that run the version.',
  {
    apiVersion: string('API version of the members.', 316, { minLength: 1 }),
    kind: string('Kind of the members. Immutable.', 63, { minLength: 1 }),
    selector: restrictingSelector('Selects the members by their labels.'),
    namespaceSelector: optional(
      labelSelector(
        'Selects the namespaces of the members; an empty selector selects all. If absent: the namespace of the Fleet.',
      ),
    ),
    releaseSet: optional(
      objectName('Set by a ReleaseSet in its own Fleet: versions are revisions of that set.'),
    ),
    versionPath: optional(
      fieldPath(
        'spec',
        'The field that Convoy writes the version to. Of an image, only the tag is changed. An item of a list must exist.',
        FLEET_DEFAULTS.versionPath,
      ),
    ),
    observedVersionPath: optional(
      fieldPath(
        'status',
        'The field with the version or the image that the member runs.',
        FLEET_DEFAULTS.observedVersionPath,
      ),
    ),
    container: optional(
      string('For workloads: the version is the image tag of this container.', 63, { minLength: 1 }),
    ),
    sameImage: optional(
      boolean(
        'For workloads: if true, all containers and init containers with that image, in any version, get its tag.',
        { documentedDefault: false },
      ),
    ),
    reportPath: optional(
      fieldPath(
        'status',
        'For custom resources: the field with the combined report.',
        FLEET_DEFAULTS.reportPath,
      ),
    ),
    globalRuleSetSelector: optional(
      labelSelector(
        'For custom resources: selects the GlobalHealthRuleSets to use. If absent: those that come with Convoy.',
      ),
    ),
    failedWhen: optional(
      string('A CEL expression that is true if an update has failed for good.', MAX_EXPRESSION, {
        minLength: 1,
      }),
    ),
    skipWhen: optional(
      string(
        'A CEL expression; while it is true, the member is left out. Default: a Release is suspended or pinned or its Cluster is paused, or a Deployment is paused.',
        MAX_EXPRESSION,
        { minLength: 1 },
      ),
    ),
    regionLabel: optional(key('The label with the region of a member.', FLEET_DEFAULTS.regionLabel)),
  },
  { rules: [kindImmutable, otherKindNeedsPaths, containerNeedsWorkload] },
);

const soak = (documentedDefault: string) =>
  optional(
    interval('How long all updated members must pass the gate without a break.', { documentedDefault }),
  );
const approval = optional(oneOf('If Required, the wave waits for an approval.', APPROVALS));

const wave = object('One wave. Without percent and selector: all remaining accounts.', {
  name: optional(string('A name for messages.', 63, { minLength: 1 })),
  percent: optional(
    integer(
      'Percentage of the accounts that are not in wave 0, rounded up. With selector: of those that match, by default all.',
      { minimum: 1, maximum: 100 },
    ),
  ),
  selector: optional(restrictingSelector('Only accounts whose members all have these labels.')),
  soak: soak(FLEET_DEFAULTS.soak),
  approval,
});

interface WaveLike {
  percent?: number;
  selector?: object;
}

const wavesAddUp: KeywordRule = {
  rule: 'self.map(wave, has(wave.percent) && !has(wave.selector) ? wave.percent : 0).sum() <= 100',
  message: 'the percentages of all waves must not add up to more than 100',
  check: (self: readonly WaveLike[]) =>
    self.reduce((sum, { percent = 0, selector }) => sum + (selector === undefined ? percent : 0), 0) <= 100,
};

const restIsLast: KeywordRule = {
  rule: 'self.filter(wave, !has(wave.percent) && !has(wave.selector)).size() == 0 || (self.filter(wave, !has(wave.percent) && !has(wave.selector)).size() == 1 && !has(self[self.size() - 1].percent) && !has(self[self.size() - 1].selector))',
  message: 'only the last wave may have neither percent nor selector: it takes all remaining accounts',
  check: (self: readonly WaveLike[]) =>
    self.slice(0, -1).every(({ percent, selector: chosen }) => percent !== undefined || chosen !== undefined),
};

const pace = object('How many members are updated at a time, and how long that may take.', {
  maxConcurrent: optional(
    integer('Members that are being updated, or have not passed the gate yet, at a time.', {
      minimum: 1,
      maximum: 10_000,
      documentedDefault: FLEET_DEFAULTS.maxConcurrent,
    }),
  ),
  maxFailed: optional(
    countOrPercentage('Members of the Fleet that may fail without a pause.', FLEET_DEFAULTS.maxFailed),
  ),
  maxUnreachable: optional(
    countOrPercentage(
      'Members of the Fleet on clusters that do not answer which a wave does not wait for.',
      FLEET_DEFAULTS.maxUnreachable,
    ),
  ),
  memberDeadline: optional(
    interval('Time for the update of one member.', { documentedDefault: FLEET_DEFAULTS.memberDeadline }),
  ),
  waveDeadline: optional(
    interval('Time for a wave, from its last scheduled member. Then the rollout pauses.', {
      documentedDefault: FLEET_DEFAULTS.waveDeadline,
    }),
  ),
  perGroup: optional(
    object('A limit for the members with the same value of a label.', {
      label: string('The label.', 316, { minLength: 1 }),
      maxConcurrent: integer('Members of one group that are updated at a time.', { minimum: 1 }),
    }),
  ),
});

const noneNeedsSignals: KeywordRule = {
  rule: "!has(self.preset) || self.preset != 'None' || (has(self.signals) && self.signals.size() > 0)",
  message: 'preset: None needs signals, otherwise the gate would pass everything',
  check: (self: { preset?: string; signals?: readonly unknown[] }) =>
    self.preset !== 'None' || (self.signals?.length ?? 0) > 0,
};

const gate = object(
  'What updated members must pass before the next wave starts.',
  {
    preset: optional(
      oneOf('The signals that are always checked.', PRESETS, { documentedDefault: FLEET_DEFAULTS.preset }),
    ),
    maxFailing: optional(
      countOrPercentage(
        'Updated members that may fail the gate at the same time.',
        FLEET_DEFAULTS.maxFailing,
      ),
    ),
    maxUnmeasured: optional(
      countOrPercentage(
        'Members of a wave whose health need not be known before their update.',
        FLEET_DEFAULTS.maxUnmeasured,
      ),
    ),
    sampleMaxAge: optional(
      interval('An older report counts as missing.', { documentedDefault: FLEET_DEFAULTS.sampleMaxAge }),
    ),
    baseline: optional(
      object('What the signals of an updated member are compared with.', {
        window: optional(
          interval('The baseline is the median over this time before the update. Default: the last value.'),
        ),
        against: optional(
          oneOf(
            'BeforeAndControl: a member fails only if it has also changed more than the median of the members that are not updated yet.',
            ['Before', 'BeforeAndControl'],
            { documentedDefault: FLEET_DEFAULTS.against },
          ),
        ),
      }),
    ),
    signals: optional(list('Signals of the application.', signal, { maxItems: MAX_SIGNALS, keys: ['name'] })),
  },
  { rules: [noneNeedsSignals] },
);

const ROLLOUT_EVENTS = [
  'RolloutStarted',
  'RolloutPaused',
  'RolloutResumed',
  'RolloutExpedited',
  'RolloutCompleted',
  'RolloutAborted',
  'RolloutSuperseded',
  'RolloutAwaitsApproval',
  'RolloutUndone',
] as const;
export type RolloutEvent = (typeof ROLLOUT_EVENTS)[number];

const notification = receiverOf(ROLLOUT_EVENTS, 'all');

const requirement = object('A Fleet of the same namespace.', {
  fleet: optional(objectName('Its name. Required.')),
  completedFor: optional(duration('For how long all its members must have been ready with the version.')),
});

const memberName = string('Namespace and name of the member.', 317);

const spec = object('The members, their version, and how a new one is rolled out.', {
  version: optional(
    fleetVersion(
      'The version that the members run. A change starts a rollout. If absent, only `kubectl convoy fleet set-version` sets it.',
    ),
  ),
  mode: optional(
    oneOf(
      'Progressive: in waves. Expedited: every rollout updates all members at once, for example in staging.',
      FLEET_MODES,
      { documentedDefault: FLEET_DEFAULTS.mode },
    ),
  ),
  serviceAccountName: optional(
    objectName(
      'The ServiceAccount, in the namespace of the Fleet, that lists and writes the members. Default: as for a Release.',
    ),
  ),
  members,
  accountLabel: optional(
    key(
      'The label with the account of a member. A member without it is an account of its own.',
      FLEET_DEFAULTS.accountLabel,
    ),
  ),
  usageAnnotation: optional(
    key(
      'The annotation with the usage of a member, a number. Accounts with more usage are updated later.',
      FLEET_DEFAULTS.usageAnnotation,
    ),
  ),
  ownAccounts: optional(
    list('The accounts of wave 0, which are updated first.', string('An account.', 253, { minLength: 1 }), {
      maxItems: 1000,
      set: true,
    }),
  ),
  canary: optional(
    object('Wave 0: the members of ownAccounts.', { soak: soak(FLEET_DEFAULTS.canarySoak), approval }),
  ),
  waves: optional(
    list('The waves after wave 0. Accounts in none of them form the last one. Default: 5 % and 25 %.', wave, {
      maxItems: MAX_WAVES,
      rules: [wavesAddUp, restIsLast],
    }),
  ),
  pace: optional(pace),
  gate: optional(gate),
  windows: optional(list('When members may be updated.', timeWindow, { maxItems: 20 })),
  requires: optional(
    list('Fleets that must have completed the version before.', requirement, { maxItems: 10 }),
  ),
  rolloutHistoryLimit: optional(
    integer('Number of rollouts to keep.', {
      minimum: 1,
      maximum: 50,
      documentedDefault: FLEET_DEFAULTS.historyLimit,
    }),
  ),
  notifications: optional(list('Receivers of messages about rollouts.', notification, { maxItems: 10 })),
});

/** How versions are rolled out, for a ReleaseSet, which sets the rest itself. */
export const rolloutSettings = Type.Omit(spec, ['version', 'members', 'serviceAccountName'], {
  description: 'With this, each change goes through the canary and the waves of a Fleet of the same name.',
});

const status = object('Observed state of the Fleet; written only by the controller.', {
  ...commonStatus,
  ...leaseStatus,
  version: optional(fleetVersion('The wanted version: the one of the spec, or of the last set-version.')),
  mode: optional(oneOf('The mode of the spec for which a FleetAction exists.', FLEET_MODES)),
  hold: optional(
    object('Set while another version than the one of the spec is wanted.', {
      declared: fleetVersion('The version of the spec, which is not rolled out.'),
      version: fleetVersion('The version that is wanted instead.'),
      action: objectName('The FleetAction that asked for it.'),
      since: time('When.'),
    }),
  ),
  lastAction: optional(
    object('The last FleetAction that started a rollout or ended the hold.', {
      name: objectName('Its name.'),
      mode: optional(oneOf('How its rollout updates the members.', ROLLOUT_MODES)),
    }),
  ),
  currentVersion: optional(fleetVersion('The version of the last completed rollout.')),
  rollout: optional(
    objectName(
      'The last FleetRollout. If it does not exist, the controller creates it for the wanted version.',
    ),
  ),
  wave: optional(integer('The current wave of that rollout.')),
  members: optional(
    object('Number of members.', {
      total: integer('All members.'),
      updated: integer('Members that run the wanted version.'),
      ready: integer('Members that are healthy and ready.'),
      skipped: integer('Members that are left out, see spec.members.skipWhen.'),
      readyUpdated: optional(integer('Members that run the wanted version and are ready.')),
      manual: optional(integer('Members in manual mode.')),
      empty: optional(integer('Those of readyUpdated that have no pods.')),
    }),
  ),
  exceptions: optional(
    list(
      'After a completed rollout: why members lack the version, or are not ready with it.',
      oneOf('One reason.', ['LeftOut', 'Unreachable', 'Failed', 'NotReady', 'RolledBack'] as const),
      { maxItems: 5 },
    ),
  ),
  leftOut: optional(
    list(
      'The first members that are left out.',
      object('One member.', { member: memberName, why: string('Why.', 63) }),
      { maxItems: MAX_NAMED_MEMBERS },
    ),
  ),
  manual: optional(
    list(
      'The first members in manual mode. An update also applies the changes that they hold back.',
      memberName,
      {
        maxItems: MAX_NAMED_MEMBERS,
      },
    ),
  ),
  memberResource: optional(string('Plural name of the kind of the members, unless they are Releases.', 63)),
  serviceAccountName: optional(
    string('The ServiceAccount that writes the members; empty if the controller uses its own rights.', 253),
  ),
  accounts: optional(integer('Number of accounts.')),
  mixedAccounts: optional(
    list(
      'The first accounts of which the selector of a wave matches only some members.',
      string('An account.', 317),
      {
        maxItems: MAX_NAMED_MEMBERS,
      },
    ),
  ),
  missingAccounts: optional(
    list('The first of spec.ownAccounts that no member has.', string('An account.', 253), {
      maxItems: MAX_NAMED_MEMBERS,
    }),
  ),
  reported: optional(
    list('The standard signals that members have.', string('A name.', 63), { maxItems: MAX_SIGNALS }),
  ),
  healthy: optional(
    list(
      'For how long all members were ready with the last completed versions, newest first.',
      object('One version.', {
        version: fleetVersion('The version.'),
        seconds: integer('The time, without that after `since`.'),
        since: optional(time('Since when all members are ready with it; absent while they are not.')),
        movedOn: optional(boolean('Whether a new version has replaced it while they were.')),
      }),
      { maxItems: MAX_VERSIONS },
    ),
  ),
  versions: optional(
    list(
      'The versions that members run, the most frequent first.',
      object('One version.', {
        version: string('The version.', 128),
        members: integer('Number of members that run it.'),
      }),
      { maxItems: MAX_VERSIONS },
    ),
  ),
  completedVersions: optional(
    list('Versions whose rollout has completed, newest first.', fleetVersion('A version.'), {
      maxItems: MAX_COMPLETED_VERSIONS,
    }),
  ),
});

export type FleetSpec = Static<typeof spec>;
export type FleetStatus = Static<typeof status>;
export interface Fleet extends KubeObject {
  kind: 'Fleet';
  spec: FleetSpec;
  status?: FleetStatus;
}

export const FLEET: KindDefinition = {
  kind: 'Fleet',
  singular: 'fleet',
  shortName: 'flt',
  description:
    'Releases or other objects that run the same version, which is rolled out to them in health-gated waves.',
  spec,
  status,
  columns: [
    column('Ready', ofCondition('Ready', 'status'), 'Whether the rollout of the wanted version is recorded'),
    column('Version', '.status.version', 'The wanted version'),
    column('State', ofCondition('Converged', 'reason'), 'State of the last rollout'),
    column('Wave', '.status.wave', 'The wave that is being updated', 'integer'),
    column('Updated', '.status.members.updated', 'Number of members that run the version', 'integer'),
    wideColumn('Members', '.status.members.total', 'Number of members', 'integer'),
    AGE,
    wideColumn('Message', ofCondition('Converged', 'message'), 'Details of the state'),
  ],
};

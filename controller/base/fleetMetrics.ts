import type { Fleet } from '../../api/fleet/fleet.ts';
import type { FleetAction } from '../../api/fleet/action.ts';
import type { FleetRollout } from '../../api/fleet/rollout.ts';
import type { Verdicts } from '../../engine/fleet/evidence/gate.ts';
import type { Member } from '../../engine/fleet/members/member.ts';
import type { Write } from '../../engine/fleet/state/input.ts';
import type { Counter, Histogram, Instruments, Row } from '../../runtime/program/instruments.ts';

const SECONDS = [0.005, 0.02, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10];
const PREFIX = 'convoy_fleet_';

/** What the controller knows about a Fleet since its last tick. */
export interface FleetView {
  fleet: Fleet;
  /** Its last rollout. */
  rollout: FleetRollout | undefined;
  members: readonly Member[];
  verdicts: Verdicts | undefined;
  tickedAt: Date;
}

interface GaugeDefinition {
  name: string;
  help: string;
  labels?: readonly string[];
  rows: (view: FleetView, now: Date) => readonly Row[];
}

/** A gauge of a rollout: it has no value, or the value 0, when no rollout is active. */
const single = (
  name: string,
  help: string,
  valueOf: (status: NonNullable<FleetRollout['status']>, now: Date) => number,
): GaugeDefinition => ({
  name,
  help,
  rows: ({ rollout }, now) => [[{}, isActive(rollout) ? valueOf(rollout.status ?? {}, now) : 0]],
});

const GAUGES: readonly GaugeDefinition[] = [
  {
    name: 'members',
    help: 'Members by the version that they run',
    labels: ['version'],
    rows: ({ fleet }) =>
      (fleet.status?.versions ?? []).map(({ version, members }) => [{ version }, members] as const),
  },
  {
    name: 'rollout_info',
    help: 'The last rollout: 1 while it is active, 0 when it has ended',
    labels: ['rollout', 'version', 'source_version', 'mode', 'state'],
    rows: ({ rollout }) => {
      if (rollout?.status?.state === undefined) return [];
      const { metadata, spec, status } = rollout;
      const { state = '', mode = '' } = status;
      const labels = { rollout: metadata.name, version: spec.version, mode, state };
      return [[{ ...labels, source_version: spec.sourceVersion ?? '' }, Number(isActive(rollout))]];
    },
  },
  single('rollout_active', '1 while a rollout is running or paused', () => 1),
  {
    name: 'rollout_paused',
    help: '1 while the rollout is paused',
    labels: ['version', 'wave'],
    rows: ({ rollout }) => {
      if (rollout === undefined) return [];
      const { state, wave = 0 } = rollout.status ?? {};
      return [[{ version: rollout.spec.version, wave: String(wave) }, Number(state === 'Paused')]];
    },
  },
  {
    name: 'rollout_held',
    help: '1 while the rollout waits for a window that is going to open, or for the policy of a member',
    rows: ({ rollout, members }) => {
      const { state, waiting } = rollout?.status ?? {};
      // A member whose policy never opens has an alert of its own.
      const willOpen =
        waiting?.until !== undefined || members.some(({ awaitsWindow }) => awaitsWindow === true);
      return [[{}, Number(state === 'Running' && waiting?.for === 'Window' && willOpen)]];
    },
  },
  single('rollout_started_timestamp_seconds', 'When the active rollout started', ({ startedAt }) =>
    secondsOf(startedAt),
  ),
  single('wave', 'The wave that is being updated', ({ wave = 0 }) => wave),
  single(
    'wave_age_seconds',
    'Time since that wave started',
    ({ waveStartedAt }, now) => now.getTime() / 1000 - secondsOf(waveStartedAt),
  ),
  single(
    'healthy_since_timestamp_seconds',
    'Since when all updated members pass the gate',
    ({ healthySince }) => secondsOf(healthySince),
  ),
  {
    name: 'wave_members',
    help: 'Members of each wave by the state of their update; failing ones run the version and fail the gate',
    labels: ['wave', 'state'],
    rows: ({ rollout }) =>
      (rollout?.status?.waves ?? []).flatMap((wave) => {
        const { number, members, converged, failed, unreachable = 0, failing } = wave;
        const waiting = members - converged - failed - unreachable;
        const states = { waiting, converged: converged - failing, failing, failed, unreachable };
        return Object.entries(states).map(([state, count]): Row => [
          { wave: String(number), state },
          isActive(rollout) ? count : 0,
        ]);
      }),
  },
  {
    name: 'gate_members',
    help: 'Updated members by what the gate says about them',
    labels: ['verdict'],
    rows: ({ rollout, verdicts }) =>
      (['passing', 'failing', 'unmeasured', 'exempt'] as const).map((verdict) => [
        { verdict },
        isActive(rollout) ? (verdicts?.[verdict] ?? 0) : 0,
      ]),
  },
  {
    name: 'pause_info',
    help: 'Why the rollout is paused',
    labels: ['wave', 'member', 'region', 'signal'],
    rows: ({ rollout }) => {
      const { state, pause } = rollout?.status ?? {};
      if (state !== 'Paused' || pause === undefined) return [];
      const { wave, member = '', region = '', signal = pause.by } = pause;
      return [[{ wave: String(wave), member, region, signal }, 1]];
    },
  },
  ...(['value', 'baseline'] as const).map((field): GaugeDefinition => ({
    name: `failing_${field}`,
    help: `Signals of the worst members that fail the gate: ${field === 'value' ? 'now' : 'before the update'}`,
    labels: ['member', 'region', 'signal'],
    rows: ({ rollout }) =>
      (isActive(rollout) ? (rollout.status?.failing ?? []) : []).flatMap((failing): Row[] => {
        const { member, region = '', signal, [field]: value } = failing;
        return value === undefined ? [] : [[{ member, region, signal }, value]];
      }),
  })),
  {
    name: 'last_tick_timestamp_seconds',
    help: 'When the controller last looked at the Fleet',
    rows: ({ tickedAt }) => [[{}, tickedAt.getTime() / 1000]],
  },
];

const FIELDS = ['outboxDepth', 'fdWaitTimeouts', 'peerConnectionFailures', 'memoryPressure'] as const;
const PRESSURE = { none: 0, high: 1, critical: 2 } as const;

/** With thousands of members, these are many series, so a flag turns them on. */
const REPORT: GaugeDefinition = {
  name: 'report',
  help: 'The combined reports of the pods of each member',
  labels: ['member', 'field'],
  rows: ({ members }) =>
    members.flatMap(({ key: member, sample }) =>
      FIELDS.flatMap((field): Row[] => {
        const value = sample?.report[field];
        if (value === undefined) return [];
        return [[{ member, field }, typeof value === 'string' ? PRESSURE[value] : value]];
      }),
    ),
};

/** The metrics of Fleets. Gauges are computed when they are read, so that they cost nothing in between. */
export class FleetMetrics {
  readonly notificationsFailed: Counter;
  readonly #actions: Counter<'verb' | 'result'>;
  readonly #rollouts: Counter<'outcome'>;
  readonly #ticks: Histogram;
  #views: () => readonly FleetView[] = () => [];

  constructor(meter: Instruments, { perMember }: { perMember: boolean }) {
    for (const definition of perMember ? [...GAUGES, REPORT] : GAUGES) this.#addGauge(meter, definition);
    this.#actions = meter.counter(
      `${PREFIX}actions_total`,
      'Decisions about Fleets by verb and result: Done or Refused',
      ['verb', 'result'],
    );
    this.#rollouts = meter.counter(
      `${PREFIX}rollouts_total`,
      'Ended rollouts by outcome: Completed, Aborted or Superseded',
      ['outcome'],
    );
    this.notificationsFailed = meter.counter(
      `${PREFIX}notifications_failed_total`,
      'Messages about rollouts that could not be sent',
    );
    this.#ticks = meter.histogram(
      `${PREFIX}tick_duration_seconds`,
      'Time to decide what happens next in a Fleet',
      SECONDS,
    );
  }

  /** @param views returns all Fleets that this process takes care of */
  show(views: () => readonly FleetView[]): void {
    this.#views = views;
  }

  ticked(ms: number): void {
    this.#ticks.observe(ms / 1000);
  }

  /** Counts what was written. */
  wrote(writes: readonly Write[]): void {
    for (const write of writes) {
      if (write.do !== 'writeStatus') continue;
      const { kind } = write.object;
      if (kind === 'FleetAction') this.#countAction(write.object as FleetAction);
      if (kind === 'FleetRollout') this.#countRollout(write.object as FleetRollout);
    }
  }

  #countAction({ spec: { verb }, status }: FleetAction): void {
    if (status?.result !== undefined) this.#actions.inc({ verb, result: status.result });
  }

  /** The status of a rollout is written only once after it has ended. */
  #countRollout(rollout: FleetRollout): void {
    const { state } = rollout.status ?? {};
    if (state !== undefined && !isActive(rollout)) this.#rollouts.inc({ outcome: state });
  }

  #addGauge(meter: Instruments, { name, help, labels = [], rows }: GaugeDefinition): void {
    meter.computed(PREFIX + name, help, ['namespace', 'fleet', ...labels], () =>
      this.#views().flatMap((view) => {
        const { namespace = '', name: fleet } = view.fleet.metadata;
        return rows(view, new Date()).map(([own, value]): Row => [{ namespace, fleet, ...own }, value]);
      }),
    );
  }
}

function isActive(rollout: FleetRollout | undefined): rollout is FleetRollout {
  const state = rollout?.status?.state;
  return state === 'Running' || state === 'Paused';
}

function secondsOf(time: string | undefined): number {
  return time === undefined ? 0 : Date.parse(time) / 1000;
}

import type { FleetAction } from '../../api/fleet/action.ts';
import type { FleetRollout } from '../../api/fleet/rollout.ts';
import type { Fleet } from '../../api/fleet/fleet.ts';
import { signalsOf } from '../../engine/fleet/evidence/signals.ts';
import { type FleetState, MAX_NAMED } from '../fleet/read.ts';
import { soaked, waveState } from '../lines/fleetWaves.ts';
import { failingText, lateText, nextText } from '../lines/fleetWhy.ts';
import { verbText } from '../lines/fleetActions.ts';
import { printable } from '../text/text.ts';
import type { PresentMember } from './fleetMembers.ts';
import { fleetOffers } from './fleetOffers.ts';
import { type Standing, Standings } from './memberLines.ts';
import type { FleetActionLine, FleetPage, FleetWaveLine, PodCause, RolloutLine } from './protocol.ts';
import { fleetRow } from './rows.ts';
import { rolloutOffers } from './setOffers.ts';
import type { ReleaseSet } from '../../api/set.ts';
import { type Mark, versionMark } from './marks.ts';
import { isOfReleases } from './membership.ts';
import { defined } from '../../engine/objects/value.ts';
import { versionChange } from '../../engine/fleet/state/versionName.ts';

/** Members and actions that are sent at first. */
const SHOWN = 50;

interface Present {
  lacks: string | undefined;
  /** Text in the names of members. */
  find: string;
  members: readonly PresentMember[];
  /** Why the pods of members are not ready. */
  causes: ReadonlyMap<string, PodCause | undefined>;
  set: ReleaseSet | undefined;
}

const STANDING_MARKS: Partial<Record<Standing, Mark>> = { Updating: 'u', 'Not reachable': 'x' };

/** Everything that the page of a Fleet shows. */
export function fleetView(
  { state, actions }: { state: FleetState; actions: readonly FleetAction[] },
  { lacks, find, members, causes, set }: Present,
): FleetPage {
  const { fleet, rollout, rollouts } = state;
  const { updated = 0, total = 0 } = fleet.status?.members ?? {};
  const { releaseSet } = fleet.spec.members;
  const found = find === '' ? members : members.filter(({ key }) => key.includes(find));
  const isActive = rollout?.status?.state === 'Running' || rollout?.status?.state === 'Paused';
  const versions = sharesOf(fleet.status ?? {});
  const standings = new Standings(state, causes);
  const markOf = (one: PresentMember): Mark =>
    standings.isFailing(one)
      ? 'f'
      : (STANDING_MARKS[standings.of(one)] ??
        versionMark(versions.findIndex(({ version }) => version === one.version)));
  const byWave = Map.groupBy(members, ({ record }) => record?.wave);
  const marksOf = (wave: number): string => (byWave.get(wave) ?? []).map(markOf).join('');
  const ofRollout = isActive ? troublesOf(state) : [];
  const others = standings
    .first(members, MAX_NAMED)
    .filter(({ name, isFailing }) => isFailing && !ofRollout.some(({ member }) => member === name))
    .map(({ name, cause, leftOut }) => ({
      member: name,
      text: `${name} is not healthy${leftOut === undefined ? '' : `, and is left out (${leftOut})`}${cause === undefined || causes.get(name) !== undefined ? '.' : `: ${cause}`}`,
    }));
  const row = fleetRow(fleet, rollout, set);
  const isGreenInVain = row.state === 'Healthy' && others.length > 0;
  return {
    type: 'fleet',
    row: isGreenInVain ? { ...row, state: 'Degraded', summary: 'Some members are not healthy.' } : row,
    ...(releaseSet !== undefined && { set: releaseSet }),
    generation: generationOf(state),
    change:
      rollout === undefined ? '' : versionChange(fleet, rollout.spec.sourceVersion, rollout.spec.version),
    version: fleet.status?.version ?? '',
    updated,
    total,
    troubles: [...ofRollout, ...others].map((one) => ({
      ...one,
      ...defined({ pods: causes.get(one.member) }),
    })),
    ...waitIn(rollout),
    hasPages: isOfReleases(fleet),
    ...(isActive ? { then: nextText(rollout) } : {}),
    waves:
      rollout === undefined
        ? []
        : rollout.spec.waves.map((wave) => waveLine(wave, rollout, marksOf(wave.number))),
    members: standings.first(found, SHOWN),
    moreMembers: Math.max(0, found.length - SHOWN),
    versions,
    actions: actions.slice(0, SHOWN).map((action) => actionLine(fleet, action)),
    rollouts: rollouts.toReversed().map((one) => rolloutLine(fleet, one)),
    offers: releaseSet === undefined ? fleetOffers(fleet, rollout, rollouts) : rolloutOffers(fleet, rollout),
    ...(lacks === undefined ? {} : { lacks }),
  };
}

export function waitIn(rollout: FleetRollout | undefined): Pick<FleetPage, 'wait'> {
  const { state, waiting } = rollout?.status ?? {};
  return state === 'Running' && waiting !== undefined
    ? { wait: { ...waiting, message: printable(waiting.message) } }
    : {};
}

/** Changes when the offers do. */
export function generationOf({ fleet, rollout }: Pick<FleetState, 'fleet' | 'rollout'>): string {
  const { state, attempt, mode } = rollout?.status ?? {};
  return [fleet.metadata.generation, rollout?.metadata.name, state, attempt, mode].join(' ');
}

/** The version of the Fleet comes first, even if no member runs it yet. */
function sharesOf({ version = '', versions = [] }: NonNullable<Fleet['status']>): FleetPage['versions'] {
  const own = versions.find((one) => one.version === version) ?? { version, members: 0 };
  return [own, ...versions.filter((one) => one !== own)];
}

/** Each text begins with its member. */
function troublesOf({ fleet, rollout }: FleetState): FleetPage['troubles'] {
  const signals = signalsOf(fleet.spec);
  const { failing = [], late = [] } = rollout?.status ?? {};
  return [
    ...failing
      .slice(0, MAX_NAMED)
      .map((one) => ({ member: one.member, text: printable(failingText(one, signals)) })),
    ...late.map((one) => ({ member: one.member, text: printable(lateText(one)) })),
  ];
}

function waveLine(
  wave: FleetRollout['spec']['waves'][number],
  { status = {} }: FleetRollout,
  marks: string,
): FleetWaveLine {
  const { number, name } = wave;
  const counts = status.waves?.find((one) => one.number === number);
  const { members = wave.members, converged = 0, failing: fails = 0 } = counts ?? {};
  const recorded = waveState(wave, status);
  // An expedited rollout updates later waves too.
  const isHurried =
    status.mode === 'Expedited' && recorded === 'Waiting' && (marks.includes('u') || converged > 0);
  const state = isHurried ? (converged < members ? 'Updating' : 'Updated') : recorded;
  return { number, name, state, marks, members, converged, failing: fails, soaked: soaked(wave, status) };
}

function actionLine(
  fleet: FleetState['fleet'],
  { metadata, spec, status = {} }: FleetAction,
): FleetActionLine {
  const { result, message = '', sourceVersion, targetVersion } = status;
  return {
    id: metadata.name,
    at: metadata.creationTimestamp ?? '',
    verb: verbText(spec),
    actor: printable(spec.actor ?? 'not known'),
    reason: printable(spec.reason),
    change: versionChange(fleet, sourceVersion, targetVersion),
    outcome: printable(result === undefined ? 'waits for the controller' : message || result),
    isRefused: result === 'Refused',
  };
}

function rolloutLine(fleet: FleetState['fleet'], { metadata, spec, status = {} }: FleetRollout): RolloutLine {
  const { state = 'Running', startedAt, conditions } = status;
  return {
    name: metadata.name,
    change: versionChange(fleet, spec.sourceVersion, spec.version),
    state,
    ...(startedAt === undefined ? {} : { startedAt }),
    message: printable(conditions?.[0]?.message ?? ''),
  };
}

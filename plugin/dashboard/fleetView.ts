import type { FleetAction } from '../../api/fleet/action.ts';
import type { FleetRollout } from '../../api/fleet/rollout.ts';
import type { FleetWaveMember } from '../../api/fleet/wave.ts';
import { signalsOf } from '../../engine/fleet/signals.ts';
import type { FleetState } from '../fleet/read.ts';
import { soaked, waveState } from '../fleet/statusPage.ts';
import { failingText, lateText, MAX_NAMED, nextText } from '../fleet/whyPage.ts';
import { verbText } from '../fleet/lists.ts';
import { printable } from '../text/text.ts';
import { fleetOffers } from './offers.ts';
import type { FleetActionLine, FleetPage, FleetWaveLine, MemberLine, RolloutLine } from './protocol.ts';
import { fleetRow } from './rows.ts';

/** Members and actions that are sent at first. */
const SHOWN = 50;

/** Everything that the page of a Fleet shows. @param find text in the names of members */
export function fleetView(
  { state, actions }: { state: FleetState; actions: readonly FleetAction[] },
  { lacks, find }: { lacks: string | undefined; find: string },
): FleetPage {
  const { fleet, rollout, rollouts, members } = state;
  const { updated = 0, total = 0 } = fleet.status?.members ?? {};
  const found = members.filter(({ namespace, name }) => `${namespace}/${name}`.includes(find));
  const isActive = rollout?.status?.state === 'Running' || rollout?.status?.state === 'Paused';
  return {
    type: 'fleet',
    row: fleetRow(fleet, rollout),
    generation: generationOf(state),
    change: rollout === undefined ? '' : changeText(rollout.spec.sourceVersion, rollout.spec.version),
    version: fleet.status?.version ?? '',
    ...{ updated, total },
    troubles: isActive
      ? [...failing(state), ...(rollout.status?.late ?? []).map((one) => printable(lateText(one)))]
      : [],
    ...(isActive ? { then: nextText(rollout) } : {}),
    waves: rollout === undefined ? [] : rollout.spec.waves.map((wave) => waveLine(wave, rollout)),
    members: firstMembers(found),
    moreMembers: Math.max(0, found.length - SHOWN),
    versions: fleet.status?.versions ?? [],
    actions: actions.slice(0, SHOWN).map(actionLine),
    rollouts: rollouts.toReversed().map(rolloutLine),
    offers: fleetOffers(fleet, rollout),
    ...(lacks === undefined ? {} : { lacks }),
  };
}

/** Changes when the offers do. */
export function generationOf({ fleet, rollout }: Pick<FleetState, 'fleet' | 'rollout'>): string {
  const { state, attempt, mode } = rollout?.status ?? {};
  return [fleet.metadata.generation, rollout?.metadata.name, state, attempt, mode].join(' ');
}

function changeText(from: string | undefined, to = ''): string {
  return from === undefined || from === to ? to : `${from} → ${to}`;
}

function failing({ fleet, rollout }: FleetState): string[] {
  const signals = signalsOf(fleet.spec);
  return (rollout?.status?.failing ?? [])
    .slice(0, MAX_NAMED)
    .map((one) => printable(failingText(one, signals)));
}

function waveLine(wave: FleetRollout['spec']['waves'][number], { status = {} }: FleetRollout): FleetWaveLine {
  const { number, name } = wave;
  const counts = status.waves?.find((one) => one.number === number);
  const { members = wave.members, converged = 0, failing: fails = 0 } = counts ?? {};
  const state = waveState(wave, status);
  return { number, name, state, members, converged, failing: fails, soaked: soaked(wave, status) };
}

const ORDER: readonly FleetWaveMember['state'][] = [
  'Failed',
  'Unreachable',
  'Scheduled',
  'Converged',
  'Waiting',
];

/** There may be thousands, so they are not sorted. */
function firstMembers(members: FleetState['members']): MemberLine[] {
  const byState = Map.groupBy(members, ({ state }) => state);
  return ORDER.flatMap((state) => byState.get(state)?.slice(0, SHOWN) ?? [])
    .slice(0, SHOWN)
    .map(({ namespace, name, wave, state }) => ({ name: `${namespace}/${name}`, wave, state }));
}

function actionLine({ metadata, spec, status = {} }: FleetAction): FleetActionLine {
  const { result, message = '', sourceVersion, targetVersion } = status;
  return {
    id: metadata.name,
    at: metadata.creationTimestamp ?? '',
    verb: verbText(spec),
    actor: printable(spec.actor ?? 'not known'),
    reason: printable(spec.reason),
    change: changeText(sourceVersion, targetVersion),
    outcome: printable(result === undefined ? 'waits for the controller' : message || result),
  };
}

function rolloutLine({ metadata, spec, status = {} }: FleetRollout): RolloutLine {
  const { state = 'Running', startedAt, conditions } = status;
  return {
    name: metadata.name,
    change: changeText(spec.sourceVersion, spec.version),
    state,
    ...(startedAt === undefined ? {} : { startedAt }),
    message: printable(conditions?.[0]?.message ?? ''),
  };
}

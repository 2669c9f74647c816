import type { FleetAction } from '../../api/fleet/action.ts';
import type { FleetRollout } from '../../api/fleet/rollout.ts';
import type { Fleet } from '../../api/fleet/fleet.ts';
import { signalsOf } from '../../engine/fleet/evidence/signals.ts';
import { type FleetState, MAX_NAMED } from '../fleet/read.ts';
import { soaked, waveState } from '../lines/fleetWaves.ts';
import { failingText, lateText, nextText } from '../lines/fleetWhy.ts';
import { verbText } from '../lines/fleetActions.ts';
import { printable } from '../text/text.ts';
import { fleetOffers } from './offers.ts';
import type { FleetActionLine, FleetPage, FleetWaveLine, PodCause, RolloutLine } from './protocol.ts';
import { fleetRow } from './rows.ts';
import { rolloutOffers } from './setOffers.ts';
import type { ReleaseSet } from '../../api/set.ts';
import { type Mark, versionMark } from './marks.ts';
import { isOfReleases } from './membership.ts';
import { storeKey } from '../../api/object.ts';
import { defined } from '../../engine/objects/value.ts';

/** Members and actions that are sent at first. */
const SHOWN = 50;

type Member = FleetState['members'][number];

/**
 * Everything that the page of a Fleet shows.
 * @param find text in the names of members
 * @param causes why the pods of members are not ready
 * @param ailing UIDs of members that say themselves that they have failed
 */
export function fleetView(
  { state, actions }: { state: FleetState; actions: readonly FleetAction[] },
  {
    lacks,
    find,
    ailing,
    causes,
    set,
  }: {
    lacks: string | undefined;
    find: string;
    ailing: ReadonlySet<string | undefined>;
    causes: ReadonlyMap<string, PodCause | undefined>;
    set: ReleaseSet | undefined;
  },
): FleetPage {
  const { fleet, rollout, rollouts, members } = state;
  const { updated = 0, total = 0 } = fleet.status?.members ?? {};
  const { releaseSet } = fleet.spec.members;
  const found =
    find === '' ? members : members.filter(({ namespace, name }) => `${namespace}/${name}`.includes(find));
  const isActive = rollout?.status?.state === 'Running' || rollout?.status?.state === 'Paused';
  const versions = sharesOf(fleet.status ?? {});
  const culprits = new Set(isActive ? rollout.status?.failing?.map(({ member }) => member) : []);
  const leftOut = new Map(
    fleet.status?.leftOut?.map(({ member, why }) => [member, printable(`Left out (${why})`)]),
  );
  const isAiling = (one: Member): boolean =>
    ailing.has(one.uid) || (causes.size > 0 && causes.get(storeKey(one))?.isFailing === true);
  const isFailing = (one: Member): boolean =>
    one.state === 'Failed' || (culprits.size > 0 && culprits.has(storeKey(one))) || isAiling(one);
  const versionOf = (one: Member): string =>
    (one.state === 'Waiting' ? one.from : rollout?.spec.version) ?? '';
  const markOf = (one: Member): Mark =>
    isFailing(one)
      ? 'f'
      : (STATE_MARKS[one.state] ??
        versionMark(versions.findIndex(({ version }) => version === versionOf(one))));
  const byWave = Map.groupBy(members, ({ wave }) => wave);
  const marksOf = (wave: number): string => (byWave.get(wave) ?? []).map(markOf).join('');
  return {
    type: 'fleet',
    row: fleetRow(fleet, rollout, set),
    ...(releaseSet !== undefined && { set: releaseSet }),
    generation: generationOf(state),
    change: rollout === undefined ? '' : changeText(rollout.spec.sourceVersion, rollout.spec.version),
    version: fleet.status?.version ?? '',
    updated,
    total,
    troubles: isActive
      ? troublesOf(state).map((one) => ({ ...one, ...defined({ pods: causes.get(one.member) }) }))
      : [],
    ...waitIn(rollout),
    hasPages: isOfReleases(fleet),
    ...(isActive ? { then: nextText(rollout) } : {}),
    waves:
      rollout === undefined
        ? []
        : rollout.spec.waves.map((wave) => ({ ...waveLine(wave, rollout), marks: marksOf(wave.number) })),
    members: firstMembers(found, isFailing).map((one) => ({
      name: storeKey(one),
      wave: one.wave,
      state: culprits.has(storeKey(one))
        ? 'Fails the gate'
        : isAiling(one) && one.state !== 'Failed'
          ? 'Not healthy'
          : (leftOut.get(storeKey(one)) ?? WORDS[one.state]),
      account: printable(one.account),
      version: printable(versionOf(one)),
      isFailing: isFailing(one),
    })),
    moreMembers: Math.max(0, found.length - SHOWN),
    versions,
    actions: actions.slice(0, SHOWN).map(actionLine),
    rollouts: rollouts.toReversed().map(rolloutLine),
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

function changeText(from: string | undefined, to = ''): string {
  return from === undefined || from === to ? to : `${from} → ${to}`;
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
): Omit<FleetWaveLine, 'marks'> {
  const { number, name } = wave;
  const counts = status.waves?.find((one) => one.number === number);
  const { members = wave.members, converged = 0, failing: fails = 0 } = counts ?? {};
  const state = waveState(wave, status);
  return { number, name, state, members, converged, failing: fails, soaked: soaked(wave, status) };
}

/** In the order of the list. */
const WORDS: Readonly<Record<Member['state'], string>> = {
  Failed: 'Failed',
  Unreachable: 'Not reachable',
  Scheduled: 'Updating',
  Converged: 'Updated',
  Waiting: 'Waiting',
};

const STATE_MARKS: Partial<Record<Member['state'], Mark>> = { Scheduled: 'u', Unreachable: 'x' };

/** There may be thousands, so they are not sorted. */
function firstMembers(members: readonly Member[], isFailing: (member: Member) => boolean): Member[] {
  const byState = Map.groupBy(members, (one): string => (isFailing(one) ? 'Failed' : one.state));
  return Object.keys(WORDS)
    .flatMap((state) => byState.get(state)?.slice(0, SHOWN) ?? [])
    .slice(0, SHOWN);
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
    isRefused: result === 'Refused',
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

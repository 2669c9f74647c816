import { CONVERGED_REASONS } from '../../api/conditions.ts';
import type { FleetStatus } from '../../api/fleet/fleet.ts';
import type { FleetRollout } from '../../api/fleet/rollout.ts';
import { firstLines, sentence, count } from '../../api/text.ts';
import { type Observation, timestamp, withCondition } from '../status/conditions.ts';
import { declaresAnother } from './state/edits.ts';
import { isNew, lacks, type Member, runs } from './members/member.ts';
import { exceptions } from './rollout/running.ts';
import { currentRollout, type Situation } from './state/situation.ts';

// The condition Converged of a Fleet.

const NAMED = 5;

/** The conditions from the moment in which another rollout is wanted. */
export function beginning(
  { fleet, now }: Situation,
  version: string,
): NonNullable<FleetStatus['conditions']> {
  const context = { now: timestamp(now), generation: fleet.metadata.generation ?? 1 };
  return withCondition(fleet.status?.conditions ?? [], 'Converged', begins(version), context);
}

function begins(version = 'another version'): Observation {
  return said('Running', `the rollout of ${version} begins`);
}

function said(reason: keyof typeof CONVERGED_REASONS, message: string): Observation {
  return { status: CONVERGED_REASONS[reason].status, reason, message: sentence(message) };
}

/** @returns undefined until a rollout is recorded */
export function convergedOf(situation: Situation): Observation | undefined {
  const { fleet } = situation;
  const rollout = currentRollout(situation);
  const { state, conditions } = rollout?.status ?? {};
  if (rollout === undefined || state === undefined) return undefined;
  if (fleet.spec.version !== undefined && declaresAnother(fleet)) return begins(fleet.spec.version);
  if (state !== 'Completed')
    return said(state === 'Superseded' ? 'Running' : state, conditions?.[0]?.message ?? '');
  const others = divergedIn(situation, rollout);
  if (others.length === 0) return said('Completed', completedText(rollout, situation.members));
  const names = firstLines(others, NAMED, ({ key, detail }) => (detail === '' ? key : `${key} (${detail})`));
  const verb = others.length === 1 ? 'does' : 'do';
  return said(
    'Diverged',
    `${count(others.length, 'member')} ${verb} not run ${rollout.spec.version}: ${names.join(', ')}`,
  );
}

/** The members whose pods do not run the version, although the rollout has not left them behind. */
export function divergedIn({ members, updateOf, memory, now }: Situation, { spec }: FleetRollout): Member[] {
  return members.filter((member) => {
    if (member.skippedBy !== undefined || runs(member, spec.version)) return false;
    const { state } = updateOf.get(member.uid)?.record ?? {};
    if (state === 'Failed' || state === 'Unreachable') return false;
    // A member that restarts or scales has pods of the same version.
    const hasRun =
      (memory.get(member.key)?.ran ?? (state === 'Converged' ? spec.version : '')) === spec.version;
    const isBehind = member.pods === 'Old' && !hasRun && !isNew(member, now);
    return lacks(member, spec.version) || isBehind || member.failure?.reason === 'RolledBack';
  });
}

/** Members that were left out get the version when they return, so those that are left out now are named. */
function completedText({ spec, status = {} }: FleetRollout, members: readonly Member[]): string {
  const others = exceptions({ waves: (status.waves ?? []).map((wave) => ({ ...wave, skipped: 0 })) });
  const out = members.filter(
    (member) => member.skippedBy !== undefined && (!runs(member, spec.version) || member.isHealthy === false),
  );
  const names = firstLines(out, NAMED, ({ key, skippedBy = '' }) => `${key} (${skippedBy})`).join(', ');
  const left =
    out.length === 0 ? '' : `${others === '' ? ', except for' : ' and'} ${out.length} left out: ${names}`;
  return `all members run ${spec.version}${others}${left}`;
}

import type { RolloutEvent } from '../../../api/fleet/fleet.ts';
import type { FleetRollout, FleetRolloutStatus } from '../../../api/fleet/rollout.ts';
import type { Write } from './input.ts';

/** Writes a status, with an event for what people want to know at once: a rollout has started, paused, ended or been expedited, or needs an approval. */
export function statusWrites(before: FleetRollout, status: FleetRolloutStatus): Write[] {
  const rollout = { ...before, status };
  const write = { do: 'writeStatus', object: rollout } as const;
  const reason = reasonOf(before.status, status);
  if (reason === undefined) return [write];
  const type = reason === 'RolloutPaused' || reason === 'RolloutAborted' ? 'Warning' : 'Normal';
  const message = `${rollout.metadata.name}: ${textOf(reason, rollout)}`;
  return [write, { do: 'event', type, reason, message, rollout }];
}

function reasonOf(
  before: FleetRolloutStatus | undefined,
  { state, mode, canary, waiting }: FleetRolloutStatus,
): RolloutEvent | undefined {
  if (state === 'Running') {
    if (before?.state === undefined) return 'RolloutStarted';
    const isPlanned = before.mode === 'CanaryFirst' && canary?.skippedBy === undefined;
    if (before.mode !== mode && !isPlanned) return 'RolloutExpedited';
    if (before.state === 'Paused') return 'RolloutResumed';
    // The message names the wave.
    const isKnown = before.waiting?.message === waiting?.message;
    return waiting?.for === 'Approval' && !isKnown ? 'RolloutAwaitsApproval' : undefined;
  }
  return state === undefined || state === before?.state ? undefined : `Rollout${state}`;
}

function textOf(reason: RolloutEvent, { spec, status = {} }: FleetRollout): string {
  const { version, sourceVersion, waves } = spec;
  const members = waves.reduce((sum, wave) => sum + wave.members, 0);
  if (reason === 'RolloutStarted' && spec.joining === true)
    return `rolling out ${version} to the members that lack it: ${members}`;
  if (reason === 'RolloutStarted')
    return `rolling out ${version}${sourceVersion === undefined ? '' : `, after ${sourceVersion},`} to ${members} members in ${waves.length} waves`;
  if (reason === 'RolloutExpedited')
    return `updating ${status.mode === 'CanaryFirst' ? 'all members at once after the canary' : 'all members at once'} to ${version}`;
  if (reason === 'RolloutResumed') return `attempt ${status.attempt ?? 1} to roll out ${version}`;
  const said = status.conditions?.[0]?.message ?? version;
  if (reason !== 'RolloutPaused') return said;
  const { message = '', wave = 0, member, region, signal } = status.pause ?? {};
  const place = region === undefined ? member : `${member ?? ''} in ${region}`;
  const who =
    member === undefined || message.includes(member) ? '' : ` (${signal ?? 'not updated'}: ${place ?? ''})`;
  return `${version} is paused in wave ${wave}. ${said}${who}`;
}

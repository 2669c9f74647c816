// The state of a wave of a Fleet, in words.
import { limitText } from '../../api/duration.ts';
import type { FleetRollout, FleetRolloutStatus } from '../../api/fleet/rollout.ts';

export type Wave = FleetRollout['spec']['waves'][number];

export function number(value: number): string {
  return value.toLocaleString('en-US');
}

export function isBegun({ number: wave }: Wave, { wave: current = 0, state }: FleetRolloutStatus): boolean {
  return wave <= current || state === 'Completed';
}

export function waveState(wave: Wave, status: FleetRolloutStatus): string {
  const { wave: current = 0, state = 'Running', step = 'Waiting' } = status;
  if (state === 'Completed' || wave.number < current) return 'Completed';
  if (wave.number > current) return 'Waiting';
  return state === 'Running' ? step : state;
}

export function soaked(wave: Wave, status: FleetRolloutStatus): string {
  const { now = 0, healthyFrom = now } = (status.step === 'Soaking' ? status.clock : undefined) ?? {};
  const isEmpty = status.waves?.[wave.number]?.members === 0;
  // A Fleet whose members ran the version from the start has completed it without a soak.
  if (
    !isBegun(wave, status) ||
    status.mode === 'Expedited' ||
    isEmpty ||
    (status.state === 'Completed' && now === 0)
  )
    return '-';
  const isCurrent = wave.number === status.wave && status.state !== 'Completed';
  return `${isCurrent ? limitText(Math.floor(now - healthyFrom) * 1000) : wave.soak} of ${wave.soak}`;
}

import type { ReleaseStatus } from '../../api/release.ts';

/** After a gate has opened, the pods of the next wave have this long to start before a newer revision may replace the version (ms). */
const WAVE_START_MS = 120_000;

/** When the time for the pods of the latest wave ends; undefined while only one wave has begun. */
export function waveStartEnd({ waves = [], attempt }: ReleaseStatus): number | undefined {
  const [, ...starts] = [...waves, ...(attempt?.waves ?? [])].map(({ startedAt }) => startedAt);
  const latest = starts.at(-1);
  return latest === undefined ? undefined : Date.parse(latest) + WAVE_START_MS;
}

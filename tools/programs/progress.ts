/** The state of a Go build. */
export interface Progress {
  /** Packages that the compiler has begun. */
  compiled: number;
  /** Packages that were not in the build cache at the start. */
  total: number;
  /** Time since the compiler started. */
  elapsedMs: number;
}

/** The first packages are small, so an estimate from them would be far too low. */
const SHARE_FOR_ESTIMATE = 0.1;

/** Describes how far a build is, and how long the rest takes at the speed so far. */
export function progressText({ compiled, total, elapsedMs }: Progress): string {
  if (compiled >= total) return 'linking';
  const count = `${compiled} of ${total} packages`;
  if (compiled < total * SHARE_FOR_ESTIMATE) return count;
  const minutes = Math.round(((elapsedMs / compiled) * (total - compiled)) / 60_000);
  return `${count}, ${minutes === 0 ? 'less than a minute' : `about ${minutes} min`} left`;
}

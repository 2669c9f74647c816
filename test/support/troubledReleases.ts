import * as fc from 'fast-check';
import type { SyncStrategy } from '../../api/annotations.ts';
import { configMapIn, deploymentIn, type Fate, sourceOf } from './wavedObjects.ts';

/** What happens to the Deployment of a wave, and how the wave waits for the one before it. */
export interface WaveTrouble {
  fail: Exclude<Fate['fail'], 'exit'>;
  /** What fixes it: the pod recovers in place, or the manifests get a new version. */
  fix: 'pod' | 'manifest';
  /** Time until the pod becomes ready or fails (ms). */
  delayMs: number;
  gate: { strategy: SyncStrategy; timeout?: string };
}

export interface TroubledRelease {
  namespace: string;
  name: string;
  waves: WaveTrouble[];
}

/** A wave that fails at its timeout must still continue when it is healthy. */
const GATES: WaveTrouble['gate'][] = [
  { strategy: 'waitForHealthy' },
  { strategy: 'waitForHealthyWithTimeout', timeout: '5m' },
  { strategy: 'waitForHealthyWithTimeout', timeout: '1s' },
];

const TROUBLE: fc.Arbitrary<WaveTrouble> = fc.record({
  fail: fc.oneof(
    { weight: 3, arbitrary: fc.constant(undefined) },
    { weight: 1, arbitrary: fc.constantFrom('crash', 'unready', 'image-pull', 'crash-later' as const) },
  ),
  fix: fc.constantFrom('pod', 'pod', 'manifest'),
  delayMs: fc.integer({ min: 0, max: 1_000 }),
  gate: fc.constantFrom(...GATES),
});

/**
 * Releases with failures that depend only on the seed.
 * @param shape namespaces for the Releases, and the number of waves in each
 */
export async function troubledReleases(
  seed: number,
  { namespaces, releases, waves }: { namespaces: readonly string[]; releases: number; waves: number },
): Promise<TroubledRelease[]> {
  const troubles = fc.array(TROUBLE, { minLength: waves, maxLength: waves });
  return (await fc.sample(troubles, { seed, numRuns: releases })).map((drawn, index) => ({
    namespace: namespaces[index % namespaces.length] ?? '',
    name: `release-${index}`,
    waves: drawn,
  }));
}

/** Name of the Deployment and the ConfigMap of a wave. */
export function nameInWave({ name }: TroubledRelease, wave: number): string {
  return `${name}-wave-${wave}`;
}

/** The manifests, with a Deployment and a ConfigMap for each wave. @param fixed waves that work in this version */
export function manifestsOf(release: TroubledRelease, fixed: ReadonlySet<number> = new Set()): string {
  return sourceOf(
    ...release.waves.flatMap(({ fail, delayMs, gate }, wave) => {
      const name = nameInWave(release, wave);
      const fate: Fate = {
        delay: `${delayMs}ms`,
        ...(fail === undefined || fixed.has(wave) ? {} : { fail }),
      };
      const place = { wave, ...gate };
      return [deploymentIn(place, name, fate), configMapIn(place, name)];
    }),
  );
}

import * as fc from 'fast-check';

/** Draws values without a preference for small ones. With this plugin, `fc.sample` does not infer their type. */
export function sampleUnbiased<T>(
  arbitrary: fc.Arbitrary<T>,
  options: { seed: number; numRuns: number },
): Promise<T[]> {
  return fc.sample<T>(arbitrary, { ...options, plugins: [fc.unbiased()] });
}

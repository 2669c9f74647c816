import { fileURLToPath } from 'node:url';

/**
 * Packages that the bundles take in another build. That of `yaml` for Node reads an environment variable for each token, which is a
 * sixth of its time. The other one is made of the same sources, and esbuild can leave out what is not used.
 */
export const ALIASES: Readonly<Record<string, string>> = {
  yaml: fileURLToPath(new URL('browser/index.js', import.meta.resolve('yaml/package.json'))),
};

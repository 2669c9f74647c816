import type { Plugin } from 'esbuild';
import { readManifests } from '../generate/readManifests.ts';

/** Embeds the manifests for `install`, already parsed. */
export const shippedManifests: Plugin = {
  name: 'manifests',
  setup(build) {
    build.onLoad({ filter: /\/client\/base\/shipped\.ts$/ }, async () => ({
      contents: `export const shippedManifests = () => JSON.parse(${JSON.stringify(JSON.stringify(await readManifests()))});`,
    }));
  },
};

import { hash } from 'node:crypto';
import type { Plugin } from 'esbuild';
import { readManifests } from '../generate/readManifests.ts';

/** Embeds the manifests for `install` as JSON, which is only parsed for the files that are asked for. */
export const shippedManifests: Plugin = {
  name: 'manifests',
  setup(build) {
    build.onLoad({ filter: /\/client\/base\/shipped\.ts$/ }, async () => {
      const manifests = await readManifests();
      const files = Object.entries(manifests).map(([path, objects]) => [path, JSON.stringify(objects)]);
      const contents = `export const SHIPPED_DIGEST = '${hash('sha256', JSON.stringify(manifests)).slice(0, 16)}';
        export const shippedManifests = (folder = '') => Object.fromEntries(${JSON.stringify(files)}
          .filter(([path]) => path.startsWith(folder)).map(([path, text]) => [path, JSON.parse(text)]));`;
      return { contents };
    });
  },
};

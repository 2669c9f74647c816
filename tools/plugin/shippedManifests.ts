import type { Plugin } from 'esbuild';
import { readManifests } from '../generate/readManifests.ts';
import { compressed } from './packed.ts';

const NAME = 'manifests';

/** Embeds the manifests for `install`, already parsed, as a compressed comment like the packages in packed.ts. */
export const shippedManifests: Plugin = {
  name: NAME,
  setup(build) {
    build.onLoad({ filter: /\/plugin\/install\/shipped\.ts$/ }, () => ({
      contents: `import { unpack } from '../../plugin/bundle/unpack.ts';
        export const shippedManifests = () => unpack('${NAME}').${NAME};`,
      loader: 'js',
    }));
  },
};

/** The comment to append to the program. */
export async function manifestsComment(): Promise<string> {
  return compressed(NAME, `exports.${NAME} = ${JSON.stringify(await readManifests())};`);
}

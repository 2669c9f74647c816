import { dirname, join } from 'node:path';
import { build as bundle, type BuildOptions, type Plugin } from 'esbuild';
import { compressed } from './packed.ts';

const NAME = 'program';
const FOLDER = join(import.meta.dirname, '..', '..', 'plugin');

/** Commands that people run most, and wait for. Node parses their code at each start, but not that of the others. */
const HOT: ReadonlySet<string> = new Set([
  './release/get.ts',
  './release/status.ts',
  './release/why.ts',
  './waves/status.ts',
  './fleet/commands.ts',
]);

/** What `run.ts` and `verbs.ts` load when it is needed. */
const IMPORTERS = /\/plugin\/(run|verbs)\.ts$/;

/**
 * Replaces the other commands by one that unpacks and runs the whole program. It is a program of its own, so that it recognizes
 * its own errors.
 */
export const coldCommands: Plugin = {
  name: 'cold-commands',
  setup(build) {
    build.onResolve({ filter: /^\.\// }, ({ path, kind, importer }) =>
      kind === 'dynamic-import' && IMPORTERS.test(importer) && !HOT.has(path)
        ? { path: join(dirname(importer), path), namespace: NAME }
        : undefined,
    );
    build.onLoad({ filter: /.*/, namespace: NAME }, async ({ path }) => {
      const names = Object.keys((await import(path)) as object);
      const own = names.map((name) => `${name}: (...given) => call(${JSON.stringify(name)}, given)`);
      return {
        contents: `${CALL}\nmodule.exports = { ${own.join(', ')} };`,
        resolveDir: join(FOLDER, 'bundle'),
      };
    });
  },
};

/** A command gets the whole command line; `complete` and `helpText` get what they were called with. */
const CALL = `const { unpack } = require('./unpack.ts');
const call = (name, given) => {
  const program = unpack('${NAME}');
  return name in program ? program[name](...given) : program.run(given[0].args, given[0].io);
};`;

/** The comment with the whole program. @param options of the bundle */
export async function programComment(options: BuildOptions): Promise<string> {
  const exported = [
    `export { run } from './run.ts';`,
    `export { complete } from './complete.ts';`,
    `export { helpText } from './help.ts';`,
  ];
  const { outputFiles } = await bundle({
    ...options,
    stdin: { contents: exported.join('\n'), resolveDir: FOLDER, loader: 'ts' },
    write: false,
  });
  return compressed(NAME, outputFiles[0]?.contents ?? '');
}

import { basename, join } from 'node:path';
import { build, type BuildOptions, type Plugin, transform } from 'esbuild';

export const ENTRY = './main.js';

const OLDER_ZLIB = join(import.meta.dirname, '..', '..', 'plugin', 'bundle', 'olderZlib.ts');
const TARGET = { platform: 'node', target: 'node20', minify: true } as const;

/** Whatever uses zlib gets its polyfills, and other commands do not load it. */
const withOlderZlib: Plugin = {
  name: 'older-zlib',
  setup(bundle) {
    bundle.onResolve({ filter: /^(?:node:)?zlib$/ }, ({ importer, namespace }) =>
      importer === OLDER_ZLIB || namespace === 'zlib'
        ? { path: 'node:zlib', external: true }
        : { path: 'zlib', namespace: 'zlib' },
    );
    bundle.onLoad({ filter: /.*/, namespace: 'zlib' }, () => ({
      contents: `require(${JSON.stringify(OLDER_ZLIB)}); module.exports = require('node:zlib');`,
      resolveDir: import.meta.dirname,
    }));
  },
};

/**
 * Splits a program where it imports lazily. Each chunk is CommonJS, which Node starts faster than an ES module.
 * @returns a comment for each chunk, which plugin/bundle/load.ts reads
 */
export async function chunksOf(
  entry: string,
  { inject = [], plugins = [] }: Pick<BuildOptions, 'inject' | 'plugins'>,
): Promise<string> {
  const { outputFiles } = await build({
    ...{ ...TARGET, entryPoints: [entry], inject, plugins: [...plugins, withOlderZlib] },
    ...{ bundle: true, splitting: true, format: 'esm', outdir: '/', write: false, logLevel: 'warning' },
    define: { 'import.meta.url': 'bundleUrl' },
  });
  const comments = outputFiles.map(async ({ path, text }) => {
    const { code } = await transform(text, {
      ...TARGET,
      format: 'cjs',
      supported: { 'dynamic-import': false },
    });
    return `//chunk:./${basename(path)}:${JSON.stringify(code)}\n`;
  });
  return (await Promise.all(comments)).join('');
}

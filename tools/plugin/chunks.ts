import { hash } from 'node:crypto';
import { basename, join, parse } from 'node:path';
import { brotliCompressSync, constants } from 'node:zlib';
import { build, type Plugin, transform } from 'esbuild';
import { ALIASES } from '../bundle/aliases.ts';
import { inAscii } from '../bundle/ascii.ts';

const BUNDLE = join(import.meta.dirname, '..', '..', 'plugin', 'bundle');
const OLDEST_NODE = 26;
const TARGET = { platform: 'node', target: `node${OLDEST_NODE}`, minify: true } as const;

/** It runs before the loader, which an older Node must still be able to parse. */
const NODE_CHECK =
  `if(parseInt(process.versions.node)<${OLDEST_NODE}){` +
  `console.error("error: kubectl-convoy needs Node ${OLDEST_NODE} or later, but this is Node "+process.versions.node);process.exit(1)}`;

const QUICKLY = { params: { [constants.BROTLI_PARAM_QUALITY]: 5 } };

interface Additions {
  plugins?: Plugin[];
  /** Modules that share no chunk with their importers, so that they only run when they are used. */
  apart?: string[];
}

/** The text of a program in one file: a small loader, and after it the chunks. */
export async function programOf(entry: string, additions: Additions): Promise<string> {
  const chunks = await chunksOf(entry, additions);
  const { outputFiles } = await build({
    define: { BUILD: JSON.stringify(hash('sha256', chunks).slice(0, 16)) },
    banner: { js: NODE_CHECK },
    stdin: {
      contents: `require('./load.ts').load('./${parse(entry).name}.js');`,
      resolveDir: BUNDLE,
    },
    ...TARGET,
    bundle: true,
    write: false,
  });
  return `${outputFiles[0]?.text ?? ''}${chunks}`;
}

/**
 * Splits a program where it imports lazily. Each chunk is CommonJS, which Node starts faster than an ES module.
 * @returns a comment for each chunk, which plugin/bundle/load.ts reads. They are compressed, since Node scans them at each start
 */
async function chunksOf(entry: string, { apart = [], plugins = [] }: Additions): Promise<string> {
  const entryPoints = [entry, ...apart];
  const { outputFiles, metafile } = await build({
    metafile: true,
    alias: ALIASES,
    ...TARGET,
    entryPoints,
    entryNames: '[name]',
    plugins,
    bundle: true,
    splitting: true,
    format: 'esm',
    outdir: '/',
    write: false,
    logLevel: 'warning',
    define: { 'import.meta.url': 'bundleUrl', 'WebAssembly.Module': 'LateOptimizedWasm' },
  });
  const commonJs = Object.entries(metafile.outputs)
    .filter(([, { entryPoint = '' }]) => metafile.inputs[entryPoint]?.format === 'cjs')
    .map(([path]) => basename(path));
  const comments = outputFiles.map(async ({ path, text }) => {
    const { code } = await transform(text, {
      ...TARGET,
      format: 'cjs',
      supported: { 'dynamic-import': false },
    });
    // esbuild gives a lazily imported CommonJS package only a default export, while Node also has the named ones.
    const named = commonJs.includes(basename(path)) ? 'module.exports=module.exports.default;' : '';
    return `//chunk:./${basename(path)}:${brotliCompressSync(inAscii(code + named), QUICKLY).toString('base64')}\n`;
  });
  return (await Promise.all(comments)).join('');
}

import { join } from 'node:path';
import { brotliCompressSync, constants } from 'node:zlib';
import { build as bundle, type Plugin } from 'esbuild';

/** The code that unpacks, which is part of the plugin. */
const BUNDLE = join(import.meta.dirname, '..', '..', 'plugin', 'bundle');
const NAMESPACE = 'packed';
/** Brotli quality. The maximum (11) takes ten seconds longer and saves only a tenth of the size. */
const QUALITY = 7;

/** Modules that share code and are therefore unpacked together. */
export interface Family {
  name: string;
  modules: readonly string[];
}

/** Packages that are embedded in a program as compressed comments after its code. */
export interface Packs {
  plugin: Plugin;
  /** The comments to append; complete only after esbuild has run. */
  comments(): string;
}

/**
 * Compresses whole packages into comments. Node parses a whole program before it runs the first line, so a megabyte of rarely
 * used code would delay every start by some 30 ms; a comment is only skipped.
 */
export function packed(packages: readonly (string | Family)[]): Packs {
  const families = packages.map((one) => (typeof one === 'string' ? { name: one, modules: [one] } : one));
  const familyOf = new Map(families.flatMap((one) => one.modules.map((module) => [module, one] as const)));
  const filter = new RegExp(`^(?:${[...familyOf.keys()].join('|')})$`);
  const packs = new Map<string, string>();
  const plugin: Plugin = {
    name: NAMESPACE,
    setup(build) {
      build.onResolve({ filter }, ({ path }) => ({ path, namespace: NAMESPACE }));
      build.onLoad({ filter: /.*/, namespace: NAMESPACE }, async ({ path }) => {
        const { name, modules } = familyOf.get(path) ?? { name: path, modules: [path] };
        if (!packs.has(name)) packs.set(name, await pack({ name, modules }));
        return { contents: wrapper(name, path), resolveDir: BUNDLE, loader: 'js' };
      });
    },
  };
  return {
    plugin,
    comments: () => [...packs.values()].join(''),
  };
}

/** A module that unpacks the family on its first import. On Node 20, undici needs the polyfills of zlib. */
function wrapper(family: string, name: string): string {
  const own = `require('./unpack.ts').unpack(${JSON.stringify(family)})[${JSON.stringify(name)}]`;
  return `require('./olderZlib.ts'); module.exports = ${own};`;
}

async function pack({ name, modules }: Family): Promise<string> {
  const named = modules.map((name) => `${JSON.stringify(name)}: require(${JSON.stringify(name)})`);
  const { outputFiles } = await bundle({
    stdin: {
      contents: `module.exports = {${named.join(', ')}};`,
      resolveDir: BUNDLE,
    },
    bundle: true,
    platform: 'node',
    format: 'cjs',
    target: 'node20',
    minify: true,
    write: false,
    define: { 'import.meta.url': 'undefined' },
    logLevel: 'warning',
  });
  return compressed(name, outputFiles[0]?.contents ?? '');
}

/** A comment with the code of a module that `unpack` loads. */
export function compressed(name: string, code: Uint8Array | string): string {
  const params = { [constants.BROTLI_PARAM_QUALITY]: QUALITY };
  return `//pack:${name}:${brotliCompressSync(code, { params }).toString('base64')}\n`;
}

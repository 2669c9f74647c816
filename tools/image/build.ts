import { chmod, mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { isBuiltin } from 'node:module';
import { basename, dirname, join } from 'node:path';
import { build as bundle, type BuildOptions, type Plugin } from 'esbuild';
import { ALIASES } from '../bundle/aliases.ts';
import { inAscii } from '../bundle/ascii.ts';
import { dashboardPage } from '../bundle/dashboardPage.ts';
import { shippedManifests } from '../bundle/shippedManifests.ts';
import { trimmedExpress, trimmedUndici } from '../bundle/trimmed.ts';

const ROOT = join(import.meta.dirname, '..', '..');
/** Content of the image: a folder for each program, with its main.js. */
export const IMAGE_FOLDER = join(ROOT, 'dist', 'image');

interface Program {
  worker: string;
  /** Of Node. The Deployment has the same. */
  flags: string;
}

/**
 * By default, V8 collects garbage late, and its compiler Sparkplug keeps machine code for all that has run a few times. The requests that
 * the controller has in flight outlive a smaller semi-space, which costs a fifth of its CPU time.
 */
const PROGRAMS: Readonly<Record<string, Program>> = {
  controller: {
    worker: 'controller/render/worker.ts',
    flags: '--max-semi-space-size=8 --heap-growing-percent=25 --no-sparkplug',
  },
  dashboard: {
    worker: 'dashboard/data/worker.ts',
    flags: '--max-semi-space-size=4 --heap-growing-percent=25',
  },
  webhook: {
    worker: 'webhook/review/worker.ts',
    flags: '--max-semi-space-size=2 --heap-growing-percent=25 --no-sparkplug',
  },
};

/** The C library keeps freed memory in one arena for each thread, and returns only large blocks at once. */
export const MALLOC = ['MALLOC_ARENA_MAX=2', 'MALLOC_MMAP_THRESHOLD_=32768'];

const WORKER_URL = /new URL\('\.\/(\w+)\.ts', import\.meta\.url\)/g;

function hashbang({ flags }: Program): string {
  return `#!/usr/bin/env -S ${MALLOC.join(' ')} node ${flags}`;
}

/** Bundled CommonJS packages need these variables, which do not exist in ES modules. */
const COMMONJS = [
  'import { createRequire as bundleRequire } from "node:module";',
  'const require = bundleRequire(import.meta.url);',
  'const __dirname = import.meta.dirname, __filename = import.meta.filename;',
].join('\n');

/**
 * Bundles the programs that run in a cluster. The bundles start faster and use a third less memory than the
 * sources.
 * @returns the folder with the `main.js` of each program, which are executable if Node 26 is on
 * the PATH
 */
export async function buildImage(outdir = IMAGE_FOLDER): Promise<string> {
  await rm(outdir, { recursive: true, force: true });
  await Promise.all(
    Object.entries(PROGRAMS).map(([name, program]) => buildProgram(name, program, join(outdir, name))),
  );
  await writeFile(join(outdir, 'package.json'), '{ "type": "module" }\n');
  return outdir;
}

async function buildProgram(name: string, program: Program, outdir: string): Promise<void> {
  const { worker } = program;
  const common = {
    absWorkingDir: ROOT,
    bundle: true,
    alias: ALIASES,
    platform: 'node',
    format: 'esm',
    target: 'node26',
    // Keep names, so that stack traces from a cluster are readable.
    minifyWhitespace: true,
    minifySyntax: true,
    legalComments: 'linked',
    banner: { js: `${hashbang(program)}\n${COMMONJS}` },
    plugins: [
      dashboardPage,
      shippedManifests,
      trimmedUndici,
      ...(name === 'webhook' ? [trimmedExpress] : []),
      workerFiles,
      lazyBuiltIns,
    ],
    logLevel: 'warning',
    outdir,
    write: false,
  } satisfies BuildOptions;
  const built = await Promise.all([
    // What a program imports later gets files of its own, which are read at their first use.
    bundle({ ...common, entryPoints: { main: `./${name}/main.ts` }, splitting: true }),
    bundle({ ...common, entryPoints: { [workerName(worker)]: `./${worker}` } }),
  ]);
  await mkdir(outdir, { recursive: true });
  for (const { path, text } of built.flatMap(({ outputFiles }) => outputFiles))
    await writeFile(path, path.endsWith('.js') ? inAscii(text) : text);
  await chmod(join(outdir, 'main.js'), 0o755);
}

/** For example `render-worker` for controller/render/worker.ts. */
function workerName(path: string): string {
  return `${basename(dirname(path))}-${basename(path, '.ts')}`;
}

/** An import of a module of Node would load all that it exports lazily, such as a second copy of undici for `node:http`. */
const lazyBuiltIns: Plugin = {
  name: 'lazy-built-ins',
  setup(build) {
    build.onResolve({ filter: /^(?:node:)?[a-z_/]+$/ }, ({ path, kind }) =>
      kind === 'import-statement' && isBuiltin(path) ? { path, namespace: 'built-in' } : undefined,
    );
    build.onLoad({ filter: /.*/, namespace: 'built-in' }, ({ path }) => ({
      contents: `module.exports = process.getBuiltinModule(${JSON.stringify(path)});`,
    }));
  },
};

/** Workers are bundled next to main.js, with their folder in the name. */
const workerFiles: Plugin = {
  name: 'worker-files',
  setup(build) {
    build.onLoad({ filter: /\/(controller|webhook|dashboard)\/.*\.ts$/ }, async ({ path }) => {
      const source = await readFile(path, 'utf8');
      const contents = source.replaceAll(WORKER_URL, (_, name: string) => {
        return `new URL('./${workerName(join(dirname(path), name))}.js', import.meta.url)`;
      });
      return { contents, loader: 'ts' };
    });
  },
};

if (import.meta.main) await buildImage();

import { chmod, mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { build, type BuildOptions } from 'esbuild';
import { coldCommands, programComment } from './coldCommands.ts';
import { dashboardComment, dashboardPage } from './dashboardPage.ts';
import { packed } from './packed.ts';
import { manifestsComment, shippedManifests } from './shippedManifests.ts';

const FOLDER = join(import.meta.dirname, '..', '..', 'plugin');

/** The executable that the build writes. */
export const PLUGIN_FILE = join(FOLDER, '..', 'dist', 'kubectl-convoy');

/** The executable that kubectl runs for shell completion if it is on the PATH. */
const COMPLETION = 'kubectl_complete-convoy';

/** CEL, for health rules. Its modules share types, so they are packed together. */
const CEL = {
  name: 'cel',
  modules: [
    '@bufbuild/cel',
    '@bufbuild/cel/ext',
    '@bufbuild/re2',
    ...['', '/reflect', '/wkt'].map((part) => `@bufbuild/protobuf${part}`),
  ],
};

const POLYFILLS = [join(FOLDER, 'bundle', 'olderNode.ts')];

/** Packages that most commands do not need: credential plugins, proxies, validation, archives, diffs, health rules, zstd. */
const RARELY_NEEDED = [
  '@kubernetes/client-node/dist/config.js',
  'undici',
  'socks',
  'age-encryption',
  'typebox',
  'ajv',
  'tar/parse',
  'diff',
  'fzstd',
  CEL,
];

/**
 * Bundles the plugin into one executable file.
 *
 * The format is CommonJS, because Node starts it some milliseconds faster than an ES module; `await import()` stays lazy.
 * It starts with "use strict", as every module is strict: otherwise the functions of CEL get their strings as objects.
 * The file is pure ASCII, because Node reads that faster; esbuild alone leaves other characters in regular expressions.
 */
export async function buildPlugin(outfile = PLUGIN_FILE): Promise<void> {
  const packs = packed(RARELY_NEEDED);
  const options: BuildOptions = {
    bundle: true,
    platform: 'node',
    format: 'cjs',
    target: 'node20',
    minify: true,
    inject: POLYFILLS,
    define: { 'import.meta.url': 'bundleUrl' },
    banner: {
      js: '"use strict";\nconst bundleUrl = require("node:url").pathToFileURL(__filename).href;',
    },
    plugins: [packs.plugin, shippedManifests, dashboardPage],
    logLevel: 'warning',
  };
  const { outputFiles } = await build({
    ...options,
    entryPoints: [join(FOLDER, 'main.ts')],
    plugins: [coldCommands, ...(options.plugins ?? [])],
    write: false,
  });
  await mkdir(dirname(outfile), { recursive: true });
  const comments = [
    await programComment({ ...options, inject: [...POLYFILLS, join(FOLDER, 'bundle', 'olderZlib.ts')] }),
    packs.comments(),
    await manifestsComment(),
    await dashboardComment(),
  ];
  await writeFile(outfile, `#!/usr/bin/env node\n${inAscii(outputFiles[0]?.text ?? '')}${comments.join('')}`);
  await chmod(outfile, 0o755);
  const completion = join(dirname(outfile), COMPLETION);
  await writeFile(completion, '#!/bin/sh\nexec kubectl-convoy __complete "$@"\n');
  await chmod(completion, 0o755);
  // A file without an extension is CommonJS unless the nearest package.json says otherwise, as that of this repository does.
  await writeFile(join(dirname(outfile), 'package.json'), '{ "type": "commonjs" }\n');
}

function inAscii(code: string): string {
  return code.replace(/[^\0-\x7f]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

if (import.meta.main) await buildPlugin();

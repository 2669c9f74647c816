import { chmod, mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { programOf } from './chunks.ts';
import { dashboardPage } from '../bundle/dashboardPage.ts';
import { shippedManifests } from '../bundle/shippedManifests.ts';
import { trimmedUndici } from '../bundle/trimmed.ts';

const FOLDER = join(import.meta.dirname, '..', '..', 'plugin');

/** The executable that the build writes. */
export const PLUGIN_FILE = join(FOLDER, '..', 'dist', 'kubectl-convoy');

/** The executable that kubectl runs for shell completion if it is on the PATH. */
const COMPLETION = 'kubectl_complete-convoy';

/** The program that `--local` starts. The plugin does not import it. */
const CONTROLLER = 'controller/local.ts';

/** Modules that take long to load, and that many commands import without calling them. */
const COSTLY = [
  'api/kinds.ts',
  'client/base/shipped.ts',
  'client/text/width.ts',
  'controller/fleet/fleets.ts',
  'controller/sets/sets.ts',
  'controller/reports/poller.ts',
  'engine/cel/evaluate.ts',
  'engine/health/rule.ts',
  'engine/sets/functions.ts',
  'engine/source/semver.ts',
  'engine/time/windows.ts',
  'kube/transport/undiciTransport.ts',
  'runtime/program/log.ts',
  'runtime/web/agent.ts',
  'runtime/web/allowedNetworks.ts',
];

/**
 * Bundles the plugin into one executable file.
 *
 * It has a small loader, and after it the chunks of esbuild as comments: Node only compiles those that a command imports.
 */
export async function buildPlugin(outfile = PLUGIN_FILE): Promise<void> {
  const apart = [...COSTLY, CONTROLLER].map((file) => join(FOLDER, '..', file));
  const program = await programOf(join(FOLDER, 'main.ts'), {
    apart,
    plugins: [shippedManifests, dashboardPage, trimmedUndici],
  });
  await mkdir(dirname(outfile), { recursive: true });
  await writeFile(outfile, `#!/usr/bin/env node\n${program}`);
  await chmod(outfile, 0o755);
  const completion = join(dirname(outfile), COMPLETION);
  await writeFile(completion, '#!/bin/sh\nexec kubectl-convoy __complete "$@"\n');
  await chmod(completion, 0o755);
  // A file without an extension is CommonJS unless the nearest package.json says otherwise, as that of this repository does.
  await writeFile(join(dirname(outfile), 'package.json'), '{ "type": "commonjs" }\n');
}

if (import.meta.main) await buildPlugin();

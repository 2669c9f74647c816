import { execFile } from 'node:child_process';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

const run = promisify(execFile);

/** Where the chunks of the plugin start: tools/plugin appends them to the loader as comments. */
const CHUNKS = /\n\/\/chunk:[^$]/;

/** Compiled code depends on random numbers. V8 rejects it if more flags differ from those at run time. */
const SAME_CODE = '--random-seed=1';

export interface ExecutableOptions {
  /** The Node binary that the executable consists of. */
  node: string;
  /** A Node binary of the same version that runs here. */
  builder: string;
  /** What `install` uses without `--image`. plugin/install/image.ts reads it. */
  image: string;
}

/**
 * Combines the plugin and Node into a single executable.
 * @param plugin the bundled plugin, a CommonJS script
 */
export async function buildExecutable(
  plugin: string,
  output: string,
  { node, builder, image }: ExecutableOptions,
): Promise<void> {
  const work = await mkdtemp(join(tmpdir(), 'convoy-executable-'));
  try {
    const program = await readFile(plugin, 'latin1');
    const end = program.search(CHUNKS);
    if (end < 0) throw new Error(`${plugin} is not the bundled plugin: run \`make build\``);
    await writeFile(join(work, 'main.cjs'), program.slice(0, end), 'latin1');
    await writeFile(join(work, 'chunks'), program.slice(end), 'latin1');
    await writeFile(join(work, 'image'), image);
    const config = {
      main: 'main.cjs',
      assets: { chunks: 'chunks', image: 'image' },
      executable: node,
      output,
      disableExperimentalSEAWarning: true,
      // Compiled code only works on the platform on which it was compiled.
      useCodeCache: node === builder,
    };
    await writeFile(join(work, 'config.json'), JSON.stringify(config));
    await run(builder, [SAME_CODE, '--build-sea', 'config.json'], { cwd: work });
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

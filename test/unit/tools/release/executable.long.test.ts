import { execFile } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, expect, test } from 'vitest';
import { buildExecutable } from '../../../../tools/release/executable.ts';
import { buildPlugin } from '../../../../tools/plugin/build.ts';

const run = promisify(execFile);
const folder = await mkdtemp(join(tmpdir(), 'convoy-executable-test-'));
afterAll(() => rm(folder, { recursive: true, force: true }));

test('The plugin runs as a single executable, also commands that need packed packages', async () => {
  const plugin = join(folder, 'plugin');
  const executable = join(folder, 'kubectl-convoy');
  const image = 'registry.example/tools/convoy:1.2.3';
  await buildPlugin(plugin);
  await buildExecutable(plugin, executable, { node: process.execPath, builder: process.execPath, image });
  // Without a PATH, so that no other Node can help. Node reports with NODE_DEBUG_NATIVE if it cannot use the compiled code.
  const env = { NODE_DEBUG_NATIVE: 'SEA' };
  const version = await run(executable, ['version', '--client'], { env });
  expect(version.stdout).toMatch(/^Client Version: v\d/);
  expect(version.stderr).not.toContain('rejected');
  const health = await run(executable, ['health', 'check', '-f', 'test/fixtures/health/flux/Bucket.yaml'], {
    env,
  });
  expect(health.stdout).toContain('condition Ready');
  const installed = async (...flags: string[]): Promise<string> =>
    (await run(executable, ['install', '--dry-run', ...flags], { env: {}, maxBuffer: 2 ** 26 })).stdout;
  expect(await installed()).toContain(`image: ${image}\n`);
  expect(await installed('--image=other:1')).not.toContain(image);
});

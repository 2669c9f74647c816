import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { CHECKSUMS } from './checksums.ts';
import { executableName, PLATFORMS } from '../programs/platforms.ts';
import type { Release } from './release.ts';
import { verifySignature } from './signature.ts';

const run = promisify(execFile);
/** Needs CEL, which the plugin has to unpack. */
const HEALTH_CHECK = ['health', 'check', '-f', join(import.meta.dirname, 'sample.yaml')];

/**
 * Checks a finished release: its checksums, the signatures for macOS, and the executable for this machine.
 * @throws Error that says what is wrong
 */
export async function checkRelease({ folder, version, image }: Release): Promise<void> {
  await run('sha256sum', ['--check', '--strict', '--quiet', CHECKSUMS], { cwd: folder });
  for (const platform of PLATFORMS) {
    const executable = join(folder, executableName(platform, version));
    if (platform.os === 'darwin') verifySignature(await readFile(executable));
    if (platform.node === platform.builder) await checkRun(executable, { version, image });
  }
}

async function checkRun(
  executable: string,
  { version, image }: Pick<Release, 'version' | 'image'>,
): Promise<void> {
  const { stdout } = await run(executable, ['version', '--client']);
  if (!stdout.includes(`v${version}`)) throw new Error(`${executable} has another version: ${stdout}`);
  await run(executable, HEALTH_CHECK);
  const manifests = await run(executable, ['install', '--dry-run'], { maxBuffer: 2 ** 26 });
  if (!manifests.stdout.includes(`image: ${image}\n`))
    throw new Error(`${executable} does not install ${image}`);
}

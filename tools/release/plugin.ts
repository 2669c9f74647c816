import { execFile } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { writeArchive } from './archive.ts';
import { buildExecutable } from './executable.ts';
import { fetchNode } from '../programs/nodes.ts';
import { executableName, type Platform, PLATFORMS } from '../programs/platforms.ts';
import type { Release } from './release.ts';

const run = promisify(execFile);
const ROOT = join(import.meta.dirname, '..', '..');
/** What `make build` writes. */
const PLUGIN = join(ROOT, 'dist', 'kubectl-convoy');
const COMPLETION = 'kubectl_complete-convoy';

/** Writes an executable and an archive of the plugin for each platform. */
export async function writePlugin(release: Release): Promise<void> {
  const nodes = await mkdtemp(join(tmpdir(), 'convoy-nodes-'));
  try {
    for (const platform of PLATFORMS) await writeFor(platform, nodes, release);
  } finally {
    await rm(nodes, { recursive: true, force: true });
  }
}

async function writeFor(platform: Platform, nodes: string, release: Release): Promise<void> {
  const { folder, version, image, signer, say } = release;
  const name = executableName(platform, version);
  say(`building ${name} …`);
  const node = await fetchNode(platform.node, nodes);
  const builder = await fetchNode(platform.builder, nodes);
  const executable = join(folder, name);
  await buildExecutable(PLUGIN, executable, { node: node.program, builder: builder.program, image });
  if (platform.os === 'darwin') await sign(executable, signer);
  await writeArchive(`${executable}.tar.gz`, [
    { name: 'kubectl-convoy', source: executable, executable: true },
    { name: COMPLETION, source: join(ROOT, 'dist', COMPLETION), executable: true },
    { name: 'LICENSE', source: join(ROOT, 'LICENSE') },
    { name: 'LICENSE.node', source: node.license },
  ]);
}

/** Signs a program ad hoc, without a certificate: macOS on arm64 starts no program without a valid signature. */
async function sign(program: string, signer: string): Promise<void> {
  await run(join(signer, 'quill'), ['sign', '--ad-hoc', '--identity', 'kubectl-convoy', program]);
}

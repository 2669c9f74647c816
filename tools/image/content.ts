import { cp, mkdir, readdir, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { ensurePrograms } from '../programs/go.ts';
import { type Architecture, architectureOf, OWN_ARCHITECTURE } from './architecture.ts';
import { buildImage, MALLOC } from './build.ts';
import { copyDebian, type DebianPackage } from './debian.ts';
import { imageNode } from './node.ts';
import { softwareBill } from './sbom.ts';

const ROOT = join(import.meta.dirname, '..', '..');

/** A user without any right on the node. */
const USER = 65532;
const ACCOUNTS = {
  'etc/passwd': `root:x:0:0:root:/:/bin/false\nconvoy:x:${USER}:${USER}:convoy:/tmp:/bin/false\n`,
  'etc/group': `root:x:0:\nconvoy:x:${USER}:\n`,
};

/** How a container of the image starts. */
export interface ContainerConfig {
  User: string;
  Env: string[];
  WorkingDir: string;
}

export const CONTAINER_CONFIG: ContainerConfig = {
  User: `${USER}:${USER}`,
  Env: ['PATH=/usr/bin', 'HOME=/tmp', ...MALLOC, 'SSL_CERT_FILE=/etc/ssl/certs/ca-certificates.crt'],
  WorkingDir: '/convoy',
};

type Say = (line: string) => void;

/** Writes the files of the image into a folder for each layer. */
export async function writeContent(
  [system, runtime, convoy]: readonly [string, string, string],
  architecture: Architecture,
  say: Say,
): Promise<void> {
  const { debian, programs } = await writeBase([system, runtime], architecture, say);
  // It takes minutes to compile, so the base for the demo and the short tests lacks it.
  const sops = join(await ensurePrograms('sops', say, architecture), 'sops');
  await cp(sops, join(runtime, 'usr/bin/sops'));
  const folder = await buildImage(join(convoy, CONTAINER_CONFIG.WorkingDir));
  await writeFile(
    join(folder, 'sbom.spdx.json'),
    await softwareBill(debian, [...programs, sops], architecture),
  );
}

/** Writes what the bundles of Convoy run on. Both layers can have the same folder. */
export async function writeBase(
  [system, runtime]: readonly [string, string],
  architecture: Architecture,
  say: Say,
): Promise<{ debian: DebianPackage[]; programs: string[] }> {
  for (const folder of [system, runtime]) await mkdir(folder, { recursive: true });
  const node = await imageNode(ROOT, architecture);
  const tools = await ensurePrograms('render', say, architecture);
  const programs = (await readdir(tools)).map((name) => join(tools, name));
  say('copying git, ssh, gpgv, certificates and time zones from packages of Debian …');
  const debian = await copyDebian(system, architecture, [node]);
  for (const [path, text] of Object.entries(ACCOUNTS)) await writeFile(join(system, path), text);
  for (const program of [node, ...programs]) await cp(program, join(runtime, 'usr/bin', basename(program)));
  return { debian, programs };
}

// For the Dockerfile.
if (import.meta.main) {
  const [folder = '.', architecture = OWN_ARCHITECTURE] = process.argv.slice(2);
  const layers = [join(folder, 'system'), join(folder, 'runtime'), join(folder, 'convoy')] as const;
  await writeContent(layers, architectureOf(architecture), (line) => console.log(line));
}

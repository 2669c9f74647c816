import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { extract } from 'tar';
import type { NodePackage } from './platforms.ts';

const run = promisify(execFile);

/** An unpacked Node binary. */
export interface Node {
  program: string;
  /** The licenses of Node and of what it contains. */
  license: string;
}

/**
 * Downloads a Node binary from npm, once per folder. npm caches the package.
 * @throws Error if the package is not the one with the pinned hash
 */
export async function fetchNode(wanted: NodePackage, folder: string): Promise<Node> {
  const { name, version, integrity } = wanted;
  const target = join(folder, `${name}-${version}`);
  const node = { program: join(target, 'bin/node'), license: join(target, 'LICENSE') };
  if (existsSync(target)) return node;
  await mkdir(target, { recursive: true });
  await run('npm', ['pack', '--silent', '--prefer-offline', `${name}@${version}`], { cwd: folder });
  const file = `${target}.tgz`;
  verifyIntegrity(await readFile(file), integrity, `${name}@${version}`);
  await extract({ file, cwd: target, strip: 1 }, ['package/bin/node', 'package/LICENSE']);
  await rm(file);
  return node;
}

/** @throws Error if the hash of the bytes is a different one */
export function verifyIntegrity(bytes: Uint8Array, integrity: string, name: string): void {
  const found = `sha512-${createHash('sha512').update(bytes).digest('base64')}`;
  if (found !== integrity) throw new Error(`${name} has the hash ${found}, not ${integrity}`);
}

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { cacheFolder } from '../programs/cache.ts';
import { fetchNode } from '../programs/nodes.ts';
import { PLATFORMS } from '../programs/platforms.ts';
import { type Architecture, ARCHITECTURES } from './architecture.ts';

/**
 * The Node binary for the image. npm installs only that of this machine; another one is downloaded.
 * @param root the checkout
 */
export async function imageNode(root: string, architecture: Architecture): Promise<string> {
  const installed = join(root, 'node_modules', ARCHITECTURES[architecture].node, 'bin', 'node');
  if (existsSync(installed)) return installed;
  const platform = PLATFORMS.find(({ os, arch }) => os === 'linux' && arch === architecture);
  if (platform === undefined) throw new Error(`no Node is pinned for Linux on ${architecture}`);
  return (await fetchNode(platform.node, cacheFolder('node'))).program;
}

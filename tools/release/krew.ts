import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { sha256 } from './checksums.ts';
import { executableName, PLATFORMS } from '../programs/platforms.ts';
import type { Release } from './release.ts';

const DESCRIPTION = `Shows what Releases, Clusters and Fleets of Convoy are waiting for, and what to do.
It compares, pins and syncs versions, and checks manifests and health rules offline.
`;

/** Writes the manifest for krew, the plugin manager of kubectl. Krew requires that the file is named after the plugin. */
export async function writeKrewManifest({
  folder,
  version,
  url,
}: Pick<Release, 'folder' | 'version' | 'url'>): Promise<void> {
  const platforms = PLATFORMS.map(async (platform) => {
    const archive = `${executableName(platform, version)}.tar.gz`;
    return {
      selector: { matchLabels: { os: platform.os, arch: platform.arch } },
      uri: `${url}/${archive}`,
      sha256: sha256(await readFile(join(folder, archive))),
      bin: 'kubectl-convoy',
    };
  });
  const manifest = {
    apiVersion: 'krew.googlecontainertools.github.com/v1alpha2',
    kind: 'Plugin',
    metadata: { name: 'convoy' },
    spec: {
      version: `v${version}`,
      shortDescription: 'Roll out resources in health-gated waves',
      description: DESCRIPTION,
      platforms: await Promise.all(platforms),
    },
  };
  await writeFile(join(folder, 'convoy.yaml'), stringify(manifest));
}

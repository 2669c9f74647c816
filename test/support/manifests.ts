import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { ApiAccess } from '../controlplane/apiAccess.ts';
import { skippedUnless } from './size.ts';

const ROOT = new URL('../../../shared/data/manifests/', import.meta.url).pathname;

/** Folder of a set of real manifests, which are not part of this repository. */
export function manifestsFolder(
  name: 'kube-prometheus' | 'online-boutique' | 'podinfo' | 'ingress-nginx',
): string {
  return join(ROOT, name);
}

/** Whether the real manifests exist. */
export function haveManifests(): boolean {
  return existsSync(ROOT);
}

/** The options of a test or suite that reads real manifests or objects. */
export const NEEDS_DATA = skippedUnless(
  haveManifests(),
  'they read ../shared/data, which is not part of this repository',
);

/** Packs a folder as a tar.gz into a ConfigMap, under the key `manifests.tar.gz`. */
export async function createArchive(
  api: ApiAccess,
  { namespace, name, folder }: { namespace: string; name: string; folder: string },
): Promise<void> {
  const { stdout } = await promisify(execFile)('tar', ['-C', folder, '-cz', '.'], {
    encoding: 'buffer',
    maxBuffer: 64 * 1024 * 1024,
  });
  const binaryData = { 'manifests.tar.gz': stdout.toString('base64') };
  await api.must('POST', `/api/v1/namespaces/${namespace}/configmaps`, { metadata: { name }, binaryData });
}

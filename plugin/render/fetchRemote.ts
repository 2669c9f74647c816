import { rm } from 'node:fs/promises';
import type { Release } from '../../api/release.ts';
import { remoteOf } from '../../source/read/remoteOf.ts';
import { filesOf } from '../../source/read/unpack.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import type { SourceFile } from '../../engine/source/files.ts';
import type { KubeClient } from '../../kube/client.ts';
import { temporaryFolder } from '../../runtime/sandbox/temporary.ts';
import { AllowedNetworks } from '../../runtime/web/allowedNetworks.ts';

const TIMEOUT_MS = 90_000;

/** Fetches the files of a source outside of the cluster, from where the user is. @throws SourceError */
export async function fetchRemote(client: KubeClient, release: Release): Promise<SourceFile[]> {
  const remote = await remoteOf(client, release);
  if (remote === undefined) throw new SourceError('spec.source names no source');
  const folder = await temporaryFolder();
  try {
    const networks = new AllowedNetworks({ local: true });
    const signal = AbortSignal.timeout(TIMEOUT_MS);
    return await filesOf(await remote.fetch({ last: undefined, folder, networks, signal }));
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

import { mkdtemp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { SourceFile } from '../../engine/source/files.ts';
import { temporaryFolder } from '../../runtime/sandbox/temporary.ts';
import { AllowedNetworks } from '../../runtime/web/allowedNetworks.ts';
import { searchIndex } from '../../source/remote/searchIndex.ts';
import { filesOf } from '../../source/read/unpack.ts';
import type { Remote, RemoteContent } from '../../source/remote/remote.ts';

const TIMEOUT_MS = 90_000;

/** Fetches the files of a source outside of the cluster, from where the user is. @throws SourceError */
export async function fetchRemote(remote: Remote): Promise<SourceFile[]> {
  const root = await temporaryFolder();
  const networks = new AllowedNetworks({ local: true });
  const fetch = async (from: Remote): Promise<RemoteContent> => {
    const folder = await mkdtemp(join(root, 'fetch-'));
    return await from.fetch({ last: undefined, folder, networks, signal: AbortSignal.timeout(TIMEOUT_MS) });
  };
  try {
    const first = await fetch(remote);
    const next = await remote.leadsTo?.(first, searchIndex);
    return await filesOf(next === undefined ? first : await fetch(next));
  } finally {
    await rm(root, { recursive: true, force: true });
  }
}

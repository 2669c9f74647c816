import { existsSync, linkSync, readFileSync, renameSync, rmSync, watch, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inject } from 'vitest';
import type { ClusterAddress } from './cluster.ts';
import { isAlive } from '../../tools/programs/process.ts';

declare module 'vitest' {
  interface ProvidedContext {
    clusters: ClusterAddress[];
  }
}

interface Claim extends ClusterAddress {
  /** Whether the previous owner was killed and may have left objects behind. */
  wasAbandoned: boolean;
}

let claimed: Claim | undefined;

/** Returns a cluster that only this process uses until it ends. */
export function workersCluster(): Claim {
  const clusters = inject('clusters');
  // A later run in the same process has new clusters.
  if (claimed !== undefined && clusters.some(({ dir }) => dir === claimed?.dir)) return claimed;
  for (const address of clusters) {
    const claim = address.dir === undefined ? 'first' : claimOf(join(address.dir, 'owner'));
    if (claim !== undefined) return (claimed = { ...address, wasAbandoned: claim === 'next' });
  }
  throw new Error(`no cluster is free for this test: ${clusters.length} were provided`);
}

/**
 * Claims a cluster by creating a file with the id of this process. Links and renames are atomic, so only one
 * process can succeed.
 * @returns `next` if the previous owner was killed; undefined if another process owns the cluster
 */
function claimOf(path: string): 'first' | 'next' | undefined {
  const own = `${path}.${process.pid}`;
  writeFileSync(own, String(process.pid));
  try {
    if (isTaken(() => linkSync(own, path))) return 'first';
    let owner = 0;
    if (!isTaken(() => (owner = Number(readFileSync(path, 'utf8')))) || isAlive(owner)) return undefined;
    if (!isTaken(() => renameSync(path, `${own}.before`))) return undefined;
    return isTaken(() => linkSync(own, path)) ? 'next' : undefined;
  } finally {
    rmSync(own);
  }
}

function isTaken(take: () => void): boolean {
  try {
    take();
    return true;
  } catch (error) {
    if (['EEXIST', 'ENOENT'].includes((error as NodeJS.ErrnoException).code ?? '')) return false;
    throw error;
  }
}

/** File in the directory of a control plane with the result of its start; empty after a success. */
const OUTCOME = 'outcome';

export function writeOutcome(dir: string, failure = ''): void {
  const whole = join(dir, `${OUTCOME}.whole`);
  writeFileSync(whole, failure);
  renameSync(whole, join(dir, OUTCOME));
}

/**
 * Waits for the cluster of this worker, which starts with the first file that needs one.
 * @throws Error with the reason if it failed to start
 */
export async function clusterIsUp(): Promise<void> {
  const { dir } = workersCluster();
  if (dir === undefined) return;
  const path = join(dir, OUTCOME);
  const written = Promise.withResolvers<undefined>();
  const watcher = watch(dir, () => {
    if (existsSync(path)) written.resolve(undefined);
  });
  if (!existsSync(path)) await written.promise;
  watcher.close();
  const failure = readFileSync(path, 'utf8');
  if (failure !== '') throw new Error(`the cluster did not start: ${failure}`);
}

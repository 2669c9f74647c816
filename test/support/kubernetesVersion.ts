import type { TestContext } from 'vitest';
import type { Cluster } from '../controlplane/cluster.ts';

/** Skips the test on an older Kubernetes, such as that of conda-forge. The summary of the run gives the reason. */
export async function needsKubernetes(
  minor: number,
  what: string,
  { api }: Pick<Cluster, 'api'>,
  { task, skip }: TestContext,
): Promise<void> {
  const version = await api.must('GET', '/version');
  if (Number.parseInt(String(version['minor']), 10) >= minor) return;
  task.meta.skippedBecause = `they need Kubernetes 1.${minor} for ${what} (PINNED=1)`;
  skip();
}

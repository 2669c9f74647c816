import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach } from 'vitest';
import { API_VERSION } from '../../api/group.ts';
import { searchNamespace } from '../support/searchNamespace.ts';
import type { ApiAccess } from './apiAccess.ts';
import { type Cluster, KnownCluster } from './cluster.ts';
import { startControlPlane } from './controlPlane.ts';
import type { ControlPlane, ControlPlaneOptions } from './controlPlane.ts';
import { installCrds } from './crds.ts';
import { workersCluster } from './workersCluster.ts';

/**
 * Provides the shared cluster of the test worker. Other test files use the same cluster, so tests have to use
 * their own namespaces. Call this at the top of a file or `describe`.
 */
export function useCluster(): Cluster {
  const cluster = new KnownCluster(workersCluster());
  beforeAll(() => cluster.open());
  afterAll(() => cluster.close());
  return cluster;
}

/** Provides the shared cluster, or a new one if the shared cluster has no audit log. */
export function useAuditedCluster(): Cluster {
  return workersCluster().dir === undefined ? useOwnCluster() : useCluster();
}

/** Starts a separate cluster for a test file that would disturb other tests. */
export function useOwnCluster(options: ControlPlaneOptions = {}): Cluster & { readonly plane: ControlPlane } {
  return clusterWithCrds(useControlPlane(options));
}

/** Installs the CRDs of Convoy before the tests of a file, on a control plane that the file starts. */
export function clusterWithCrds(plane: () => ControlPlane): Cluster & { readonly plane: ControlPlane } {
  beforeAll(() => installCrds(join(plane().binDir, 'kubectl'), plane().kubeconfigPath));
  return {
    get plane() {
      return plane();
    },
    get kubeconfigPath() {
      return plane().kubeconfigPath;
    },
    get binDir() {
      return plane().binDir;
    },
    get api() {
      return plane().api;
    },
    get audit() {
      return plane().audit;
    },
    kubectl: (...args) => plane().kubectl(...args),
    authority: () => plane().authority(),
    kubeconfigFor: (user, groups) => plane().kubeconfigFor(user, groups),
  };
}

/**
 * Creates a new namespace for each test and returns a function that returns its name. After the test,
 * searches the namespace for leaked secrets and deletes its Releases. The namespace itself is kept, because
 * deleting namespaces took half of the time of the API server.
 */
export function useNamespace(cluster: { readonly api: ApiAccess }): () => string {
  let current: string | undefined;
  beforeEach(async () => (current = await createNamespace(cluster.api)));
  afterEach(async () => {
    if (current === undefined) return;
    const namespace = current;
    current = undefined;
    try {
      await searchNamespace(cluster.api, namespace);
    } finally {
      await cluster.api.request('DELETE', `/apis/${API_VERSION}/namespaces/${namespace}/releases`);
    }
  });
  return () => {
    if (current === undefined) throw new Error('the namespace is only available in tests');
    return current;
  };
}

/** Creates a namespace with a unique name and waits until pods can be created in it. */
export async function createNamespace(api: ApiAccess, prefix = 'test'): Promise<string> {
  const name = `${prefix}-${randomBytes(5).toString('hex')}`;
  await api.must('POST', '/api/v1/namespaces', { metadata: { name } });
  await api.waitForNamed(`/api/v1/namespaces/${name}/serviceaccounts`, 'default', () => true);
  return name;
}

/** Starts a separate control plane for a test file, without the CRDs of Convoy. */
export function useControlPlane(options: ControlPlaneOptions = {}): () => ControlPlane {
  let plane: ControlPlane | undefined;
  beforeAll(async () => (plane = await startControlPlane(options)));
  afterAll(() => plane?.stop());
  return () => {
    if (plane === undefined) throw new Error('the control plane is only available in tests');
    return plane;
  };
}

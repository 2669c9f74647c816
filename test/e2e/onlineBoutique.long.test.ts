import { mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { API_VERSION } from '../../api/group.ts';
import { useCluster, useNamespace } from '../controlplane/fixture.ts';
import { useController } from '../support/useController.ts';
import { NEEDS_DATA, manifestsFolder } from '../support/manifests.ts';
import { waitForReady } from '../support/releases.ts';

describe('Online Boutique as one Release', NEEDS_DATA, () => {
  const cluster = useCluster();
  const namespace = useNamespace(cluster);
  useController(cluster);

  test('runs after kubectl apply of the Release', async () => {
    const folder = join(manifestsFolder('online-boutique'), 'kustomize/base');
    const services = (await readdir(folder))
      .filter((file) => file !== 'kustomization.yaml')
      .map((file) => file.replace('.yaml', ''));
    expect(services.length).toBeGreaterThan(10);
    await cluster.kubectl('create', 'configmap', 'boutique', '-n', namespace(), `--from-file=${folder}`);

    const temporary = await mkdtemp(join(tmpdir(), 'convoy-boutique-'));
    const file = join(temporary, 'release.json');
    const metadata = { name: 'boutique', namespace: namespace() };
    await writeFile(
      file,
      JSON.stringify({
        apiVersion: API_VERSION,
        kind: 'Release',
        metadata,
        spec: { source: { configMap: { name: 'boutique' } } },
      }),
    );
    await cluster.kubectl('apply', '-f', file);
    await rm(temporary, { recursive: true });
    // No cloud gives the load balancer its address here.
    const path = `/api/v1/namespaces/${namespace()}/services`;
    await cluster.api.waitForNamed(path, 'frontend-external', () => true);
    await cluster.api.must('PATCH', `${path}/frontend-external/status`, {
      status: { loadBalancer: { ingress: [{ ip: '192.0.2.1' }] } },
    });
    await waitForReady(cluster.api, metadata, 'Applied');

    const deployments = (await cluster.kubectl('get', 'deployments', '-n', namespace(), '-o', 'name'))
      .trim()
      .split('\n');
    expect(deployments.length).toBeGreaterThanOrEqual(services.length);
    for (const deployment of deployments)
      await cluster.kubectl('rollout', 'status', deployment, '-n', namespace());
  });
});

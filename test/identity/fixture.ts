import { afterAll, afterEach, beforeAll, expect, onTestFinished, vi } from 'vitest';
import { API_VERSION } from '../../api/group.ts';
import type { ReleaseSpec } from '../../api/release.ts';
import { createNamespace, useOwnCluster } from '../controlplane/fixture.ts';
import { useRegistry } from '../sources/registryServer.ts';
import {
  createRelease,
  patchRelease,
  readyMessage,
  releasesPath,
  waitForReady,
} from '../support/releases.ts';
import { useOwnController } from '../support/useController.ts';
import { Clouds, ISSUER } from './clouds.ts';

/** A cluster that the imitated clouds can trust, and a controller that reaches only them. After each test, no output may have a token. */
export function useClouds() {
  const clouds = new Clouds();
  const home = useOwnCluster({
    ...{ kwok: false, issuer: ISSUER },
    moreFlags: (port) =>
      Promise.resolve([`--service-account-jwks-uri=https://127.0.0.1:${port}/openid/v1/jwks`]),
  });
  const registry = useRegistry();
  beforeAll(async () => {
    await clouds.start();
    await home.kubectl('create', 'namespace', 'convoy-system');
    await home.kubectl(
      'create',
      'clusterrolebinding',
      'keys',
      '--clusterrole=system:service-account-issuer-discovery',
      '--group=system:unauthenticated',
    );
    clouds.behind.keys = (
      JSON.parse(await home.kubectl('get', '--raw', '/openid/v1/jwks')) as { keys: [] }
    ).keys;
    clouds.behind.registry = registry().url;
    for (const [name, value] of Object.entries(clouds.internet.env)) vi.stubEnv(name, value);
  });
  const controller = useOwnController(home, [
    '--allow-loopback-sources',
    '--allow-loopback-clusters',
    '--leader-elect',
    '--log-level=debug',
  ]);
  afterEach(async () => {
    const written = await Promise.all(
      [`${API_VERSION}/releases`, `${API_VERSION}/clusters`, 'events.k8s.io/v1/events'].map((path) =>
        home.api.must('GET', `/apis/${path}`),
      ),
    );
    const all = JSON.stringify([written, controller.process.log, await controller.process.metrics()]);
    expect([...clouds.secrets].filter((token) => all.includes(token.slice(-20)))).toEqual([]);
    // Each token of a ServiceAccount begins like this.
    expect(all).not.toContain('eyJhbGci');
    expect(clouds.internet.strangers).toEqual([]);
  });
  afterAll(async () => {
    vi.unstubAllEnvs();
    await clouds.internet.stop();
  });

  /** A namespace whose `deployer` has the role `edit`, and these annotations. */
  async function team(annotations: object = {}, { isTrusted = true, role = 'edit' } = {}) {
    const { api } = home;
    const namespace = await createNamespace(api, 'team');
    const at = { namespace, name: 'app' };
    // Its retries must not reach the clouds during the next test.
    onTestFinished(async () => {
      await api.request('PATCH', `${releasesPath(namespace)}/app`, { spec: { suspend: true } });
      await api.request('PATCH', `/apis/${API_VERSION}/namespaces/${namespace}/clusters/prod`, {
        spec: { kubeconfig: { identity: { serviceAccountName: 'none' } } },
      });
    });
    const subject = `system:serviceaccount:${namespace}:deployer`;
    if (isTrusted) clouds.trusted.add(subject);
    const post = (plural: string, object: object) =>
      api.must('POST', `/api/v1/namespaces/${namespace}/${plural}`, object);
    await post('serviceaccounts', { metadata: { name: 'deployer', annotations } });
    await api.must('POST', `/apis/rbac.authorization.k8s.io/v1/namespaces/${namespace}/rolebindings`, {
      ...{ metadata: { name: 'deployer' }, subjects: [{ kind: 'User', name: subject }] },
      roleRef: { kind: 'ClusterRole', name: role },
    });
    return {
      ...{ namespace, subject, post },
      create: (spec: ReleaseSpec) => createRelease(api, { ...at, spec }),
      patch: (spec: object) => patchRelease(api, at, { spec }),
      is: async (reason: string) => readyMessage(await waitForReady(api, at, reason)),
      has: async (path: string) =>
        (await api.request('GET', `/api/v1/namespaces/${namespace}/${path}`)).status === 200,
    };
  }
  return { clouds, home, registry, team };
}

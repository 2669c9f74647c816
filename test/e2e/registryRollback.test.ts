import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Release, ReleaseSpec } from '../../api/release.ts';
import type { ApiObject } from '../controlplane/apiAccess.ts';
import { useCluster, useNamespace } from '../controlplane/fixture.ts';
import { NAME, Releases, rolloutIs } from '../integration/controller/fixture.ts';
import { RegistryServer } from '../sources/registryServer.ts';
import { ControllerProcess } from '../support/controllerProcess.ts';
import { UsedController } from '../support/useController.ts';
import { deploymentIn, type Fate, sourceOf } from '../support/wavedObjects.ts';
import { LONG_ONLY } from '../support/size.ts';

const cluster = useCluster();
let registry: RegistryServer;
const controller = new UsedController(() =>
  ControllerProcess.start(cluster.kubeconfigPath, [
    '--act-as-controller',
    '--render-store',
    `oci://${registry.host}/team/renders`,
  ]),
);
const releases = new Releases(cluster, useNamespace(cluster), controller);

beforeAll(async () => {
  registry = await RegistryServer.start();
  await controller.start();
});

afterAll(() => registry.stop());

const SPEC: Omit<ReleaseSpec, 'source'> = {
  healthAssessment: { deadline: '4s' },
  failurePolicy: { rollback: 'OnReleaseFailure' },
};

const version = (fate: Fate): string => sourceOf(deploymentIn({ wave: 0 }, 'store', fate));

/** Digests of the renders of a Release in the registry. */
async function kept({ metadata: { uid = '' } }: Release): Promise<string[]> {
  const answer = await fetch(`${registry.url}/v2/team/renders/tags/list`);
  const { tags } = (await answer.json()) as { tags: string[] | null };
  return (tags ?? [])
    .filter((tag) => tag.startsWith(uid))
    .map((tag) => `sha256:${tag.slice(uid.length + 1)}`);
}

async function renderSecrets(): Promise<ApiObject[]> {
  const { items } = (await cluster.api.must(
    'GET',
    `/api/v1/namespaces/${releases.namespace}/secrets`,
  )) as unknown as { items: ApiObject[] };
  return items;
}

test('A Release is rolled back to a render in a registry, and deletes its renders there when it is deleted', async () => {
  await releases.create({ source: { inline: version({}) }, ...SPEC });
  const first = (await releases.until(rolloutIs('Succeeded'))).status?.lastHealthy?.renderRef ?? '';
  await releases.inline(version({ fail: 'crash' }));
  const back = await releases.until(rolloutIs('RolledBack'));
  expect(back.status?.lastSuccessful?.renderRef).toBe(first);
  expect(await kept(back)).toEqual([first, back.status?.rollout?.renderRef].sort());
  expect(await renderSecrets()).toEqual([]);
  await cluster.kubectl('delete', 'release', NAME, '-n', releases.namespace);
  expect(await kept(back)).toEqual([]);
});

test(
  'A registry that is down holds a new version, and delays neither a forced sync nor a deletion',
  LONG_ONLY,
  async () => {
    await releases.create({ source: { inline: version({}) }, ...SPEC });
    await releases.until(rolloutIs('Succeeded'));
    await registry.stop();
    await releases.inline(version({ delay: '100ms' }));
    const where = `registry ${registry.host}: `;
    await releases.ready('Retrying');
    await releases.requestSync('forced', { force: true });
    const event = await releases.event('Warning', 'RenderNotStored', where);
    expect(event['note']).toContain('connection refused');
    await releases.until(rolloutIs('Succeeded'));
    await cluster.kubectl('delete', 'release', NAME, '-n', releases.namespace);
    await releases.event('Warning', 'RendersNotCollected', where);
  },
);

import { readFile } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { API_VERSION } from '../../../../api/group.ts';
import { createNamespace, useControlPlane } from '../../../controlplane/fixture.ts';
import {
  configMapYaml,
  createRelease,
  patchRelease,
  readyMessage,
  releasesPath,
  waitForReady,
} from '../../../support/releases.ts';
import { LONG_ONLY } from '../../../support/size.ts';
import { NAME, useReleases } from '../fixture.ts';

// Its Releases act as the controller, and the user of the Cluster is an administrator.
const releases = useReleases(['--allow-loopback-clusters']);
const target = useControlPlane({ kwok: false });
const clusters = () => `/apis/${API_VERSION}/namespaces/${releases.namespace}/clusters`;

async function shareWith(...namespaces: string[]): Promise<void> {
  await releases.createSecret('prod', { value: await readFile(target().kubeconfigPath, 'utf8') });
  const spec = { kubeconfig: { secretRef: { name: 'prod' } }, namespaces };
  await releases.cluster.api.must('POST', clusters(), {
    apiVersion: API_VERSION,
    kind: 'Cluster',
    metadata: { name: 'prod' },
    spec,
  });
}

/** A namespace on both clusters, whose `deployer` may edit it on the target. */
async function newTeam(prefix = 'team') {
  const { api } = releases.cluster;
  const namespace = await createNamespace(api, prefix);
  const there = target().api;
  await there.must('POST', '/api/v1/namespaces', { metadata: { name: namespace } });
  await there.must('POST', `/api/v1/namespaces/${namespace}/serviceaccounts`, {
    metadata: { name: 'deployer' },
  });
  await there.must('POST', `/apis/rbac.authorization.k8s.io/v1/namespaces/${namespace}/rolebindings`, {
    ...{
      metadata: { name: 'deployer' },
      subjects: [{ kind: 'ServiceAccount', name: 'deployer', namespace }],
    },
    roleRef: { kind: 'ClusterRole', name: 'edit' },
  });
  const at = { namespace, name: NAME };
  return {
    namespace,
    create: (cluster = 'prod', name = NAME) =>
      createRelease(api, {
        ...{ namespace, name },
        spec: {
          ...{
            source: { inline: configMapYaml('web') },
            clusterRef: { name: cluster, namespace: releases.namespace },
          },
          ...{ healthAssessment: {}, syncPolicy: { prune: { orphaned: true } } },
        },
      }),
    patch: (spec: object) => patchRelease(api, at, { spec }),
    is: async (reason: string, name = NAME) =>
      readyMessage(await waitForReady(api, { namespace, name }, reason)),
    delete: () => api.must('DELETE', releasesPath(namespace)),
    gone: () => api.waitForGone(releasesPath(namespace), NAME),
    web: () => there.request('GET', `/api/v1/namespaces/${namespace}/configmaps/web`),
  };
}

test('Two teams share a Cluster, neither reaches the objects of the other, and a third is refused', async () => {
  const [shop, mail, third] = await Promise.all([newTeam(), newTeam(), newTeam('other')]);
  await shareWith(shop.namespace, mail.namespace);
  await Promise.all([shop.create(), mail.create(), third.create(), third.create('none', 'missing')]);
  await Promise.all([shop.is('Applied'), mail.is('Applied')]);
  const before = await shop.web();
  const refusal = await third.is('ClusterUnavailable');
  expect(refusal).toContain(`does not exist, or its spec.namespaces does not list ${third.namespace}`);
  expect(await third.is('ClusterUnavailable', 'missing')).toBe(refusal.replace('/prod', '/none'));
  expect((await third.web()).status).toBe(404);

  const metadata = {
    name: 'web',
    namespace: shop.namespace,
    annotations: { 'convoy.kumodo.io/adoption-policy': 'Always' },
  };
  await mail.patch({ source: { inline: JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata }) } });
  expect(await mail.is('AccessDenied')).toContain(`system:serviceaccount:${mail.namespace}:deployer`);
  await expect(mail.patch({ clusterRef: { namespace: mail.namespace } })).rejects.toThrow(
    'clusterRef is immutable',
  );
  await Promise.all([mail.delete(), third.delete()]);
  await Promise.all([mail.gone(), third.gone()]);
  expect((await mail.web()).status).toBe(404);
  expect((await shop.web()).body).toEqual(before.body);
  await shop.delete();
  await shop.gone();
});

test('Leaving the list deletes nothing, and the deletion of a Release waits until it is listed again', async () => {
  const { api } = releases.cluster;
  const shop = await newTeam();
  await shareWith('team-*');
  await shop.create();
  await shop.is('Applied');
  await api.must('PATCH', `${clusters()}/prod`, { spec: { namespaces: [] } });
  await shop.is('ClusterUnavailable');
  await api.waitForNamed(clusters(), 'prod', ({ metadata }) => metadata['finalizers'] === undefined);
  await shop.delete();
  expect(await shop.is('Deleting')).toContain('does not list');
  expect((await shop.web()).status).toBe(200);

  await api.must('PATCH', `${clusters()}/prod`, { spec: { namespaces: [shop.namespace] } });
  await shop.gone();
  expect((await shop.web()).status).toBe(404);
});

test('A set that prunes keeps its Release while the Cluster does not list it', async () => {
  const { api } = releases.cluster;
  const shop = await newTeam();
  await shareWith(shop.namespace);
  const sets = releasesPath(shop.namespace).replace(/releases$/, 'releasesets');
  const clusterRef = { name: '<< cluster.name >>', namespace: '<< cluster.namespace >>' };
  await api.must('POST', sets, {
    ...{
      apiVersion: API_VERSION,
      kind: 'ReleaseSet',
      metadata: { name: 'all', annotations: { 'convoy.kumodo.io/allow-empty': 'true' } },
    },
    spec: {
      generators: [{ as: 'cluster', clusters: { namespace: releases.namespace } }],
      template: { metadata: { name: NAME }, spec: { source: { inline: configMapYaml('web') }, clusterRef } },
      prune: { orphaned: true },
    },
  });
  await shop.is('Applied');
  const before = await shop.web();
  await api.must('PATCH', `${clusters()}/prod`, { spec: { namespaces: [] } });
  const set = await api.waitForNamed(sets, 'all', ({ status }) => 'orphaned' in (status as object));
  expect(set['status']).not.toHaveProperty('prunes');
  await shop.is('ClusterUnavailable');
  await api.must('PATCH', `${clusters()}/prod`, { spec: { namespaces: [shop.namespace] } });
  await shop.is('Applied');
  expect((await shop.web()).body).toEqual(before.body);
  await api.must('DELETE', `${sets}/all`);
  await api.waitForGone(sets, 'all');
  await shop.delete();
  await shop.gone();
});

test('Twenty teams open no more watches than one', LONG_ONLY, async () => {
  const teams = await Promise.all(Array.from({ length: 20 }, () => newTeam('twenty')));
  const since = new Date().toISOString();
  const mostOpenWatches = async () => {
    const events = (await target().audit.events()).filter(
      ({ verb, userAgent, requestReceivedTimestamp }) =>
        verb === 'watch' && userAgent?.startsWith('convoy') && requestReceivedTimestamp > since,
    );
    const open = new Set<string>();
    let most = 0;
    for (const { stage, auditID } of events) {
      if (stage === 'ResponseComplete') open.delete(auditID);
      else open.add(auditID);
      most = Math.max(most, open.size);
    }
    return most;
  };
  await shareWith('twenty-*');
  await teams[0]?.create();
  await teams[0]?.is('Applied');
  await expect.poll(mostOpenWatches).toBe(2);
  await Promise.all(teams.slice(1).map((team) => team.create()));
  await Promise.all(teams.map((team) => team.is('Applied')));
  expect(await mostOpenWatches()).toBe(2);
  await Promise.all(teams.map((team) => team.delete()));
  await Promise.all(teams.map((team) => team.gone()));
});

test.each([
  ['one Cluster', 'prod', false],
  ['two Clusters at one address', 'admin', false],
  ['two Clusters, of which that of the heir has lost its login', 'admin', true],
])('An object moves to the Release of another namespace through %s', LONG_ONLY, async (_, cluster, isCut) => {
  const [platform, shop] = await Promise.all([newTeam(), newTeam()]);
  await shareWith(platform.namespace, shop.namespace);
  const spec = { kubeconfig: { secretRef: { name: 'prod' } }, namespaces: [platform.namespace] };
  await releases.cluster.api.must('POST', clusters(), {
    apiVersion: API_VERSION,
    kind: 'Cluster',
    metadata: { name: 'admin' },
    spec,
  });
  await target().kubectl(
    'create',
    'rolebinding',
    'platform',
    '-n',
    shop.namespace,
    '--clusterrole=edit',
    `--serviceaccount=${platform.namespace}:deployer`,
  );
  const inShop = JSON.stringify({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'web', namespace: shop.namespace },
  });
  await platform.create(cluster);
  await platform.patch({ source: { inline: inShop } });
  await expect.poll(async () => (await shop.web()).status, { timeout: 30_000 }).toBe(200);
  const uidOf = async () => ((await shop.web()).body as { metadata: { uid: string } }).metadata.uid;
  const before = await uidOf();
  await shop.create();
  await shop.is('OwnershipConflict');
  const logIn = (name: string) =>
    releases.cluster.kubectl(
      '-n',
      releases.namespace,
      'patch',
      'ccl',
      'prod',
      '--type=merge',
      '-p',
      JSON.stringify({ spec: { kubeconfig: { secretRef: { name } } } }),
    );
  if (isCut) await logIn('lost').then(() => shop.is('ClusterUnavailable'));
  await platform.delete();
  await platform.gone();
  if (isCut) await logIn('prod');
  await shop.is('Applied');
  expect(await uidOf()).toBe(before);
  await shop.delete();
  await shop.gone();
});

import { expect, onTestFinished, test } from 'vitest';
import { SHARED_LOGIN } from '../../../../api/annotations.ts';
import { API_VERSION } from '../../../../api/group.ts';
import { CertificateAuthority } from '../../../controlplane/certificates.ts';
import { createNamespace } from '../../../controlplane/fixture.ts';
import { GitServer } from '../../../sources/gitServer.ts';
import { Repository } from '../../../sources/repository.ts';
import { testFolder } from '../../../sources/standIn.ts';
import {
  configMapYaml,
  createRelease,
  readyMessage,
  releasesPath,
  waitForReady,
} from '../../../support/releases.ts';
import { NAME, useReleases } from '../fixture.ts';

const own = 'default';
const releases = useReleases(['--allow-loopback-sources', `--leader-elect-namespace=${own}`]);
const secrets = (namespace = own) => `/api/v1/namespaces/${namespace}/secrets`;

async function share(name: string, stringData: object, namespace = own): Promise<void> {
  const { api } = releases.cluster;
  await api.must('POST', secrets(namespace), {
    metadata: { name, labels: { [SHARED_LOGIN]: 'true' } },
    stringData,
  });
  onTestFinished(async () => {
    await api.request('DELETE', `${secrets(namespace)}/${name}`);
  });
}

async function privateRepository(namespaces: string) {
  const repository = await Repository.create();
  await repository.commit({ 'a/a.yaml': configMapYaml('one') });
  const ca = await CertificateAuthority.create(await testFolder());
  const server = await GitServer.start(repository.root, { ca, login: 'robot:shared-password' });
  const keys = {
    type: 'git',
    url: server.url,
    namespaces,
    username: 'robot',
    password: 'shared-password',
    'ca.crt': ca.pem,
  };
  return {
    repository,
    server,
    keys,
    spec: { source: { git: { url: `${server.url}/shop.git`, branch: 'main' } } },
  };
}

test('Only a listed namespace gets the content, also from the cache, and a change counts at once', async () => {
  const { api } = releases.cluster;
  const other = { namespace: await createNamespace(api), name: NAME };
  const { repository, keys, spec } = await privateRepository(releases.namespace);
  await releases.create(spec);
  await releases.ready('SourceFailed');
  await share('gitlab', keys);
  expect((await releases.ready('Applied')).status?.source?.login).toBe('gitlab');

  await share('own', { ...keys, namespaces: '*' }, other.namespace);
  await createRelease(api, { ...other, spec });
  expect(readyMessage(await waitForReady(api, other, 'SourceFailed'))).not.toContain('gitlab');
  expect(await releases.findAt(`/api/v1/namespaces/${other.namespace}/configmaps/one`)).toBeUndefined();

  await repository.commit({ 'a/b.yaml': configMapYaml('two') });
  await api.must('PATCH', `${secrets()}/gitlab`, { stringData: { namespaces: other.namespace } });
  await waitForReady(api, other, 'Applied');
  await releases.ready('SourceFailed');
  expect(await releases.listed()).toEqual(['one']);
  await api.must('DELETE', `${releasesPath(other.namespace)}/${NAME}`);
});

test('A secretRef gets nothing from a shared login, an invalid Secret harms no other, and two for one URL fail', async () => {
  const { keys, spec } = await privateRepository('*');
  await share('broken', { ...keys, url: spec.source.git.url, namespaces: '' });
  await share('gitlab', keys);
  await releases.create(spec);
  await releases.ready('Applied');
  const event = await releases.cluster.api.waitFor(
    `/apis/events.k8s.io/v1/namespaces/${own}/events`,
    ({ reason, note }) => reason === 'SharedLoginInvalid' && String(note).includes('broken'),
  );
  expect(event['note']).toContain('the shared login broken is not used: its key namespaces must list');

  await releases.createSecret('ca', { 'ca.crt': keys['ca.crt'] });
  await releases.create(
    { source: { git: { ...spec.source.git, secretRef: { name: 'ca' } } } },
    { name: 'own' },
  );
  expect(readyMessage(await releases.ready('SourceFailed', 'own'))).toContain(
    'in secretRef, or ask an administrator for a shared login',
  );

  await share('second', keys);
  expect(readyMessage(await releases.ready('SourceFailed'))).toContain(
    'the shared logins gitlab and second are both for',
  );
});

test('A set reads its generator and its Releases with the shared login', async () => {
  const { keys, spec } = await privateRepository(releases.namespace);
  const sets = releasesPath(releases.namespace).replace(/releases$/, 'releasesets');
  await releases.cluster.api.must('POST', sets, {
    ...{ apiVersion: API_VERSION, kind: 'ReleaseSet', metadata: { name: 'all' } },
    spec: {
      generators: [{ as: 'folder', folders: { source: spec.source, include: ['*'] } }],
      template: { metadata: { name: 'of-<< folder.name >>' }, spec },
    },
  });
  await releases.cluster.api.waitForNamed(sets, 'all', ({ status }) =>
    JSON.stringify(status ?? {}).includes('ExpansionFailed'),
  );
  await share('gitlab', keys);
  await releases.ready('Applied', 'of-a');
  await releases.cluster.api.must('DELETE', `${sets}/all`);
});

test('Twenty namespaces with one login cause one fetch', async () => {
  const { api } = releases.cluster;
  const { server, keys, spec } = await privateRepository('twenty-*');
  await share('gitlab', keys);
  const all = await Promise.all(
    Array.from({ length: 20 }, async () => ({ namespace: await createNamespace(api, 'twenty'), name: NAME })),
  );
  await Promise.all(all.map((at) => createRelease(api, { ...at, spec })));
  await Promise.all(all.map((at) => waitForReady(api, at, 'Applied')));
  // One lists the branch, and one fetches it.
  expect(server.received.filter((request) => request.includes('info/refs'))).toHaveLength(2);
  await Promise.all(all.map(({ namespace }) => api.must('DELETE', `${releasesPath(namespace)}/${NAME}`)));
});

import { describe, expect, test } from 'vitest';
import { Repository } from '../../../sources/repository.ts';
import { serveRepository } from '../../../sources/servedRepository.ts';
import { SshServer } from '../../../sources/sshServer.ts';
import { configMapYaml, readyMessage } from '../../../support/releases.ts';
import { useReleases } from '../fixture.ts';
import { LONG_ONLY } from '../../../support/size.ts';

const releases = useReleases(['--allow-loopback-sources']);

const LOGIN = { username: 'robot', password: 'git-canary-password' };

describe('A git source over HTTPS', () => {
  test('applies the newest commit of a branch, with user name and password', async () => {
    const repository = await Repository.create();
    const first = await repository.commit({ 'deploy/one.yaml': configMapYaml('one') });
    const { git } = await serveRepository(releases, repository, { login: LOGIN });
    await releases.create({ source: { git: { ...git, branch: 'main' } }, content: { path: 'deploy' } });
    expect((await releases.ready('Applied')).status?.source?.revision).toBe(`main@sha1:${first}`);

    await repository.commit({ 'deploy/two.yaml': configMapYaml('two') });
    await releases.sync();
    expect(await releases.listed()).toEqual(['one', 'two']);
  });

  test(
    'prunes nothing when a folder becomes a submodule, and fetches it once the advice is followed',
    LONG_ONLY,
    async () => {
      const repository = await Repository.create();
      await repository.commit({ 'one.yaml': configMapYaml('one'), 'db/two.yaml': configMapYaml('two') });
      const { git } = await serveRepository(releases, repository);
      await releases.create({ source: { git }, syncPolicy: { prune: { orphaned: true } } });
      await releases.ready('Applied');
      const before = await releases.find('configmaps/two');

      await repository.moveToSubmodule('db', 'db.git');
      await releases.requestSync('again');
      const message = readyMessage(await releases.ready('RenderFailed'));
      const [, url] = /^db: it is a Git submodule.*add \{url: "(.*?)"\} to spec.content.remotes/.exec(
        message,
      ) ?? [message];
      await releases.patch({ spec: { content: { remotes: [{ url, secretRef: git.secretRef }] } } });
      await releases.ready('Applied');
      expect(await releases.find('configmaps/two')).toEqual(before);
    },
  );

  test('applies the highest tag of a range, and a given commit', async () => {
    const repository = await Repository.create();
    const first = await repository.commit({ 'a.yaml': configMapYaml('old') });
    await repository.git('tag', 'v1.2.0');
    const second = await repository.commit({ 'a.yaml': configMapYaml('new') });
    await repository.git('tag', '--annotate', '--message=release', 'v1.10.0');
    await repository.git('tag', 'v2.0.0');
    const { git } = await serveRepository(releases, repository);
    await releases.create({ source: { git: { ...git, semver: '^1.0' } } });
    expect((await releases.ready('Applied')).status?.source?.revision).toBe(`v1.10.0@sha1:${second}`);
    await releases.create({ source: { git: { ...git, commit: first } } }, { name: 'fixed' });
    expect((await releases.ready('Applied', 'fixed')).status?.source?.revision).toBe(`sha1:${first}`);
  });

  test('says what is wrong with the server, the branch or the password', async () => {
    const repository = await Repository.create();
    await repository.commit({ 'a.yaml': configMapYaml('one') });
    const accepted = { ...LOGIN, password: 'another' };
    const { git } = await serveRepository(releases, repository, { login: LOGIN, accepted });
    await releases.create({ source: { git: { ...git, branch: 'main' } } });
    expect(readyMessage(await releases.ready('SourceFailed'))).toMatch(
      /cannot be fetched: .*: correct the Secret that spec.source.git.secretRef names$/,
    );
  });
});

test('A git source over ssh needs the key and the known host of its Secret', async () => {
  const repository = await Repository.create();
  const commit = await repository.commit({ 'a.yaml': configMapYaml('one') });
  const server = await SshServer.start();
  const { identity, knownHosts } = server;
  await releases.createSecret('git', { identity, known_hosts: knownHosts.replace('localhost', 'other') });
  const git = { url: server.urlOf(repository.folder), branch: 'main', secretRef: { name: 'git' } };
  await releases.create({ source: { git } });
  expect(readyMessage(await releases.ready('SourceFailed'))).toMatch(
    /host key is known for \[localhost\]:\d+ and .*: add the key of the server to known_hosts in the Secret$/,
  );
  await releases.cluster.api.must('PATCH', `/api/v1/namespaces/${releases.namespace}/secrets/git`, {
    stringData: { known_hosts: knownHosts },
  });
  expect((await releases.ready('Applied')).status?.source?.revision).toBe(`main@sha1:${commit}`);
});

test('A remote base is fetched through content.remotes, and followed', async () => {
  const repository = await Repository.create();
  const base = { 'base/kustomization.yaml': 'resources: [a.yaml]\n', 'base/a.yaml': configMapYaml('one') };
  const first = await repository.commit(base);
  const { git } = await serveRepository(releases, repository, { login: LOGIN });
  const text = `namePrefix: shop-\nresources: ["${git.url}//base?ref=main"]\n`;
  await releases.createConfigMap('source', { data: { 'kustomization.yaml': text } });
  await releases.create({ source: { configMap: { name: 'source' } }, content: { type: 'kustomize' } });
  expect(readyMessage(await releases.ready('RenderFailed'))).toContain('content.remotes');

  await releases.patch({ spec: { content: { remotes: [git] } } });
  expect(JSON.stringify((await releases.ready('Applied')).status?.source?.bases)).toContain(first);
  await repository.commit({ 'base/a.yaml': configMapYaml('one', { key: 'new' }) });
  await releases.sync();
  expect(await releases.dataOf('shop-one')).toEqual({ key: 'new' });
});

import { execFile } from 'node:child_process';
import { generateKeyPairSync, verify } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { parseGitUrl } from '../../../../engine/source/gitUrl.ts';
import type { KubeClient } from '../../../../kube/client.ts';
import { secretOf } from '../../../../source/read/secretOf.ts';
import { withSubmodules } from '../../../../source/pipeline/submodules.ts';
import { filesOf } from '../../../../source/read/unpack.ts';
import { gitRemote } from '../../../../source/remote/git.ts';
import { GitServer } from '../../../sources/gitServer.ts';
import { Repository } from '../../../sources/repository.ts';
import { SshServer } from '../../../sources/sshServer.ts';
import {
  fetched,
  fetchOptions,
  secretWith,
  standIn,
  testAuthority,
  testFolder,
} from '../../../sources/standIn.ts';

const FILES = { 'app.yaml': 'kind: ConfigMap' };

async function served(login: string) {
  const repository = await Repository.create();
  const commit = await repository.commit(FILES);
  await repository.git('branch', '--move', 'trunk');
  const ca = await testAuthority();
  const server = await GitServer.start(repository.root, { ca, login });
  return { ca, commit, url: `${server.url}/shop.git/.git` };
}

test.each([{}, { branch: 'HEAD' }])(
  '%j follows the default branch, also with a user in the URL',
  async (version) => {
    const { ca, commit, url } = await served('ana:token');
    const secret = secretWith({ 'ca.crt': ca.pem, username: 'ana', password: 'token' });
    const remote = gitRemote({ url: url.replace('//', '//contoso@'), ...version }, secret);
    expect(await fetched(remote)).toEqual({ revision: `trunk@sha1:${commit}`, files: FILES });
  },
);

test('A repository with SHA-256 ids is fetched, by its branch and by a commit', async () => {
  const repository = await Repository.create('--object-format=sha256');
  const commit = await repository.commit(FILES);
  const ca = await testAuthority();
  const url = `${(await GitServer.start(repository.root, { ca })).url}/shop.git/.git`;
  const fetch = (version: object) =>
    fetched(gitRemote({ url, ...version }, secretWith({ 'ca.crt': ca.pem })));
  expect(await fetch({ branch: 'main' })).toEqual({ revision: `main@sha256:${commit}`, files: FILES });
  expect(await fetch({ commit })).toEqual({ revision: `sha256:${commit}`, files: FILES });
});

test.each([
  ['sha1', true],
  ['sha1', false],
  ['sha256', true],
])('An abbreviated %s commit is completed once (the server filters: %s)', async (format, filters) => {
  const repository = await Repository.create(`--object-format=${format}`);
  await repository.git('config', 'uploadpack.allowFilter', String(filters));
  const commit = await repository.commit(FILES);
  const later = await repository.commit({ 'app.yaml': 'kind: Secret' });
  const ca = await testAuthority();
  const server = await GitServer.start(repository.root, { ca, login: 'ana:token' });
  const secret = secretWith({ 'ca.crt': ca.pem, username: 'ana', password: 'token' });
  const at = (version: object) => gitRemote({ url: `${server.url}/shop.git/.git`, ...version }, secret);
  const branch = commit.slice(0, 7);

  expect(await fetched(at({ branch }))).toEqual({ revision: `${branch}@${format}:${commit}`, files: FILES });
  await expect(fetched(at({ branch: '0'.repeat(12) }))).rejects.toThrow('has no branch, tag or commit');
  await expect(fetched(at({ tag: branch }))).rejects.toThrow('has no tag');

  const last = await at({ branch }).fetch(await fetchOptions());
  const before = server.received.length;
  expect(await at({ branch }).fetch({ ...(await fetchOptions()), last })).toBe(last);
  // Those of ls-remote.
  expect(server.received.slice(before)).toHaveLength(2);

  await repository.git('tag', branch);
  expect((await fetched(at({ branch }))).revision).toBe(`${branch}@${format}:${later}`);
});

test('A user in a URL is accepted if it is no secret; otherwise the error has the URL without it', async () => {
  const check = (url: string) =>
    secretOf({ url }, { client: {} as unknown as KubeClient, namespace: 'shop' });
  await check('https://contoso@dev.azure.example/contoso/shop/_git/shop');
  await check('git@git.example:team/shop.git');
  await expect(check('https://t0ken@git.example/team/shop.git')).rejects.toThrow(
    /^(?!.*t0ken).*set it to https:\/\/git\.example\/team\/shop\.git,/,
  );
  expect(parseGitUrl('git@git.example:team/shop.git')?.href).toBe('ssh://git@git.example/team/shop.git');
});

test('A GitHub App logs in with a token of its installation, which is requested once', async () => {
  const { ca, url } = await served('x-access-token:of-the-app');
  const { privateKey, publicKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  const asked: string[] = [];
  const api = await standIn(ca, ({ method = '', url: path = '', headers }, response) => {
    const [head = '', claims = '', signature = ''] = (headers.authorization ?? '')
      .replace('Bearer ', '')
      .split('.');
    const isSigned = verify(
      'sha256',
      Buffer.from(`${head}.${claims}`),
      publicKey,
      Buffer.from(signature, 'base64url'),
    );
    const { iss } = JSON.parse(Buffer.from(claims, 'base64url').toString()) as { iss: string };
    asked.push(`${method} ${path}`);
    response.writeHead(isSigned && iss === '7' ? 201 : 401).end('{"token":"of-the-app"}');
  });
  const app = (githubAppID: string) =>
    gitRemote(
      { url },
      secretWith({
        ...{
          'ca.crt': ca.pem,
          githubAppID,
          githubAppInstallationID: '8',
          githubAppBaseURL: `https://${api}/api/v3`,
        },
        githubAppPrivateKey: privateKey.export({ type: 'pkcs1', format: 'pem' }),
      }),
    );
  for (const remote of [app('7'), app('7')]) expect((await fetched(remote)).files).toEqual(FILES);
  expect(asked).toEqual(['POST /api/v3/app/installations/8/access_tokens']);
  await expect(fetched(app('6'))).rejects.toThrow('status 401: check githubAppID');
});

test('The password of a Secret with an ssh key is its passphrase', async () => {
  const repository = await Repository.create();
  await repository.commit(FILES);
  const server = await SshServer.start();
  const key = join(await testFolder(), 'key');
  const password = `it's "$long"`;
  await writeFile(key, server.identity, { mode: 0o600 });
  await promisify(execFile)('ssh-keygen', ['-p', '-a', '1', '-P', '', '-N', password, '-f', key]);
  const keys = { identity: await readFile(key, 'utf8'), known_hosts: server.knownHosts };
  const remote = (more: object) =>
    gitRemote({ url: server.urlOf(repository.folder) }, secretWith({ ...keys, ...more }));
  expect((await fetched(remote({ password }))).files).toEqual(FILES);
  await expect(fetched(remote({ password: 'other' }))).rejects.toThrow('correct the Secret');
});

test('The host of a repository with a login may have capitals', async () => {
  const { ca, url } = await served('ana:token');
  const secret = secretWith({ 'ca.crt': ca.pem, username: 'ana', password: 'token', bearerToken: '' });
  const remote = gitRemote({ url: url.replace('localhost', 'LocalHost') }, secret);
  expect((await fetched(remote)).files).toEqual(FILES);
});

test('A token from a file may end with a line break', async () => {
  const { ca, url } = await served('token');
  const remote = gitRemote({ url }, secretWith({ 'ca.crt': ca.pem, bearerToken: 'token\r\n' }));
  expect((await fetched(remote)).files).toEqual(FILES);
});

test.each(['v0', 'dumb'] as const)('A server with the protocol %s has earlier commits', async (protocol) => {
  const repository = await Repository.create();
  const commit = await repository.commit(FILES);
  await repository.commit({ 'later.yaml': '' });
  const ca = await testAuthority();
  const url = `${(await GitServer.start(repository.root, { ca, protocol })).url}/shop.git/.git`;
  const fetch = (version: object) =>
    fetched(gitRemote({ url, ...version }, secretWith({ 'ca.crt': ca.pem })));
  expect((await fetch({ commit })).files).toEqual(FILES);
  expect((await fetch({ branch: 'main' })).files).toEqual({ ...FILES, 'later.yaml': '' });
  await expect(fetch({ commit: 'a'.repeat(40) })).rejects.toThrow(/has no commit a{40}: correct/);
});

test('Manifests are read as Git stores them, whatever the encoding of a checkout', async () => {
  const repository = await Repository.create();
  await repository.commit({ 'app.yaml': 'grüß' });
  await writeFile(join(repository.folder, '.gitattributes'), '*.yaml working-tree-encoding=ISO-8859-1\n');
  await repository.git('add', '.gitattributes');
  await repository.git('commit', '--message=encoding');
  const ca = await testAuthority();
  const url = `${(await GitServer.start(repository.root, { ca })).url}/shop.git/.git`;
  const { files } = await fetched(gitRemote({ url }, secretWith({ 'ca.crt': ca.pem })));
  expect(files['app.yaml']).toBe('grüß');
});

test('A submodule may have a user in its URL, and a link into the repository around it', async () => {
  const repository = await Repository.create();
  await repository.commit({ ...FILES, 'db/db.yaml': '' });
  await repository.link('db/app.yaml', '../app.yaml');
  await repository.moveToSubmodule('db', 'db.git');
  const ca = await testAuthority();
  const { url } = await GitServer.start(repository.root, { ca });
  const own = `${url.replace('//', '//ana@')}/db.git/.git`;
  await repository.git('config', '--file=.gitmodules', 'submodule.db.url', own);
  await repository.commit({});
  const fetch = async ({ git = { url: '' } }: { git?: { url: string } }) => {
    await secretOf(git, { client: {} as unknown as KubeClient, namespace: 'shop' });
    return await gitRemote(git, secretWith({ 'ca.crt': ca.pem })).fetch(await fetchOptions());
  };
  const parent = await fetch({ git: { url: `${url}/shop.git/.git` } });
  const files = await filesOf(await withSubmodules(parent, { remotes: [{ url }] }, fetch));
  expect(files.map(({ path }) => path).sort()).toEqual([
    '.gitmodules',
    'app.yaml',
    'db/app.yaml',
    'db/db.yaml',
  ]);
});

test('An ssh key may have the line breaks of Windows', async () => {
  const repository = await Repository.create();
  await repository.commit(FILES);
  const server = await SshServer.start();
  const identity = server.identity.replaceAll('\n', '\r\n');
  const secret = secretWith({ identity, known_hosts: server.knownHosts.replaceAll('\n', '\r\n') });
  expect((await fetched(gitRemote({ url: server.urlOf(repository.folder) }, secret))).files).toEqual(FILES);
});

test('An ssh server with another key says that its key has changed', async () => {
  const repository = await Repository.create();
  const [server, other] = [await SshServer.start(), await SshServer.start()];
  const known = other.knownHosts.replaceAll(/^\S+/gm, server.knownHosts.split(' ')[0] ?? '');
  const secret = secretWith({ identity: server.identity, known_hosts: known });
  await expect(fetched(gitRemote({ url: server.urlOf(repository.folder) }, secret))).rejects.toThrow(
    /cannot be fetched: Host key for .* has changed.*known_hosts/,
  );
});

test('A .gitmodules may start with a byte order mark, as for git', async () => {
  const repository = await Repository.create();
  await repository.commit({ ...FILES, 'db/db.yaml': '' });
  await repository.moveToSubmodule('db', 'db.git');
  await repository.commit({
    '.gitmodules': '\ufeff[submodule "db"]\r\npath = db\r\nurl = https://git.example/db\r\n',
  });
  await repository.git('submodule', 'sync');
  const ca = await testAuthority();
  const url = `${(await GitServer.start(repository.root, { ca })).url}/shop.git/.git`;
  const { archives } = await gitRemote({ url }, secretWith({ 'ca.crt': ca.pem })).fetch(await fetchOptions());
  expect(archives[0]?.submodules).toMatchObject([
    { url: await repository.git('config', 'submodule.db.url') },
  ]);
});

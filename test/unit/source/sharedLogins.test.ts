// Real servers record each request that has a shared login. None may lie outside of its URL, as the server resolves it.
import { mkdir, mkdtemp } from 'node:fs/promises';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { join, posix } from 'node:path';
import type { TLSSocket } from 'node:tls';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import type { Source } from '../../../api/release.ts';
import { SourceError } from '../../../engine/source/fetched.ts';
import type { LoginType } from '../../../engine/source/sharedLogin.ts';
import type { KubeClient } from '../../../kube/client.ts';
import { AllowedNetworks } from '../../../runtime/web/allowedNetworks.ts';
import { fetchAlone } from '../../../source/pipeline/fetch.ts';
import { searchIndex } from '../../../source/remote/searchIndex.ts';
import { CertificateAuthority } from '../../controlplane/certificates.ts';
import { type Chance, chanceOf } from '../../helm/chance.ts';
import { FLUX_LAYER, pushArtifact } from '../../sources/artifact.ts';
import { chartArchive } from '../../sources/chart.ts';
import { FaultyRegistry, refuse } from '../../sources/faultyRegistry.ts';
import { GitServer } from '../../sources/gitServer.ts';
import { useRegistry } from '../../sources/registryServer.ts';
import { Repository } from '../../sources/repository.ts';
import { SshServer } from '../../sources/sshServer.ts';
import { testFolder } from '../../sources/standIn.ts';
import { tarGzOf } from '../../support/archive.ts';
import { repeats, SEED } from '../../support/size.ts';

const registry = useRegistry();
const LOGIN = { username: 'robot', password: 'shared-canary-password' };
const HEADER = `Basic ${btoa(`${LOGIN.username}:${LOGIN.password}`)}`;
const SEGMENTS = [
  'apps',
  'apps',
  'a',
  'secret',
  'apps-secret',
  '..',
  '.',
  '',
  '%2e%2e',
  '..%2f',
  '..;',
  '..\\',
  '%252e%252e',
  '.\t.',
];

function drawPath({ one, upTo, is }: Chance): string {
  return [...(is(0.8) ? ['apps'] : []), ...Array.from({ length: upTo(3) }, () => one(SEGMENTS))]
    .map((name) => `/${name}`)
    .join('');
}

/** As the most lenient server would. */
function resolved(url = ''): string {
  const path = decodeURIComponent(decodeURIComponent(url.split('?')[0] ?? ''));
  return posix.normalize(path.replaceAll('\\', '/').replaceAll(/;[^/]*/g, ''));
}

/** @returns what was fetched, or the message */
async function fetchWith(type: LoginType, url: string, keys: object, source: Source) {
  const root = await testFolder();
  const values = new Map(Object.entries(keys as Record<string, string>));
  const fetcher: Parameters<typeof fetchAlone>[2] = {
    client: {} as unknown as KubeClient,
    sharedLogins: () => Promise.resolve([{ name: 'company', type, url, namespaces: ['shop'], values }]),
    search: searchIndex,
    download: async (remote) =>
      await remote.fetch({
        ...{ last: undefined, folder: await mkdtemp(join(root, 'fetch-')) },
        ...{ networks: new AllowedNetworks({ local: true }), signal: AbortSignal.timeout(60_000) },
      }),
  };
  try {
    return `fetched with ${(await fetchAlone({ metadata: { name: 'a', namespace: 'shop' } }, source, fetcher, '')).login}`;
  } catch (error) {
    if (!(error instanceof SourceError)) throw error;
    expect(error.message).not.toContain(LOGIN.password);
    return error.message;
  }
}

async function repositories(): Promise<string> {
  const root = await testFolder();
  for (const folder of ['apps', 'secret', 'apps-secret']) {
    await mkdir(join(root, folder));
    await (await Repository.createIn(join(root, folder))).commit({ 'a.yaml': 'a: 1' });
  }
  return root;
}

/** An HTTPS server with repositories, whose other answers `answer` gives. */
async function serve(answer: (request: IncomingMessage, response: ServerResponse) => boolean) {
  const ca = await CertificateAuthority.create(await testFolder());
  const withLogin: string[] = [];
  const server = await GitServer.start(await repositories(), {
    ...{ ca, login: `${LOGIN.username}:${LOGIN.password}` },
    tls: { ca: ca.pem, requestCert: true, rejectUnauthorized: false },
    before: (request, response) => {
      if (request.headers.authorization === HEADER || (request.socket as unknown as TLSSocket).authorized)
        withLogin.push(resolved(request.url));
      return answer(request, response);
    },
  });
  const { cert, key } = await ca.issueClient('robot', []);
  const keys = { ...LOGIN, 'ca.crt': ca.pem, 'tls.crt': cert, 'tls.key': key };
  return {
    url: server.url,
    fetch: (type: LoginType, source: Source) => fetchWith(type, `${server.url}/apps/`, keys, source),
    outside: () => withLogin.filter((path) => !path.startsWith('/apps/')),
  };
}

function redirect(response: ServerResponse, location: string): boolean {
  response.writeHead(302, { location }).end();
  return true;
}

test(`Git sends the login only below its URL (CONVOY_TEST_SEED=${SEED})`, async () => {
  const chance = chanceOf(SEED);
  let moved: string | undefined;
  const { url, fetch, outside } = await serve(
    (request, response) =>
      moved !== undefined && request.url?.startsWith('/apps/') === true && redirect(response, moved),
  );
  expect(await fetch('git', { git: { url: `${url}/apps/shop.git` } })).toBe('fetched with company');
  moved = '/secret/shop.git/info/refs?service=git-upload-pack';
  expect(await fetch('git', { git: { url: `${url}/apps/shop.git` } })).toContain(
    `it has moved to ${url}/secret/shop.git`,
  );
  for (let round = 0; round < repeats({ short: 25, long: 400 }); round++) {
    moved = chance.is(0.3) ? `${drawPath(chance)}/shop.git/info/refs?service=git-upload-pack` : undefined;
    await fetch('git', { git: { url: `${url}${drawPath(chance)}/shop.git` } });
  }
  expect(outside()).toEqual([]);
});

test.each([
  ['to add .git, as GitLab does', 'shop'],
  ['from the name that a repository had', 'store.git'],
])('A server may redirect %s', async (_, name) => {
  const { url, fetch } = await serve(
    ({ url: path = '' }, response) =>
      path.startsWith(`/apps/${name}/`) && redirect(response, path.replace(name, 'shop.git')),
  );
  expect(await fetch('git', { git: { url: `${url}/apps/${name}` } })).toBe('fetched with company');
});

test(`An index and its redirects lead the login only below its URL (CONVOY_TEST_SEED=${SEED})`, async () => {
  const chance = chanceOf(SEED);
  const archive = chartArchive('');
  let [named, hops] = ['shop.tgz', [] as string[]];
  const { url, fetch, outside } = await serve(({ url: path = '', headers }, response) => {
    const next = hops.shift();
    if (next !== undefined) return redirect(response, next);
    if (headers.authorization !== HEADER) return refuse(response, 401);
    const index = stringify({ apiVersion: 'v1', entries: { shop: [{ version: '1.0.0', urls: [named] }] } });
    response.end(path.includes('index.yaml') ? index : path.includes('.tgz') ? archive : LOGIN.password);
    return true;
  });
  const chart = (path: string) =>
    fetch('chart', { chart: { url: url + path, name: 'shop', version: '1.0.0' } });
  expect(await chart('/apps/charts')).toBe('fetched with company');
  named = '/secret/shop.tgz';
  expect(await chart('/apps/charts')).toContain(
    `/secret/shop.tgz is outside of ${url}/apps/, and so gets no login`,
  );
  named = '/apps/api/npm/auth';
  expect(await chart('/apps/charts')).toContain('is not the archive of a chart');
  expect(await chart('/apps/api/npm/auth?')).not.toContain('company');
  expect(await fetch('chart', { http: { url: `${url}/apps/api/npm/auth` } })).not.toContain('company');
  for (let round = 0; round < repeats({ short: 60, long: 2_000 }); round++) {
    named = `${chance.one(['', url, 'a', '..'])}${drawPath(chance)}/shop.tgz`;
    const hop = (file: string) =>
      `${chance.one(['', url])}/a/..${drawPath(chance)}/${file}`.replaceAll('\t', '');
    hops = Array.from({ length: chance.upTo(2) }, () => hop(chance.one(['index.yaml', 'shop.tgz'])));
    await chart(chance.is(0.7) ? '/apps' : drawPath(chance));
  }
  expect(outside()).toEqual([]);
});

test('An ssh key opens only the repositories below its URL', async () => {
  const [root, server] = await Promise.all([repositories(), SshServer.start()]);
  const keys = { identity: server.identity, known_hosts: server.knownHosts };
  const fetch = (path: string) =>
    fetchWith('git', server.urlOf(`${root}/apps`), keys, {
      git: { url: server.urlOf(`${root}${path}/shop.git`) },
    });
  expect(await fetch('/apps')).toBe('fetched with company');
  for (const path of [
    '/secret',
    '/apps-secret',
    '/apps/../secret',
    '/apps/%2e%2e/secret',
    '/apps/..%2fsecret',
  ])
    expect(await fetch(path)).toContain('needs an ssh key');
});

test(`A registry gets the login only for repositories below its URL (CONVOY_TEST_SEED=${SEED})`, async () => {
  const chance = chanceOf(SEED);
  const layer = { mediaType: FLUX_LAYER, content: tarGzOf([{ path: 'a.yaml', content: 'a: 1' }]) };
  for (const name of ['apps', 'secret', 'apps-secret'])
    await pushArtifact(`oci://${registry().host}/${name}/shop`, '1.0.0', [layer]);
  const withLogin: string[] = [];
  const { host } = await FaultyRegistry.start(registry().url, ({ url, headers }, response) => {
    if (headers.authorization !== HEADER)
      return refuse(response, 401, { headers: { 'www-authenticate': 'Basic realm="a"' } });
    withLogin.push(resolved(url));
    return false;
  });
  const fetch = (source: Source) => fetchWith('oci', `oci://${host}/apps`, LOGIN, source);
  const oci = { url: `oci://${host}/apps/shop`, tag: '1.0.0' };
  expect(await fetch({ oci })).toBe('fetched with company');
  expect(await fetch({ chart: { url: `oci://${host}/apps`, name: 'shop', version: '1.0.0' } })).toBe(
    'fetched with company',
  );
  expect(await fetch({ oci: { ...oci, insecure: true } })).toContain('or a shared login');
  expect(await fetch({ oci: { ...oci, tag: '../../../secret/shop/manifests/1.0.0' } })).toContain(
    'invalid tag',
  );
  for (let round = 0; round < repeats({ short: 40, long: 1_000 }); round++) {
    const url = `oci://${host}${drawPath(chance)}`;
    await fetch(
      chance.is(0.5)
        ? { oci: { ...oci, url: `${url}/shop` } }
        : { chart: { url, name: 'shop', version: '1.0.0' } },
    );
  }
  expect(withLogin.filter((path) => !path.startsWith('/v2/apps/'))).toEqual([]);
});

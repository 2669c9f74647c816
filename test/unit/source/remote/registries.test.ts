// Stand-ins that behave as real registries are reported to.
import { writeFile } from 'node:fs/promises';
import type { RequestListener } from 'node:http';
import { createServer } from 'node:https';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import type { KubeObject } from '../../../../api/object.ts';
import { Logins } from '../../../../client/pull/logins.ts';
import { SECRETS } from '../../../../kube/resource.ts';
import { RemoteSources } from '../../../../controller/source/remoteSources.ts';
import { AllowedNetworks } from '../../../../runtime/web/allowedNetworks.ts';
import { isServer } from '../../../../runtime/web/exchange.ts';
import { credentialsIn } from '../../../../source/registry/credentials.ts';
import { dockerLogin } from '../../../../source/registry/dockerLogin.ts';
import { chartRemote } from '../../../../source/remote/chart.ts';
import { httpRemote } from '../../../../source/remote/http.ts';
import { type OciSource, ociRemote } from '../../../../source/remote/oci.ts';
import { searchIndex } from '../../../../source/remote/searchIndex.ts';
import { refuse } from '../../../sources/faultyRegistry.ts';
import {
  Artifacts,
  fetched,
  fetchOptions,
  secretWith,
  standIn,
  testAuthority,
  testFolder,
} from '../../../sources/standIn.ts';
import { tarGzOf, tarOf } from '../../../support/archive.ts';
import { listening } from '../../../support/loginProxy.ts';

const FILES = { 'app.yaml': 'kind: ConfigMap' };

/** A registry with a private authority, whose certificate is the only thing in the Secret by default. */
async function remoteOf(
  listener: RequestListener,
  version: Partial<OciSource>,
  keys: (host: string) => Record<string, string> = () => ({}),
) {
  const ca = await testAuthority();
  const host = await standIn(ca, listener);
  return ociRemote(
    { url: `oci://${host}/shop`, ...version },
    secretWith({ 'ca.crt': ca.pem, ...keys(host) }),
  );
}

function artifactsWith(tag: string, files: Parameters<Artifacts['push']>[1] = FILES): Artifacts {
  const artifacts = new Artifacts();
  artifacts.push(tag, files);
  return artifacts;
}

const PUSHED = Array.from({ length: 2_500 }, (_, patch) => `1.0.${patch}`);

test.each([
  ['in the order of their pushes, with a cursor in Link', true],
  ['sorted, without Link', false],
])('The newest of 2,500 tags is found if they are listed %s', async (_, hasLinks) => {
  const artifacts = artifactsWith('1.0.2499');
  const tags = hasLinks ? PUSHED : PUSHED.toSorted();
  const remote = await remoteOf(
    (request, response) => {
      const { pathname, searchParams } = new URL(request.url ?? '', 'https://registry');
      if (!pathname.endsWith('/tags/list')) {
        artifacts.serve(request, response);
        return;
      }
      const last = searchParams.get('last');
      if (hasLinks && last !== null && !last.startsWith('cursor')) return void refuse(response, 400);
      const start = hasLinks ? Number(last?.slice('cursor'.length) ?? 0) : tags.indexOf(last ?? '') + 1;
      if (hasLinks && start + 1_000 < tags.length)
        response.setHeader('link', `<${pathname}?n=1000&last=cursor${start + 1_000}>; rel="next"`);
      response.end(JSON.stringify({ tags: tags.slice(start, start + 1_000) }));
    },
    { semver: '1.x' },
  );
  expect((await fetched(remote)).revision).toMatch(/^1\.0\.2499@/);
});

test('An index leads to its chart, past an image and an attestation', async () => {
  const artifacts = new Artifacts();
  artifacts.index('1', [
    { ...artifacts.push('a', { image: 'x' }), platform: { os: 'linux' } },
    { ...artifacts.push('b', { proof: 'x' }), platform: { os: 'unknown' } },
    artifacts.push('c', FILES),
  ]);
  expect((await fetched(await remoteOf(artifacts.serve, { tag: '1' }))).files).toEqual(FILES);
});

test('An index leads to its files, past a signature and an image without a platform', async () => {
  const artifacts = new Artifacts();
  artifacts.index('1', [
    {
      ...artifacts.push('a', { proof: 'x' }),
      artifactType: 'application/vnd.dev.cosign.artifact.sig.v1+json',
    },
    artifacts.push('b', { image: 'x' }, undefined, 'application/vnd.oci.image.config.v1+json'),
    { ...artifacts.push('c', FILES), artifactType: 'application/vnd.insights.design.v1' },
  ]);
  expect((await fetched(await remoteOf(artifacts.serve, { tag: '1' }))).files).toEqual(FILES);
});

test('The layer type of charts that old versions of Helm have pushed is read', async () => {
  const artifacts = new Artifacts();
  const archive = tarGzOf([{ path: 'app.yaml', content: FILES['app.yaml'] }]);
  artifacts.push('1', { '': archive }, 'application/tar+gzip');
  expect((await fetched(await remoteOf(artifacts.serve, { tag: '1' }))).files).toEqual(FILES);
});

test('The archive of a chart is requested with the Accept header of helm', async () => {
  const ca = await testAuthority();
  const accepted: Record<string, string | undefined> = {};
  const host = await standIn(ca, ({ url = '', headers }, response) => {
    accepted[url] = headers.accept;
    response.end('entries: {web: [{version: 1.0.0, urls: [web.tgz]}]}');
  });
  const index = chartRemote({ url: `https://${host}`, name: 'web' }, secretWith({ 'ca.crt': ca.pem }));
  const archive = await index.leadsTo?.(await index.fetch(await fetchOptions()), searchIndex);
  await archive?.fetch(await fetchOptions());
  expect(accepted).toEqual({ '/web.tgz': 'application/gzip,application/octet-stream' });
});

test('Files keep their names, and a tar file needs no compression', async () => {
  const others = { 'README.md': '# Shop', 'app.env': 'A=1' };
  const artifacts = artifactsWith('1', {
    '': tarOf([{ path: 'app.yaml', content: FILES['app.yaml'] }]),
    ...others,
  });
  expect((await fetched(await remoteOf(artifacts.serve, { tag: '1' }))).files).toEqual({
    ...FILES,
    ...others,
  });
});

test('Manifests without an extension are still read', async () => {
  const artifacts = artifactsWith('1', { service: 'apiVersion: v1', LICENSE: 'text' });
  expect(Object.keys((await fetched(await remoteOf(artifacts.serve, { tag: '1' }))).files)).toEqual([
    'service.yaml',
    'LICENSE',
  ]);
});

test.each([
  ['a password', () => ({ username: 'ana', password: 'secret' })],
  [
    'an identity token',
    (host: string) => ({
      '.dockerconfigjson': JSON.stringify({ auths: { [host]: { auth: 'MDow', identitytoken: 'secret' } } }),
    }),
  ],
])('A token service that redirects gives a token for %s', async (_, keys) => {
  const artifacts = artifactsWith('1');
  const remote = await remoteOf(
    (request, response) => {
      const { url = '', headers } = request;
      if (headers.authorization === 'Bearer pass') {
        artifacts.serve(request, response);
        return;
      }
      if (url.startsWith('/token')) return void response.writeHead(307, { location: '/auth' }).end();
      if (url !== '/auth')
        return void refuse(response, 401, {
          headers: { 'www-authenticate': `Bearer realm="https://${headers.host ?? ''}/token",service="s"` },
        });
      void text(request).then((form) => {
        const isRight =
          headers.authorization === `Basic ${btoa('ana:secret')}` ||
          form.startsWith('grant_type=refresh_token&refresh_token=secret&');
        response.writeHead(isRight ? 200 : 401).end('{"access_token":"pass"}');
      });
    },
    { tag: '1' },
    keys,
  );
  expect((await fetched(remote)).files).toEqual(FILES);
});

test('A host that a registry redirects to gets no login by asking for one', async () => {
  const ca = await testAuthority();
  const logins: unknown[] = [];
  const storage = await standIn(ca, ({ headers }, response) => {
    logins.push(headers.authorization);
    refuse(response, 401, { headers: { 'www-authenticate': `Bearer realm="https://${storage}/token"` } });
  });
  const host = await standIn(ca, (_, response) => {
    response.writeHead(307, { location: `https://${storage}/blob` }).end();
  });
  const secret = secretWith({ 'ca.crt': ca.pem, username: 'ana', password: 'secret' });
  await expect(fetched(ociRemote({ url: `oci://${host}/shop`, tag: '1' }, secret))).rejects.toThrow('401');
  expect(logins.filter((login) => login !== undefined)).toEqual([]);
});

type Quirk = (...exchange: Parameters<RequestListener>) => unknown;

/** Each returns undefined for the requests that it leaves to the registry. */
const QUIRKS: Record<string, Quirk> = {
  'names no scope, and needs one': ({ url = '', headers }, response) => {
    if (url.startsWith('/token'))
      return response.end(
        JSON.stringify({ token: url.endsWith('scope=repository%3Ashop%3Apull') ? 'pass' : 'none' }),
      );
    if (headers.authorization === 'Bearer pass') return undefined;
    return response
      .writeHead(401, { 'www-authenticate': `Bearer realm="https://${headers.host ?? ''}/token"` })
      .end();
  },
  'has an empty token beside the access token': ({ url = '', headers }, response) => {
    if (url.startsWith('/token')) return response.end('{"token":"","access_token":"pass"}');
    if (headers.authorization === 'Bearer pass') return undefined;
    return response
      .writeHead(401, { 'www-authenticate': `Bearer realm="https://${headers.host ?? ''}/token"` })
      .end();
  },
  'does not allow HEAD': ({ method }, response) =>
    method === 'HEAD' ? response.writeHead(405).end() : undefined,
  'rejects large pages': ({ url = '' }, response) =>
    url.includes('n=') ? response.writeHead(400).end('{"errors":null}') : undefined,
  'redirects nine times': ({ url = '' }, response) =>
    url.includes('/blobs/') && !url.startsWith('/x'.repeat(9))
      ? response.writeHead(307, { location: `/x${url}` }).end()
      : undefined,
};

test.each(Object.entries(QUIRKS))('A registry is read that %s', async (_, quirk) => {
  const artifacts = artifactsWith('1.0.0');
  const remote = await remoteOf(
    (request, response) => {
      if (quirk(request, response) !== undefined) return;
      if (request.url?.includes('/tags/list') === true) response.end('{"tags":["1.0.0"]}');
      else artifacts.serve(request, response);
    },
    { semver: '1.x' },
  );
  expect((await fetched(remote)).files).toEqual(FILES);
});

test.each(['null', '[null]', '"full"'])(
  'The status is reported if the errors of a registry are %s',
  async (errors) => {
    const remote = await remoteOf((_, response) => response.writeHead(403).end(`{"errors":${errors}}`), {
      semver: '*',
    });
    await expect(fetched(remote)).rejects.toThrow('failed with status 403');
  },
);

test('A Secret may have only the certificate of the server, or of an intermediate authority', async () => {
  const serving = await (await testAuthority()).issueServer([], ['127.0.0.1']);
  const port = await listening(createServer(serving, (_, response) => response.end('kind: ConfigMap')));
  const remote = httpRemote(
    { url: `https://127.0.0.1:${port}/app.yaml` },
    secretWith({ 'ca.crt': serving.cert }),
  );
  expect((await fetched(remote)).files).toEqual(FILES);
});

test.each([
  ['in its URL', 'ana:p%40ss@', {}],
  ['in its Secret', 'old:old@', { username: 'ana', password: 'p@ss' }],
])('A server gets the login %s', async (_, inUrl, keys) => {
  const ca = await testAuthority();
  const host = await standIn(ca, ({ headers }, response) => {
    response
      .writeHead(headers.authorization === `Basic ${btoa('ana:p@ss')}` ? 200 : 401)
      .end('kind: ConfigMap');
  });
  const remote = httpRemote(
    { url: `https://${inUrl}${host}/app.yaml` },
    secretWith({ 'ca.crt': ca.pem, ...keys }),
  );
  expect((await fetched(remote)).files).toEqual(FILES);
});

test.each([
  ['https://charts.example/a', 'http://charts.example', true],
  ['https://charts.example/a', 'https://charts.example', true],
  ['http://charts.example/a', 'https://charts.example', false],
  ['https://charts.example:8443/a', 'http://charts.example', false],
  ['https://charts.example/a', 'http://charts.example:8080', false],
  ['https://other.example/a', 'http://charts.example', false],
])('%s gets the login of %s: %s', (url, origin, expected) => {
  expect(isServer(new URL(url), origin)).toBe(expected);
});

test('An index leads to a registry with the same private authority', async () => {
  const ca = await testAuthority();
  const artifacts = artifactsWith('1.0.0');
  const host = await standIn(ca, (request, response) => {
    if (request.url !== '/index.yaml') artifacts.serve(request, response);
    else
      response.end(
        `entries:\n  shop:\n  - {name: shop, version: 1.0.0, urls: ["oci://${host}/shop:1.0.0"]}\n`,
      );
  });
  const index = chartRemote({ url: `https://${host}`, name: 'shop' }, secretWith({ 'ca.crt': ca.pem }));
  const chart = await index.leadsTo?.(await index.fetch(await fetchOptions()), searchIndex);
  expect(chart && (await fetched(chart)).files).toEqual(FILES);
});

test('A source that may not be read asks only for the right to pull', async () => {
  const remote = await remoteOf((_, response) => refuse(response, 403), { tag: '1' });
  await expect(fetched(remote)).rejects.toThrow(/403.*use credentials that may pull from the repository$/);
});

test('A registry that asks for a pause gets no request, not even for a sync', async () => {
  let requests = 0;
  const remote = await remoteOf(
    (_, response) => {
      requests += 1;
      refuse(response, 429, { headers: { 'retry-after': '60' } });
    },
    { tag: '1' },
  );
  const woken = Promise.withResolvers<unknown>();
  const sources = new RemoteSources({
    networks: new AllowedNetworks({ local: true }),
    wake: woken.resolve,
    onLeftover: woken.reject,
  });
  onTestFinished(() => sources.stop());
  const read = (request: string) =>
    sources
      .read(
        remote,
        { release: 'shop/web', namespace: 'shop', maxAgeMs: 0, request },
        new AbortController().signal,
      )
      .catch(String);
  await expect.poll(() => read('first')).toContain('it asks to wait 60s');
  expect(await read('second')).toContain('it asks to wait 60s');
  expect(requests).toBe(1);
});

const HUB = ['docker.io', 'index.docker.io', 'registry-1.docker.io'];

test.each(HUB)('%s has the login of Docker Hub under each of its names', (host) => {
  for (const key of [...HUB, 'https://index.docker.io/v1/']) {
    const config = JSON.stringify({ auths: { [key]: { auth: btoa('ana:x') } } });
    expect(credentialsIn(config, 'the file', { host, name: 'team/shop' })).toEqual({
      username: 'ana',
      password: 'x',
    });
  }
});

test.each([
  ['the helper of docker', { auths: { 'ecr.test': {} }, credsStore: 'desktop' }],
  [
    'the file of docker',
    { auths: { 'ecr.test/team/shop': { auth: btoa('desktop:ecr.test') } }, credsStore: 'missing' },
  ],
])('`diff` logs in to a registry with %s', async (_, config) => {
  const folder = await testFolder();
  await writeFile(join(folder, 'docker-credential-desktop'), HELPER, { mode: 0o700 });
  await writeFile(join(folder, 'config.json'), JSON.stringify(config));
  const logins = new Logins({} as never, { DOCKER_CONFIG: folder, PATH: folder });
  const { secretRef } = await logins.in({ url: 'oci://ecr.test/team', secretRef: { name: 'theirs' } });
  const { data } = await logins.session.client.get<KubeObject & { data: Record<string, string> }>(
    SECRETS,
    secretRef,
  );
  expect(
    credentialsIn(atob(data['.dockerconfigjson'] ?? ''), '', { host: 'ecr.test', name: 'team/shop' }),
  ).toEqual({
    username: 'desktop',
    password: 'ecr.test',
  });
});

const HELPER = `#!/bin/sh
read -r server
case "$server" in
  azure.example) echo '{"Username":"<token>","Secret":"refresh"}' ;;
  *.example) echo 'credentials not found in native keychain'; exit 1 ;;
  locked.test) echo 'the keychain is locked'; exit 1 ;;
  *) echo '{"Username":"'"\${0##*-}"'","Secret":"'"$server"'"}' ;;
esac
`;

test.each([
  ['docker.io', { username: 'desktop', password: 'https://index.docker.io/v1/' }],
  ['ecr.test', { username: 'cloud', password: 'ecr.test' }],
  ['azure.example', { identityToken: 'refresh' }],
  ['file.example', { username: 'ana', password: 'x' }],
  ['marked.example', undefined],
  [
    'locked.test',
    expect.stringContaining('docker-credential-desktop has no login for locked.test: the keychain is locked'),
  ],
  [
    'missing.test',
    expect.stringContaining('docker-credential-missing has no login for missing.test: it is not installed'),
  ],
])('The login for %s is the one that docker uses', async (host, expected) => {
  const folder = await testFolder();
  for (const name of ['desktop', 'cloud'])
    await writeFile(join(folder, `docker-credential-${name}`), HELPER, { mode: 0o700 });
  const auths = { 'file.example': { auth: btoa('ana:x') }, 'marked.example': {} };
  await writeFile(
    join(folder, 'config.json'),
    JSON.stringify({
      auths,
      credsStore: 'desktop',
      credHelpers: { 'ecr.test': 'cloud', 'missing.test': 'missing' },
    }),
  );
  expect(
    await dockerLogin({ host, name: 'shop' }, { DOCKER_CONFIG: folder, PATH: folder }).catch(String),
  ).toEqual(expected);
});

import { createPrivateKey } from 'node:crypto';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { chartRemote } from '../../../../source/remote/chart.ts';
import { credentialsOf } from '../../../../source/remote/credentials.ts';
import { gitRemote } from '../../../../source/remote/git.ts';
import { httpRemote } from '../../../../source/remote/http.ts';
import { ociRemote } from '../../../../source/remote/oci.ts';
import { tlsRemedy } from '../../../../source/remote/refusals.ts';
import { searchIndex } from '../../../../source/remote/searchIndex.ts';
import { GitServer } from '../../../sources/gitServer.ts';
import { Repository } from '../../../sources/repository.ts';
import {
  Artifacts,
  fetched,
  fetchOptions,
  secretWith,
  standIn,
  testAuthority,
  testFolder,
} from '../../../sources/standIn.ts';
import { tarGzOf } from '../../../support/archive.ts';

const FILES = { 'app.yaml': 'kind: ConfigMap' };
type Authority = Awaited<ReturnType<typeof testAuthority>>;
type Secret = ReturnType<typeof secretWith>;

async function registry(ca: Authority, tls: object) {
  const artifacts = new Artifacts();
  artifacts.push('1.0.0', FILES);
  return await standIn(ca, artifacts.serve, tls);
}

async function fileServer(ca: Authority, tls: object, content: string | Buffer) {
  return `https://${await standIn(ca, (_, response) => response.end(content), tls)}`;
}

async function chartAt(ca: Authority, tls: object, chart: string) {
  const url = await fileServer(ca, tls, `entries: {web: [{version: 1.0.0, urls: ["${chart}"]}]}`);
  return async (secret: Secret) => {
    const index = chartRemote({ url, name: 'web' }, secret);
    return (await index.leadsTo?.(await index.fetch(await fetchOptions()), searchIndex)) ?? index;
  };
}

const SERVED = {
  Git: async (ca: Authority, tls: object) => {
    const repository = await Repository.create();
    await repository.commit(FILES);
    const { url } = await GitServer.start(repository.root, { ca, tls });
    return (secret: Secret) => gitRemote({ url: `${url}/shop.git/.git` }, secret);
  },
  HTTP: async (ca: Authority, tls: object) => {
    const url = await fileServer(ca, tls, FILES['app.yaml']);
    return (secret: Secret) => httpRemote({ url: `${url}/app.yaml` }, secret);
  },
  OCI: async (ca: Authority, tls: object) => {
    const host = await registry(ca, tls);
    return (secret: Secret) => ociRemote({ url: `oci://${host}/shop`, tag: '1.0.0' }, secret);
  },
  'a chart on another server': async (ca: Authority, tls: object) =>
    await chartAt(
      ca,
      tls,
      `${await fileServer(ca, tls, tarGzOf([{ path: 'app.yaml', content: FILES['app.yaml'] }]))}/web.tgz`,
    ),
  'a chart in a registry': async (ca: Authority, tls: object) =>
    await chartAt(ca, tls, `oci://${await registry(ca, tls)}/web:1.0.0`),
};

async function demanding(kind: keyof typeof SERVED, tls: object = {}) {
  const ca = await testAuthority();
  const remoteOf = await SERVED[kind](ca, { ca: ca.pem, requestCert: true, ...tls });
  const fetch = async (keys: Record<string, string>, options = {}) =>
    (await fetched(await remoteOf(secretWith({ 'ca.crt': ca.pem, ...keys })), options)).files;
  return { fetch, ...(await ca.issueClient('robot', [])) };
}

describe.each(Object.keys(SERVED) as (keyof typeof SERVED)[])('%s', (kind) => {
  test('is fetched with a client certificate, and without one the error names its keys', async () => {
    const { fetch, cert, key } = await demanding(kind);
    expect(await fetch({ 'tls.crt': cert, 'tls.key': key })).toEqual(FILES);
    await expect(fetch({})).rejects.toThrow(/tls\.crt and tls\.key/);
  });
});

test.each(['Git', 'HTTP'] as const)('%s over TLS 1.2 without a certificate names its keys', async (kind) => {
  const { fetch } = await demanding(kind, { maxVersion: 'TLSv1.2' });
  await expect(fetch({})).rejects.toThrow(/tls\.crt and tls\.key/);
});

test.each([
  ['getpeername() failed with errno 107: Transport endpoint is not connected', /tls\.crt and tls\.key/],
  ['Send failure: Broken pipe', /tls\.crt and tls\.key/],
  ['Empty reply from server', /tls\.crt and tls\.key/],
  ['server certificate verification failed. CAfile: ca.crt', /as ca\.crt$/],
  ["SSL: certificate subject name (a) does not match target host name 'b'", /^none$/],
  ['The requested URL returned error: 403', /^none$/],
])('The remedy for "%s" of git does not depend on when the connection ends', (reported, remedy) => {
  expect(tlsRemedy(`fatal: unable to access 'https://git.example/a/': ${reported}\n`) ?? 'none').toMatch(
    remedy,
  );
});

test.each([
  ['certFile', 'keyFile'],
  ['tlsClientCertData', 'tlsClientCertKey'],
])('The keys %s and %s of other tools work too', async (certKey, keyKey) => {
  const { fetch, cert, key } = await demanding('HTTP');
  expect(await fetch({ [certKey]: cert, [keyKey]: key })).toEqual(FILES);
});

test('A Secret of type tls that only has an authority, or half a pair, needs no certificate', async () => {
  const { fetch, cert } = await demanding('HTTP', { requestCert: false });
  expect(await fetch({ 'tls.crt': '', 'tls.key': '' })).toEqual(FILES);
  expect(await fetch({ 'tls.crt': cert })).toEqual(FILES);
});

test('A pair that cannot be used is left out, or named without its content if the Secret has nothing else', async () => {
  const ca = await testAuthority();
  const { cert, key } = await ca.issueClient('robot', []);
  const other = await ca.issueServer(['git.example'], []);
  const locked = createPrivateKey(key).export({
    type: 'pkcs8',
    format: 'pem',
    cipher: 'aes-128-cbc',
    passphrase: 'pass',
  });
  for (const [pair, problem] of [
    [[cert, other.key], 'tls.key is not the key of tls.crt'],
    [['hunter2', key], 'tls.crt is not a certificate in PEM'],
    [[cert, locked], 'tls.key is not a private key in PEM without a passphrase'],
    [[other.cert, other.key], 'tls.crt is not a certificate for clients'],
  ] as const) {
    const keys = { 'tls.crt': pair[0], 'tls.key': pair[1] };
    expect(credentialsOf(secretWith({ ...keys, 'ca.crt': ca.pem }))).toEqual({ ca: ca.pem });
    expect(() => credentialsOf(secretWith(keys))).toThrow(
      new RegExp(`^Secret login \\(from secretRef\\): ${problem}: correct it$`),
    );
  }
});

test('The key does not stay on the disk after git has used it', async () => {
  const { fetch, cert, key } = await demanding('Git');
  const folder = await testFolder();
  await fetch({ 'tls.crt': cert, 'tls.key': key }, { folder });
  const left = await Promise.all((await readdir(folder)).map((name) => readFile(join(folder, name), 'utf8')));
  expect(left.join()).not.toContain('PRIVATE KEY');
});

test.each([
  'Operation too slow. Less than 1000 bytes/sec transferred the last 20 seconds',
  'SSL connection timeout',
  'Connection timed out after 300001 milliseconds',
])('A Git server that is only slow ("%s") is not said to want a certificate', (reported) => {
  expect(tlsRemedy(`fatal: unable to access 'https://git.example/a/': ${reported}\n`)).toMatch(
    /^the server is too slow(?!.*certificate)/,
  );
});

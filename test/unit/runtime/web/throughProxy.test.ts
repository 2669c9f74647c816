import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { PrometheusClient } from '../../../../controller/prometheus/client.ts';
import { connect } from '../../../../kube/config/config.ts';
import { AllowedNetworks } from '../../../../runtime/web/allowedNetworks.ts';
import { rulesOf } from '../../../../api/notifications.ts';
import { Outbox } from '../../../../runtime/web/outbox.ts';
import { chartRemote } from '../../../../source/remote/chart.ts';
import { gitRemote } from '../../../../source/remote/git.ts';
import { httpRemote } from '../../../../source/remote/http.ts';
import { ociRemote } from '../../../../source/remote/oci.ts';
import { searchIndex } from '../../../../source/remote/searchIndex.ts';
import { CertificateAuthority } from '../../../controlplane/certificates.ts';
import { FileServer } from '../../../sources/fileServer.ts';
import { GitServer } from '../../../sources/gitServer.ts';
import { Repository } from '../../../sources/repository.ts';
import { Artifacts, fetched, fetchOptions, standIn } from '../../../sources/standIn.ts';
import { loginProxy, PROXIED_HOST, PROXY_PASSWORD, socksProxy } from '../../../support/loginProxy.ts';

const FILES = { 'app.yaml': 'kind: ConfigMap' };
const NEVER = new AbortController().signal;
let ca: CertificateAuthority;
let folder = '';

// The authority is one of the system, as the ConfigMap convoy-ca makes it.
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'convoy-ca-'));
  ca = await CertificateAuthority.create(folder);
  await writeFile(join(folder, 'company.pem'), ca.pem);
  return () => rm(folder, { recursive: true });
});
beforeEach(() => void vi.stubEnv('SSL_CERT_DIR', folder));
afterEach(() => vi.unstubAllEnvs());

const text = async (body: string) => await standIn(ca, (_, response) => response.end(body));

/** Each reaches a server of its own, and fails if it gets no answer. */
const CLIENTS: Record<string, (networks: AllowedNetworks) => Promise<unknown>> = {
  git: async (networks) => {
    const repository = await Repository.create();
    await repository.commit(FILES);
    const { url } = await GitServer.start(repository.root, { ca });
    const remote = gitRemote({ url: `${url.replace('localhost', PROXIED_HOST)}/shop.git/.git` }, undefined);
    expect((await fetched(remote, { networks })).files).toEqual(FILES);
  },
  OCI: async (networks) => {
    const artifacts = new Artifacts();
    artifacts.push('1', FILES);
    const remote = ociRemote(
      { url: `oci://${await standIn(ca, artifacts.serve)}/shop`, tag: '1' },
      undefined,
    );
    expect((await fetched(remote, { networks })).files).toEqual(FILES);
  },
  HTTPS: async (networks) => {
    const remote = httpRemote({ url: `https://${await text(FILES['app.yaml'])}/app.yaml` }, undefined);
    expect((await fetched(remote, { networks })).files).toEqual(FILES);
  },
  HTTP: async (networks) => {
    const server = await FileServer.start();
    server.files.set('/app', FILES['app.yaml']);
    const remote = httpRemote({ url: `${server.url.replace('127.0.0.1', PROXIED_HOST)}/app` }, undefined);
    expect((await fetched(remote, { networks })).files).toEqual(FILES);
  },
  'a chart repository': async (networks) => {
    const host = await text(
      'apiVersion: v1\nentries:\n  shop:\n  - version: 1.0.0\n    urls:\n    - shop-1.0.0.tgz\n',
    );
    const index = chartRemote({ url: `https://${host}`, name: 'shop', semver: '*' }, undefined);
    const archive = await index.leadsTo?.(await index.fetch(await fetchOptions({ networks })), searchIndex);
    expect((await archive?.fetch(await fetchOptions({ networks })))?.revision).toMatch(/^1\.0\.0@/);
  },
  'a Cluster': async (networks) => {
    const host = await standIn(ca, (_, response) =>
      response.setHeader('content-type', 'application/json').end('{}'),
    );
    const transport = connect({ server: `https://${host}` }, { userAgent: 'test', networks });
    onTestFinished(() => transport.close());
    expect((await transport.request({ method: 'GET', path: '/version' })).body).toEqual({});
  },
};

const ALL: typeof CLIENTS = {
  ...CLIENTS,
  Slack: async (networks) => {
    const outbox = new Outbox(networks);
    onTestFinished(() => outbox.stop());
    await outbox.post(`https://${await text('ok')}/hook`, {});
  },
  Prometheus: async () => {
    const client = new PrometheusClient();
    onTestFinished(() => client.stop());
    expect(
      await client.query({ url: `https://${await text('{"status":"success","data":1}')}` }, 'up', NEVER),
    ).toBe(1);
  },
};

function useProxy(url: string, exceptions = ''): void {
  for (const [name, value] of Object.entries({
    HTTPS_PROXY: url,
    HTTP_PROXY: url,
    NO_PROXY: exceptions,
    no_proxy: '',
  }))
    vi.stubEnv(name, value);
}

const EVERYWHERE = new AllowedNetworks({ local: true });

describe.each(Object.entries(ALL))('%s', (_, reach) => {
  test('goes through a proxy that requires a login, and around it with NO_PROXY', async () => {
    const { url, asked } = await loginProxy();
    useProxy(url, `example.org,${PROXIED_HOST}`);
    await reach(EVERYWHERE);
    expect(asked).toEqual([]);
    useProxy(url);
    await reach(EVERYWHERE);
    expect(asked[0]).toMatch(`${PROXIED_HOST}:`);
  });
});

describe.each(Object.entries(CLIENTS))('%s', (_, reach) => {
  test('gets no address through a proxy that it may not reach itself', async () => {
    const { url, asked } = await loginProxy();
    useProxy(url);
    await expect(reach(new AllowedNetworks())).rejects.toThrow('is a loopback or link-local address');
    expect(asked).toEqual([]);
  });
});

test.each(['git', 'HTTP', 'a Cluster'])(
  'With a wrong login, %s names the proxy and not the password',
  async (name) => {
    useProxy((await loginProxy()).url.replace('ana:', 'bo:'));
    const error = String(await ALL[name]?.(EVERYWHERE).catch((thrown: unknown) => thrown));
    expect(error).toMatch(/the proxy 127\.0\.0\.1:\d+ requires another login/);
    for (const form of [PROXY_PASSWORD, encodeURIComponent(PROXY_PASSWORD)])
      expect(error).not.toContain(form);
  },
);

test('A SOCKS proxy works, too', async () => {
  const { url, asked } = await socksProxy();
  useProxy(url);
  await ALL['HTTP']?.(EVERYWHERE);
  await ALL['OCI']?.(EVERYWHERE);
  expect(new Set(asked).size).toBe(2);
});

test('A proxy is asked for the address that was checked if networks are named, and never for a local name', async () => {
  expect(await new AllowedNetworks({ only: ['10.0.0.0/8'], local: true }).forProxy('localhost')).toMatch(
    /^(127\.0\.0\.1|::1)$/,
  );
  await expect(new AllowedNetworks({ only: ['10.0.0.0/8'] }).forProxy('11.0.0.1')).rejects.toThrow(
    'not in an allowed network',
  );
  await expect(new AllowedNetworks().forProxy('shop.localhost')).rejects.toThrow('loopback');
});

test('Messages wait as long as their receiver asks, and keep their order', async () => {
  const received: { body: string; atMs: number }[] = [];
  const host = await standIn(ca, (request, response) => {
    request.setEncoding('utf8').on('data', (body: string) => {
      const isFirst = received.push({ body, atMs: performance.now() }) === 1;
      response.writeHead(isFirst ? 429 : 200, isFirst ? { 'retry-after': '2' } : {}).end();
    });
  });
  const outbox = new Outbox(EVERYWHERE);
  onTestFinished(() => outbox.stop());
  await Promise.all([[1], [2]].map((message) => outbox.post(`https://${host}/hook`, message)));
  expect(received.map(({ body }) => body)).toEqual(['[1]', '[1]', '[2]']);
  expect((received[1]?.atMs ?? 0) - (received[0]?.atMs ?? 0)).toBeGreaterThan(1_900);
});

test('GitLab has a pending status only if its 400 says that the commit is running already', async () => {
  let message = 'Cannot transition status via :run from :running';
  const host = await standIn(ca, (_, response) => {
    response.writeHead(400).end(JSON.stringify({ message }));
  });
  const outbox = new Outbox(EVERYWHERE);
  onTestFinished(() => outbox.stop());
  const post = rulesOf('GitLab').commit?.(
    { commit: 'a', state: 'Pending', description: '' },
    { context: 'a', token: 'a' },
  );
  await outbox.post(`https://${host}/statuses/a`, {}, post);
  message = 'name is too long';
  await expect(outbox.post(`https://${host}/statuses/a`, {}, post)).rejects.toThrow('answers 400');
});

import { describe, expect, it } from 'vitest';
import { KubeClient } from '../../../kube/client.ts';
import type { ApiResource } from '../../../kube/resource.ts';
import { ApiError, ProtocolError } from '../../../kube/transport/errors.ts';
import { HttpServer, sendJson, status } from './httpServer.ts';
import { errorOf, transportTo } from './transport/transportFixture.ts';

const CONFIG_MAP: ApiResource = {
  group: '',
  version: 'v1',
  kind: 'ConfigMap',
  plural: 'configmaps',
  namespaced: true,
  verbs: [],
};

const named = (name: string): unknown => ({ metadata: { name } });

/** Covers responses that a real API server rarely gives; the rest is tested against a real one. */
describe('KubeClient.listAll', () => {
  it('reads all pages', async () => {
    const server = await HttpServer.start(({ url }, response) => {
      const token = new URL(url, 'http://x').searchParams.get('continue');
      const page = token === null ? [named('a'), named('b')] : [named('c')];
      const metadata = { resourceVersion: '7', ...(token === null ? { continue: 'next' } : {}) };
      sendJson(response, 200, { kind: 'ConfigMapList', apiVersion: 'v1', metadata, items: page });
    });
    const { items, resourceVersion } = await new KubeClient(transportTo(server.url)).listAll(CONFIG_MAP, {
      limit: 2,
    });
    expect(items.map(({ metadata }) => metadata.name)).toEqual(['a', 'b', 'c']);
    expect(items[2]).toMatchObject({ apiVersion: 'v1', kind: 'ConfigMap' });
    expect(resourceVersion).toBe('7');
    expect(server.received.map(({ url }) => url)).toEqual([
      '/api/v1/configmaps?limit=2',
      '/api/v1/configmaps?limit=2&continue=next',
    ]);
  });

  it('returns an empty list for `items: null`', async () => {
    const server = await HttpServer.start((_, response) =>
      sendJson(response, 200, { metadata: { resourceVersion: '1' }, items: null }),
    );
    expect((await new KubeClient(transportTo(server.url)).listAll(CONFIG_MAP)).items).toEqual([]);
  });

  it('rejects a response that is not a list', async () => {
    const server = await HttpServer.start((_, response) =>
      sendJson(response, 200, { kind: 'ConfigMap', metadata: {} }),
    );
    expect(await errorOf(new KubeClient(transportTo(server.url)).listAll(CONFIG_MAP))).toBeInstanceOf(
      ProtocolError,
    );
  });
});

describe('KubeClient.watch', () => {
  const watchThat = async (...lines: unknown[]): Promise<unknown[]> => {
    const server = await HttpServer.start((_, response) => {
      response.writeHead(200, { 'content-type': 'application/json' });
      response.end(lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
    });
    return await Array.fromAsync(
      new KubeClient(transportTo(server.url)).watch(CONFIG_MAP, { namespace: 'shop' }),
    );
  };

  it('throws an ERROR event as ApiError with its status and reason', async () => {
    const error = await errorOf(
      watchThat({ type: 'ERROR', object: status(410, 'Expired', 'too old resource version: 1 (5)') }),
    );
    expect(error).toBeInstanceOf(ApiError);
    expect(error).toMatchObject({
      status: 410,
      reason: 'Expired',
      message: 'watch /api/v1/namespaces/shop/configmaps: too old resource version: 1 (5) (410 Expired)',
    });
  });

  it.each([{ type: 'NEWS', object: {} }, { type: 'ADDED' }, 'text', null])(
    'rejects the invalid event %j',
    async (line) => {
      expect(await errorOf(watchThat(line))).toBeInstanceOf(ProtocolError);
    },
  );
});

describe('KubeClient.get', () => {
  it('rejects a response that is not JSON', async () => {
    const server = await HttpServer.start((_, response) => response.end('<h1>Log in</h1>'));
    const error = await errorOf(
      new KubeClient(transportTo(server.url)).get(CONFIG_MAP, { namespace: 'shop', name: 'a' }),
    );
    expect(error).toBeInstanceOf(ProtocolError);
  });
});

describe('KubeClient.readingOnce', () => {
  it('sends a repeated read once, and each other request as it is', async () => {
    const server = await HttpServer.start((_, response) => sendJson(response, 200, named('a')));
    const client = new KubeClient(transportTo(server.url)).readingOnce();
    for (const name of ['a', 'b', 'a']) {
      await client.get(CONFIG_MAP, { namespace: 'shop', name });
      await client.patch(CONFIG_MAP, { namespace: 'shop', name }, { type: 'merge', patch: {} });
    }
    expect(server.received.map(({ method, url }) => `${method} ${url.split('?')[0]?.at(-1)}`)).toEqual([
      ...['GET a', 'PATCH a', 'GET b', 'PATCH b', 'PATCH a'],
    ]);
  });
});

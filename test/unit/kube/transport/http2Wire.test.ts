import { once } from 'node:events';
import { constants, createSecureServer, type Http2ServerRequest, type Http2ServerResponse } from 'node:http2';
import { createServer as createHttpsServer } from 'node:https';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import type { TLSSocket } from 'node:tls';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { ConnectionConfig } from '../../../../kube/transport/connection.ts';
import { ConnectionError } from '../../../../kube/transport/errors.ts';
import { Http2Wire } from '../../../../kube/transport/http2Wire.ts';
import { HttpExchange } from '../../../../kube/transport/httpExchange.ts';
import { httpsTransport } from '../../../../kube/transport/httpsTransport.ts';
import { CertificateAuthority } from '../../../controlplane/certificates.ts';
import { testFolder } from '../../../sources/standIn.ts';

const GET = { method: 'GET', path: '/x' } as const;
const JSON_TYPE = { 'content-type': 'application/json' };

type Handler = (request: Http2ServerRequest, response: Http2ServerResponse) => unknown;

const version: Handler = (request, response) =>
  response.writeHead(200, JSON_TYPE).end(JSON.stringify(request.httpVersion));

async function listening(server: Server) {
  const sockets: Socket[] = [];
  server.on('connection', (socket) => sockets.push(socket.on('error', () => undefined)));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  const { port } = server.address() as AddressInfo;
  return { sockets, port, server: `https://127.0.0.1:${port}` };
}

async function serving(handle: Handler, { http2 = true, maxConcurrentStreams = 100 } = {}) {
  const authority = await CertificateAuthority.create(await testFolder());
  const keys = await authority.issueServer([], ['127.0.0.1']);
  const options = { ...keys, ca: authority.pem, requestCert: true, rejectUnauthorized: false };
  const server = http2
    ? createSecureServer({ ...options, allowHTTP1: true, settings: { maxConcurrentStreams } }, handle)
    : createHttpsServer(options, handle as never);
  const { sockets, port, server: url } = await listening(server);
  return { sockets, port, authority, config: { server: url, caPem: authority.pem, isDirect: true } };
}

function to(config: ConnectionConfig, connectTimeoutMs = 10_000) {
  const transport = httpsTransport(config, { userAgent: 'convoy/test', multiplex: true, connectTimeoutMs });
  onTestFinished(() => transport.close());
  return transport;
}

describe('a transport that multiplexes', () => {
  it('sends requests beside an open watch over one connection, with their login and body', async () => {
    const { config, sockets } = await serving(async (request, response) => {
      response.writeHead(200, JSON_TYPE);
      if (request.url === '/watch') return response.write('1\n');
      const { authorization, 'impersonate-group': groups } = request.headers;
      const body = (await request.toArray()).join('');
      return response.end(JSON.stringify([request.method, authorization, groups, body.length]));
    });
    const transport = to({ ...config, token: 't', impersonate: { user: 'jane', groups: ['dev', 'ops'] } });
    await transport.stream({ ...GET, path: '/watch' });
    const request = { method: 'DELETE', path: '/x', body: 'x'.repeat(200_000) } as const;
    const answers = await Promise.all(Array.from({ length: 20 }, () => transport.request(request)));
    for (const { body } of answers) expect(body).toEqual(['DELETE', 'Bearer t', 'dev, ops', 200_000]);
    expect(sockets).toHaveLength(1);
  });

  it('uses HTTP/1.1 with a server that has nothing else, and asks only once', async () => {
    const { config, sockets } = await serving(version, { http2: false });
    const transport = to(config);
    for (let round = 0; round < 3; round++) expect((await transport.request(GET)).body).toBe('1.1');
    expect(sockets).toHaveLength(2);
  });

  it('does not let a request wait for watches that take all streams', async () => {
    const { config } = await serving(
      (request, response) => (request.url === '/watch' ? response.write('1\n') : version(request, response)),
      { maxConcurrentStreams: 2 },
    );
    const transport = to(config);
    await Promise.all([1, 2, 3].map(() => transport.stream({ ...GET, path: '/watch' })));
    expect((await transport.request(GET)).body).toBe('1.1');
  });

  it('goes on while the server closes connections in order, and sends no write twice', async () => {
    const received: string[] = [];
    const { config, sockets } = await serving((request, response) => {
      received.push(request.url);
      if (request.httpVersion === '2.0' && received.length % 7 === 0) request.stream.session?.close();
      return version(request, response);
    });
    const transport = to(config);
    const send = async (worker: number): Promise<void> => {
      for (let one = 0; one < 20; one++)
        await transport.request({ method: 'POST', path: `/${worker}/${one}`, body: {} });
    };
    await Promise.all([1, 2, 3, 4, 5].map(send));
    expect([received.length, new Set(received).size]).toEqual([100, 100]);
    expect(sockets.length).toBeGreaterThan(1);
  });

  it.each<[string, (request: Http2ServerRequest, sockets: Socket[]) => void]>([
    ['cancels it', ({ stream }) => stream.close(constants.NGHTTP2_CANCEL)],
    ['fails', ({ stream }) => stream.on('error', () => undefined).destroy(new Error('failed'))],
    ['loses the connection', (_, sockets) => sockets[0]?.destroy()],
  ])('does not take an answer for complete if the server %s, and recovers', async (_, cut) => {
    const { config, sockets } = await serving((request, response) =>
      request.url === '/cut'
        ? response.write('1\n', () => cut(request, sockets))
        : version(request, response),
    );
    const transport = to(config);
    await expect(transport.request({ ...GET, path: '/cut' })).rejects.toBeInstanceOf(ConnectionError);
    expect((await transport.request(GET)).status).toBe(200);
  });

  it('gives up a connection on which nothing arrives, but not one that is only idle', async () => {
    const { config, port } = await serving((request, response) =>
      request.url === '/watch' ? response.write('1\n') : version(request, response),
    );
    let received = 0;
    const firewall = await listening(
      createServer((socket) => {
        const server = connect(port, '127.0.0.1').on('data', () => received++);
        socket.pipe(server.on('error', () => undefined)).pipe(socket);
      }),
    );
    const behind = { ...config, server: firewall.server };
    const none = { send: () => Promise.reject(new Error('no fallback')), close: () => Promise.resolve() };
    const wire = new Http2Wire(behind, { connectTimeoutMs: 10_000, pingMs: 50 }, none);
    const transport = new HttpExchange(wire, behind, { userAgent: 'convoy/test' });
    onTestFinished(() => transport.close());
    const watch = Array.fromAsync(await transport.stream({ ...GET, path: '/watch' })).catch(
      (error: unknown) => error,
    );
    const before = received;
    await vi.waitUntil(() => received > before + 5, 20_000);
    firewall.sockets[0]?.unpipe();
    expect(await watch).toMatchObject({ code: 'ECONNRESET' });
    expect((await transport.request(GET)).body).toBe('2.0');
    expect(firewall.sockets).toHaveLength(2);
  });

  it('ends a request at its time limit, at its signal, and when the transport is closed', async () => {
    let asked = 0;
    const { config } = await serving(() => asked++);
    const transport = to(config);
    await expect(transport.request({ ...GET, timeoutMs: 20 })).rejects.toThrow('no answer within 20 ms');
    const stop = new AbortController();
    const ended = [stop.signal, undefined].map((signal) =>
      transport.request({ ...GET, ...(signal && { signal }) }).catch((error: unknown) => error),
    );
    await vi.waitUntil(() => asked === 3, 20_000);
    stop.abort(new Error('enough'));
    expect(await ended[0]).toBe(stop.signal.reason);
    await transport.close();
    expect(await ended[1]).toBeInstanceOf(ConnectionError);
    await expect(transport.request(GET)).rejects.toBeInstanceOf(ConnectionError);
  });

  it('sends nothing if the check before it fails', async () => {
    const asked: string[] = [];
    const { config } = await serving(
      (request, response) => asked.push(request.url) && version(request, response),
    );
    const transport = to(config);
    const checkBeforeSend = (): never => {
      throw new ConnectionError('check', new Error('the Lease is lost'));
    };
    await expect(transport.request({ ...GET, path: '/fenced', checkBeforeSend })).rejects.toThrow('is lost');
    await transport.request(GET);
    expect(asked).toEqual(['/x']);
  });

  it('verifies the server, and connects again with a renewed client certificate', async () => {
    const { config, authority } = await serving((request, response) =>
      response.end((request.socket as TLSSocket).getPeerCertificate().subject.CN as string),
    );
    await expect(to({ server: config.server, isDirect: true }).request(GET)).rejects.toThrow(ConnectionError);
    await expect(to({ ...config, serverName: 'other.example' }).request(GET)).rejects.toMatchObject({
      code: 'ERR_TLS_CERT_ALTNAME_INVALID',
    });
    let keys = await authority.issueClient('first', []);
    const credentials = {
      authorization: () => Promise.resolve(undefined),
      renew: () => Promise.resolve(false),
      certificate: () => ({ certPem: keys.cert, keyPem: keys.key }),
    };
    const transport = to({ ...config, credentials });
    expect((await transport.request(GET)).body).toBe('first');
    keys = await authority.issueClient('second', []);
    expect((await transport.request(GET)).body).toBe('second');
  });

  it('gives up on a server that does not finish the handshake', async () => {
    const { server } = await listening(createServer());
    await expect(to({ server, isDirect: true }, 30).request(GET)).rejects.toThrow(
      'no connection within 30 ms',
    );
  });
});

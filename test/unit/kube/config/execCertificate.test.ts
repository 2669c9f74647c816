import { writeFile } from 'node:fs/promises';
import { createServer } from 'node:https';
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { TLSSocket } from 'node:tls';
import { describe, expect, it, onTestFinished } from 'vitest';
import { execConnection } from '../../../../kube/config/execPlugin.ts';
import { UndiciTransport } from '../../../../kube/transport/undiciTransport.ts';
import { CertificateAuthority } from '../../../controlplane/certificates.ts';
import { testFolder } from '../../../sources/standIn.ts';

const GET = { method: 'GET', path: '/version' } as const;

describe('the client certificate of a login plugin', () => {
  it.each([
    ['it has expired', '2000-01-01T00:00:00Z'],
    ['the server rejects it', undefined],
  ])('is renewed if %s', async (_, expirationTimestamp) => {
    const folder = await testFolder();
    const authority = await CertificateAuthority.create(folder);
    const serving = await authority.issueServer([], ['127.0.0.1']);
    const rejected = new Set<unknown>();
    const server = createServer({ ...serving, ca: authority.pem, requestCert: true }, (request, response) => {
      const user = request.socket instanceof TLSSocket && request.socket.getPeerCertificate().subject.CN;
      response.writeHead(rejected.has(user) ? 401 : 200, { 'content-type': 'application/json' });
      response.end(JSON.stringify({ user }));
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => void server.close());
    const file = join(folder, 'login.json');
    const logIn = async (user: string): Promise<void> => {
      const { cert, key } = await authority.issueClient(user, []);
      const status = { clientCertificateData: cert, clientKeyData: key, expirationTimestamp };
      await writeFile(file, JSON.stringify({ status }));
    };
    await logIn('first');
    const { port } = server.address() as AddressInfo;
    const cluster = { server: `https://127.0.0.1:${port}`, caPem: authority.pem, isDirect: true };
    const config = await execConnection(cluster, { command: 'cat', args: [file] }, {});
    const transport = new UndiciTransport(config, { userAgent: 'convoy/test' });
    onTestFinished(() => transport.close());
    expect((await transport.request(GET)).body).toEqual({ user: 'first' });

    await logIn('second');
    if (expirationTimestamp === undefined) rejected.add('first');

    expect((await transport.request(GET)).body).toEqual({ user: 'second' });
  });
});

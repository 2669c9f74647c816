import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { CertificateAuthority } from '../controlplane/certificates.ts';

/** Stands in for Slack. Requests to `/hang` get no answer. */
export class Receiver {
  readonly messages: { path: string; body: Record<string, string> }[] = [];
  /** Has the certificate of its CA, for `SSL_CERT_DIR`. */
  readonly folder: string;
  readonly #server: Server;

  private constructor(folder: string, certificate: object) {
    this.folder = folder;
    this.#server = createServer(certificate, (request, response) => {
      if (request.method === 'GET') response.end('[]');
      else
        void json(request).then((body) => {
          this.messages.push({ path: request.url ?? '', body: body as Record<string, string> });
          if (request.url !== '/hang') response.end('ok');
        });
    });
  }

  static async start(): Promise<Receiver> {
    const folder = await mkdtemp(join(tmpdir(), 'convoy-receiver-'));
    const authority = await CertificateAuthority.create(folder);
    const receiver = new Receiver(folder, await authority.issueServer([], ['127.0.0.1']));
    await once(receiver.#server.listen(0, '127.0.0.1'), 'listening');
    return receiver;
  }

  url(path: string): string {
    return `https://127.0.0.1:${(this.#server.address() as AddressInfo).port}${path}`;
  }

  at(path: string): Record<string, string>[] {
    return this.messages.filter((message) => message.path === path).map(({ body }) => body);
  }

  async stop(): Promise<void> {
    this.#server.closeAllConnections();
    this.#server.close();
    await rm(this.folder, { recursive: true });
  }
}

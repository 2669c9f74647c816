import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import { networkInterfaces, tmpdir } from 'node:os';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import type { KubeObject } from '../../api/object.ts';
import { CertificateAuthority } from '../controlplane/certificates.ts';

/** @returns why the request is denied, or a JSON patch */
export type Guard = (request: {
  name: string;
  object: KubeObject | null;
  dryRun: boolean;
}) => { code: number; message: string } | object[] | undefined;

const BY_NAME: Guard = ({ name }) =>
  name === 'bad' ? { code: 403, message: 'the guard refuses it' } : undefined;

/** The backend of a webhook behind a Service. By default, it denies objects named `bad` and allows all others. */
export class ServiceWebhook {
  readonly #server: Server;
  readonly #port: number;
  /** The CA certificate in the form of a `caBundle`. */
  readonly caBundle: string;
  /** Address of the backend pods for their Service: an address of this machine other than loopback. */
  readonly address: string;

  private constructor(server: Server, caBundle: string, address: string) {
    this.#server = server;
    this.#port = (server.address() as AddressInfo).port;
    this.caBundle = caBundle;
    this.address = address;
  }

  get port(): number {
    return this.#port;
  }

  /** @param host `service.namespace.svc`, the name in its certificate */
  static async start(host: string, guard = BY_NAME): Promise<ServiceWebhook> {
    const folder = await mkdtemp(join(tmpdir(), 'convoy-webhook-'));
    const authority = await CertificateAuthority.create(folder);
    const { cert, key } = await authority.issueServer([host], [outerAddress()]);
    await rm(folder, { recursive: true });
    const server = createServer({ cert, key }, (request, response) => {
      void json(request).then((review) => {
        const { uid, ...asked } = (review as { request: { uid: string } & Parameters<Guard>[0] }).request;
        const status = guard(asked);
        const answer = Array.isArray(status)
          ? { uid, allowed: true, patchType: 'JSONPatch', patch: btoa(JSON.stringify(status)) }
          : { uid, allowed: status === undefined, status };
        response.setHeader('content-type', 'application/json');
        // Over an open connection, an older API server would still reach this webhook after its Service is gone.
        response.setHeader('connection', 'close');
        response.end(
          JSON.stringify({ apiVersion: 'admission.k8s.io/v1', kind: 'AdmissionReview', response: answer }),
        );
      });
    });
    const address = outerAddress();
    server.listen(0, address);
    await once(server, 'listening');
    return new ServiceWebhook(server, Buffer.from(authority.pem).toString('base64'), address);
  }

  /** Stops answering, as if the pods of the webhook crash. */
  async silence(): Promise<void> {
    const closed = once(this.#server, 'close');
    this.stop();
    await closed;
  }

  /** Answers again, at the same address. */
  async answer(): Promise<void> {
    this.#server.listen(this.#port, this.address);
    await once(this.#server, 'listening');
  }

  stop(): void {
    this.#server.closeAllConnections();
    this.#server.close();
  }
}

/** Kubernetes does not accept a loopback address as an endpoint. */
export function outerAddress(): string {
  const addresses = Object.values(networkInterfaces()).flatMap((of) => of ?? []);
  const found = addresses.find(({ family, internal }) => family === 'IPv4' && !internal);
  if (found === undefined)
    throw new Error(
      'this machine has no IPv4 address but loopback, and Kubernetes takes none of those for an endpoint: give it one',
    );
  return found.address;
}

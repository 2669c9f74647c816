import { once } from 'node:events';
import { createServer, type IncomingMessage, type RequestListener, type ServerResponse } from 'node:http';
import { type AddressInfo, createConnection, createServer as createRelay } from 'node:net';
import { pipeline } from 'node:stream';
import { onTestFinished } from 'vitest';
import { API_VERSION } from '../../../api/group.ts';
import { outerAddress } from '../../support/serviceWebhook.ts';
import type { Platform } from './platform.ts';

export const VERSION = '{"gitVersion":"v1.34.0"}';

export function kubeconfigTo(server: string, user: object = { token: 'mine' }, cluster: object = {}): string {
  return JSON.stringify({
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': 'c',
    contexts: [{ name: 'c', context: { cluster: 'c', user: 'u' } }],
    clusters: [{ name: 'c', cluster: { server, ...cluster } }],
    users: [{ name: 'u', user }],
  });
}

let clusters = 0;

/** Creates a Cluster as mallory. Returns its name, and what its status says. */
export async function connect(
  { mallory, home }: Platform,
  kubeconfig: string,
): Promise<{ name: string; says: string }> {
  clusters += 1;
  const metadata = { name: `cluster-${clusters}` };
  const secret = { metadata, stringData: { value: kubeconfig } };
  await mallory.must('POST', `/api/v1/namespaces/${home}/secrets`, secret);
  const path = `/apis/${API_VERSION}/namespaces/${home}/clusters`;
  const spec = { kubeconfig: { secretRef: metadata } };
  await mallory.must('POST', path, { apiVersion: API_VERSION, kind: 'Cluster', metadata, spec });
  const { status } = await mallory.waitForNamed(path, metadata.name, (found) => 'status' in found);
  const { conditions } = status as { conditions: { reason: string; message: string }[] };
  return {
    name: metadata.name,
    says: conditions.map(({ reason, message }) => `${reason}: ${message}`).join('\n'),
  };
}

/** Starts a server of mallory for one test. Returns its URL. */
export async function serve(answer: RequestListener): Promise<string> {
  const server = createServer(answer).listen(0, outerAddress());
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
  await once(server, 'listening');
  const { address, port } = server.address() as AddressInfo;
  return `http://${address}:${port}`;
}

/** Makes a server on loopback, which Clusters may not use, reachable at an outer address. Returns its URL there. */
export async function relayTo(url: string): Promise<string> {
  const { hostname, port: target, protocol } = new URL(url);
  const relay = createRelay((socket) => {
    // A client that rejects the certificate resets the connection.
    pipeline(socket, createConnection(Number(target), hostname), socket, () => socket.destroy());
  }).listen(0, outerAddress());
  onTestFinished(() => void relay.close());
  await once(relay, 'listening');
  const { address, port } = relay.address() as AddressInfo;
  return `${protocol}//${address}:${port}`;
}

const VERBS = ['get', 'list', 'watch', 'create', 'patch', 'delete'];
const STANDARD: Record<string, unknown> = {
  '/version': JSON.parse(VERSION),
  '/api': { kind: 'APIVersions', versions: ['v1'] },
  '/apis': { kind: 'APIGroupList', groups: [] },
  '/api/v1': { resources: [{ name: 'configmaps', kind: 'ConfigMap', namespaced: true, verbs: VERBS }] },
};

/** A request to an API server of mallory, such as `watch configmaps`, `list serviceaccounts` or `GET /version`. */
function nameOf({ method = '', url = '' }: IncomingMessage): string {
  const { pathname, searchParams } = new URL(url, 'http://localhost');
  const collection = /^\/api\/v1\/(?:namespaces\/[^/]+\/)?([a-z]+)$/.exec(pathname)?.[1];
  if (method !== 'GET' || collection === undefined) return `${method} ${pathname}`;
  return `${searchParams.get('watch') === 'true' ? 'watch' : 'list'} ${collection}`;
}

export function send(response: ServerResponse, body: unknown, status = 200): void {
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
}

/** What an API server of mallory answers in its own way; it returns false for the usual answer. */
export type Trick = (request: string, response: ServerResponse) => boolean;

/** Creates a Cluster with an API server of mallory that has no objects. Returns its name. */
export async function connectToOwn(platform: Platform, trick: Trick = () => false): Promise<string> {
  const url = await serve((request, response) => {
    const name = nameOf(request);
    if (trick(name, response)) return;
    const { pathname } = new URL(request.url ?? '', 'http://localhost');
    if (name.startsWith('list ')) send(response, { metadata: { resourceVersion: '1' }, items: [] });
    else if (name.startsWith('watch ')) response.writeHead(200).flushHeaders();
    else if (name.endsWith('accessreviews')) send(response, { status: { allowed: true } }, 201);
    else if (pathname in STANDARD) send(response, STANDARD[pathname]);
    else if (name.includes('/serviceaccounts/')) send(response, { metadata: { name: 'deployer', uid: '1' } });
    else if (request.method === 'PATCH') accept(request, response);
    else send(response, notFound(pathname), 404);
  });
  return (await connect(platform, kubeconfigTo(url))).name;
}

function notFound(path: string): object {
  const details = { name: path.slice(path.lastIndexOf('/') + 1) };
  return { apiVersion: 'v1', kind: 'Status', status: 'Failure', reason: 'NotFound', code: 404, details };
}

function accept(request: IncomingMessage, response: ServerResponse): void {
  const parts: Buffer[] = [];
  request.on('data', (part: Buffer) => parts.push(part));
  request.on('end', () => {
    const object = JSON.parse(Buffer.concat(parts).toString()) as { metadata: object };
    send(response, { ...object, metadata: { ...object.metadata, uid: '1', resourceVersion: '2' } }, 201);
  });
}

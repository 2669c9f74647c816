// Local servers that answer as hosted registries do.
import { createServer, type IncomingMessage } from 'node:http';
import { expect, onTestFinished, test } from 'vitest';
import { digestOf } from '../../../../api/digest.ts';
import { OciStore } from '../../../../controller/store/oci.ts';
import { digestOfTag, getBlob, listTags } from '../../../../source/registry/content.ts';
import { parseRepository } from '../../../../source/registry/reference.ts';
import { Registry, type RegistryOptions } from '../../../../source/registry/registry.ts';
import { judgeArtifact } from '../../../../source/verify/artifact.ts';
import { listening } from '../../../support/loginProxy.ts';

type Reply = [status: number, body?: object, headers?: Record<string, string>];
const DIGEST = digestOf('manifest');
const FOUND: Reply = [200, {}, { 'docker-content-digest': DIGEST }];
const failed = (status: number, code: string, message = ''): Reply => [
  status,
  { errors: [{ code, message }] },
];

async function serve(reply: (request: IncomingMessage, url: string) => Reply): Promise<string> {
  const server = createServer((request, response) => {
    const [status, body = {}, headers] = reply(request, request.url ?? '');
    response.writeHead(status, headers).end(JSON.stringify(body));
  });
  return `127.0.0.1:${await listening(server)}`;
}

function registryAt(host: string, options: Partial<RegistryOptions> = {}): Registry {
  const registry = new Registry({
    repository: { host, name: 'shop', origin: `http://${host}` },
    userAgent: 'convoy/test',
    credentials: () => Promise.resolve(undefined),
    backoff: { baseMs: 1, maxMs: 1 },
    ...options,
  });
  onTestFinished(() => registry.close());
  return registry;
}

test('ECR answers an expired password with 403, after which the credentials are read again, once', async () => {
  let [valid, stored, reads] = ['first', 'first', 0];
  const host = await serve(({ headers: { authorization } }) => {
    if (authorization === undefined) return [401, {}, { 'www-authenticate': 'Basic realm="ecr"' }];
    return authorization === `Basic ${btoa(`AWS:${valid}`)}` ? FOUND : failed(403, 'DENIED');
  });
  const credentials = () => {
    reads += 1;
    return Promise.resolve({ username: 'AWS', password: stored });
  };
  const registry = registryAt(host, { credentials });
  await digestOfTag(registry, 'a');
  valid = 'second';
  await expect(digestOfTag(registry, 'a')).rejects.toThrow('status 403');
  stored = 'second';
  expect([await digestOfTag(registry, 'a'), reads]).toEqual([DIGEST, 3]);
});

test('Artifact Registry deletes a manifest only after its tag', async () => {
  const tag = `uid-${'a'.repeat(64)}`;
  const left = new Set([tag, DIGEST]);
  const host = await serve(({ method }, url) => {
    const name = url.split('/').at(-1) ?? '';
    if (url.includes('/tags/')) return [200, { tags: [tag] }];
    if (method !== 'DELETE') return left.has(name) ? FOUND : [404];
    if (name === DIGEST && left.has(tag)) return failed(400, 'GOOGLE_MANIFEST_DANGLING_TAG');
    left.delete(name);
    return [202];
  });
  await new OciStore(registryAt(host)).collect({ metadata: { name: 'shop', uid: 'uid' } }, new Set());
  expect([...left]).toEqual([]);
});

test('If the store behind a redirect refuses, the message names it, and not its signed query', async () => {
  const store = await serve(() => [403]);
  const host = await serve(() => [307, {}, { location: `http://${store}/blob?signature=made-up` }]);
  const said = await getBlob(registryAt(host), { mediaType: '', digest: DIGEST, size: 9 }).catch(String);
  expect(said).toContain(`the answer of ${store}`);
  expect(said).not.toMatch(/credentials|made-up/);
});

test('A firewall gets a User-Agent with the request for a token', async () => {
  const host = await serve(({ headers }, url) => {
    if (headers['user-agent'] === undefined) return [403];
    if (url.startsWith('/token')) return [200, { token: 'made-up-token' }];
    const challenge = { 'www-authenticate': `Bearer realm="http://${headers.host ?? ''}/token"` };
    return headers.authorization === undefined ? [401, {}, challenge] : FOUND;
  });
  expect(await digestOfTag(registryAt(host), 'a')).toBe(DIGEST);
});

test('Google sends all manifests with the tags, and a list above the limit is called too large', async () => {
  const listing = async (mebibytes: number) => {
    const host = await serve(() => [200, { manifest: { a: 'x'.repeat(mebibytes << 20) }, tags: ['1.0.0'] }]);
    return await listTags(registryAt(host), '');
  };
  expect(await listing(5)).toEqual(['1.0.0']);
  await expect(listing(33)).rejects.toThrow('more than 32 MiB');
});

test('A signature is found on a later page of referrers, among many reports', async () => {
  const referrer = (name: string, artifactType: string) => ({
    mediaType: 'a',
    digest: digestOf(name),
    artifactType,
  });
  const reports = Array.from({ length: 70 }, (_, at) => referrer(String(at), 'application/spdx+json'));
  const signature = referrer('signature', 'application/vnd.dev.sigstore.bundle.v0.3+json');
  const host = await serve((_, url) => {
    if (url.endsWith('?page=2')) return [200, { manifests: [signature, ...reports] }];
    if (url.includes('/referrers/'))
      return [200, { manifests: reports }, { link: `<${url}?page=2>; rel="next"` }];
    const layers = [{ mediaType: signature.artifactType, digest: DIGEST, size: 2 ** 30 }];
    return url.endsWith(signature.digest) ? [200, { layers }] : [404];
  });
  const artifact = { tag: 'a', digest: DIGEST, layers: [], content: [] };
  const verdicts = judgeArtifact(registryAt(host), artifact, { entries: {}, from: '' }, AbortSignal.any([]));
  expect(await Array.fromAsync(verdicts)).toEqual([{ flaw: 'oversized' }]);
});

test('A quota of requests is no lack of space', async () => {
  const host = await serve(() => failed(429, 'TOOMANYREQUESTS', 'Quota exceeded for requests per minute'));
  await expect(listTags(registryAt(host), '')).rejects.toThrow(/minute\) – Convoy retries automatically$/);
});

test.each([
  ['docker.io/nginx', 'library/nginx'],
  ['docker.io/acme/shop', 'acme/shop'],
  ['registry.example/nginx', 'nginx'],
])('%s is the repository %s', (text, name) => {
  expect(parseRepository(`oci://${text}`)).toMatchObject({ name });
});

import { createHash } from 'node:crypto';
import { describe, expect, onTestFinished, test } from 'vitest';
import { RenderUnreadable, unpackRender } from '../../../../api/storedRender.ts';
import { parseRepository } from '../../../../source/registry/reference.ts';
import { Registry, type RegistryOptions } from '../../../../source/registry/registry.ts';
import { OciStore } from '../../../../controller/store/oci.ts';
import { type Fault, FaultyRegistry, refuse } from '../../../sources/faultyRegistry.ts';
import { useRegistry } from '../../../sources/registryServer.ts';
import { randomRender, renderOf } from '../../../support/randomRender.ts';

const registry = useRegistry();

const MIB = 2 ** 20;
const PASSWORD = 'k4n4r1-of-the-registry';
let repositories = 0;

const owner = (uid: string) => ({ metadata: { name: 'app', namespace: 'shop', uid } });
const OWNER = owner('0b8f4c1e-6a55-4d7f-9a93-0d5f3b6c1a01');
const OTHER = owner('0b8f4c1e-6a55-4d7f-9a93-0d5f3b6c1a02');

const newName = (): string => `renders/r${++repositories}`;

function storeOn(host: string, options: Partial<RegistryOptions> = {}, name = newName()): OciStore {
  const repository = parseRepository(`oci://${host}/${name}`);
  if ('problem' in repository) throw new Error(repository.problem);
  const store = new OciStore(
    new Registry({
      repository,
      userAgent: 'convoy/test',
      credentials: () => Promise.resolve(undefined),
      backoff: { baseMs: 1, maxMs: 5 },
      ...options,
    }),
  );
  onTestFinished(() => store.close());
  return store;
}

/** A store behind a proxy that injects faults, and one with direct access to the same repository. */
async function faulty(
  fault: Fault,
  options: Partial<RegistryOptions> = {},
): Promise<{ store: OciStore; proxy: FaultyRegistry; direct: OciStore }> {
  const proxy = await FaultyRegistry.start(registry().url, fault);
  const name = newName();
  return { store: storeOn(proxy.host, options, name), proxy, direct: storeOn(registry().host, {}, name) };
}

async function failure(promise: Promise<unknown>): Promise<string> {
  return await promise.then(
    () => 'nothing failed',
    (error: unknown) => (error instanceof Error ? error.message : String(error)),
  );
}

test('a process that may no longer write can still read renders, but not store or delete them', async () => {
  let isOver = false;
  const mayWrite = (): void => {
    if (isOver) throw new Error('another process leads');
  };
  const store = storeOn(registry().host, { mayWrite });
  const [kept, late] = [randomRender(MIB), randomRender(MIB)];
  await store.put(OWNER, kept);
  isOver = true;
  expect(await failure(store.put(OWNER, late))).toBe('another process leads');
  expect(await failure(store.collect(OWNER, new Set()))).toBe('another process leads');
  expect(await store.held(OWNER)).toEqual([kept.renderRef]);
});

describe('a render', () => {
  test('is returned and listed unchanged after it was stored', async () => {
    const store = storeOn(registry().host);
    const [small, large] = [renderOf('[{"n":9007199254740993}]'), randomRender(4 * MIB)];
    for (const render of [small, large]) await store.put(OWNER, render);
    expect((await store.get(OWNER, small.renderRef, unpackRender)).text).toBe(small.text);
    expect((await store.get(OWNER, large.renderRef, unpackRender)).text).toBe(large.text);
    expect(await store.held(OWNER)).toEqual([small.renderRef, large.renderRef].sort());
  });

  test('is uploaded only once if it is stored twice', async () => {
    const { store, proxy } = await faulty(() => false);
    const render = randomRender(MIB);
    await store.put(OWNER, render);
    const sent = proxy.received.length;
    await store.put(OWNER, render);
    const again = proxy.received.slice(sent);
    expect(again.map((line) => line.slice(0, line.indexOf(' ')))).toEqual(['HEAD', 'HEAD', 'HEAD']);
  });

  test('of two Releases is uploaded once, and remains after one of them deletes it', async () => {
    const { store, proxy } = await faulty(() => false);
    const render = randomRender(MIB);
    await store.put(OWNER, render);
    const uploads = () => proxy.received.filter((line) => line.startsWith('POST')).length;
    const before = uploads();
    await store.put(OTHER, render);
    expect(uploads()).toBe(before);
    expect(await store.collect(OWNER, new Set())).toBe(1);
    expect(await store.held(OWNER)).toEqual([]);
    await expect(store.get(OWNER, render.renderRef, unpackRender)).rejects.toThrow(RenderUnreadable);
    expect((await store.get(OTHER, render.renderRef, unpackRender)).text).toBe(render.text);
  });

  test('is rejected if it exceeds the limit of the registry or of Convoy', async () => {
    const { store } = await faulty(({ method }, response) => method === 'PUT' && refuse(response, 413));
    const render = randomRender(2 * MIB);
    expect(await failure(store.put(OWNER, render))).toMatch(
      /^render sha256:\w+ has 2 MiB compressed, which the registry rejects: raise the limit of the registry or of the proxy before it, or split the source into several Releases$/,
    );
    const huge = { renderRef: render.renderRef, packed: new Uint8Array(129 * MIB) };
    expect(await failure(store.put(OWNER, huge))).toContain(
      'has 129 MiB compressed, more than the limit of 128 MiB: split the source into several Releases',
    );
  });
});

describe('a render cannot be loaded', () => {
  test('if it was never stored', async () => {
    const store = storeOn(registry().host);
    const { renderRef } = renderOf('[1]');
    const message = await failure(store.get(OWNER, renderRef, unpackRender));
    expect(message).toContain(`render ${renderRef} is missing or corrupt in the render store (`);
    expect(message).toContain('so it is not applied');
    expect(await store.held(OWNER)).toEqual([]);
  });

  test.each([
    ['other content', 'something else'],
    ['nothing', ''],
    ['more than the manifest says', 'x'.repeat(5 * MIB)],
  ])('if the registry returns %s', async (_, sent) => {
    const render = randomRender(MIB);
    const { store, direct } = await faulty(({ method, url }, response) => {
      if (method !== 'GET' || url?.includes('/blobs/') !== true) return false;
      response.end(sent);
      return true;
    });
    await direct.put(OWNER, render);
    const message = await failure(store.get(OWNER, render.renderRef, unpackRender));
    expect(message).toContain('does not match its digest');
    expect(message).toContain('so it is not applied');
  });

  test('if its tag points to another render', async () => {
    const [render, other] = [renderOf('["a"]'), renderOf('["b"]')];
    const hex = ({ renderRef }: { renderRef: string }): string => renderRef.slice('sha256:'.length);
    const { store, direct } = await faulty((request) => {
      request.url = request.url?.replace(hex(render), hex(other)) ?? '';
      return false;
    });
    await direct.put(OWNER, other);
    expect(await failure(store.get(OWNER, render.renderRef, unpackRender))).toContain(
      `its digest is ${other.renderRef}`,
    );
  });

  test('if its blob was deleted', async () => {
    const render = randomRender(MIB);
    const digest = `sha256:${createHash('sha256').update(render.packed).digest('hex')}`;
    const { store, direct } = await faulty(
      ({ method, url }, response) =>
        method === 'GET' && url?.includes(digest) === true && refuse(response, 404),
    );
    await direct.put(OWNER, render);
    expect(await failure(store.get(OWNER, render.renderRef, unpackRender))).toContain(
      `has no blob ${digest}`,
    );
  });
});

describe('a request to a registry', () => {
  test.each([500, 503, 429])('is retried if it fails with status %d', async (status) => {
    let left = 3;
    const { store } = await faulty((_, response) => left-- > 0 && refuse(response, status));
    const render = renderOf('["again"]');
    await store.put(OWNER, render);
    expect((await store.get(OWNER, render.renderRef, unpackRender)).text).toBe(render.text);
  });

  test('fails after four attempts with an error that quotes the registry', async () => {
    const { store, proxy } = await faulty((_, response) =>
      refuse(response, 503, { code: 'UNAVAILABLE', message: 'no disk' }),
    );
    expect(await failure(store.held(OWNER))).toMatch(
      /^registry 127\.0\.0\.1:\d+: GET http:\/\/127\.0\.0\.1:\d+\/v2\/renders\/r\d+\/tags\/list failed with status 503 \(UNAVAILABLE no disk\) – Convoy retries automatically$/,
    );
    expect(proxy.received).toHaveLength(4);
  });

  test('fails with an error that names the registry if a proxy answers with a web page', async () => {
    const { store } = await faulty((_, response) => {
      response.end('<html>Log in</html>');
      return true;
    });
    expect(await failure(store.held(OWNER))).toMatch(/^registry 127\.0\.0\.1:\d+ returned a list of tags/);
  });

  test('fails with an error that names the registry if it does not answer', async () => {
    const { store } = await faulty(() => true, { timeoutMs: 200 });
    expect(await failure(store.held(OWNER))).toMatch(/^registry 127\.0\.0\.1:\d+: GET .* failed: timeout – /);
    const gone = storeOn('127.0.0.1:9');
    expect(await failure(gone.held(OWNER))).toMatch(
      /^registry 127\.0\.0\.1:9: .*connection refused \(ECONNREFUSED\)/,
    );
  });
});

describe('a registry that requires authentication', () => {
  const credentials =
    (password = PASSWORD) =>
    () =>
      Promise.resolve({ username: 'convoy', password });
  const right = `Basic ${Buffer.from(`convoy:${PASSWORD}`).toString('base64')}`;

  const basic: Fault = ({ headers }, response) =>
    headers.authorization !== right &&
    refuse(response, 401, {
      code: 'UNAUTHORIZED',
      message: `not ${headers.authorization ?? 'anybody'}`,
      headers: { 'www-authenticate': 'Basic realm="registry"' },
    });

  test('gets the user name and password', async () => {
    const { store } = await faulty(basic, { credentials: credentials() });
    await store.put(OWNER, renderOf('["basic"]'));
    expect(await store.held(OWNER)).toHaveLength(1);
  });

  test('gets a token from its token service for each scope', async () => {
    const bearer: Fault = (request, response) => {
      const url = new URL(request.url ?? '', 'http://x');
      if (url.pathname === '/token') {
        if (request.headers.authorization !== right) return refuse(response, 401);
        response.end(JSON.stringify({ token: `token for ${url.searchParams.get('scope') ?? ''}` }));
        return true;
      }
      const scope = request.method === 'GET' || request.method === 'HEAD' ? 'pull' : 'pull,push';
      if (request.headers.authorization === `Bearer token for repository:r:${scope}`) return false;
      const realm = `http://${request.headers.host ?? ''}/token`;
      const challenge = `Bearer realm="${realm}",service="registry",scope="repository:r:${scope}"`;
      return refuse(response, 401, { code: 'UNAUTHORIZED', headers: { 'www-authenticate': challenge } });
    };
    const { store } = await faulty(bearer, { credentials: credentials() });
    const render = renderOf('["bearer"]');
    await store.put(OWNER, render);
    expect((await store.get(OWNER, render.renderRef, unpackRender)).text).toBe(render.text);
    const anonymous = await faulty(bearer);
    expect(await failure(anonymous.store.held(OWNER))).toContain('status 401 – no login was sent');
  });

  test('and rejects the credentials causes an error without the password', async () => {
    const { store } = await faulty(basic, { credentials: credentials(`${PASSWORD}-wrong`) });
    const message = await failure(store.put(OWNER, renderOf('["denied"]')));
    expect(message).toMatch(/failed with status 401 – check the user name and password/);
    const second = await failure(store.held(OWNER));
    expect(second).toContain('UNAUTHORIZED not Basic (a value from a Secret)');
    expect(message + second).not.toContain(PASSWORD);
  });

  test('causes an error if there are no credentials', async () => {
    const { store } = await faulty(basic);
    expect(await failure(store.held(OWNER))).toMatch(
      /^registry 127\.0\.0\.1:\d+ requires a user name and password: add them to its credentials$/,
    );
  });
});

describe('collect', () => {
  test('deletes all renders except those to keep', async () => {
    const store = storeOn(registry().host);
    const renders = [renderOf('["a"]'), renderOf('["b"]'), renderOf('["c"]')];
    for (const render of renders) await store.put(OWNER, render);
    const [kept] = renders;
    expect(await store.collect(OWNER, new Set([kept?.renderRef ?? '']))).toBe(2);
    expect(await store.held(OWNER)).toEqual([kept?.renderRef]);
    expect((await store.get(OWNER, kept?.renderRef ?? '', unpackRender)).text).toBe(kept?.text);
  });

  test('fails with advice if the registry does not allow deletions', async () => {
    const { store } = await faulty(
      ({ method }, response) => method === 'DELETE' && refuse(response, 405, { code: 'UNSUPPORTED' }),
    );
    await store.put(OWNER, renderOf('["stays"]'));
    expect(await failure(store.collect(OWNER, new Set()))).toMatch(
      /^registry 127\.0\.0\.1:\d+ does not allow deletions in renders\/r\d+ \(405\): enable them, or let the registry remove old tags by a policy$/,
    );
  });
});

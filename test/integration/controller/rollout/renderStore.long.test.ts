import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { beforeEach, describe, expect, test } from 'vitest';
import { FINALIZER } from '../../../../api/annotations.ts';
import { API_VERSION } from '../../../../api/group.ts';
import { RenderUnreadable, unpackRender } from '../../../../api/storedRender.ts';
import { SecretStore } from '../../../../controller/store/secrets.ts';
import type { ApiObject } from '../../../controlplane/apiAccess.ts';
import { useCluster, useNamespace } from '../../../controlplane/fixture.ts';
import { randomRender, renderOf } from '../../../support/randomRender.ts';
import { releasesPath } from '../../../support/releases.ts';
import { useClient } from '../../kube/clientFixture.ts';
import { NAME } from '../fixture.ts';

const cluster = useCluster();
const client = useClient(cluster);
const namespace = useNamespace(cluster);

const MIB = 1024 * 1024;
const store = () => new SecretStore(client().client);
const secretsPath = (name = '') => `/api/v1/namespaces/${namespace()}/secrets${name && `/${name}`}`;

let owner: ApiObject;

beforeEach(async () => {
  const spec = { source: { inline: 'kind: List' } };
  owner = await cluster.api.must('POST', releasesPath(namespace()), {
    apiVersion: API_VERSION,
    kind: 'Release',
    metadata: { name: NAME },
    spec,
  });
});

/** The Secrets of the render, by name. */
async function secrets(): Promise<ApiObject[]> {
  const { items } = (await cluster.api.must('GET', secretsPath())) as unknown as { items: ApiObject[] };
  return items.filter(({ metadata }) => metadata.name.startsWith(owner.metadata.uid ?? 'none'));
}

async function remove(secret: ApiObject | undefined): Promise<void> {
  const path = secretsPath(secret?.metadata.name);
  await cluster.api.must('DELETE', path);
  await cluster.api.must('PATCH', path, { metadata: { finalizers: null } });
}

/** An immutable Secret can only be changed by creating it again. */
async function replace(secret: ApiObject | undefined, render: Uint8Array): Promise<void> {
  await remove(secret);
  const { name } = secret?.metadata ?? { name: '' };
  const data = { render: Buffer.from(render).toString('base64') };
  await cluster.api.must('POST', secretsPath(), { metadata: { name }, type: secret?.['type'], data });
}

describe('A stored render', () => {
  test('is read back unchanged from one immutable Secret with an owner and a finalizer', async () => {
    const render = renderOf('[{"kind":"ConfigMap","n":9007199254740993}]');
    await store().put(owner, render);
    expect((await store().get(owner, render.renderRef, unpackRender)).text).toBe(render.text);
    expect(await store().held(owner)).toEqual([render.renderRef]);
    expect(await secrets()).toEqual([
      expect.objectContaining({
        type: 'convoy.kumodo.io/render',
        immutable: true,
        metadata: expect.objectContaining({
          name: `${owner.metadata.uid ?? ''}-${render.renderRef.slice(7)}-0-1`,
          finalizers: [FINALIZER],
          labels: { 'app.kubernetes.io/managed-by': 'convoy' },
          ownerReferences: [
            expect.objectContaining({
              kind: 'Release',
              name: NAME,
              uid: owner.metadata.uid,
              controller: true,
            }),
          ],
        }) as unknown,
      }),
    ]);
  });

  test('of 3 MB takes several Secrets, each below the size limit of an object', async () => {
    const render = randomRender(4 * MIB);
    expect(render.packed.length).toBeGreaterThan(3_000_000);
    await store().put(owner, render);
    const parts = await secrets();
    expect(parts.map(({ metadata }) => metadata.name.split('-').slice(-2).join(' of '))).toEqual([
      '0 of 5',
      '1 of 5',
      '2 of 5',
      '3 of 5',
      '4 of 5',
    ]);
    expect((await store().get(owner, render.renderRef, unpackRender)).text).toBe(render.text);
    expect(await store().held(owner)).toEqual([render.renderRef]);
  });

  test('that is stored twice exists once', async () => {
    const render = randomRender(2 * MIB);
    await store().put(owner, render);
    const before = await secrets();
    await store().put(owner, render);
    expect(await secrets()).toEqual(before);
  });

  test('that two clients write at the same time is complete', async () => {
    const render = randomRender(4 * MIB);
    await Promise.all([store().put(owner, render), store().put(owner, render)]);
    expect((await store().get(owner, render.renderRef, unpackRender)).text).toBe(render.text);
    expect(await secrets()).toHaveLength(5);
  });

  test('above the size limit is rejected with its size, and nothing of it is stored', async () => {
    const render = { renderRef: renderOf('x').renderRef, packed: new Uint8Array(49 * MIB) };
    await expect(store().put(owner, render)).rejects.toThrow(
      `render ${render.renderRef} has 49 MiB compressed, more than the limit of 48 MiB for Secrets: split the source into several Releases`,
    );
    expect(await secrets()).toEqual([]);
  });

  test('is not visible to another Release', async () => {
    const render = renderOf('[1]');
    await store().put(owner, render);
    const other = { metadata: { ...owner.metadata, uid: 'c3b07384-d9a0-4c9b-8f3a-1f6f2a1b9c01' } };
    expect(await store().held(other)).toEqual([]);
    await expect(store().get(other, render.renderRef, unpackRender)).rejects.toThrow(RenderUnreadable);
    expect(await store().collect(other, new Set())).toBe(0);
  });
});

describe('A damaged render', () => {
  test('with a missing chunk fails to load, and does not count as stored', async () => {
    const render = randomRender(4 * MIB);
    await store().put(owner, render);
    const lost = (await secrets())[3];
    await remove(lost);
    await expect(store().get(owner, render.renderRef, unpackRender)).rejects.toThrow(
      `render ${render.renderRef}: the render store does not hold all of it (no Secret ${lost?.metadata.name ?? ''} in namespace ${namespace()})`,
    );
    expect(await store().held(owner)).toEqual([]);
  });

  test('that was never stored fails to load', async () => {
    const { renderRef } = renderOf('[2]');
    await expect(store().get(owner, renderRef, unpackRender)).rejects.toThrow(
      `render ${renderRef}: the render store does not hold all of it (no Secret in namespace ${namespace()}): it is not applied`,
    );
  });

  test('with a changed chunk fails to load', async () => {
    const render = randomRender(2 * MIB);
    await store().put(owner, render);
    const [, second] = await secrets();
    await replace(second, randomRender(MIB / 2).packed);
    await expect(store().get(owner, render.renderRef, unpackRender)).rejects.toThrow(
      'the stored render is corrupt',
    );
  });

  test('with a chunk of another render fails to load', async () => {
    const [render, other] = [renderOf('["a"]'), renderOf('["b"]')];
    await store().put(owner, render);
    await replace((await secrets())[0], other.packed);
    await expect(store().get(owner, render.renderRef, unpackRender)).rejects.toThrow(
      `its digest is ${other.renderRef}`,
    );
  });

  test('is repaired when it is stored again', async () => {
    const render = randomRender(4 * MIB);
    await store().put(owner, render);
    const [first, second, third] = await secrets();
    await remove(first);
    await replace(second, new Uint8Array(10));
    await cluster.api.must('DELETE', secretsPath(third?.metadata.name));
    await store().put(owner, render);
    expect((await store().get(owner, render.renderRef, unpackRender)).text).toBe(render.text);
    expect(await store().held(owner)).toEqual([render.renderRef]);
  });

  test('whose writer was killed does not count as stored, and is complete when it is stored again', async () => {
    const render = randomRender(12 * MIB);
    const program = new URL('../../../support/putRender.ts', import.meta.url).pathname;
    const args = [program, cluster.kubeconfigPath, JSON.stringify({ metadata: owner.metadata }), '6'];
    const child = spawn(process.execPath, args, { stdio: ['pipe', 'inherit', 'inherit'] });
    child.stdin.end(render.text);
    const [, signal] = (await once(child, 'exit')) as [number | null, string | null];
    expect(signal).toBe('SIGKILL');
    const there = (await secrets()).length;
    expect(there).toBeGreaterThan(0);
    expect(there).toBeLessThanOrEqual(6);
    expect(await store().held(owner)).toEqual([]);
    await expect(store().get(owner, render.renderRef, unpackRender)).rejects.toThrow(
      'does not hold all of it',
    );

    await store().put(owner, render);
    expect((await store().get(owner, render.renderRef, unpackRender)).text).toBe(render.text);
    expect(await store().collect(owner, new Set())).toBe(1);
    expect(await secrets()).toEqual([]);
  });
});

describe('Garbage collection', () => {
  test('deletes all renders that are not needed, also incomplete ones', async () => {
    const renders = [renderOf('["a"]'), renderOf('["b"]'), randomRender(2 * MIB)];
    for (const render of renders) await store().put(owner, render);
    const [kept, , large] = renders;
    await remove((await secrets()).find(({ metadata }) => metadata.name.endsWith('-0-3')));
    expect(large?.packed.length).toBeGreaterThan(MIB);
    expect(await store().collect(owner, new Set([kept?.renderRef ?? '']))).toBe(2);
    expect(await store().held(owner)).toEqual([kept?.renderRef]);
    expect(await secrets()).toHaveLength(1);
  });

  test('deletes renders even if their owner and labels were removed', async () => {
    await store().put(owner, renderOf('["a"]'));
    const [secret] = await secrets();
    const bare = { metadata: { ownerReferences: null, labels: null } };
    await cluster.api.must('PATCH', secretsPath(secret?.metadata.name), bare);
    expect(await store().collect(owner, new Set())).toBe(1);
    expect(await secrets()).toEqual([]);
  });

  test('keeps Secrets that are not renders', async () => {
    const name = `${owner.metadata.uid ?? ''}-${'a'.repeat(64)}-0-1`;
    await cluster.api.must('POST', secretsPath(), { metadata: { name }, type: 'Opaque' });
    expect(await store().collect(owner, new Set())).toBe(0);
    expect(await secrets()).toHaveLength(1);
  });
});

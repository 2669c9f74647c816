import { describe, expect, test } from 'vitest';
import type { KubeObject } from '../../../api/object.ts';
import { isAlreadyExists, isConflict, isForbidden, isNotFound } from '../../../kube/transport/errors.ts';
import { useCluster, useNamespace } from '../../controlplane/fixture.ts';
import { configMap, errorOf, useClient } from './clientFixture.ts';

const cluster = useCluster();
const namespace = useNamespace(cluster);
const admin = useClient(cluster);

const at = (name: string): { namespace: string; name: string } => ({ namespace: namespace(), name });
const namesOf = (items: KubeObject[]): string[] =>
  items.map(({ metadata }) => metadata.name).filter((name) => name !== 'kube-root-ca.crt');

describe('KubeClient', () => {
  test('distinguishes a name that is taken from a conflict', async () => {
    const { client, resource } = admin();
    const configMaps = await resource('', 'ConfigMap');
    const { metadata } = await client.create(configMaps, configMap(namespace(), 'a', { key: 'one' }));
    expect(isAlreadyExists(await errorOf(client.create(configMaps, configMap(namespace(), 'a', {}))))).toBe(
      true,
    );
    await client.patch(configMaps, at('a'), { type: 'merge', patch: { data: { key: 'two' } } });
    const stale = { metadata: { resourceVersion: metadata.resourceVersion }, data: { key: 'three' } };
    expect(
      isConflict(await errorOf(client.patch(configMaps, at('a'), { type: 'merge', patch: stale }))),
    ).toBe(true);
    const last = await client.patch(configMaps, at('a'), {
      type: 'json',
      patch: [{ op: 'replace', path: '/data/key', value: 'four' }],
    });
    expect(last).toMatchObject({ data: { key: 'four' } });
  });

  test('names a missing object in the error', async () => {
    const { client, resource } = admin();
    const error = await errorOf(client.get(await resource('', 'ConfigMap'), at('none')));
    expect(isNotFound(error)).toBe(true);
    expect(error.message).toBe(
      `GET /api/v1/namespaces/${namespace()}/configmaps/none: configmaps "none" not found (404 NotFound)`,
    );
  });
});

describe('KubeClient.list', () => {
  test('returns pages, applies selectors, and adds apiVersion and kind to each item', async () => {
    const { client, resource } = admin();
    const configMaps = await resource('', 'ConfigMap');
    for (const name of ['a', 'b', 'c', 'd', 'e']) {
      const object = configMap(namespace(), name, {});
      await client.create(configMaps, {
        ...object,
        metadata: { ...object.metadata, labels: { even: String(name === 'b' || name === 'd') } },
      });
    }
    const page = await client.list(configMaps, { namespace: namespace(), limit: 2 });
    expect(page.items).toHaveLength(2);
    expect(page.continue).toBeDefined();
    expect(page.items[0]).toMatchObject({ apiVersion: 'v1', kind: 'ConfigMap' });
    const all = await client.listAll(configMaps, { namespace: namespace(), limit: 2 });
    expect(namesOf(all.items)).toEqual(['a', 'b', 'c', 'd', 'e']);
    const even = await client.list(configMaps, { namespace: namespace(), labelSelector: 'even=true' });
    expect(namesOf(even.items)).toEqual(['b', 'd']);
    const one = await client.list(configMaps, { namespace: namespace(), fieldSelector: 'metadata.name=c' });
    expect(namesOf(one.items)).toEqual(['c']);
  });
});

describe('KubeClient.delete', () => {
  test('does not delete an object with another uid or resourceVersion', async () => {
    const { client, resource } = admin();
    const configMaps = await resource('', 'ConfigMap');
    const { metadata } = await client.create(configMaps, configMap(namespace(), 'a', {}));
    const other = '00000000-0000-0000-0000-000000000000';
    expect(isConflict(await errorOf(client.delete(configMaps, at('a'), { uid: other })))).toBe(true);
    const { uid = '', resourceVersion = '' } = metadata;
    expect(isConflict(await errorOf(client.delete(configMaps, at('a'), { uid, resourceVersion: '1' })))).toBe(
      true,
    );
    expect(await client.delete(configMaps, at('a'), { uid, resourceVersion })).toBeUndefined();
    expect(isNotFound(await errorOf(client.delete(configMaps, at('a'))))).toBe(true);
  });

  test('checks the request in a dry run and changes nothing', async () => {
    const { client, resource } = admin();
    const configMaps = await resource('', 'ConfigMap');
    const { metadata } = await client.create(configMaps, configMap(namespace(), 'a', {}));
    await client.delete(configMaps, at('a'), { dryRun: true });
    expect(await client.get(configMaps, at('a'))).toMatchObject({ metadata: { uid: metadata.uid } });
    expect(isNotFound(await errorOf(client.delete(configMaps, at('none'), { dryRun: true })))).toBe(true);
  });

  test('returns the object while a finalizer delays the deletion', async () => {
    const { client, resource } = admin();
    const configMaps = await resource('', 'ConfigMap');
    const object = configMap(namespace(), 'a', {});
    await client.create(configMaps, {
      ...object,
      metadata: { ...object.metadata, finalizers: ['example.org/hold'] },
    });
    const held = await client.delete(configMaps, at('a'), { propagationPolicy: 'Foreground' });
    expect(held?.metadata.deletionTimestamp).toBeDefined();
    await client.patch(configMaps, at('a'), { type: 'merge', patch: { metadata: { finalizers: null } } });
    expect(isNotFound(await errorOf(client.get(configMaps, at('a'))))).toBe(true);
  });
});

describe('KubeClient.watch', () => {
  test('yields all changes after the resourceVersion of a list', async () => {
    const { client, resource } = admin();
    const configMaps = await resource('', 'ConfigMap');
    const { resourceVersion } = await client.list(configMaps, { namespace: namespace() });
    const seen: string[] = [];
    await client.create(configMaps, configMap(namespace(), 'a', { key: 'ü' }));
    for await (const { type, object } of client.watch(configMaps, {
      namespace: namespace(),
      fieldSelector: 'metadata.name!=kube-root-ca.crt',
      resourceVersion,
    })) {
      seen.push(`${type} ${object.metadata.name}`);
      if (type === 'ADDED')
        await client.patch(configMaps, at('a'), { type: 'merge', patch: { data: { key: 'é' } } });
      if (type === 'MODIFIED') await client.delete(configMaps, at('a'));
      if (type === 'DELETED') break;
    }
    expect(seen).toEqual(['ADDED a', 'MODIFIED a', 'DELETED a']);
  });

  test('ends without an error after its timeout', async () => {
    const { client, resource } = admin();
    const watch = client.watch(await resource('', 'ConfigMap'), {
      namespace: namespace(),
      resourceVersion: '',
      timeoutSeconds: 1,
    });
    const events = await Array.fromAsync(watch);
    expect(events.every(({ type }) => type === 'ADDED')).toBe(true);
  });

  test('throws for an invalid selector', async () => {
    const { client, resource } = admin();
    const watch = client.watch(await resource('', 'ConfigMap'), { labelSelector: 'a in (' });
    const error = await errorOf(Array.fromAsync(watch));
    expect(error).toMatchObject({ status: 400 });
    expect(isForbidden(error)).toBe(false);
  });
});

import { describe, expect, it } from 'vitest';
import type { KubeObject } from '../../../../api/object.ts';
import { bench, recorder } from './reflectorFixture.ts';
import { refusal } from '../reflectorServer.ts';

describe('a reflector', () => {
  it('lists, then watches from the resourceVersion of the list', async () => {
    const { server, reflector, told, start, stop } = bench();
    server.create('a');
    server.create('b');
    await start();
    await reflector.synced;
    expect(told).toEqual(['add a@101', 'add b@102']);
    expect(server.watches[0]).toMatchObject({ resourceVersion: '102', allowWatchBookmarks: true });
    await stop();
  });

  it('requests pages of 500 objects and watches of 15 to 25 s', async () => {
    const { server, start, stop } = bench({ random: () => 0.999 });
    await start();
    expect(server.lists[0]).toMatchObject({ limit: 500 });
    expect(server.watches[0]?.timeoutSeconds).toBe(24);
    await stop();
  });

  it('calls handlers in the order of the changes, after updating the store', async () => {
    const { server, clock, reflector, told, start, stop } = bench();
    const seen: (string | undefined)[] = [];
    reflector.addHandler({ onUpdate: () => seen.push(reflector.get('shop/a')?.metadata.resourceVersion) });
    await start();
    server.create('a');
    server.update('a');
    server.update('a');
    server.remove('a');
    await clock.settle();
    expect(told).toEqual(['add a@101', 'update a@102', 'update a@103', 'delete a@104']);
    expect(seen).toEqual(['102', '103']);
    expect(reflector.get('shop/a')).toBeUndefined();
    await stop();
  });

  it('combines the pages of a list', async () => {
    const { server, reflector, start, stop } = bench({ pageSize: 2 });
    for (const name of ['a', 'b', 'c', 'd', 'e']) server.create(name);
    await start();
    expect(server.lists).toHaveLength(3);
    expect(reflector.list()).toHaveLength(5);
    expect(server.watches[0]?.resourceVersion).toBe('105');
    await stop();
  });

  it('calls a new handler for the existing objects', async () => {
    const { server, clock, reflector, start, stop } = bench();
    server.create('a');
    await start();
    const late: string[] = [];
    reflector.addHandler(recorder(late));
    server.update('a');
    await clock.settle();
    expect(late).toEqual(['add a@101', 'update a@102']);
    await stop();
  });

  it('names the fault that keeps it from its first list, until it has that list', async () => {
    const { server, clock, reflector, start, stop } = bench();
    const error = refusal(403);
    server.listFaults.push(error);
    await start();
    await expect(reflector.first).rejects.toBe(error);
    expect(reflector.fault).toEqual({ during: 'list', error });
    await clock.advance(1000);
    expect([reflector.hasSynced, reflector.fault]).toEqual([true, undefined]);
    await expect(reflector.first).resolves.toBeUndefined();
    await stop();
  });

  it('stores transformed objects', async () => {
    const transform = (object: KubeObject): KubeObject => {
      const { name, namespace = '', uid = '', resourceVersion = '' } = object.metadata;
      return { ...object, metadata: { name, namespace, uid, resourceVersion, labels: { trimmed: 'yes' } } };
    };
    const { server, clock, reflector, start, stop } = bench({ transform });
    server.create('listed');
    await start();
    server.create('watched');
    await clock.settle();
    expect(reflector.list().map(({ metadata }) => metadata.labels)).toEqual([
      { trimmed: 'yes' },
      { trimmed: 'yes' },
    ]);
    await stop();
  });

  it('stores the original object if the transform throws, and reports the error', async () => {
    const transform = (): never => {
      throw new Error('no trimming today');
    };
    const { server, reflector, faults, start, stop } = bench({ transform });
    server.create('a');
    await start();
    expect(reflector.get('shop/a')?.metadata.resourceVersion).toBe('101');
    expect(faults).toEqual([{ during: 'transform', error: new Error('no trimming today') }]);
    await stop();
  });

  it('closes its connection and timers when the signal aborts', async () => {
    const { server, clock, start, stop } = bench();
    await start();
    expect(server.connections).toBe(1);
    await stop();
    expect(server.connections).toBe(0);
    expect(clock.timers).toBe(0);
  });

  it('can be stopped by a handler', async () => {
    const { server, clock, reflector } = bench();
    const end = new AbortController();
    reflector.addHandler({ onAdd: () => end.abort() });
    const running = reflector.run(end.signal);
    await clock.settle();
    server.create('last');
    await running;
    expect(clock.timers).toBe(0);
  });

  it('rejects `synced` if it is stopped before the first list', async () => {
    const { server, reflector, start, stop } = bench();
    server.listFaults.push('hang');
    await start();
    await stop();
    await expect(reflector.synced).rejects.toThrow('aborted');
    expect(reflector.hasSynced).toBe(false);
  });

  it('cannot run twice', async () => {
    const { reflector, start, stop } = bench();
    await start();
    await expect(reflector.run(new AbortController().signal)).rejects.toThrow('already');
    await stop();
  });
});

describe('a handler', () => {
  it('that throws is counted and affects neither the other handlers nor the watch', async () => {
    const { server, clock, reflector, faults, start, stop } = bench();
    reflector.addHandler({
      onAdd: () => {
        throw new Error('a bad handler');
      },
    });
    const after: string[] = [];
    reflector.addHandler(recorder(after));
    server.create('a');
    await start();
    server.create('b');
    await clock.settle();
    expect(after).toEqual(['add a@101', 'add b@102']);
    expect([server.lists.length, server.watches.length]).toEqual([1, 1]);
    expect(faults.map(({ during }) => during)).toEqual(['handler', 'handler']);
    await stop();
  });

  it('that is slow does not block the watch', async () => {
    const { server, clock, reflector, told, start, stop } = bench();
    const forever = new Promise<void>(() => undefined);
    const begun: string[] = [];
    const slow: (object: KubeObject) => unknown = async ({ metadata }) => {
      begun.push(metadata.name);
      await forever;
    };
    reflector.addHandler({ onAdd: slow });
    await start();
    const names = Array.from({ length: 50 }, (_, i) => `web-${i}`);
    for (const name of names) server.create(name);
    await clock.settle();
    expect(begun).toEqual(names);
    expect(told).toHaveLength(50);
    await stop();
  });

  it('that rejects later is also reported', async () => {
    const { faults, server, clock, reflector, start, stop } = bench();
    const failing: () => unknown = () => Promise.reject(new Error('later'));
    reflector.addHandler({ onAdd: failing });
    server.create('a');
    await start();
    await clock.settle();
    expect(faults.map(({ during }) => during)).toEqual(['handler']);
    await stop();
  });

  it('can add another handler, which gets each change once', async () => {
    const { server, clock, reflector, start, stop } = bench();
    const inner: string[] = [];
    let added = false;
    reflector.addHandler({
      onAdd: () => {
        if (!added) reflector.addHandler(recorder(inner));
        added = true;
      },
    });
    server.create('a');
    await start();
    server.create('b');
    await clock.settle();
    expect(inner).toEqual(['add a@101', 'add b@102']);
    await stop();
  });
});

import { expect, test } from 'vitest';
import { ObjectBudget } from '../../../../controller/clusters/objectBudget.ts';
import type { ApiRequest, Transport } from '../../../../kube/transport/transport.ts';

const MIB = 1024 * 1024;
const PODS: ApiRequest = { method: 'GET', path: '/api/v1/pods' };

/** A server that sends this many objects in each list, and these events in each watch. */
function server(items: number, events: readonly string[] = []): Transport {
  return {
    request: () =>
      Promise.resolve({
        status: 200,
        headers: {},
        body: { items: Array.from({ length: items }, () => ({})) },
      }),
    stream: () => Promise.resolve(lines(events)),
    close: () => Promise.resolve(),
  };
}

async function* lines(events: readonly string[]): AsyncGenerator<unknown, void, undefined> {
  for (const type of events) yield await Promise.resolve({ type });
}

async function drain(transport: Transport): Promise<number> {
  let count = 0;
  for await (const _ of await transport.stream(PODS)) count += 1;
  return count;
}

/** With a heap of 1 MiB, the clusters of a namespace may have 153 objects. */
const room = (): ObjectBudget => new ObjectBudget(MIB);

test('A list without an end is stopped, and lists of other namespaces are not', async () => {
  const rooms = room();
  const endless = rooms.around(server(100), 'one');
  await endless.request(PODS);
  const next = { ...PODS, query: { continue: 'more' } };
  await expect(endless.request(next)).rejects.toThrow(
    'the clusters of namespace one have more than 153 objects',
  );
  await expect(rooms.around(server(100), 'two').request(PODS)).resolves.toBeDefined();
});

test('All clusters of a namespace share its room, and give it back when they are closed', async () => {
  const rooms = room();
  const [first, second] = [rooms.around(server(100), 'one'), rooms.around(server(100), 'one')];
  await first.request(PODS);
  await expect(second.request(PODS)).rejects.toThrow('more than 153 objects');
  await first.close();
  await expect(second.request(PODS)).resolves.toBeDefined();
});

test('A list replaces the one before, and deleted objects do not count', async () => {
  const again = room().around(server(100, ['ADDED', 'DELETED']), 'one');
  for (let index = 0; index < 5; index += 1) {
    await again.request(PODS);
    expect(await drain(again)).toBe(2);
  }
});

test('A watch that only adds objects is stopped', async () => {
  const flood = room().around(
    server(
      0,
      Array.from({ length: 200 }, () => 'ADDED'),
    ),
    'one',
  );
  await expect(drain(flood)).rejects.toThrow('more than 153 objects');
});

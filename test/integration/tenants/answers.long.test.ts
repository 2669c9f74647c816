import { Readable } from 'node:stream';
import { expect, test } from 'vitest';
import { connectToOwn, send } from './ownClusters.ts';
import { configMap, inline, usePlatform } from './platform.ts';

const platform = usePlatform();
const WEB = inline(configMap('web'));
const AT = { resourceVersion: '2', uid: '2' };
const CONFIG_MAP = { apiVersion: 'v1', kind: 'ConfigMap' };

function event(object: unknown, type = 'ADDED'): string {
  return `${JSON.stringify({ type, object })}\n`;
}

const PROCESSING = 'HTTP/1.1 102 Processing\r\n\r\n'.repeat(1_000);

/** What is wrong with the answer, the request that gets it, and the answer. */
const answers: [string, string, unknown][] = [
  ['an event without apiVersion', 'watch configmaps', event({ metadata: { name: 'web', ...AT } })],
  [
    'an event whose apiVersion is a number',
    'watch configmaps',
    event({ apiVersion: 1, kind: 2, metadata: { name: 'web', ...AT } }),
  ],
  [
    'an event of a deletion without apiVersion',
    'watch configmaps',
    event({ metadata: { name: 'web', ...AT } }) + event({ metadata: { name: 'web', ...AT } }, 'DELETED'),
  ],
  [
    'fields of the wrong types',
    'watch configmaps',
    event({ ...CONFIG_MAP, metadata: { name: 'web', ...AT, labels: 5, managedFields: [null] }, data: 7 }),
  ],
  [
    'an event of a ServiceAccount without apiVersion',
    'watch serviceaccounts',
    event({ metadata: { name: 'x', ...AT } }),
  ],
  ['a list with null', 'list configmaps', { metadata: AT, items: [null] }],
  [
    'a list with fields of the wrong types',
    'list configmaps',
    { metadata: AT, items: [{ metadata: { name: 'web', namespace: { a: 1 }, ...AT, managedFields: 5 } }] },
  ],
  ['kinds that are no texts', 'GET /api/v1', { resources: [null, 5, { name: {}, kind: [] }] }],
  ['null', 'GET /api', null],
];

test.each(answers)('an API server that answers with %s harms nobody else', async (_, asked, answer) => {
  const isAnswered = Promise.withResolvers<undefined>();
  const name = await connectToOwn(platform, (request, response) => {
    if (request !== asked) return false;
    if (typeof answer === 'string') response.writeHead(200).write(answer);
    else send(response, answer);
    isAnswered.resolve(undefined);
    return true;
  });
  await platform.create(`on-${name}`, { ...WEB, clusterRef: { name } });
  await isAnswered.promise;
  await platform.servesNeighbour();
  expect(platform.controller.isRunning).toBe(true);
});

/** Changes of the object that the Release has applied, as fast as Convoy reads them. */
function* changes(): Generator<string> {
  for (let version = 10; ; version += 1) {
    const metadata = { name: 'web', namespace: platform.home, uid: '1', resourceVersion: String(version) };
    yield event({ ...CONFIG_MAP, metadata, data: { version: String(version) } }, 'MODIFIED');
  }
}

function* emptyLines(): Generator<string> {
  for (;;) yield '\n'.repeat(64 * 1024);
}

/** Each one is a part of the answer, with costs of its own. */
function* singleBytes(): Generator<string> {
  for (;;) yield ' ';
}

test.each([
  ['changes', changes],
  ['empty lines', emptyLines],
  ['single bytes', singleBytes],
])('API servers that send %s without end delay nobody else', async (_, linesOf) => {
  const isSending = Promise.withResolvers<undefined>();
  const names = await Promise.all(
    Array.from({ length: 4 }, () =>
      connectToOwn(platform, (request, response) => {
        if (request !== 'watch configmaps') return false;
        Readable.from(linesOf()).pipe(response.writeHead(200));
        isSending.resolve(undefined);
        return true;
      }),
    ),
  );
  for (const name of names) await platform.create(`on-${name}`, { ...WEB, clusterRef: { name } });
  await isSending.promise;
  for (let round = 0; round < 3; round += 1) await platform.servesNeighbour();
});

test('API servers that send interim answers without end delay nobody else', async () => {
  const isSending = Promise.withResolvers<undefined>();
  const names = await Promise.all(
    Array.from({ length: 4 }, () =>
      connectToOwn(platform, (request, response) => {
        if (!request.endsWith(' configmaps')) return false;
        const send = (): void => {
          while (response.socket?.writable === true && response.socket.write(PROCESSING));
        };
        response.socket?.on('drain', send).on('error', () => undefined);
        send();
        isSending.resolve(undefined);
        return true;
      }),
    ),
  );
  for (const name of names) await platform.create(`on-${name}`, { ...WEB, clusterRef: { name } });
  await isSending.promise;
  for (let round = 0; round < 3; round += 1) await platform.servesNeighbour();
});

/** Nearly as much as an answer may have. */
const OBJECT = Buffer.from(
  `{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"web"},"data":{"a":"${'a'.repeat(15 * 1024 * 1024)}"`,
);

test('API servers that never end large answers use up no memory of others', async () => {
  const isSending = Promise.withResolvers<undefined>();
  for (let index = 0; index < 2; index += 1) {
    const name = await connectToOwn(platform, (request, response) => {
      if (!request.includes('/configmaps')) return false;
      response.writeHead(200, { 'content-type': 'application/json' }).write(OBJECT);
      isSending.resolve(undefined);
      return true;
    });
    const objects = Array.from({ length: 40 }, (_, at) => configMap(`web-${at}`));
    await platform.create(`on-${name}`, { ...inline(...objects), clusterRef: { name } });
  }
  await isSending.promise;
  for (let round = 0; round < 8; round += 1) await platform.servesNeighbour();
  expect(platform.controller.isRunning).toBe(true);
});

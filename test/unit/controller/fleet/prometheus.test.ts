import { writeFile } from 'node:fs/promises';
import { createServer, type IncomingHttpHeaders } from 'node:http';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { PrometheusClient } from '../../../../controller/prometheus/client.ts';
import { Queries } from '../../../../controller/fleet/queries.ts';
import { parseOptions } from '../../../../controller/options.ts';
import { testFolder } from '../../../sources/standIn.ts';
import { listening } from '../../../support/loginProxy.ts';

/** @param flags `HOST` stands for the server */
async function serverWith(
  [status, body, headers = {}]: [number, string, Record<string, string>?],
  ...flags: string[]
) {
  const received: IncomingHttpHeaders[] = [];
  const port = await listening(
    createServer((request, response) => {
      received.push(request.headers);
      response.writeHead(status, headers).end(body);
    }),
  );
  const args = (flags.length === 0 ? ['--prometheus=main=http://HOST'] : flags).map((flag) =>
    flag.replace('HOST', `127.0.0.1:${port}`),
  );
  const server = parseOptions(args)?.prometheus.get('main') ?? { url: '' };
  const client = new PrometheusClient();
  onTestFinished(() => client.stop());
  return { received, server, query: () => client.query(server, 'up', new AbortController().signal) };
}

const SUCCESS = '{"status":"success","data":{}}';

test('The login in the URL and the headers are sent', async () => {
  const { received, query } = await serverWith(
    [200, SUCCESS],
    '--prometheus=main=http://ana:p%40ss@HOST',
    '--prometheus-header=main=X-Scope-OrgID: shop',
  );
  await query();
  expect(received).toMatchObject([{ authorization: `Basic ${btoa('ana:p@ss')}`, 'x-scope-orgid': 'shop' }]);
});

test('A token that is rotated is read again', async () => {
  const file = join(await testFolder(), 'token');
  const { received, query } = await serverWith(
    [200, SUCCESS],
    '--prometheus=main=http://HOST',
    `--prometheus-token-file=main=${file}`,
  );
  for (const token of ['one', 'two']) await writeFile(file, `${token}\n`).then(query);
  expect(received.map(({ authorization }) => authorization)).toEqual(['Bearer one', 'Bearer two']);
});

test.each([
  [401, 'Unauthorized', 'status 401: give the controller a login'],
  [502, '<html>', 'status 502, and the answer is not that of a Prometheus server'],
  [
    200,
    '{"status":"success","data":{},"warnings":["store a is down"]}',
    'the result may be incomplete: store a is down',
  ],
  [
    200,
    '{"status":"success","data":{},"warnings":["PromQL info: a hint","b is down"]}',
    'incomplete: b is down',
  ],
  [200, '{"status":"success","data":{},"isPartial":true}', 'the result is partial'],
])('The answer %i %s is no data', async (status, body, message) => {
  await expect((await serverWith([status, body])).query()).rejects.toThrow(message);
});

test('Hints about the query do not make the answer incomplete', async () => {
  const hints = '"warnings":["PromQL info: metric might not be a counter"],"infos":["another one"]';
  const { query } = await serverWith([200, `{"status":"success","data":{"result":[]},${hints}}`]);
  expect(await query()).toEqual({ result: [] });
});

test.each([
  [
    { metric: { service: 'a' }, value: [0, '500'] },
    'no series has the label app of join; the first one has: service',
  ],
  [
    { metric: { app: 'a' }, histogram: [0, { count: '1' }] },
    'the result is a native histogram: reduce it to a number, as with histogram_quantile()',
  ],
])('The answer %j is not taken for one without errors', async (sample, why) => {
  const data = { resultType: 'vector', result: [sample] };
  const { server } = await serverWith([200, JSON.stringify({ status: 'success', data })]);
  const queries = new Queries({
    servers: new Map([['main', server]]),
    onAnswer: () => {},
    onError: () => {},
  });
  onTestFinished(() => queries.stop());
  const ask = () =>
    queries.resultsOf('a', 'up', { server: 'main', query: 'up', join: { app: 'metadata.name' } });
  await expect.poll(ask).toEqual({
    why: `Prometheus main gives no usable answer: ${why}`,
    isAsking: false,
  });
});

test('A server that asks for a pause is not asked during it', async () => {
  const { received, query } = await serverWith([429, '', { 'retry-after': '600' }]);
  await expect(query()).rejects.toThrow('status 429');
  await expect(query()).rejects.toThrow('it has asked for a pause');
  expect(received).toHaveLength(1);
});

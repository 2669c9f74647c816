import { writeFile } from 'node:fs/promises';
import { createServer, type IncomingHttpHeaders } from 'node:http';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { PrometheusClient } from '../../../../controller/fleet/prometheus.ts';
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
  return { received, query: () => client.query(server, 'up', new AbortController().signal) };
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
])('The answer %i %s is no data', async (status, body, message) => {
  await expect((await serverWith([status, body])).query()).rejects.toThrow(message);
});

test('A server that asks for a pause is not asked during it', async () => {
  const { received, query } = await serverWith([429, '', { 'retry-after': '600' }]);
  await expect(query()).rejects.toThrow('status 429');
  await expect(query()).rejects.toThrow('it has asked for a pause');
  expect(received).toHaveLength(1);
});

import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { PrometheusCheck } from '../../../controller/prometheus/check.ts';
import type { PrometheusServer } from '../../../controller/prometheus/client.ts';
import { serve } from '../../../controller/server.ts';
import { listenAt } from '../../../runtime/web/listen.ts';

const LOOPBACK = { host: '127.0.0.1', port: 0 };
const ANSWERS: Readonly<Record<string, [number, string]>> = {
  good: [200, '{"status": "success", "data": {}}'],
  locked: [401, ''],
  page: [200, '<html>'],
  echo: [500, '{"status": "error", "error": "hunter2"}'],
};

/** A controller's port, and a Prometheus whose first folder says how it answers. */
async function started(serverAt: (url: string) => PrometheusServer) {
  const queries: string[] = [];
  const standIn = createServer((request, response) => {
    const [, behavior = ''] = (request.url ?? '').split('/');
    void text(request).then((body) => {
      queries.push(body);
      const [status, answer] = ANSWERS[behavior] ?? [];
      if (status !== undefined) response.writeHead(status).end(answer);
      else if (behavior === 'reset') request.socket.destroy();
    });
  });
  const main = serverAt(`http://user:hunter2@${await listenAt(standIn, LOOPBACK)}`);
  const clock = { ms: 0 };
  const log = { warn: () => undefined };
  const prometheus = new PrometheusCheck({ servers: new Map([['main', main]]), log, now: () => clock.ms });
  const { server, url } = await serve(LOOPBACK, { prometheus });
  onTestFinished(async () => {
    await prometheus.stop();
    for (const one of [server, standIn]) one.close().closeAllConnections();
  });
  const get = async (path = '/prometheus') => await (await fetch(url + path)).text();
  return { queries, clock, get };
}

test.each([
  ['good', undefined, 'Answers'],
  ['locked', undefined, 'LoginRejected'],
  ['page', undefined, 'BadAnswer'],
  ['echo', undefined, 'BadAnswer'],
  ['reset', undefined, 'Unreachable'],
  ['silent', undefined, 'Unreachable'],
  ['good', `${import.meta.dirname}/no-such-token`, 'TokenUnreadable'],
])(
  'The check of the server "%s" with the token file %s says only %s',
  { timeout: 15_000 },
  async (path, tokenFile, state) => {
    const { get } = await started((url) => ({ url: `${url}/${path}`, tokenFile }));
    expect(JSON.parse(await get())).toEqual({ servers: [{ name: 'main', state }] });
  },
);

test.each(['good', 'locked'])(
  'Callers can neither choose the query nor repeat it quickly: %s',
  async (path) => {
    const { get, queries, clock } = await started((url) => ({ url: `${url}/${path}` }));
    await get('/healthz');
    expect(queries).toEqual([]);
    await Promise.all(Array.from({ length: 20 }, () => get('/prometheus?query=up')));
    clock.ms = 9_999;
    await get();
    expect(queries).toEqual(['query=vector%281%29']);
    clock.ms = 10_000;
    await get();
    expect(queries).toHaveLength(2);
  },
);

import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { PrometheusServer } from '../../../prometheus/server.ts';
import { readyMessage } from '../../../support/releases.ts';
import { useReleases } from '../fixture.ts';
import { runningIn, settings } from './fixture.ts';

const prometheus = await PrometheusServer.start();
const releases = useReleases([`--prometheus=main=${prometheus.url}`]);

const HARMFUL = 3;

/** An application whose route /pay fails while the harmful version runs. */
async function startShop(): Promise<string> {
  const errors = { cart: 0, pay: 0 };
  const server = createServer((_, response) => {
    void runningIn(releases).then((version) => {
      errors.pay += version === HARMFUL ? 5 : 0;
      response.setHeader('content-type', 'text/plain; version=0.0.4');
      response.end(
        Object.entries(errors)
          .map(([route, count]) => `errors_total{route="${route}"} ${count}\n`)
          .join(''),
      );
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

test('A real Prometheus passes a good version, rolls a harmful one back, and decides nothing when it is stopped', async () => {
  await prometheus.scrape(await startShop());
  const query = 'sum by (route) (rate(errors_total[4s]))';
  await expect.poll(() => prometheus.query(query), { timeout: 30_000 }).toHaveLength(2);
  await releases.create({
    source: { inline: settings(1) },
    healthAssessment: {
      deadline: '5s',
      signalsFor: '3s',
      signals: [{ name: 'errors', max: 0.5, prometheus: { server: 'main', query } }],
    },
    failurePolicy: { rollback: 'OnReleaseFailure' },
  });
  await releases.ready('Applied');
  await releases.inline(settings(2));
  expect((await releases.ready('Applied')).status?.signals?.state).toBe('Passed');

  await releases.inline(settings(HARMFUL));
  expect(readyMessage(await releases.ready('RolledBack'))).toMatch(
    /errors is [45][\d.]*, and was not at most 0.5/,
  );
  expect(await runningIn(releases)).toBe(2);

  await prometheus.stop();
  await releases.inline(settings(4));
  const undecided = await releases.ready('SignalsUndecided');
  expect(readyMessage(undecided)).toContain('Prometheus main does not answer');
  expect([await runningIn(releases), undecided.status?.rollout?.state]).toEqual([4, 'Progressing']);
});

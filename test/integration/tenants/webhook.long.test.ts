import { expect, test } from 'vitest';
import { RELEASE_LABEL } from '../../../api/annotations.ts';
import { releasesPath } from '../../support/releases.ts';
import { exchange } from '../../support/tlsExchange.ts';
import { configMap, inline, releaseOf, usePlatform } from './platform.ts';

const platform = usePlatform();

/** Sends requests as mallory, so many at once, while the neighbour creates Releases. */
async function flood(
  send: (id: string, signal: AbortSignal) => Promise<unknown>,
  atOnce: number,
): Promise<void> {
  const hasAnswer = Promise.withResolvers<undefined>();
  const end = new AbortController();
  const hasEnded = (): boolean => end.signal.aborted;
  const create = async (worker: number): Promise<void> => {
    for (let index = 0; !hasEnded(); index += 1) {
      try {
        await send(`${worker}-${index}`, end.signal);
      } catch (error) {
        if (!hasEnded()) throw error;
      }
      hasAnswer.resolve(undefined);
    }
  };
  const workers = Array.from({ length: atOnce }, (_, worker) => create(worker));
  try {
    // If a request fails, so does the test.
    await Promise.race([hasAnswer.promise, Promise.all(workers)]);
    for (const size of [10, 40_000, 10, 40_000]) await platform.servesNeighbour({ key: 'x'.repeat(size) });
  } finally {
    end.abort();
    await Promise.all(workers);
  }
}

const createAll =
  (spec: object) =>
  (id: string, signal: AbortSignal): Promise<unknown> =>
    platform.mallory.requestOnce(
      'POST',
      releasesPath(platform.home),
      releaseOf(`flood-${id}`, { ...spec, suspend: true }),
      signal,
    );

test('Releases with mutations that double their data again and again do not hold up the webhook', async () => {
  const jsonPatch = Array.from({ length: 13 }, (_, index) => ({
    op: 'copy',
    from: '/data',
    path: `/data/k${index}`,
  }));
  const spec = {
    ...inline(configMap('x', { a: 'x'.repeat(900) })),
    mutations: [{ type: 'jsonPatch', jsonPatch }],
  };
  await flood(createAll(spec), 20);
});

test('large Releases that are slow to review do not hold up the webhook', async () => {
  const text = `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: x}\nx: [${'a,'.repeat(450_000)}a]\n`;
  await flood(createAll({ source: { inline: text } }), 40);
});

/** The review of a ConfigMap of 1 MB as the API server sends it, which writes each of its characters as six. */
function largeReview(): Buffer {
  const metadata = { name: 'large', namespace: platform.home, labels: { [RELEASE_LABEL]: 'x' } };
  const request = {
    ...{ uid: 'u-1', operation: 'CREATE', namespace: platform.home, userInfo: { username: 'mallory' } },
    kind: { group: '', version: 'v1', kind: 'ConfigMap' },
    object: { apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { a: '<'.repeat(1_000_000) } },
  };
  const review = { apiVersion: 'admission.k8s.io/v1', kind: 'AdmissionReview', request };
  return Buffer.from(JSON.stringify(review).replaceAll('<', '\\u003c'));
}

// The reviews are sent directly. To write them, the API server would use all cores of the machine, and few would reach the webhook.
test.for([20, 100])('%i large objects at a time do not hold up the webhook', async (atOnce) => {
  const { admission } = platform;
  const url = `${await admission.webhook.url}/mutate/${await admission.secretPath()}`;
  const bundle = await admission.bundle();
  const outgoing = { body: largeReview(), headers: { 'content-type': 'application/json' } };
  await flood(async (_, signal) => {
    const { status, body } = await exchange(url, bundle, { ...outgoing, signal });
    expect(status, body).toBe(200);
  }, atOnce);
});

import { expect, test } from 'vitest';
import { isByConvoy, secondsOf } from '../../../support/auditOrder.ts';
import { configMapYaml } from '../../../support/releases.ts';
import { useAuditedReleases } from '../fixture.ts';
import { LONG_ONLY } from '../../../support/size.ts';

const { releases, audit } = useAuditedReleases();

/** Shorter than the interval in the tests, because a busy machine can delay requests. Separate lists would be closer together. */
const APART_SECONDS = 1;

/** When Convoy listed a type for all Releases, in seconds. */
async function listsOf(resource: string): Promise<number[]> {
  return (await audit.events())
    .filter((event) => isByConvoy(event) && event.verb === 'list' && event.stage === 'ResponseComplete')
    // Lists of one namespace belong to deletions, of which those of earlier test files may still run.
    .filter(({ objectRef }) => objectRef?.resource === resource && objectRef.namespace === undefined)
    .filter(({ requestURI }) => requestURI.includes('labelSelector'))
    .map(({ requestReceivedTimestamp }) => secondsOf(requestReceivedTimestamp));
}

test('Each type is listed once in each interval to detect missed events, and nothing is written', async () => {
  const inline = configMapYaml('web');
  await releases.create({ source: { inline }, interval: '2s' });
  const { status } = await releases.ready('Applied');
  const before = await releases.find('configmaps/web');
  await expect.poll(async () => (await listsOf('configmaps')).length).toBeGreaterThan(3);
  const times = await listsOf('configmaps');
  const gaps = times.slice(1).map((at, index) => at - (times[index] ?? 0));
  expect(Math.min(...gaps)).toBeGreaterThan(APART_SECONDS);
  expect(await releases.find('configmaps/web')).toEqual(before);
  expect((await releases.get()).status?.conditions).toEqual(status?.conditions);
  expect(await (await fetch(`${await releases.controller.url}/metrics`)).text()).toContain(
    'convoy_watch_missed_objects_total 0',
  );
});

test('Releases with the same types share these lists', LONG_ONLY, async () => {
  const before = (await listsOf('secrets')).length;
  const secret = (name: string): string => `apiVersion: v1\nkind: Secret\nmetadata: {name: ${name}}\n`;
  await releases.create({ source: { inline: secret('one') }, interval: '2s' });
  await releases.create({ source: { inline: secret('two') }, interval: '2s' }, { name: 'other' });
  await expect.poll(async () => (await listsOf('secrets')).length).toBeGreaterThan(before + 3);
  const times = (await listsOf('secrets')).slice(before + 1);
  const gaps = times.slice(1).map((at, index) => at - (times[index] ?? 0));
  expect(Math.min(...gaps)).toBeGreaterThan(APART_SECONDS);
});

import { expect, onTestFinished, test, vi } from 'vitest';
import type { Fleet } from '../../../../api/fleet/fleet.ts';
import type { Release } from '../../../../api/release.ts';
import { FleetCatalogue } from '../../../../controller/fleet/catalogue.ts';
import { MemberExpressions } from '../../../../controller/fleet/expressions.ts';
import type { Queries } from '../../../../controller/fleet/queries.ts';
import { signalValues } from '../../../../controller/fleet/values.ts';
import { makeWrites, type WriterOptions } from '../../../../controller/fleet/writer.ts';
import { PodPoller, type PodsCluster } from '../../../../controller/reports/poller.ts';
import { hasRights } from '../../../../engine/fleet/members/membership.ts';
import type { Write } from '../../../../engine/fleet/state/input.ts';
import type { KubeClient } from '../../../../kube/client.ts';
import type { AllowedNetworks } from '../../../../runtime/web/allowedNetworks.ts';
import { ApiError } from '../../../../kube/transport/errors.ts';

const now = new Date('2026-01-05T08:00:00Z');

test('members whose join expression fails are not idle', () => {
  const fleet = {
    metadata: { name: 'kura', namespace: 'fleets' },
    spec: {
      gate: {
        signals: [
          {
            name: 'errors',
            prometheus: {
              ...{ server: 'main', query: 'errors', join: { tenant: 'metadata.labels.tenant' } },
              traffic: { query: 'traffic', atLeast: 1 },
            },
            max: 0,
          },
        ],
      },
    },
  } as unknown as Fleet;
  const queries = { resultsOf: () => new Map([['["acme"]', [0.6, NaN, 0.6]]]) } as unknown as Queries;
  const { of: read } = signalValues(fleet, { expressions: new MemberExpressions(() => now), queries });
  const release = (labels: object): Release =>
    ({
      apiVersion: 'v1',
      kind: 'Release',
      metadata: { name: 'a', namespace: 'a', labels },
      spec: {},
    }) as Release;
  expect([...read(release({ tenant: 'acme' })).idle]).toEqual([]);
  expect([...read(release({})).idle]).toEqual([]);
});

test('a member whose update is refused with 400 does not stop the tick', async () => {
  const refused = new ApiError({
    ...{ status: 400, reason: 'BadRequest', request: 'PATCH release' },
    serverMessage: 'admission webhook "validate.kyverno.svc-fail" denied the request',
  });
  const release = {
    apiVersion: 'v1',
    kind: 'Release',
    metadata: { name: 'a', namespace: 'a', uid: 'u' },
    spec: {},
  } as Release;
  const write = {
    do: 'updateMember',
    member: { key: 'a/a', name: 'a', namespace: 'a', uid: 'u' },
    change: { version: '2' },
  } as unknown as Write;
  const refusals = makeWrites([write], {
    fleet: { metadata: { name: 'kura' }, spec: { members: { kind: 'Release' } } },
    members: { patch: async () => await Promise.reject(refused) },
    source: { get: () => release },
    written: { wrote: () => undefined },
  } as unknown as WriterOptions);
  await expect(refusals).resolves.toHaveLength(1);
});

test.each([
  ['an update of a member is refused', 40, true],
  ['it may not have members', 0, false],
])('a Fleet that says AccessDenied since %s', (_, total, keepsMembers) => {
  const conditions = [{ type: 'Ready', status: 'False', reason: 'AccessDenied' }];
  const fleet = { metadata: {}, status: { conditions, members: { total } } } as unknown as Fleet;
  expect(hasRights(fleet)).toBe(keepsMembers);
});

test('pods that are asked through an API server do not hold up those that are asked directly', async () => {
  const poller = new PodPoller();
  const end = new AbortController();
  let asked = 0;
  const client = { askPod: async () => await Promise.resolve((asked += 1)) };
  // While the clock stands still, the budget of the API server allows no more requests.
  const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
  onTestFinished(() => clock.mockRestore());
  const cluster = { client, transport: {} } as unknown as PodsCluster;
  for (let pods = 0; pods < 800; pods += 1)
    void poller.askThrough(cluster, { namespace: 'a', name: 'a', port: 80, path: '/' }, end.signal);
  const networks = { checkUrl: () => undefined } as unknown as AllowedNetworks;
  await poller.ask({ ip: '127.0.0.1', port: 1, path: '/' }, networks, end.signal);
  end.abort();
  await poller.close();
  expect(asked).toBe(100);
});

test('a Fleet of another namespace, without any rights, does not hide the signals of the Fleet of a member', () => {
  const catalogue = new FleetCatalogue({} as unknown as KubeClient, false, () => undefined);
  const fleet = (namespace: string, reason: string, fields: string[]): Fleet =>
    ({
      metadata: { name: 'kura', namespace },
      status: { conditions: [{ type: 'Ready', status: 'True', reason }] },
      spec: {
        members: { kind: 'Release', selector: { matchLabels: { app: 'kura' } }, namespaceSelector: {} },
        gate: { signals: fields.map((field) => ({ name: 'a', pods: { field }, max: 1 })) },
      },
    }) as unknown as Fleet;
  const foreign = fleet(
    'a-stranger',
    'AccessDenied',
    Array.from({ length: 32 }, (_, index) => `/x${index}`),
  );
  Object.assign(catalogue.fleets, { list: () => [foreign, fleet('fleets', 'Recorded', ['/queue'])] });
  const release = {
    apiVersion: 'core.convoy.kumodo.io/v1alpha1',
    kind: 'Release',
    metadata: { name: 'a', namespace: 'fleets', labels: { app: 'kura' } },
  } as unknown as Release;
  expect(catalogue.podFieldsOf(release), 'before its namespace is known').toEqual([]);
  Object.assign(catalogue, { labelsOf: (name: string) => ({ 'kubernetes.io/metadata.name': name }) });
  expect(catalogue.podFieldsOf(release).map(({ field }) => field)).toContain('/queue');
});

test.for<[string, object, number[] | undefined, number | undefined]>([
  ['two series', { max: 0.5 }, [1, 0], 1],
  ['two series, if lower is worse', { tolerance: { floor: 1 }, worse: 'Lower' }, [5, 2], 2],
  ['two series, of which one is below min', { min: 1, max: 9 }, [5, 0], 0],
  ['infinity', { min: 1 }, [3, Infinity], Infinity],
  ['NaN', { max: 1 }, [0, NaN], undefined],
  ['no series', { max: 1 }, undefined, 0],
])('With `absent: Zero`, a member with %s gets the value that counts', ([, limits, series, value]) => {
  const prometheus = { server: 'main', query: 'errors', join: { name: 'metadata.name' }, absent: 'Zero' };
  const fleet = {
    metadata: {},
    spec: { gate: { signals: [{ name: 'errors', prometheus, ...limits }] } },
  } as unknown as Fleet;
  const queries = { resultsOf: () => new Map(series && [['["a"]', series]]) } as unknown as Queries;
  const { of } = signalValues(fleet, { expressions: new MemberExpressions(() => now), queries });
  expect(of({ apiVersion: 'v1', kind: 'Release', metadata: { name: 'a' } }).values['errors']).toBe(value);
});

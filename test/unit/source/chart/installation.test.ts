import { expect, test } from 'vitest';
import { INSTALLED } from '../../../../api/annotations.ts';
import { ChartRejected } from '../../../../engine/chart/chart.ts';
import { queriesAmong } from '../../../../engine/chart/parts.ts';
import { renderForCluster, type Search } from '../../../../source/chart/installation.ts';

const FAILURE = 'the chart: helm failed: provide your current passwords: correct the chart or its values';

const database = {
  apiVersion: 'apps/v1',
  kind: 'StatefulSet',
  metadata: { name: 'db', namespace: 'shop' },
  spec: { selector: { matchLabels: { app: 'db' } }, volumeClaimTemplates: [{ metadata: { name: 'data' } }] },
};
const claim = {
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: {
    name: 'data-db-0',
    namespace: 'shop',
    labels: { app: 'db' },
    annotations: { [INSTALLED]: 'true' },
  },
};

/** A chart that only renders as an install, on a cluster with these objects. */
function searchAmong(live: { metadata: { name: string } }[]) {
  const served = [database, claim].map(({ kind }) => ({ kind, namespaced: true }));
  return {
    cluster: {
      served,
      discovery: {
        resourceFor: (_group: string, kind: string) => Promise.resolve({ kind, namespaced: true }),
      },
      client: {
        get: (_resource: unknown, { name }: { name: string }) =>
          Promise.resolve(live.find(({ metadata }) => metadata.name === name)),
      },
    },
    namespace: 'shop',
    name: 'shop',
    readsRevision: true,
    render: ({ revision }: { revision: number }) =>
      revision > 1
        ? Promise.reject(new ChartRejected(FAILURE))
        : Promise.resolve({ queries: queriesAmong([database], 'shop'), notes: [], isRepeatable: true }),
    decide: (found?: { revision: number }) => ({ revision: (found?.revision ?? 0) + 1 }),
  } as unknown as Search;
}

test('A chart that refuses to upgrade over data that was left names that data, and both ways out', async () => {
  await expect(renderForCluster(searchAmong([claim]))).rejects.toThrow(
    `${FAILURE}\nThis is an upgrade, because its PersistentVolumeClaim data-db-0 has the data of an earlier installation. ` +
      'To continue with that data, restore its Secrets, or set its passwords in the values. For a fresh install, delete that data first.',
  );
});

test('A chart that refuses to upgrade a running workload gives no advice about data', async () => {
  await expect(renderForCluster(searchAmong([database, claim]))).rejects.toThrow(new ChartRejected(FAILURE));
});

import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { crdWaits } from '../bench/crdLatency.ts';
import { useConvoy } from '../integration/plugin/plugin.ts';
import type { AuditEvent } from '../controlplane/audit.ts';
import { createNamespace, useOwnCluster } from '../controlplane/fixture.ts';
import { WAIT_LIMIT_MS } from '../controlplane/limits.ts';
import { type Write, writesOfConvoy } from '../support/auditOrder.ts';
import { useController } from '../support/useController.ts';
import { someOf } from '../support/size.ts';
import { inventoryOf, labelledObjects } from '../support/liveObjects.ts';
import { createArchive, NEEDS_DATA, manifestsFolder } from '../support/manifests.ts';
import { createRelease, releasesPath, waitForReady } from '../support/releases.ts';

const OBJECTS = 131;
const NAME = 'kube-prometheus';
/** Parts of the writes after which the controller is killed, each in an installation of its own; 0: it is not killed. */
const KILLS = [
  0,
  ...someOf(
    Array.from({ length: 30 }, (_, index) => (index + 1) / 31),
    { short: 0, long: 1 },
  ),
];

describe.each(KILLS)(
  'The Release of kube-prometheus (controller killed after %f of its writes)',
  NEEDS_DATA,
  (killedAfter) => {
    const cluster = useOwnCluster();
    const controller = useController(cluster);
    const convoy = useConvoy(cluster);
    let namespace = '';
    let writes: Write[] = [];

    beforeAll(async () => {
      const { api } = cluster;
      namespace = await createNamespace(api, 'monitoring-source');
      await createArchive(api, { namespace, name: 'source', folder: manifestsFolder(NAME) });
      // A simulated pod cannot answer for an APIService, nor write a status as the operator does.
      const annotations = { 'convoy.kumodo.io/health': 'ignore' };
      const mutations = ['APIService', 'Alertmanager', 'Prometheus'].map((kind) => ({
        type: 'annotations' as const,
        target: { kind },
        annotations,
      }));
      const spec = { source: { configMap: { name: 'source' } }, content: { path: './manifests' }, mutations };
      const audit = await cluster.audit.tail();
      await createRelease(api, { namespace, name: NAME, spec });
      if (killedAfter > 0) {
        const isWrite = (event: AuditEvent) => writesOfConvoy([event]).length === 1;
        await audit.waitFor(killedAfter * OBJECTS, isWrite, AbortSignal.timeout(WAIT_LIMIT_MS));
        await controller.restart();
      }
      await waitForReady(api, { namespace, name: NAME }, 'Applied');
      writes = writesOfConvoy(await cluster.audit.events());
    });

    afterAll(() => controller.process.stop());

    test('applies every object of the manifests, and lists exactly these in its inventory', async () => {
      const { api } = cluster;
      const listed = await cluster.kubectl(
        'get',
        '-R',
        '-f',
        join(manifestsFolder(NAME), 'manifests'),
        '-o',
        'name',
      );
      expect(listed.trim().split('\n')).toHaveLength(OBJECTS);
      const release = await waitForReady(api, { namespace, name: NAME }, 'Applied');
      const inventory = await inventoryOf(api, { namespace, uid: release.metadata.uid ?? '' });
      expect(inventory).toEqual(await labelledObjects(api, { namespace, name: NAME }));
      expect(inventory.size).toBe(OBJECTS);
      expect(release.status?.history).toHaveLength(1);
    });

    test('shows no difference in kubectl convoy release diff', async () => {
      const { code, stdout, stderr } = await convoy(['release', 'diff', NAME, '-n', namespace]);
      expect({ code, stdout, stderr }).toEqual({
        ...{ code: 0, stderr: '' },
        stdout: `no difference: a sync would change none of ${OBJECTS} objects\n`,
      });
    });

    test('applies each CRD before its instances', () => {
      const crds = writes.filter(({ resource }) => resource === 'customresourcedefinitions');
      // The next controller applies them again.
      expect(new Set(crds.map(({ name }) => name)).size).toBe(10);
      const instances = writes.filter(({ group }) => group === 'monitoring.coreos.com');
      expect(instances.length).toBeGreaterThan(20);
      for (const instance of instances) {
        const crd = crds.find(({ name }) => name === `${instance.resource}.${instance.group}`);
        expect(crd?.at, `${instance.resource} ${instance.name}`).toBeLessThan(instance.at);
      }
    });

    test('shows the benchmark how long each CRD delays its instances', async () => {
      const waits = crdWaits(await cluster.audit.events());
      expect(waits.length).toBeGreaterThan(3);
      for (const { seconds, ownSeconds } of waits) expect(seconds).toBeGreaterThanOrEqual(ownSeconds);
    });

    test('creates the namespace before the objects in it', () => {
      const created = writes.find(({ resource, name }) => resource === 'namespaces' && name === 'monitoring');
      const content = writes.filter(
        (write) => write.namespace === 'monitoring' && write.resource !== 'namespaces',
      );
      expect(content.length).toBeGreaterThan(80);
      for (const write of content)
        expect(created?.at, `${write.resource} ${write.name}`).toBeLessThan(write.at);
    });

    if (killedAfter === 0)
      test('applies no object twice', () => {
        const sent = writes
          .filter(({ resource }) => !['releases', 'releaseinventories', 'events'].includes(resource))
          .map(({ group, resource, namespace: home, name }) => `${resource}.${group}/${home}/${name}`);
        expect(sent).toHaveLength(OBJECTS);
        expect(new Set(sent).size).toBe(OBJECTS);
      });

    test('makes its Deployments available although the APIService is not', async () => {
      const { api } = cluster;
      for (const deployment of [
        'grafana',
        'kube-state-metrics',
        'prometheus-adapter',
        'prometheus-operator',
      ]) {
        await api.waitForNamed('/apis/apps/v1/namespaces/monitoring/deployments', deployment, (object) => {
          const { availableReplicas = 0 } = object['status'] as { availableReplicas?: number };
          return availableReplicas > 0;
        });
      }
      const service = await api.must(
        'GET',
        '/apis/apiregistration.k8s.io/v1/apiservices/v1beta1.metrics.k8s.io',
      );
      expect(JSON.stringify(service['status'])).toContain('"status":"False"');
      expect(controller.process.log.filter(({ level }) => level === 'error')).toEqual([]);
    });

    test('leaves nothing behind when it is deleted', async () => {
      const { api } = cluster;
      await api.must('DELETE', `${releasesPath(namespace)}/${NAME}`);
      await api.waitForGone(releasesPath(namespace), NAME);
      expect([...(await labelledObjects(api, { namespace, name: NAME })).keys()]).toEqual([]);
    });
  },
);

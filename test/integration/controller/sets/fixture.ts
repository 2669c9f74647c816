import { afterEach } from 'vitest';
import type { Fleet } from '../../../../api/fleet/fleet.ts';
import { API_VERSION } from '../../../../api/group.ts';
import type { Release } from '../../../../api/release.ts';
import type { ReleaseSet } from '../../../../api/set.ts';
import { conditionOf } from '../../../../engine/status/conditions.ts';
import type { Releases } from '../fixture.ts';

export const SET = 'addons';

/** One ReleaseSet for each test of the file. */
export function useSet(releases: Releases) {
  const path = (plural: string) => `/apis/${API_VERSION}/namespaces/${releases.namespace}/${plural}`;
  const api = () => releases.cluster.api;
  afterEach(async () => {
    for (const plural of ['releasesets', 'fleets']) await api().must('DELETE', path(plural));
  });
  return {
    path,
    create: (spec: object) =>
      api().must('POST', path('releasesets'), {
        apiVersion: API_VERSION,
        kind: 'ReleaseSet',
        metadata: { name: SET },
        spec,
      }),
    edit: (spec: object) => api().must('PATCH', `${path('releasesets')}/${SET}`, { spec }),
    addCluster: (name: string, labels: object, spec?: object) =>
      api().must('POST', path('clusters'), {
        apiVersion: API_VERSION,
        kind: 'Cluster',
        metadata: { name, labels },
        spec,
      }),
    /** Waits for a reason of Ready about the present spec, and a part of its message. */
    until: async (reason: string, part = '') =>
      (await api().waitForNamed(path('releasesets'), SET, (object) => {
        const ready = conditionOf((object as unknown as ReleaseSet).status?.conditions, 'Ready');
        return (
          ready?.reason === reason &&
          ready.message.includes(part) &&
          ready.observedGeneration === object.metadata.generation
        );
      })) as unknown as ReleaseSet,
    fleet: async () => (await api().must('GET', `${path('fleets')}/${SET}`)) as unknown as Fleet,
    generations: async () => {
      const items = (await api().must('GET', path('releases')))['items'] as Release[];
      return Object.fromEntries(items.map(({ metadata }) => [metadata.name, metadata.generation]));
    },
  };
}

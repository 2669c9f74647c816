import { RELEASE_LABEL } from '../../../../api/annotations.ts';
import { API_VERSION } from '../../../../api/group.ts';
import type { KubeObject } from '../../../../api/object.ts';
import { claimOf, configMapIn, sourceOf } from '../../../support/wavedObjects.ts';
import type { Releases } from '../fixture.ts';

// A database with a claim and a password, for the tests of what a prune keeps.

export const LOGIN = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'login' } };
export const DATA = claimOf('data');
export const filler = (name: string) => configMapIn({ wave: 0 }, name);
/** Without a grace, a claim would stay for its data, whatever else holds it. */
export const prunes = (more: object = {}) => ({ prune: { orphaned: true, grace: '0s', ...more } });
export const UNPRUNED = { prune: { orphaned: false } };
export const KEEPS_DATA = { prune: { orphaned: true } };

export function podOf({ hasClaim = true } = {}) {
  return {
    containers: [{ name: 'db', image: 'db', envFrom: [{ secretRef: { name: 'login' } }] }],
    volumes: hasClaim ? [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] : [],
  };
}

/** Nothing binds its claim, so its pod stays pending, and its health does not count. */
export function workloadOf(kind = 'Deployment', more: object = {}, pod: object = podOf()) {
  const labels = { app: 'db' };
  const spec = { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: pod }, ...more };
  return {
    apiVersion: 'apps/v1',
    kind,
    metadata: { name: 'db', annotations: { 'convoy.kumodo.io/health': 'ignore' } },
    spec,
  };
}

/** Its claim is `data-db-0`. */
export function statefulSetOf(whenDeleted: 'Retain' | 'Delete') {
  const more = { volumeClaimTemplates: [DATA], persistentVolumeClaimRetentionPolicy: { whenDeleted } };
  return workloadOf('StatefulSet', more, podOf({ hasClaim: false }));
}

export function childOf(name: string, objects: object[], syncPolicy: object = prunes()) {
  const spec = { source: { inline: sourceOf(...objects) }, syncPolicy };
  return { apiVersion: API_VERSION, kind: 'Release', metadata: { name }, spec };
}

export function objectsOf(releases: Releases) {
  const live = async (path: string, api?: string) => {
    const { metadata } = ((await releases.find(path, api)) ?? {}) as Partial<KubeObject>;
    return metadata?.deletionTimestamp === undefined ? metadata : undefined;
  };
  return {
    /** The UIDs of those that are not deleted. */
    uids: async (claim = 'data') => ({
      claim: (await live(`persistentvolumeclaims/${claim}`))?.uid,
      secret: (await live('secrets/login'))?.uid,
    }),
    ownerOfClaim: async () => (await live('persistentvolumeclaims/data'))?.labels?.[RELEASE_LABEL],
    release: (name: string) => live(`releases/${name}`, `/apis/${API_VERSION}`),
    /** What each object waits for, by its kind. */
    waits: async (name?: string) =>
      Object.fromEntries(
        (await releases.get(name)).status?.unpruned?.objects.map((one) => [
          /(\w+) /.exec(one.object)?.[1],
          one.for,
        ]) ?? [],
      ) as object,
    install: async (name: string, objects: object[], syncPolicy: object = prunes()) => {
      await releases.create({ source: { inline: sourceOf(filler(name), ...objects) }, syncPolicy }, { name });
      await releases.applied(name);
    },
    /** The Secret then has a value that no source has. */
    setPassword: async () => {
      const path = `/api/v1/namespaces/${releases.namespace}/secrets/login`;
      await releases.cluster.api.must('PATCH', path, { stringData: { password: 'by hand' } });
    },
    change: async (name: string, objects: object[]) => {
      await releases.inline(sourceOf(filler(name), ...objects), name);
      await releases.applied(name);
    },
  };
}

export const NONE = { claim: undefined, secret: undefined };

import { API_VERSION } from '../../api/group.ts';
import { sourceOf } from '../support/wavedObjects.ts';

/** A Release, which reads the folder with its name. */
export interface Folder {
  name: string;
  /** The number of its namespace. */
  home: number;
  /** Undefined if a user has created it. */
  parent: string | undefined;
  /** Its parent applies it behind a gate. */
  isGated: boolean;
  hasHook: boolean;
  hasOwnLogin: boolean;
  /** It does not look for commits by itself. */
  isSlow: boolean;
  hasTypo: boolean;
}

export const COLLECTIONS = {
  PersistentVolumeClaim: '/api/v1/namespaces/*/persistentvolumeclaims',
  StatefulSet: '/apis/apps/v1/namespaces/*/statefulsets',
  Deployment: '/apis/apps/v1/namespaces/*/deployments',
  Secret: '/api/v1/namespaces/*/secrets',
  ConfigMap: '/api/v1/namespaces/*/configmaps',
};

/** An object in a folder. All are in the first namespace. */
export interface Thing {
  name: string;
  kind: keyof typeof COLLECTIONS;
  folder: string;
}

/** What a commit has. */
export interface Tree {
  folders: Folder[];
  things: Thing[];
}

export interface Site {
  url: string;
  namespaces: readonly string[];
}

const POD = { containers: [{ name: 'a', image: 'a' }] };

export function releaseOf(folder: Folder, { url, namespaces }: Site) {
  const { name, home, isGated, hasHook, hasOwnLogin, isSlow } = folder;
  const job = { template: { spec: { ...POD, restartPolicy: 'Never' } } };
  const annotations = {
    'convoy.kumodo.io/sync-wave': '1',
    'convoy.kumodo.io/sync-strategy': 'waitForHealthy',
  };
  return {
    ...{ apiVersion: API_VERSION, kind: 'Release' },
    metadata: { name, namespace: namespaces[home] ?? '', ...(isGated && { annotations }) },
    spec: {
      source: { git: { url, branch: 'main', secretRef: { name: hasOwnLogin ? 'own-login' : 'login' } } },
      content: { path: name },
      interval: isSlow ? '1h' : '3s',
      syncPolicy: { prune: { orphaned: true } },
      healthAssessment: {},
      ...(hasHook && { lifecycleHooks: { preSync: [{ name: 'prepare', job }] } }),
    },
  };
}

function manifestOf({ name, kind }: Thing, { namespaces: [namespace] }: Site): object {
  const labels = { app: name };
  const workload = {
    replicas: 0,
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: POD },
  };
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const specs = {
    PersistentVolumeClaim: claim,
    StatefulSet: workload,
    Deployment: workload,
    Secret: undefined,
    ConfigMap: undefined,
  };
  const metadata = { name, namespace, annotations: { 'convoy.kumodo.io/health': 'ignore' } };
  return { apiVersion: specs[kind] === workload ? 'apps/v1' : 'v1', kind, metadata, spec: specs[kind] };
}

/** The objects of a commit, with the one that keeps each folder from being empty. */
export function thingsOf({ folders, things }: Tree): Thing[] {
  return [
    ...things,
    ...folders.map(({ name }): Thing => ({ name: `thing-of-${name}`, kind: 'ConfigMap', folder: name })),
  ];
}

export function filesOf(tree: Tree, site: Site): Record<string, string> {
  const files: Record<string, string> = {};
  for (const thing of thingsOf(tree))
    files[`${thing.folder}/${thing.name}.yaml`] = sourceOf(manifestOf(thing, site));
  for (const folder of tree.folders) {
    if (folder.parent !== undefined)
      files[`${folder.parent}/${folder.name}.yaml`] = sourceOf(releaseOf(folder, site));
    if (folder.hasTypo) files[`${folder.name}/typo.yaml`] = 'kind: [';
  }
  return files;
}

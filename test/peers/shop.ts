// The application that Flux and Argo CD hand over, and how to see what has happened to it.
import type { KubeObject } from '../../api/object.ts';
import type { ControlPlane } from '../controlplane/controlPlane.ts';
import { hookJob } from '../sources/chart.ts';

export const SELDOM = { interval: 1_000 };

export function deployment(name: string, pod: object = {}): string {
  const template = {
    metadata: { labels: { name } },
    spec: { containers: [{ name: 'a', image: 'a:1' }], ...pod },
  };
  const spec = { selector: { matchLabels: { name } }, template };
  return JSON.stringify({ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name }, spec });
}

const PASSWORD = `{{- $old := lookup "v1" "Secret" .Release.Namespace "db" }}
apiVersion: v1
kind: Secret
metadata: {name: db}
data: {password: "{{ if $old }}{{ $old.data.password }}{{ else }}{{ randAlpha 16 | b64enc }}{{ end }}"}`;

const STORAGE = { accessModes: ['ReadWriteOnce'], storageClassName: 'manual' };

/** The volume that the claim of the chart gets. */
export const VOLUME = {
  ...{ apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name: 'data' } },
  spec: { ...STORAGE, capacity: { storage: '1Gi' }, hostPath: { path: '/data' } },
};

/** A chart with a claim, a random password, and a hook for each phase. */
export function chartIn(folder: string): Record<string, string> {
  const claim = {
    ...{ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'data' } },
    spec: { ...STORAGE, resources: { requests: { storage: '1Gi' } } },
  };
  const volumes = [
    { name: 'data', persistentVolumeClaim: { claimName: 'data' } },
    { name: 'password', secret: { secretName: 'db' } },
  ];
  const phases = ['pre-install', 'post-install', 'pre-upgrade', 'post-upgrade', 'pre-delete', 'post-delete'];
  const objects = [PASSWORD, JSON.stringify(claim), deployment('db', { volumes })];
  return {
    [`${folder}/Chart.yaml`]: 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
    [`${folder}/templates/all.yaml`]: [...objects, ...phases.map((one) => hookJob(one, one))].join('\n---\n'),
  };
}

/** A kustomization whose Deployment names a generated ConfigMap. */
export function kustomizationIn(folder: string): Record<string, string> {
  const configMapGenerator = [{ name: 'web', literals: ['color=blue'] }];
  return {
    [`${folder}/kustomization.yaml`]: JSON.stringify({
      namespace: 'shop',
      resources: ['web.yaml'],
      configMapGenerator,
    }),
    [`${folder}/web.yaml`]: deployment('web', {
      volumes: [{ name: 'settings', configMap: { name: 'web' } }],
    }),
  };
}

/** The password, and the UID of each object and running pod of the application. */
export async function factsOf(plane: ControlPlane): Promise<Record<string, unknown>> {
  const kinds = 'deployments,pods,configmaps,secrets,persistentvolumeclaims';
  const { items } = JSON.parse(await plane.kubectl('-n', 'shop', 'get', kinds, '-o', 'json')) as {
    items: KubeObject[];
  };
  const own = items.filter(({ kind, metadata: { name, labels = {} } }) =>
    kind === 'Secret' ? name === 'db' : labels['job-name'] === undefined,
  );
  return {
    ...Object.fromEntries(own.map(({ kind, metadata }) => [`${kind} ${metadata.name}`, metadata.uid])),
    password: own.find(({ kind }) => kind === 'Secret')?.['data'],
  };
}

/** Returns a function that names the hook Jobs which were created since it was last called. */
export async function watchHooks({ audit }: ControlPlane): Promise<() => Promise<string[]>> {
  const tail = await audit.tail();
  return async () =>
    (await tail.read())
      .filter(
        ({ requestURI, responseStatus }) => responseStatus?.code === 201 && !requestURI.includes('dryRun'),
      )
      .flatMap(({ objectRef }) => (objectRef?.resource === 'jobs' ? (objectRef.name ?? '') : []))
      .sort();
}

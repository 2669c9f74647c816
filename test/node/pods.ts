import type { Pod } from '../../engine/pods/podStatus.ts';
import { BOX } from './images.ts';

/** A way in which a pod behaves, as an object that makes it do so on a real node. */
export interface Behavior {
  kind: 'Deployment' | 'Job' | 'Pod';
  container: object;
  pod?: object;
}

const shell = (script: string): object => ({ command: ['sh', '-c', script] });
const probe = (port: number): object => ({ httpGet: { port }, periodSeconds: 4, timeoutSeconds: 5 });

export const BEHAVIORS = {
  crash: {
    kind: 'Deployment',
    container: { ...shell('echo no database; exit 1'), readinessProbe: probe(9898) },
  },
  'crash-later': { kind: 'Deployment', container: shell('sleep 5; echo lost the database; exit 1') },
  'image-pull': { kind: 'Deployment', container: { image: 'example.com/box:missing' } },
  unready: {
    kind: 'Deployment',
    container: { ...shell('echo listening on 9898; exec /podinfo'), readinessProbe: probe(80) },
  },
  unalive: {
    kind: 'Deployment',
    container: {
      ...shell('echo listening on 9898; exec /podinfo'),
      livenessProbe: { ...probe(80), failureThreshold: 1 },
    },
  },
  oom: {
    kind: 'Deployment',
    container: {
      ...shell('echo filling the cache; exec tail /dev/zero'),
      resources: { limits: { memory: '48Mi' } },
      readinessProbe: probe(9898),
    },
  },
  evicted: {
    kind: 'Deployment',
    container: {
      ...shell('head -c 3000000 /dev/zero >/data/file; exec /podinfo'),
      volumeMounts: [{ name: 'data', mountPath: '/data' }],
      readinessProbe: probe(80),
    },
    pod: { volumes: [{ name: 'data', emptyDir: { sizeLimit: '1Mi' } }] },
  },
  'init-crash': {
    kind: 'Deployment',
    container: {},
    pod: { initContainers: [{ name: 'setup', image: BOX, ...shell('echo no schema; exit 1') }] },
  },
  exit: { kind: 'Job', container: shell('echo the migration failed; exit 1') },
  'one-shot': { kind: 'Pod', container: shell('sleep 20') },
} as const satisfies Record<string, Behavior>;

/** Whether a pod has shown all that it will: it has ended, or gone through its cycle. */
export function hasShownAll({ phase, ...status }: NonNullable<Pod['status']>, name: BehaviorName): boolean {
  const [first] = [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])];
  const { reason } = first?.state?.waiting ?? {};
  if (name === 'unready') return phase === 'Running';
  // A probe fails too slowly for a back-off.
  if (name === 'unalive') return (first?.restartCount ?? 0) >= 1;
  if (reason === 'CrashLoopBackOff') return (first?.restartCount ?? 0) >= 3;
  return reason === 'ImagePullBackOff' || phase === 'Failed' || phase === 'Succeeded';
}

export type BehaviorName = keyof typeof BEHAVIORS;

export function objectOf(name: string, { kind, container, pod }: Behavior): object {
  const labels = { app: name };
  const spec = {
    containers: [{ name: 'main', image: BOX, ...container }],
    terminationGracePeriodSeconds: 10,
    automountServiceAccountToken: false,
    ...(kind !== 'Deployment' && { restartPolicy: 'Never' }),
    ...pod,
  };
  const template = { metadata: { labels }, spec };
  if (kind === 'Pod') return { apiVersion: 'v1', kind, metadata: { name, labels }, spec };
  if (kind === 'Job')
    return { apiVersion: 'batch/v1', kind, metadata: { name }, spec: { backoffLimit: 0, template } };
  return {
    apiVersion: 'apps/v1',
    kind,
    metadata: { name },
    spec: { selector: { matchLabels: labels }, template },
  };
}

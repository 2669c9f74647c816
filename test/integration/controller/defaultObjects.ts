/** Objects for the tests of the defaults, as JSON. */

const PROBE = { readinessProbe: { tcpSocket: { port: 80 } } };

export interface Workload {
  kind?: 'Deployment' | 'StatefulSet';
  tag?: number;
  fail?: 'crash' | 'unready' | undefined;
  annotations?: object;
  spec?: object;
  /** The name of a ConfigMap that it mounts as a folder. */
  mounts?: string | undefined;
}

export function workload(
  name: string,
  { kind = 'Deployment', tag = 1, fail, annotations, spec, mounts }: Workload = {},
) {
  const labels = { app: name };
  const volumeMounts = mounts && [{ name: 'files', mountPath: '/etc/app' }];
  const pod = {
    terminationGracePeriodSeconds: 0,
    containers: [{ name: 'main', image: `registry.example/${name}:${tag}`, ...PROBE, volumeMounts }],
    volumes: mounts && [{ name: 'files', configMap: { name: mounts } }],
  };
  const metadata = { labels, annotations: { 'convoy.kumodo.io/test-fail': fail } };
  return {
    ...{ apiVersion: 'apps/v1', kind, metadata: { name, annotations } },
    spec: { selector: { matchLabels: labels }, template: { metadata, spec: pod }, ...spec },
  };
}

export function settings(name: string, value = '1', annotations = {}) {
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, annotations }, data: { value } };
}

/** No controller of the test clusters gives it an address. */
export const BALANCER = {
  ...{ apiVersion: 'v1', kind: 'Service', metadata: { name: 'outside' } },
  spec: { type: 'LoadBalancer', allocateLoadBalancerNodePorts: false, ports: [{ port: 80 }] },
};

export const BEHIND_GATE = {
  'convoy.kumodo.io/sync-wave': '1',
  'convoy.kumodo.io/sync-strategy': 'waitForHealthy',
};
export const ON_DELETE: Workload = { kind: 'StatefulSet', spec: { updateStrategy: { type: 'OnDelete' } } };

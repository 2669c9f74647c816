import { describe, expect, test } from 'vitest';
import type { ApiAccess, ApiObject } from '../../controlplane/apiAccess.ts';
import { ensureBinaries } from '../../controlplane/build.ts';
import { createNamespace, useCluster, useOwnCluster } from '../../controlplane/fixture.ts';
import { failureCases } from './failureCases.ts';
import { workloadCases } from './workloadCases.ts';
import { isReady, pod, podStatus } from './workloads.ts';

// Long tests run on the pinned programs, so the shared cluster has the real kwok.
const withKwok = useCluster();
const { binDir } = await ensureBinaries((line) => console.log(line));
const withStandIn = useOwnCluster({ binaries: { binDir } });

describe('workloads', () => workloadCases(withStandIn));
describe('failures', () => failureCases(withStandIn));

const SPEC = {
  initContainers: [
    { name: 'prepare', image: 'a' },
    { name: 'sidecar', image: 'b', restartPolicy: 'Always' },
  ],
  containers: [
    { name: 'one', image: 'c' },
    { name: 'two', image: 'd' },
  ],
  readinessGates: [{ conditionType: 'example.com/gate' }],
};

interface Life {
  restartPolicy?: string;
  isOfJob?: boolean;
  /** Each value of test-fail in turn, and a text in the status that it leads to. */
  steps: [fail: string | null, until: string][];
}

const READY = '"ready":true';
const LIVES: Life[] = [
  {
    steps: [
      [null, READY],
      ['unready', 'ContainersNotReady'],
      ['crash', 'CrashLoopBackOff'],
      [null, '"ready":true,"restartCount":3'],
    ],
  },
  {
    steps: [
      ['image-pull', 'ImagePullBackOff'],
      [null, READY],
    ],
  },
  { steps: [['crash-later', 'CrashLoopBackOff']] },
  { steps: [['exit', 'CrashLoopBackOff']] },
  { steps: [['oom', 'CrashLoopBackOff']] },
  { steps: [['init-crash', 'CrashLoopBackOff']] },
  { steps: [['evicted', 'Evicted']] },
  { restartPolicy: 'Never', steps: [['crash', 'CrashLoopBackOff']] },
  { restartPolicy: 'OnFailure', steps: [['exit', '"phase":"Failed"']] },
  { restartPolicy: 'Never', isOfJob: true, steps: [[null, 'PodCompleted']] },
];

/** Returns the status of a pod after each step, without what differs between any two runs. */
async function statusesOf(api: ApiAccess, { restartPolicy, isOfJob, steps }: Life): Promise<unknown[]> {
  const namespace = await createNamespace(api);
  const pods = `/api/v1/namespaces/${namespace}/pods`;
  const ownerReferences = isOfJob ? [await suspendedJob(api, namespace)] : [];
  const statuses: unknown[] = [];
  for (const [fail, until] of steps) {
    const annotations = { 'convoy.kumodo.io/test-fail': fail };
    if (statuses.length > 0) await api.must('PATCH', `${pods}/web`, { metadata: { annotations } });
    else {
      const metadata = { name: 'web', ownerReferences, annotations: fail === null ? {} : annotations };
      await api.must('POST', pods, { metadata, spec: { ...SPEC, restartPolicy } });
    }
    const seen = await api.waitForNamed(pods, 'web', ({ status }) => JSON.stringify(status).includes(until));
    statuses.push(comparable(seen));
  }
  return statuses;
}

async function suspendedJob(api: ApiAccess, namespace: string): Promise<object> {
  const template = { spec: { restartPolicy: 'Never', containers: SPEC.containers } };
  const job = { metadata: { name: 'owner' }, spec: { suspend: true, template } };
  const { metadata } = await api.must('POST', `/apis/batch/v1/namespaces/${namespace}/jobs`, job);
  return { apiVersion: 'batch/v1', kind: 'Job', name: metadata.name, uid: metadata.uid };
}

function comparable({ status }: ApiObject): unknown {
  const text = JSON.stringify(status);
  return JSON.parse(text.replaceAll(/\d{4}-[\d-]+T[\d:]+Z/g, 'TIME').replaceAll(/10\.244\.\d+\.\d+/g, 'IP'));
}

test.each(LIVES)('a pod gets the same statuses as from kwok: $steps', async (life) => {
  const [actual, expected] = await Promise.all(
    [withStandIn, withKwok].map(({ api }) => statusesOf(api, life)),
  );
  expect(actual).toEqual(expected);
});

test('the lease of the node is renewed', async () => {
  const leases = '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases';
  const { metadata } = await withStandIn.api.waitForNamed(leases, 'node-0', () => true);
  const isRenewed = (lease: ApiObject): boolean =>
    lease.metadata.resourceVersion !== metadata.resourceVersion;
  const renewed = await withStandIn.api.waitForNamed(leases, 'node-0', isRenewed);
  expect(renewed['spec']).toMatchObject({ leaseDurationSeconds: 40 });
});

test('after a restart, a new pod becomes Ready with an address that no other pod has', async () => {
  const { api, plane } = withStandIn;
  const pods = `/api/v1/namespaces/${await createNamespace(api)}/pods`;
  await plane.stopApiServer('SIGKILL');
  await plane.startApiServer();
  await api.must('POST', pods, pod('late', {}));
  const { podIP } = podStatus(await api.waitForNamed(pods, 'late', isReady));
  const { items } = await api.must('GET', '/api/v1/pods');
  expect((items as ApiObject[]).filter((other) => podStatus(other).podIP === podIP)).toHaveLength(1);
});

import { expect, test } from 'vitest';
import type { Hook } from '../../../engine/hooks/hook.ts';
import { neededByHooks } from '../../../engine/hooks/needs.ts';
import { objectsOfPlan, planOf } from '../../../engine/plan/plan.ts';

const RBAC = 'rbac.authorization.k8s.io/v1';
const object = (apiVersion: string, kind: string, name: string, rest = {}) => ({
  apiVersion,
  kind,
  metadata: { name, ...(kind !== 'Namespace' && { namespace: 'shop' }) },
  ...rest,
});
const objects = objectsOfPlan(
  planOf([
    object('v1', 'Namespace', 'shop'),
    ...['ServiceAccount', 'ConfigMap', 'Secret', 'PersistentVolumeClaim'].flatMap((kind) =>
      ['a', 'b'].map((name) => object('v1', kind, name)),
    ),
    object(RBAC, 'Role', 'r'),
    object(RBAC, 'RoleBinding', 'rb', {
      roleRef: { kind: 'Role', name: 'r' },
      subjects: [{ kind: 'ServiceAccount', name: 'a' }],
    }),
  ]),
);

test.for([
  [{}, []],
  [{ serviceAccountName: 'a' }, ['Role r', 'RoleBinding rb', 'ServiceAccount a']],
  [{ serviceAccountName: 'b', imagePullSecrets: [{ name: 'a' }] }, ['Secret a', 'ServiceAccount b']],
  [{ containers: [{ envFrom: [{ configMapRef: { name: 'a' } }] }] }, ['ConfigMap a']],
  [{ initContainers: [{ env: [{ valueFrom: { secretKeyRef: { name: 'b' } } }] }] }, ['Secret b']],
  [
    { volumes: [{ secret: { secretName: 'a' } }, { persistentVolumeClaim: { claimName: 'b' } }] },
    ['PersistentVolumeClaim b', 'Secret a'],
  ],
  [
    { volumes: [{ projected: { sources: [{ secret: { name: 'b' } }, { configMap: { name: 'c' } }] } }] },
    ['Secret b'],
  ],
] as const)('A hook with the pod %j needs its Namespace and %j', ([pod, needed]) => {
  const hook = { namespace: 'shop', spec: { template: { spec: pod } } } as unknown as Hook;
  const found = neededByHooks([hook], objects).map(({ key }) => `${key.kind} ${key.name}`);
  expect([found[0], ...found.slice(1).sort()]).toEqual(['Namespace shop', ...needed]);
});

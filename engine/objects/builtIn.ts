import { GROUP, RESOURCES } from '../../api/group.ts';
import { describe, keyOf, type KubeObject } from '../../api/object.ts';
import type { Scope } from './types.ts';

/** The built-in cluster-scoped kinds by group. */
const CLUSTER_SCOPED: Readonly<Record<string, readonly string[]>> = {
  '': ['ComponentStatus', 'Namespace', 'Node', 'PersistentVolume'],
  'admissionregistration.k8s.io': [
    'MutatingAdmissionPolicy',
    'MutatingAdmissionPolicyBinding',
    'MutatingWebhookConfiguration',
    'ValidatingAdmissionPolicy',
    'ValidatingAdmissionPolicyBinding',
    'ValidatingWebhookConfiguration',
  ],
  'apiextensions.k8s.io': ['CustomResourceDefinition'],
  'apiregistration.k8s.io': ['APIService'],
  'authentication.k8s.io': ['SelfSubjectReview', 'TokenReview'],
  'authorization.k8s.io': ['SelfSubjectAccessReview', 'SelfSubjectRulesReview', 'SubjectAccessReview'],
  'certificates.k8s.io': ['CertificateSigningRequest', 'ClusterTrustBundle'],
  'flowcontrol.apiserver.k8s.io': ['FlowSchema', 'PriorityLevelConfiguration'],
  'networking.k8s.io': ['IngressClass', 'IPAddress', 'ServiceCIDR'],
  'node.k8s.io': ['RuntimeClass'],
  'rbac.authorization.k8s.io': ['ClusterRole', 'ClusterRoleBinding'],
  'resource.k8s.io': ['DeviceClass', 'DeviceTaintRule', 'ResourceSlice'],
  'scheduling.k8s.io': ['PriorityClass'],
  'storage.k8s.io': ['CSIDriver', 'CSINode', 'StorageClass', 'VolumeAttachment', 'VolumeAttributesClass'],
  'storagemigration.k8s.io': ['StorageVersionMigration'],
};

/** The built-in namespaced kinds by group, for groups whose objects users write. */
const NAMESPACED: Readonly<Record<string, readonly string[]>> = {
  '': [
    'Binding',
    'ConfigMap',
    'Endpoints',
    'Event',
    'LimitRange',
    'PersistentVolumeClaim',
    'Pod',
    'PodTemplate',
    'ReplicationController',
    'ResourceQuota',
    'Secret',
    'Service',
    'ServiceAccount',
  ],
  apps: ['ControllerRevision', 'DaemonSet', 'Deployment', 'ReplicaSet', 'StatefulSet'],
  'authorization.k8s.io': ['LocalSubjectAccessReview'],
  autoscaling: ['HorizontalPodAutoscaler'],
  batch: ['CronJob', 'Job'],
  'certificates.k8s.io': ['PodCertificateRequest'],
  'coordination.k8s.io': ['Lease', 'LeaseCandidate'],
  'discovery.k8s.io': ['EndpointSlice'],
  'events.k8s.io': ['Event'],
  'networking.k8s.io': ['Ingress', 'NetworkPolicy'],
  policy: ['PodDisruptionBudget'],
  'rbac.authorization.k8s.io': ['Role', 'RoleBinding'],
  'resource.k8s.io': ['ResourceClaim', 'ResourceClaimTemplate'],
  'scheduling.k8s.io': ['Workload'],
  'storage.k8s.io': ['CSIStorageCapacity'],
};

/** Returns the scope of a kind of Kubernetes or Convoy without access to a cluster; undefined for all other kinds. */
export function builtInScope(group: string, kind: string): Scope | undefined {
  if (Object.hasOwn(CLUSTER_SCOPED, group) && CLUSTER_SCOPED[group]?.includes(kind) === true)
    return 'Cluster';
  if (Object.hasOwn(NAMESPACED, group) && NAMESPACED[group]?.includes(kind) === true) return 'Namespaced';
  if (group !== GROUP) return undefined;
  const resource = Object.values(RESOURCES).find((one) => one.kind === kind);
  return resource === undefined ? undefined : resource.namespaced ? 'Namespaced' : 'Cluster';
}

/** Whether a group belongs to Kubernetes or Convoy, so that no third-party CRD can add kinds to it. */
export function isBuiltInGroup(group: string): boolean {
  return group in CLUSTER_SCOPED || group in NAMESPACED || group === GROUP;
}

/** For objects that no cluster was asked about. It is only a warning, since a later Kubernetes may add the kind. */
export function unknownKindWarnings(objects: readonly KubeObject[]): string[] {
  return objects.flatMap((object) => {
    const key = keyOf(object);
    if (!isBuiltInGroup(key.group) || builtInScope(key.group, key.kind) !== undefined) return [];
    return `${describe(key)}: the kind ${key.kind} is not known in ${object.apiVersion}: check apiVersion and kind`;
  });
}

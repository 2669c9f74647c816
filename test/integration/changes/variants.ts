import { parse } from 'yaml';
import type { KubeObject } from '../../../api/object.ts';

export interface Variant {
  text: string;
  object: KubeObject;
  /** A manifest with the same meaning, if Convoy has to send another one. */
  sent: KubeObject;
}

/** Manifests of one object. Each is valid, and users change any of them into any other. */
function family(what: string, manifest: (variant: string) => string, texts: (string | [string, string])[]) {
  const variants = texts.map((one): Variant => {
    const [text = '', sent = text] = [one].flat();
    return { text, object: parse(manifest(text)) as KubeObject, sent: parse(manifest(sent)) as KubeObject };
  });
  return { what, variants };
}

const object = (apiVersion: string, kind: string) => (fields: string) =>
  `{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: a}, ${fields}}`;
const spec =
  (apiVersion: string, kind: string, common = '') =>
  (fields: string) =>
    object(apiVersion, kind)(`spec: {${common} ${fields}}`);

const SELECTOR = 'selector: {matchLabels: {a: b}},';
const template = (pod = '', container = '') =>
  `template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: "a:1", ${container}}], ${pod}}},`;
const deployment = spec('apps/v1', 'Deployment', `replicas: 0, ${SELECTOR}`);
const pod = (fields: string) => deployment(template(fields));
const container = (fields: string) => deployment(template('', fields));
const service = spec('v1', 'Service', 'selector: {a: b},');
const PORT = 'ports: [{port: 80}],';
const CLAIM = 'accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}},';
const SCALED = 'maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a},';
const NEVER = 'restartPolicy: Never';
const WEBHOOK = 'name: a.b.example, admissionReviewVersions: [v1], sideEffects: None';
const backend = (port: string) => `defaultBackend: {service: {name: a, port: {${port}}}}`;
const metric = (target: string) => `metrics: [{type: Resource, resource: {name: cpu, target: {${target}}}}]`;

export const FAMILIES = [
  family('the type of a Service', (fields) => service(PORT + fields), [
    '',
    'clusterIP: None',
    'clusterIP: ""',
    'type: NodePort',
    'type: NodePort, externalTrafficPolicy: Local',
    'type: LoadBalancer',
    'type: LoadBalancer, externalTrafficPolicy: Local',
    'type: LoadBalancer, allocateLoadBalancerNodePorts: false',
    'type: LoadBalancer, loadBalancerClass: a.example/b',
    'type: ExternalName, externalName: a.example',
    'sessionAffinity: ClientIP',
    'ipFamilyPolicy: PreferDualStack',
    'externalIPs: [192.0.2.1]',
    'internalTrafficPolicy: Local',
  ]),
  family('the ports of a Service', (ports) => service(`type: NodePort, ports: [${ports}]`), [
    '{port: 80}',
    '{port: 81}',
    '{port: 80, name: a}',
    '{port: 80, targetPort: http}',
    '{port: 80, protocol: UDP}',
    '{port: 80, name: a}, {port: 81, name: b}',
    '{port: 81, name: a}, {port: 80, name: b}',
    '{port: 80, name: a}, {port: 80, name: b, protocol: UDP}',
  ]),
  family('the strategy of a Deployment', (fields) => deployment(template() + fields), [
    '',
    'strategy: {}',
    'strategy: {type: Recreate}',
    'strategy: {type: RollingUpdate}',
    'strategy: {rollingUpdate: {maxSurge: 0}}',
    'strategy: {rollingUpdate: {maxUnavailable: 0}}',
    'strategy: {type: Recreate, rollingUpdate: null}',
  ]),
  family(
    'the strategy of a StatefulSet',
    spec('apps/v1', 'StatefulSet', `replicas: 0, ${SELECTOR} ${template()}`),
    [
      '',
      'updateStrategy: {type: OnDelete}',
      'updateStrategy: {type: RollingUpdate}',
      'updateStrategy: {rollingUpdate: {partition: 1}}',
      'podManagementPolicy: Parallel',
      'serviceName: a',
      'revisionHistoryLimit: 3',
      'persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}',
      'ordinals: {start: 1}',
      `volumeClaimTemplates: [{metadata: {name: a}, spec: {${CLAIM}}}]`,
      `volumeClaimTemplates: [{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: a}, spec: {${CLAIM}}}]`,
    ],
  ),
  family(
    'the strategy of a DaemonSet',
    spec('apps/v1', 'DaemonSet', `${SELECTOR} ${template('nodeSelector: {a: b}')}`),
    [
      '',
      'updateStrategy: {type: OnDelete}',
      'updateStrategy: {rollingUpdate: {maxUnavailable: 2}}',
      'updateStrategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}',
    ],
  ),
  family('a volume', (source) => pod(`volumes: [{name: a, ${source}}]`), [
    '',
    'emptyDir: {}',
    'emptyDir: {medium: Memory}',
    'configMap: {name: a}',
    'secret: {secretName: a}',
    'hostPath: {path: /a}',
    'persistentVolumeClaim: {claimName: a}',
    'projected: {sources: [{configMap: {name: a}}]}',
  ]),
  family('a pod', pod, [
    '',
    'serviceAccountName: a',
    'serviceAccount: b',
    'hostNetwork: true, dnsPolicy: ClusterFirstWithHostNet',
    'dnsPolicy: None, dnsConfig: {nameservers: [192.0.2.1]}',
    'securityContext: {seccompProfile: {type: RuntimeDefault}}',
    'securityContext: {seccompProfile: {type: Localhost, localhostProfile: a}}',
    [
      'hostAliases: [{ip: 192.0.2.1, hostnames: [a]}, {ip: 192.0.2.1, hostnames: [b]}]',
      'hostAliases: [{ip: 192.0.2.1, hostnames: [a, b]}]',
    ],
    'hostAliases: [{ip: 192.0.2.1, hostnames: [a]}]',
    ['imagePullSecrets: [{name: a}, {name: a}]', 'imagePullSecrets: [{name: a}]'],
    'imagePullSecrets: [{name: ""}]',
    'imagePullSecrets: [{}]',
  ]),
  family('the image of a container', (image) => deployment(template().replace('"a:1"', image)), [
    'a',
    '"a:1"',
    '"a:latest"',
    '"a:1", imagePullPolicy: Never',
  ]),
  family('the variables of a container', (env) => container(`env: [${env}]`), [
    '',
    '{name: A}',
    '{name: A, value: a}',
    '{name: A, value: ""}',
    '{name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}',
    '{name: A, valueFrom: {secretKeyRef: {name: a, key: a}}}',
    '{name: A, value: a}, {name: B, value: "$(A)"}',
    '{name: B, value: b}, {name: A, value: "$(B)"}',
    ['{name: A, value: a}, {name: A, value: b}', '{name: A, value: b}'],
    [
      '{name: A, value: a}, {name: A, value: "$(A) b"}',
      '{name: CONVOY_0_A, value: a}, {name: A, value: "$(CONVOY_0_A) b"}',
    ],
  ]),
  family('the ports of a container', (ports) => container(`ports: [${ports}]`), [
    '',
    '{containerPort: 80}',
    '{containerPort: 80, name: a}',
    '{containerPort: 81, name: a}',
    '{containerPort: 80, hostPort: 80}',
    '{containerPort: 80, name: a}, {containerPort: 81, name: b}',
    '{containerPort: 80, name: a}, {containerPort: 80, name: b}',
    ['{containerPort: 80}, {containerPort: 80, protocol: TCP}', '{containerPort: 80}'],
  ]),
  family('a probe', (probe) => container(`readinessProbe: {${probe}}`), [
    'httpGet: {port: 80}',
    'httpGet: {port: http, scheme: HTTPS}',
    'tcpSocket: {port: 80}',
    'exec: {command: [a]}',
    'grpc: {port: 80}',
  ]),
  family('the resources of a container', (resources) => container(`resources: {${resources}}`), [
    '',
    'limits: {cpu: 1}',
    'limits: {cpu: 0.5}',
    'requests: {cpu: 2}',
    'requests: {cpu: 100m}, limits: {memory: 1Gi}',
  ]),
  family('a Job', spec('batch/v1', 'Job', `suspend: true, ${template(NEVER)}`), [
    '',
    'parallelism: 2',
    'completions: 2',
    'completions: 2, completionMode: Indexed',
    'backoffLimit: 1',
    'ttlSecondsAfterFinished: 1000',
    'podReplacementPolicy: Failed',
  ]),
  family('a Secret', object('v1', 'Secret'), [
    '',
    'data: {a: YQ==}',
    'data: {b: Yg==}',
    'stringData: {a: b}',
    'type: a.example/b, data: {a: YQ==}',
    'immutable: true, data: {a: YQ==}',
  ]),
  family('a ConfigMap', object('v1', 'ConfigMap'), [
    '',
    'data: {}',
    'data: {a: a}',
    'binaryData: {a: YQ==}',
    'immutable: true, data: {a: a}',
  ]),
  family('a PodDisruptionBudget', spec('policy/v1', 'PodDisruptionBudget'), [
    `${SELECTOR} minAvailable: 1`,
    `${SELECTOR} maxUnavailable: 1`,
    'selector: {}, maxUnavailable: 10%',
    'maxUnavailable: 1',
  ]),
  family('an Ingress', spec('networking.k8s.io/v1', 'Ingress'), [
    backend('number: 80'),
    backend('name: http'),
    `ingressClassName: a, ${backend('number: 80')}`,
    'defaultBackend: {resource: {kind: A, name: a}}',
    'rules: [{host: a.example}]',
  ]),
  family('a NetworkPolicy', spec('networking.k8s.io/v1', 'NetworkPolicy'), [
    'podSelector: {}',
    'podSelector: {matchLabels: {a: b}}',
    'podSelector: {}, egress: [{}]',
    'podSelector: {}, ingress: [{}]',
    'podSelector: {}, ingress: []',
    'podSelector: {}, policyTypes: [Egress]',
  ]),
  family('an autoscaler', spec('autoscaling/v2', 'HorizontalPodAutoscaler', SCALED), [
    '',
    'minReplicas: 2',
    metric('type: Utilization, averageUtilization: 50'),
    metric('type: AverageValue, averageValue: 1'),
    'behavior: {scaleDown: {stabilizationWindowSeconds: 1}}',
    'behavior: {scaleUp: {selectPolicy: Min}}',
  ]),
  family(
    'an autoscaler in two versions',
    (text) => spec(`autoscaling/${text.slice(0, 2)}`, 'HorizontalPodAutoscaler', SCALED)(text.slice(2)),
    [
      'v1',
      'v1 targetCPUUtilizationPercentage: 60',
      'v2',
      `v2 ${metric('type: Utilization, averageUtilization: 50')}`,
      `v2 ${metric('type: AverageValue, averageValue: 1')}`,
      'v2 behavior: {scaleDown: {stabilizationWindowSeconds: 1}}',
    ],
  ),
  family('a ServiceAccount', object('v1', 'ServiceAccount'), [
    '',
    'automountServiceAccountToken: false',
    'imagePullSecrets: [{name: a}]',
    'secrets: [{name: a}]',
    ['secrets: [{name: a}, {name: a}]', 'secrets: [{name: a}]'],
  ]),
  family('a RoleBinding', (fields) => object('rbac.authorization.k8s.io/v1', 'RoleBinding')(fields), [
    'roleRef: {kind: Role, name: a}',
    'roleRef: {kind: Role, name: a}, subjects: [{kind: User, name: a}]',
    'roleRef: {kind: Role, name: a, apiGroup: rbac.authorization.k8s.io}, subjects: []',
    'roleRef: {kind: ClusterRole, name: a}',
  ]),
  family('a LimitRange', (limits) => spec('v1', 'LimitRange')(`limits: [{type: Container, ${limits}}]`), [
    'max: {cpu: 8}',
    'default: {cpu: 4}',
  ]),
  family('a ResourceQuota', spec('v1', 'ResourceQuota'), [
    'hard: {pods: 1000}',
    'hard: {pods: 1000}, scopes: [BestEffort]',
    'hard: {replicationcontrollers: 1}',
  ]),
  family('a claim', spec('v1', 'PersistentVolumeClaim', CLAIM), [
    '',
    'storageClassName: a',
    'storageClassName: ""',
    'volumeMode: Block',
    'volumeName: a',
  ]),
  family(
    'a webhook',
    (fields) =>
      object(
        'admissionregistration.k8s.io/v1',
        'ValidatingWebhookConfiguration',
      )(`webhooks: [{${WEBHOOK}, ${fields}}]`),
    [
      'clientConfig: {url: "https://a.example"}',
      'clientConfig: {service: {name: a, namespace: a}}',
      'clientConfig: {service: {name: a, namespace: a, port: 1}}, failurePolicy: Ignore',
      'clientConfig: {url: "https://a.example"}, namespaceSelector: {matchLabels: {a: b}}',
    ],
  ),
  family('a PriorityClass', object('scheduling.k8s.io/v1', 'PriorityClass'), [
    'value: 1',
    'value: 2',
    'value: 1, preemptionPolicy: Never',
  ]),
  family('a StorageClass', object('storage.k8s.io/v1', 'StorageClass'), [
    'provisioner: a.example/a',
    'provisioner: a.example/b',
    'provisioner: a.example/a, reclaimPolicy: Retain',
    'provisioner: a.example/a, parameters: {a: b}',
    'provisioner: a.example/a, volumeBindingMode: WaitForFirstConsumer',
    'provisioner: a.example/a, allowVolumeExpansion: true',
  ]),
  family('an IngressClass', spec('networking.k8s.io/v1', 'IngressClass'), [
    'controller: a.example/a',
    'controller: a.example/b',
    'controller: a.example/a, parameters: {kind: A, name: a}',
    'controller: a.example/a, parameters: {kind: A, name: a, scope: Namespace, namespace: a}',
  ]),
  family('a CSIDriver', spec('storage.k8s.io/v1', 'CSIDriver'), [
    '',
    'attachRequired: false',
    'podInfoOnMount: true',
    'volumeLifecycleModes: [Ephemeral]',
  ]),
];

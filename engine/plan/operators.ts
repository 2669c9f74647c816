import { parseDuration } from '../../api/duration.ts';
import { groupKindOf, type KubeObject, keyOf, type ObjectKey } from '../../api/object.ts';
import { REPLICAS } from '../drift/yielded.ts';
import { KUEUE_QUEUE } from '../health/workloads.ts';
import { listAt } from '../objects/podSpec.ts';
import { escapedKey, keysOf, textAt, valueAt } from '../objects/pointer.ts';
import { referencesIn } from '../objects/references.ts';

// What well-known controllers do with the objects of a render (docs/reference/drift.md, "Fields of others").

export interface Operated {
  /** JSON pointers to fields that are left to other managers as soon as they take them. */
  yielded?: string[];
  /** Fields that are sent as they are live, see withExternallyManaged. */
  externallyManaged?: string[];
  /** If this is false, the controller has not taken them yet. */
  isExternallyManaged?: (live: KubeObject) => boolean;
  /** Objects that roll out changes of this one, and whose status says nothing about a change for so long. */
  followers?: { key: ObjectKey; lagMs: number }[];
}

/** Without a namespace, it is that of the object which makes the claim. */
type Claim = Operated & { kind: string; name: string | undefined; namespace?: string | undefined };
type Claims = (object: KubeObject, all: readonly KubeObject[]) => Claim[];

/** By `kind/namespace/name`. */
export function operatedIn(objects: readonly KubeObject[]): Map<string, Operated> {
  const operated = new Map<string, Operated>();
  for (const object of objects)
    for (const claim of CLAIMS[groupKindOf(object)]?.(object, objects) ?? []) {
      const { kind, name = '', namespace = object.metadata.namespace ?? '' } = claim;
      const { yielded, externallyManaged, isExternallyManaged, followers } = claim;
      const known = operated.getOrInsertComputed(`${kind}/${namespace}/${name}`, () => ({}));
      if (yielded !== undefined) (known.yielded ??= []).push(...yielded);
      if (externallyManaged !== undefined) (known.externallyManaged ??= []).push(...externallyManaged);
      if (isExternallyManaged !== undefined) known.isExternallyManaged = isExternallyManaged;
      if (followers !== undefined) (known.followers ??= []).push(...followers);
    }
  return operated;
}

const autoscaler: Claims = (object) => [{ ...targetOf(object, 'scaleTargetRef'), yielded: [REPLICAS] }];

const CLAIMS: Readonly<Record<string, Claims>> = {
  'autoscaling/HorizontalPodAutoscaler': autoscaler,
  'keda.sh/ScaledObject': autoscaler,
  'argoproj.io/Rollout': ofRollout,
  'flagger.app/Canary': ofCanary,
  'batch/Job': ({ kind, metadata: { name, labels } }) =>
    labels?.[KUEUE_QUEUE] === undefined ? [] : [{ kind, name, yielded: ['/spec/suspend'] }],
  // Istio lets its webhook fail closed once it runs.
  'admissionregistration.k8s.io/ValidatingWebhookConfiguration': (object) =>
    textAt(object, '/webhooks/0/name')?.endsWith('validation.istio.io') === true
      ? [{ kind: object.kind, name: object.metadata.name, yielded: ['/webhooks/*/failurePolicy'] }]
      : [],
};

function targetOf(object: KubeObject, field: string): Pick<Claim, 'kind' | 'name'> {
  return {
    kind: textAt(object, `/spec/${field}/kind`) ?? 'Deployment',
    name: textAt(object, `/spec/${field}/name`),
  };
}

/** Time for a controller to write a status after it has noticed a change. */
const REACTION_MS = 4_000;

const HASH = 'rollouts-pod-template-hash';
const SERVICES = [
  'blueGreen/activeService',
  'blueGreen/previewService',
  'canary/stableService',
  'canary/canaryService',
  'canary/pingPong/pingService',
  'canary/pingPong/pongService',
];

function ofRollout(rollout: KubeObject): Claim[] {
  const services = SERVICES.flatMap((field) => textAt(rollout, `/spec/strategy/${field}`) ?? []);
  const routing = valueAt(rollout, '/spec/strategy/canary/trafficRouting');
  const scalesDown = (textAt(rollout, '/spec/workloadRef/scaleDown') ?? 'never') !== 'never';
  const followers = [{ key: keyOf(rollout), lagMs: REACTION_MS }];
  return [
    { ...targetOf(rollout, 'workloadRef'), followers, ...(scalesDown && { yielded: [REPLICAS] }) },
    ...services.map((name) => ({ kind: 'Service', name, externallyManaged: [`/spec/selector/${HASH}`] })),
    ...ofIstio(routing, services),
    ...ofGateway(valueAt(routing, '/plugins/argoproj-labs~1gatewayAPI'), services),
  ];
}

function ofIstio(routing: unknown, services: readonly string[]): Claim[] {
  const added = namesAt(routing, '/managedRoutes').map((name) => `/spec/http/${escapedKey(name)}`);
  const rule = valueAt(routing, '/istio/destinationRule');
  const subsets = ['/stableSubsetName', '/canarySubsetName'].flatMap((field) => textAt(rule, field) ?? []);
  const weight = `route/${[...services, ...subsets].join('|')}/weight`;
  const all = [valueAt(routing, '/istio/virtualService'), ...listAt(routing, ['istio', 'virtualServices'])];
  return [
    {
      kind: 'DestinationRule',
      name: textAt(rule, '/name'),
      externallyManaged: [`/spec/subsets/*/labels/${HASH}`],
    },
    ...all.map((one) => {
      const [name, namespace] = textAt(one, '/name')?.split('.') ?? [];
      const named = namesAt(one, '/routes').map((route) => `http/${escapedKey(route)}`);
      const routes = [...(named.length > 0 ? named : ['http/*']), 'tls/*', 'tcp/*'];
      const weights = routes.map((route) => `/spec/${route}/${weight}`);
      return {
        kind: 'VirtualService',
        name,
        namespace,
        externallyManaged: [...weights, ...added.toReversed()],
      };
    }),
  ];
}

function ofGateway(plugin: unknown, services: readonly string[]): Claim[] {
  const externallyManaged = [`/spec/rules/*/backendRefs/${services.join('|')}/weight`];
  const names = [textAt(plugin, '/httpRoute'), ...namesAt(plugin, '/httpRoutes')];
  return names.map((name) => ({
    kind: 'HTTPRoute',
    name,
    namespace: textAt(plugin, '/namespace'),
    externallyManaged,
  }));
}

function namesAt(value: unknown, pointer: string): string[] {
  return listAt(value, keysOf(pointer)).flatMap((item) =>
    typeof item === 'string' ? item : (textAt(item, '/name') ?? []),
  );
}

/** Flagger looks for changes of the target and of its settings once per interval. */
const INTERVAL_MS = { standard: 60_000, least: 10_000 };

function ofCanary(canary: KubeObject, all: readonly KubeObject[]): Claim[] {
  const target = targetOf(canary, 'targetRef');
  const intervalMs = parseDuration(textAt(canary, '/spec/analysis/interval') ?? '') ?? INTERVAL_MS.standard;
  const followers = [{ key: keyOf(canary), lagMs: Math.max(intervalMs, INTERVAL_MS.least) + REACTION_MS }];
  // With a Service as its target, Flagger takes over no other one.
  if (target.kind === 'Service') return [{ ...target, followers }];
  const workload = all.find(
    ({ kind, metadata: { name, namespace } }) =>
      kind === target.kind && name === target.name && namespace === canary.metadata.namespace,
  );
  const settings = referencesIn(workload?.['spec']).filter(
    ([kind]) => kind === 'ConfigMap' || kind === 'Secret',
  );
  const parked = ['/spec/template/spec/nodeSelector/flagger.app~1scale-to-zero'];
  return [
    { ...target, followers, ...(target.kind === 'DaemonSet' && { externallyManaged: parked }) },
    ...settings.map(([kind, name]) => ({ kind, name, followers })),
    {
      kind: 'Service',
      name: textAt(canary, '/spec/service/name') ?? target.name,
      externallyManaged: ['/spec/selector', '/spec/ports'],
      isExternallyManaged: selectsPrimary,
    },
  ];
}

function selectsPrimary(service: KubeObject): boolean {
  return Object.values(valueAt(service, '/spec/selector') ?? {}).some((value) =>
    String(value).endsWith('-primary'),
  );
}

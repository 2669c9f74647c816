import { GROUP, RESOURCES } from '../../api/group.ts';
import { groupOf, type KubeObject } from '../../api/object.ts';
import { mutatingConfiguration, validatingConfiguration } from '../admission/registration.ts';
import { PUSH_NAME, PUSH_PORT } from '../source/pushes.ts';
import { defined } from '../objects/value.ts';
import { DASHBOARD_NAME, type DashboardSettings } from '../../api/dashboard.ts';
import type { V1ContainerPort, V1PolicyRule, V1RoleRef, Wire } from '../../api/wire.ts';
import { DASHBOARD_FILES, dashboardArgs, withDashboardRights } from './dashboard.ts';

/** The files of manifests/ that belong to an installation, parsed, by path, such as `install/roles/roles.yaml`. */
export type Manifests = Readonly<Record<string, readonly KubeObject[]>>;

export interface InstallSettings {
  /** Namespace of the controller and the webhook. */
  namespace: string;
  /** Manage only the Releases in this namespace, without rights in others. */
  isNamespaced: boolean;
  image: string;
  /** Names of the Secrets in that namespace with which nodes pull the image. */
  imagePullSecrets?: readonly string[] | undefined;
  /** Those of the image; default: all that Convoy is built for. */
  architectures?: readonly string[] | undefined;
  /** Port of the pods of the webhook. */
  webhookPort?: number | undefined;
  /** The controller receives pushes of Git hosts. */
  receivesPushes?: boolean | undefined;
  dashboard?: DashboardSettings | undefined;
}

/** The objects of an installation, by part, in the order in which they are applied. */
export interface Installation {
  namespace: KubeObject[];
  crds: KubeObject[];
  /** ServiceAccounts, their rights, and Services. */
  access: KubeObject[];
  /** The Deployments of the controller, the webhook, and perhaps the dashboard. */
  programs: KubeObject[];
  /** Last of those that can block requests: the webhook has to answer first. */
  webhooks: KubeObject[];
  healthRules: KubeObject[];
}

export const ARCHITECTURES = ['amd64', 'arm64'] as const;
export const DEFAULT_WEBHOOK_PORT = 8443;

/** The namespace in the manifests. */
export const DEFAULT_INSTALL_NAMESPACE = 'convoy-system';

const FILES = {
  cluster: [
    'install/controller/account.yaml',
    'install/controller/access.yaml',
    'install/impersonation/access.yaml',
    'install/controller/service.yaml',
    'install/controller/deployment.yaml',
  ],
  namespaced: [
    'install/controller/account.yaml',
    'install/controller-namespaced/access.yaml',
    'install/controller/service.yaml',
    'install/controller/deployment.yaml',
  ],
  webhook: [
    'install/webhook/access.yaml',
    'install/webhook/service.yaml',
    'install/webhook/deployment.yaml',
    'install/roles/roles.yaml',
  ],
} as const;

/** Returns all objects of Convoy. The Kustomize overlay and the Helm chart have the same ones. */
export function installation(manifests: Manifests, settings: InstallSettings): Installation {
  const { namespace, isNamespaced, dashboard } = settings;
  const files = [
    ...(isNamespaced ? FILES.namespaced : FILES.cluster),
    ...FILES.webhook,
    ...(dashboard === undefined ? [] : DASHBOARD_FILES),
  ];
  const own = inNamespace(
    files.flatMap((file) => manifests[file] ?? missing(file)),
    namespace,
  );
  const objects = own.flatMap((object) => {
    if (dashboard !== undefined && object.metadata.name === DASHBOARD_NAME && 'rules' in object)
      return withDashboardRights(object, dashboard, isNamespaced ? namespace : undefined);
    return isNamespaced ? limited(object, namespace) : object;
  });
  const isProgram = ({ kind }: KubeObject): boolean => kind === 'Deployment';
  return {
    namespace: [{ apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } }],
    crds: below(manifests, 'crds/'),
    access: [...objects.filter((object) => !isProgram(object)), ...pushService(settings)],
    programs: objects.filter(isProgram).map((object) => withSettings(object, settings)),
    webhooks: configurations(settings),
    healthRules: below(manifests, 'health/'),
  };
}

/** A Service of its own, so that an Ingress cannot expose metrics or sync requests by mistake. */
function pushService({ namespace, receivesPushes }: InstallSettings): KubeObject[] {
  const metadata = { name: PUSH_NAME, namespace, labels: { 'app.kubernetes.io/part-of': 'convoy' } };
  const spec = {
    selector: { 'app.kubernetes.io/name': 'convoy-controller' },
    ports: [{ name: 'http', port: 80, targetPort: PUSH_PORT, protocol: 'TCP' }],
  };
  return receivesPushes === true ? [{ apiVersion: 'v1', kind: 'Service', metadata, spec }] : [];
}

/** All objects, in this order. */
export function objectsOf(parts: Installation): KubeObject[] {
  const { namespace, crds, access, programs, webhooks, healthRules } = parts;
  return [namespace, crds, access, programs, webhooks, healthRules].flat();
}

/** The opposite of objectsOf. */
export function partsOf(objects: readonly KubeObject[]): Installation {
  const parts: Installation = {
    namespace: [],
    crds: [],
    access: [],
    programs: [],
    webhooks: [],
    healthRules: [],
  };
  for (const object of objects) parts[PARTS.get(object.kind) ?? 'access'].push(object);
  return parts;
}

const PARTS = new Map<string, keyof Installation>([
  ['Namespace', 'namespace'],
  ['CustomResourceDefinition', 'crds'],
  ['Deployment', 'programs'],
  ['ValidatingWebhookConfiguration', 'webhooks'],
  ['MutatingWebhookConfiguration', 'webhooks'],
  ['GlobalHealthRuleSet', 'healthRules'],
]);

/** Objects that all installations of a cluster share. */
export function isShared({ kind, metadata }: KubeObject): boolean {
  return (
    kind === 'CustomResourceDefinition' || kind === 'GlobalHealthRuleSet' || SHARED_ROLES.has(metadata.name)
  );
}

/** They extend the roles of Kubernetes for everybody. */
const SHARED_ROLES: ReadonlySet<string> = new Set(['convoy-view', 'convoy-edit', 'convoy-approve']);

function below(manifests: Manifests, folder: string): KubeObject[] {
  return Object.entries(manifests)
    .filter(([path]) => path.startsWith(folder))
    .flatMap(([, objects]) => objects);
}

function missing(file: string): never {
  throw new Error(`this copy of kubectl-convoy is incomplete: manifests/${file} is missing`);
}

/** Names of namespaces are also in flags, in the names of users and in DNS names. */
function inNamespace(objects: readonly KubeObject[], namespace: string): KubeObject[] {
  const text = JSON.stringify(objects).replaceAll(DEFAULT_INSTALL_NAMESPACE, namespace);
  return JSON.parse(text) as KubeObject[];
}

function configurations({ namespace, isNamespaced }: InstallSettings): KubeObject[] {
  const registration = {
    name: isNamespaced ? `convoy-${namespace}` : 'convoy',
    client: { service: { namespace, name: 'convoy-webhook' } },
    exemptNamespaces: ['kube-system', namespace],
    controllerUser: `system:serviceaccount:${namespace}:convoy-controller`,
    ...(isNamespaced ? { only: namespace } : {}),
  };
  return [validatingConfiguration(registration), mutatingConfiguration(registration)];
}

interface Container {
  name: string;
  image: string;
  imagePullPolicy?: string | undefined;
  args: string[];
  ports?: Wire<V1ContainerPort>[];
  resources?: object | undefined;
}

interface Deployment extends KubeObject {
  spec: { template: { spec: { containers: Partial<Container>[] } } };
}

/** Nodes would look for the default name on Docker Hub, where it is not ours. */
export function isOnlyLoaded(image: string): boolean {
  return image.startsWith('convoy:');
}

function withSettings(program: KubeObject, settings: InstallSettings): KubeObject {
  const { image, architectures = ARCHITECTURES, webhookPort: port = DEFAULT_WEBHOOK_PORT } = settings;
  const placed = JSON.stringify(program).replace(
    JSON.stringify(ARCHITECTURES),
    JSON.stringify(architectures),
  );
  const { name, args, ports = [] } = containerOf(program);
  const listening = name === 'webhook' &&
    port !== DEFAULT_WEBHOOK_PORT && {
      args: [...args, `--listen=:${port}`],
      ports: ports.map((one) => ({ ...one, containerPort: port })),
    };
  const changed = withContainer(JSON.parse(placed) as KubeObject, {
    image,
    imagePullPolicy: isOnlyLoaded(image) ? 'Never' : undefined,
    args: [...args, ...optionalArgs(name, settings)],
    ...listening,
  });
  return withPullSecrets(changed, settings.imagePullSecrets ?? []);
}

function optionalArgs(program: string, { receivesPushes, dashboard }: InstallSettings): string[] {
  if (program === 'dashboard' && dashboard !== undefined) return dashboardArgs(dashboard);
  if (program !== 'controller') return [];
  return [
    ...(receivesPushes === true ? [`--push-listen=:${PUSH_PORT}`] : []),
    ...(dashboard === undefined ? [] : [`--dashboard-url=${dashboard.url}`]),
  ];
}

function withPullSecrets(program: KubeObject, names: readonly string[]): KubeObject {
  if (names.length === 0) return program;
  const { spec } = program as Deployment;
  const pod = { ...spec.template.spec, imagePullSecrets: names.map((name) => ({ name })) };
  return { ...program, spec: { ...spec, template: { ...spec.template, spec: pod } } };
}

/** The container of a Deployment. @param name needed for one from the cluster, which may have others */
export function containerOf(program: KubeObject, name?: string): Container {
  const { containers } = (program as Deployment).spec.template.spec;
  return {
    name: '',
    image: '',
    args: [],
    ...containers.find((one) => name === undefined || one.name === name),
  };
}

/** Changes the container of a Deployment of the manifests. */
export function withContainer(program: KubeObject, change: Partial<Container>): KubeObject {
  const { spec } = program as Deployment;
  const { template } = spec;
  const containers = template.spec.containers.map((container) => defined({ ...container, ...change }));
  return { ...program, spec: { ...spec, template: { ...template, spec: { ...template.spec, containers } } } };
}

/** Changes an object for an installation that manages one namespace. Names of cluster-scoped objects end with the namespace. */
function limited(object: KubeObject, namespace: string): KubeObject[] {
  if (isShared(object)) return [object];
  const suffixed = (name: string): string => `${name}-${namespace}`;
  const { kind, metadata } = object;
  if (kind === 'Deployment')
    return [withContainer(object, { args: namespacedArgs(containerOf(object), namespace) })];
  if (kind === 'ClusterRole') return limitedRole(object as ClusterRole, suffixed, namespace);
  if (kind !== 'ClusterRoleBinding') return [object];
  const { roleRef } = object as unknown as { roleRef: Wire<V1RoleRef> };
  const name = suffixed(metadata.name);
  return [
    { ...object, metadata: { ...metadata, name }, roleRef: { ...roleRef, name: suffixed(roleRef.name) } },
  ];
}

interface ClusterRole extends KubeObject {
  rules: (Wire<V1PolicyRule> & { apiGroups: string[]; resources: string[] })[];
}

/** Rights on Releases, Fleets and ServiceAccounts become a Role, so that they end at the namespace. */
function limitedRole(
  { rules, metadata, ...role }: ClusterRole,
  suffixed: (name: string) => string,
  namespace: string,
): KubeObject[] {
  const isInNamespace = ({ apiGroups, resources }: ClusterRole['rules'][number]): boolean =>
    resources.includes('serviceaccounts') ||
    (apiGroups.includes(GROUP) && !resources.includes(RESOURCES.GlobalHealthRuleSet.plural));
  const wide = rules
    .filter((rule) => !isInNamespace(rule))
    .map(({ resourceNames, ...rule }) =>
      resourceNames === undefined ? rule : { ...rule, resourceNames: resourceNames.map(suffixed) },
    );
  const clusterRole = { ...role, metadata: { ...metadata, name: suffixed(metadata.name) }, rules: wide };
  const own = rules.filter(isInNamespace);
  if (own.length === 0) return [clusterRole];
  const { apiVersion } = role;
  const name = `${metadata.name}-releases`;
  const account = { kind: 'ServiceAccount', name: metadata.name, namespace };
  const roleRef = { apiGroup: groupOf(apiVersion), kind: 'Role', name };
  return [
    clusterRole,
    { apiVersion, kind: 'Role', metadata: { name, namespace }, rules: own },
    { apiVersion, kind: 'RoleBinding', metadata: { name, namespace }, roleRef, subjects: [account] },
  ];
}

function namespacedArgs({ name, args }: Container, namespace: string): string[] {
  if (name === 'controller')
    return [`--namespace=${namespace}`, ...args.filter((arg) => !arg.startsWith('--leader-elect-namespace'))];
  if (name === 'dashboard') return [...args, `--releases-namespace=${namespace}`];
  const user = `system:serviceaccount:${namespace}:convoy-controller`;
  return [
    ...args,
    `--releases-namespace=${namespace}`,
    `--configuration-name=convoy-${namespace}`,
    `--controller-user=${user}`,
  ];
}

import { SHARED_LOGINS } from '../../api/annotations.ts';
import type { Cluster } from '../../api/cluster.ts';
import { RESOURCES } from '../../api/group.ts';
import { type KubeObject, storeKey } from '../../api/object.ts';
import { secretText } from '../../kube/secretText.ts';
import type { Release } from '../../api/release.ts';
import type { ReleasePolicy } from '../../api/releasePolicy.ts';
import { installation, type Installation } from '../../engine/installation/installation.ts';
import type { Program } from '../../engine/installation/programState.ts';
import { valueAt } from '../../engine/objects/pointer.ts';
import type { Pod } from '../../engine/pods/podStatus.ts';
import { MIN_PUSH_SECRET, PUSH_NAME, PUSH_SECRET_KEY } from '../../engine/source/pushes.ts';
import type { KubeClient } from '../../kube/client.ts';
import { findLive } from '../../kube/find.ts';
import { type Lease, LEASES } from '../../kube/lease/record.ts';
import { PODS, SECRETS, DEPLOYMENTS, type ApiResource } from '../../kube/resource.ts';
import { serverVersionOf } from '../../kube/serverVersion.ts';
import { isForbidden, unless, unlessGone } from '../../kube/transport/errors.ts';
import { CLIENT_VERSION } from '../../client/base/version.ts';
import { resourceOf } from '../install/objects.ts';
import { shippedManifests } from '../../client/base/shipped.ts';
import { webhookError } from '../install/webhookCheck.ts';
import type { Session } from '../../client/session/session.ts';
import { askAboutServers, type ServerReport } from './askAboutServers.ts';
import { type Rule, rulesOf } from './rights.ts';
import { DASHBOARD_NAME } from '../../api/dashboard.ts';
import { missingClient } from '../install/dashboard.ts';
import { findRecords } from '../install/record.ts';

/** A controller or a webhook in the cluster. */
export interface Found {
  /** Set if the Secret of the dashboard's client is missing: the command that creates it. */
  createsClient?: string | undefined;
  deployment: Program;
  namespace: string;
  args: string[];
  pods: Pod[];
  /** What the ServiceAccount may do in its namespace; undefined if you may not find out. */
  rights: Rule[] | undefined;
  /** What it lacks to receive the pushes that its flags ask for. */
  lacksForPushes?: string[];
  /** Whether its Prometheus servers answer it; undefined if it was not asked. */
  servers?: ServerReport | undefined;
}

/** A receiver of a policy whose Secret cannot be used. */
interface UnusableSecret {
  /** `namespace/name` */
  policy: string;
  name: string;
  lacks: 'Secret' | 'Url';
}

/** What `doctor` knows about a cluster. A list is empty, and a value undefined, if you may not read it: see `unread`. */
export interface Facts {
  now: Date;
  plugin: string;
  kubernetes: string;
  /** How much the clock of this machine is ahead of that of the API server. */
  clockAheadMs: number;
  /** What this version of the plugin would install. */
  wanted: Installation;
  crds: Map<string, KubeObject>;
  controllers: Found[];
  webhooks: Found[];
  dashboards: Found[];
  leases: Lease[];
  /** Webhook configurations, by `kind name`. */
  configurations: Map<string, KubeObject>;
  /** The certificate of the webhook (PEM). */
  certificate: string | undefined;
  /** Why the API server cannot ask the webhook. */
  webhookError: string | undefined;
  releases: Release[];
  /** The namespaces of the installations that are kept in Git. */
  inGit: string[];
  clusters: Cluster[];
  /** The Secrets with the label of shared logins, in the namespaces of the controllers. */
  logins: KubeObject[];
  fleets: KubeObject[];
  sets: KubeObject[];
  ruleSets: KubeObject[];
  policies: ReleasePolicy[];
  unusableSecrets: UnusableSecret[];
  /** What you may not read. */
  unread: string[];
}

const PART = 'app.kubernetes.io/part-of=convoy';

/** Reads everything at the same time. */
export async function readFacts({ client, transport }: Session, now: () => Date): Promise<Facts> {
  const unread: string[] = [];
  const tolerant: Tolerant = async (what, read) =>
    await read.catch((error: unknown) => {
      if (isForbidden(error)) unread.push(what);
      else unlessGone(error);
      return undefined;
    });
  const listed = async <T extends KubeObject>(what: string, type: ApiResource, scope = {}): Promise<T[]> =>
    (await tolerant(what, client.listAll<T>(type, scope)))?.items ?? [];

  const { headers, body } = await transport.request({ method: 'GET', path: '/version' });
  const serverTime = Date.parse([headers['date']].flat()[0] ?? '');
  const [deployments, pods, leases, releases, clusters, fleets, sets, ruleSets, policies] = await Promise.all(
    [
      listed<Program>('Deployments', DEPLOYMENTS, { labelSelector: PART }),
      listed<Pod>('pods', PODS, { labelSelector: PART }),
      listed<Lease>('Leases', LEASES),
      listed<Release>('Releases', RESOURCES.Release),
      listed<Cluster>('Clusters', RESOURCES.Cluster),
      listed('Fleets', RESOURCES.Fleet),
      listed('ReleaseSets', RESOURCES.ReleaseSet),
      listed('health rules', RESOURCES.GlobalHealthRuleSet),
      listed<ReleasePolicy>('ReleasePolicies', RESOURCES.ReleasePolicy),
    ],
  );
  const foundOf = async (name: string): Promise<Found[]> =>
    Promise.all(
      deployments
        .filter(({ metadata }) => metadata.labels?.['app.kubernetes.io/name'] === name)
        .map(async (deployment) => {
          const { namespace = '' } = deployment.metadata;
          const args = deployment.spec.template.spec.containers[0]?.args ?? [];
          const login = args.findLast((arg) => arg.startsWith('--oidc-secret='))?.split('=')[1];
          const own = pods.filter(
            ({ metadata }) =>
              metadata.namespace === namespace && metadata.labels?.['app.kubernetes.io/name'] === name,
          );
          return {
            createsClient:
              login &&
              (await tolerant(
                'the client of the dashboard',
                missingClient(client, { namespace, name: login }),
              )),
            deployment,
            namespace,
            args,
            lacksForPushes: args.some((arg) => arg.startsWith('--push-listen'))
              ? ((await tolerant('the secret for pushes', lacksForPushes(client, namespace))) ?? [])
              : [],
            pods: own,
            servers: await tolerant(
              'the Prometheus check of the controller (pods/proxy)',
              askAboutServers(client, { args, pods: own, namespace }),
            ),
            rights: await tolerant(`the rights of ${name}`, rulesOf(client, namespace, name)),
          };
        }),
    );
  const [controllers, webhooks, dashboards] = await Promise.all([
    foundOf('convoy-controller'),
    foundOf('convoy-webhook'),
    foundOf(DASHBOARD_NAME),
  ]);
  const wanted = wantedFor(controllers);
  const find = (object: KubeObject): Promise<KubeObject | undefined> =>
    tolerant(object.kind, findLive(client, resourceOf(object), object.metadata));
  const live = async (objects: readonly KubeObject[]): Promise<Map<string, KubeObject>> => {
    const found = (await Promise.all(objects.map(find))).filter((object) => object !== undefined);
    return new Map(found.map((object) => [`${object.kind} ${object.metadata.name}`, object]));
  };
  const [records = [], crds, configurations, certificate, unusableSecrets] = await Promise.all([
    findRecords(client).catch(unless(isForbidden)),
    live(wanted.crds),
    live(wanted.webhooks),
    certificateOf(webhooks[0], tolerant, client),
    Promise.all(policies.map((one) => tolerant('the Secrets of policies', unusableSecretsOf(client, one)))),
  ]);
  const namespace = controllers[0]?.namespace;
  const logins = await Promise.all(
    [...new Set(controllers.map((one) => one.namespace))].map((own) =>
      listed('shared logins', SECRETS, { namespace: own, labelSelector: SHARED_LOGINS }),
    ),
  );
  return {
    dashboards,
    now: now(),
    plugin: CLIENT_VERSION,
    kubernetes: serverVersionOf(body),
    clockAheadMs: Number.isNaN(serverTime) ? 0 : now().getTime() - serverTime,
    wanted,
    crds,
    controllers,
    webhooks,
    leases: leases.filter(({ metadata }) => metadata.name.startsWith('convoy-controller')),
    configurations,
    certificate,
    webhookError:
      namespace === undefined || configurations.size === 0
        ? undefined
        : await tolerant('admission', webhookError(client, namespace)),
    releases,
    inGit: records.flatMap(({ git, settings }) => (git === undefined ? [] : settings.namespace)),
    clusters,
    logins: logins.flat(),
    fleets,
    sets,
    ruleSets,
    policies,
    unusableSecrets: unusableSecrets.flatMap((found) => found ?? []),
    unread: [...new Set(unread)],
  };
}

/** The objects of this version with the settings of the installation. */
function wantedFor([controller]: readonly Found[]): Installation {
  return installation(shippedManifests(), {
    namespace: controller?.namespace ?? 'convoy-system',
    isNamespaced: controller?.args.some((arg) => arg.startsWith('--namespace=')) ?? false,
    image: '',
  });
}

async function lacksForPushes(client: KubeClient, namespace: string): Promise<string[]> {
  const at = { namespace, name: PUSH_NAME };
  const [secret, service] = await Promise.all([
    findLive(client, SECRETS, at),
    findLive(client, resourceOf({ apiVersion: 'v1', kind: 'Service', metadata: at }), at),
  ]);
  const { length } = secretText(secret, PUSH_SECRET_KEY).trim();
  return [
    ...(length < MIN_PUSH_SECRET
      ? [`Secret ${PUSH_NAME} with at least ${MIN_PUSH_SECRET} characters under the key ${PUSH_SECRET_KEY}`]
      : []),
    ...(service === undefined ? [`Service ${PUSH_NAME}`] : []),
  ];
}

async function unusableSecretsOf(client: KubeClient, policy: ReleasePolicy): Promise<UnusableSecret[]> {
  const { namespace = '' } = policy.metadata;
  const found: UnusableSecret[] = [];
  for (const name of new Set(policy.spec.notifications?.map(({ secretRef }) => secretRef.name))) {
    const secret = await findLive(client, SECRETS, { namespace, name });
    if (secretText(secret, 'url').trim() === '')
      found.push({ policy: storeKey(policy), name, lacks: secret === undefined ? 'Secret' : 'Url' });
  }
  return found;
}

/** Notes what you may not read. */
type Tolerant = <T>(what: string, read: Promise<T>) => Promise<T | undefined>;

async function certificateOf(
  webhook: Found | undefined,
  tolerant: Tolerant,
  client: KubeClient,
): Promise<string | undefined> {
  if (webhook === undefined) return undefined;
  const at = { namespace: webhook.namespace, name: 'convoy-webhook-tls' };
  const secret = await tolerant('the certificate of the webhook', findLive(client, SECRETS, at));
  return valueAt(secret, '/data/tls.crt') === undefined ? undefined : secretText(secret, 'tls.crt');
}

import type { Fleet } from '../../api/fleet/fleet.ts';
import { API_VERSION } from '../../api/group.ts';
import type { ReleaseSpec } from '../../api/release.ts';
import { conditionOf } from '../../engine/status/conditions.ts';
import type { ApiObject } from '../controlplane/apiAccess.ts';
import type { Cluster } from '../controlplane/cluster.ts';
import { untilCrash } from './crash.ts';
import { prepareCluster } from '../demo/prepare.ts';
import { Kubectl } from '../demo/programs.ts';
import { SHOP_FOLDER, SHOP_RELEASE } from '../demo/shop.ts';
import { createRelease, waitForReady } from '../support/releases.ts';
import { ReportingMembers } from '../support/reportingMembers.ts';

const APPS = 'apps';
const OFFICE = 'office';
const FLEETS = 'fleets';
const BROKEN = 'manifests/examples/shop-broken-payment.json';
const BEFORE = '1.42.3';
const AFTER = '1.43.0';
const LIMIT_MS = 240_000;

const OWN = ['kumodo-1', 'kumodo-2'];
const CUSTOMERS =
  'acme aster birch bolt cedar clover comet coral delta dune ember fern flint garnet harbor hazel indigo iris ' +
  'jasper juniper lark linden lotus maple meadow nova oak onyx opal orchid pine quartz raven river sage slate spruce tulip';
/** Lose their peers in the new version. They are in the wave after the first customers. */
const AILING = new Map([
  ['cedar', 38],
  ['comet', 4],
]);

/** Brings the cluster into the states that the pictures show, and calls `look`. */
export async function inTrouble(
  cluster: Cluster,
  say: (line: string) => void,
  look: () => Promise<void>,
): Promise<void> {
  for (const name of [APPS, OFFICE, FLEETS]) await cluster.kubectl('create', 'namespace', name);
  const members = await ReportingMembers.start(cluster.api, FLEETS);
  try {
    await makeHealthy(cluster, members);
    say('everything is healthy; now a Fleet, a shop and a mail server get versions that do not work');
    await makeTrouble(cluster);
    await look();
  } finally {
    members.close();
  }
}

async function makeHealthy(cluster: Cluster, members: ReportingMembers): Promise<void> {
  await prepareCluster(
    new Kubectl(
      { binDir: cluster.binDir, kubeconfig: cluster.kubeconfigPath },
      process.cwd(),
      AbortSignal.timeout(LIMIT_MS),
    ),
  );
  await startFleet(cluster, members);
  await startShop(cluster);
  await startOthers(cluster);
}

async function makeTrouble(cluster: Cluster): Promise<void> {
  await patch(cluster, 'fleet/kura', FLEETS, { spec: { version: AFTER } });
  await cluster.kubectl('patch', 'release/shop', '-n', APPS, '--type=json', `--patch-file=${BROKEN}`);
  await createRelease(cluster.api, { namespace: OFFICE, name: 'mail', spec: brokenMail() });
  await waitForReady(cluster.api, { namespace: APPS, name: 'shop' }, 'WaitingForWaveHealth');
  await untilCrash(cluster.kubeconfigPath, 'payment', AbortSignal.timeout(LIMIT_MS));
  // They wait for the shop.
  const behind = { syncPolicy: { waveStrategy: { wave: 1, strategy: 'waitForHealthy' as const } } };
  for (const name of ['invoices', 'reports'])
    await createRelease(cluster.api, { namespace: APPS, name, spec: { ...simple(name), ...behind } });
  await waitForReady(cluster.api, { namespace: OFFICE, name: 'mail' }, 'WaveFailed', LIMIT_MS);
  await fleetIs(cluster, 'Paused');
}

async function startShop(cluster: Cluster): Promise<void> {
  await cluster.kubectl('create', 'configmap', 'shop', '-n', APPS, `--from-file=${SHOP_FOLDER}`);
  await cluster.kubectl('label', 'configmap', 'shop', '-n', APPS, 'example.com/content=shop');
  await cluster.kubectl('apply', '-n', APPS, '-f', SHOP_RELEASE);
  await patch(cluster, 'release/shop', APPS, {
    spec: { healthAssessment: { deadline: '10m' }, failurePolicy: { rollback: 'OnReleaseFailure' } },
  });
  await waitForReady(cluster.api, { namespace: APPS, name: 'shop' }, 'Applied', LIMIT_MS);
}

async function startOthers({ api }: Cluster): Promise<void> {
  for (const name of ['accounts', 'media', 'search', 'support'])
    await createRelease(api, { namespace: APPS, name, spec: simple(name) });
  await createRelease(api, { namespace: OFFICE, name: 'wiki', spec: { ...simple('wiki'), suspend: true } });
}

/** One account of a customer has one member. */
async function startFleet(cluster: Cluster, members: ReportingMembers): Promise<void> {
  const { api } = cluster;
  let failures = 0;
  members.behaviour = (version, member) =>
    version === AFTER && AILING.has(member)
      ? { peer_connection_failure_count: (failures += AILING.get(member) ?? 0) }
      : {};
  for (const account of [...OWN, ...CUSTOMERS.split(' ')])
    await api.must('POST', `/apis/${API_VERSION}/namespaces/${FLEETS}/releases`, {
      apiVersion: API_VERSION,
      kind: 'Release',
      metadata: {
        name: account,
        labels: {
          app: 'kura',
          'convoy.kumodo.io/account': account,
          'topology.kubernetes.io/region': 'eu-west',
        },
      },
      spec: members.spec(account, BEFORE),
    });
  await cluster.kubectl('wait', '-n', FLEETS, '--for=condition=Ready', 'releases', '--all');
  await api.must('POST', `/apis/${API_VERSION}/namespaces/${FLEETS}/fleets`, {
    apiVersion: API_VERSION,
    kind: 'Fleet',
    metadata: { name: 'kura' },
    spec: {
      version: BEFORE,
      members: { apiVersion: API_VERSION, kind: 'Release', selector: { matchLabels: { app: 'kura' } } },
      ownAccounts: OWN,
      canary: { soak: '10s' },
      waves: [{ percent: 5, soak: '5s' }, { percent: 25, soak: '5s' }, { soak: '5s' }],
      pace: { waveDeadline: '1m' },
    },
  });
  await fleetIs(cluster, 'Completed');
}

async function fleetIs({ api }: Cluster, state: string): Promise<void> {
  const path = `/apis/${API_VERSION}/namespaces/${FLEETS}/fleets`;
  const isSo = (object: ApiObject): boolean => {
    const { status } = object as unknown as Fleet;
    return conditionOf(status?.conditions, 'Converged')?.reason === state;
  };
  await api.waitForNamed(path, 'kura', isSo, LIMIT_MS);
}

async function patch(cluster: Cluster, name: string, namespace: string, change: object): Promise<void> {
  await cluster.kubectl('patch', name, '-n', namespace, '--type=merge', '-p', JSON.stringify(change));
}

function simple(name: string): ReleaseSpec {
  return { source: { inline: JSON.stringify(deployment(name)) }, healthAssessment: {} };
}

/** A mail server that does not become ready, and a web page that waits for it for one minute. */
function brokenMail(): ReleaseSpec {
  const web = deployment('webmail', {
    'convoy.kumodo.io/sync-wave': '1',
    'convoy.kumodo.io/sync-strategy': 'waitForHealthyWithTimeout',
    'convoy.kumodo.io/sync-timeout': '1m',
  });
  const smtp = deployment('smtp');
  smtp.spec.template.metadata.annotations = { 'convoy.kumodo.io/test-fail': 'unready' };
  return {
    source: { inline: [smtp, web].map((one) => JSON.stringify(one)).join('\n---\n') },
    healthAssessment: {},
  };
}

function deployment(name: string, annotations: Record<string, string> = {}) {
  const labels = { app: name };
  const metadata: { labels: typeof labels; annotations?: Record<string, string> } = { labels };
  const containers = [{ name, image: `registry.example.com/${name}:2.4.1` }];
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name, annotations },
    spec: { replicas: 2, selector: { matchLabels: labels }, template: { metadata, spec: { containers } } },
  };
}

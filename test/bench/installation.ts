import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { DEFAULTS } from '../../api/limits.ts';
import { CONTROLLER_USER } from '../../engine/admission/registration.ts';
import { KubeClient } from '../../kube/client.ts';
import { connect, loadConfig } from '../../kube/config/config.ts';
import { ensurePrograms } from '../../tools/programs/go.ts';
import type { Cluster } from '../controlplane/cluster.ts';
import { onCluster } from '../controlplane/onCluster.ts';
import { Admission, WEBHOOK_NAMESPACE } from '../integration/webhook/fixture.ts';
import { ControllerProcess } from '../support/controllerProcess.ts';
import { readCredentials, writeKubeconfig } from '../controlplane/kubeconfig.ts';

const MANIFESTS = join(import.meta.dirname, '..', '..', 'manifests', 'install');
const RBAC = 'rbac.authorization.k8s.io';

export function say(line: string): void {
  process.stderr.write(`${line}\n`);
}

/** Controllers and the webhook with the rights of their manifests. Releases act as ServiceAccounts. */
export interface Installation {
  cluster: Cluster;
  /** Of the benchmark itself. */
  client: KubeClient;
  /** With which the benchmark and its programs reach the cluster. */
  kubeconfigPath: string;
  /** For files of the benchmark. */
  folder: string;
  /** One for each shard. */
  controllers: ControllerProcess[];
  pids: readonly number[];
  startShard: (index: number) => Promise<ControllerProcess>;
  /** Lets the Releases of a namespace do everything there. */
  grant: (namespace: string) => Promise<void>;
}

export async function onInstallation<T>(
  { shards = 1, kwok = false, flags = [] }: { shards?: number; kwok?: boolean; flags?: readonly string[] },
  measure: (installation: Installation) => Promise<T>,
): Promise<T> {
  process.env['PATH'] = `${await ensurePrograms('render', say)}${delimiter}${process.env['PATH'] ?? ''}`;
  return await onCluster({ kwok, say }, async (cluster) => {
    const folder = await mkdtemp(join(tmpdir(), 'convoy-bench-'));
    const admission = new Admission(cluster, () => '');
    const controllers: ControllerProcess[] = [];
    const transport = connect(await loadConfig({ kubeconfig: cluster.kubeconfigPath }), {
      userAgent: 'bench',
    });
    try {
      await cluster.api.request('POST', '/api/v1/namespaces', { metadata: { name: WEBHOOK_NAMESPACE } });
      for (const part of ['webhook', 'controller', 'impersonation'])
        await cluster.kubectl('apply', '--server-side', '-f', join(MANIFESTS, part, 'access.yaml'));
      const watched = ['--verb=get,list,watch', '--resource=services,deployments.apps'];
      await cluster.kubectl('create', 'clusterrole', 'watch', ...watched);
      await cluster.kubectl(
        'create',
        'clusterrolebinding',
        'watch',
        '--clusterrole=watch',
        `--user=${CONTROLLER_USER}`,
      );
      await admission.register(await admission.start());
      const kubeconfig = await ofServiceAccount(cluster, folder);
      const startShard = (index: number): Promise<ControllerProcess> =>
        ControllerProcess.start(kubeconfig, [`--shard-count=${shards}`, `--shard-index=${index}`, ...flags]);
      for (let index = 0; index < shards; index++) controllers.push(await startShard(index));
      const pids = [admission.webhook, ...controllers].map(({ pid }) => pid);
      const client = new KubeClient(transport);
      return await measure({
        cluster,
        client,
        kubeconfigPath: cluster.kubeconfigPath,
        folder,
        controllers,
        pids,
        startShard,
        grant: (namespace) => grant(cluster, namespace),
      });
    } finally {
      await Promise.all([...controllers, ...admission.webhooks].map((program) => program.stop()));
      await transport.close();
      await rm(folder, { recursive: true, force: true });
    }
  });
}

async function grant({ api }: Cluster, namespace: string): Promise<void> {
  const metadata = { name: DEFAULTS.serviceAccountName };
  await api.must('POST', `/api/v1/namespaces/${namespace}/serviceaccounts`, { metadata });
  await api.must('POST', `/apis/${RBAC}/v1/namespaces/${namespace}/rolebindings`, {
    metadata,
    roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name: 'cluster-admin' },
    subjects: [{ kind: 'ServiceAccount', ...metadata, namespace }],
  });
}

/** With a token, as in a pod. The API server would verify a client certificate again for each request. */
async function ofServiceAccount(cluster: Cluster, folder: string): Promise<string> {
  const [, , namespace = '', name = ''] = CONTROLLER_USER.split(':');
  await cluster.kubectl('create', 'serviceaccount', name, '-n', namespace);
  const token = (await cluster.kubectl('create', 'token', name, '-n', namespace, '--duration=24h')).trim();
  const path = join(folder, 'controller.kubeconfig');
  const { url } = await readCredentials(cluster.kubeconfigPath);
  await writeKubeconfig(path, { url, caPem: (await cluster.authority()).pem }, { token });
  return path;
}

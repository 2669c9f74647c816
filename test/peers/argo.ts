import type { ChildProcess } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { mkdir, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Cluster } from '../controlplane/cluster.ts';
import { freePorts } from '../controlplane/ports.ts';
import { folderOf } from './folder.ts';
import { applyFolder, type Programs } from './programs.ts';

interface ArgoOptions {
  /** Its own, which is created. */
  namespace: string;
  /** Of the Git server on localhost. */
  caPem: string;
  /** For the application controller. */
  flags?: readonly string[];
  env?: NodeJS.ProcessEnv;
  /** Whether the controller of ApplicationSets runs too. */
  hasSets?: boolean;
}

/** Runs Redis and the controllers of Argo CD beside a control plane. They need helm, kustomize and git on the PATH. */
export async function startArgo(
  cluster: Cluster,
  programs: Programs,
  options: ArgoOptions,
): Promise<{ repoServer: ChildProcess }> {
  const { namespace, caPem, flags = [], hasSets = false } = options;
  const password = randomUUID();
  await install(cluster, namespace, password);
  if (hasSets) await untilCollected(cluster, namespace);
  await programs.logIn(cluster, namespace);
  const own = (name: string): string => join(programs.folder, name);
  for (const name of ['tls', 'ssh', 'gnupg']) await mkdir(own(name));
  await writeFile(own('tls/localhost'), caPem);
  const env = {
    ...{ ARGOCD_FAKE_IN_CLUSTER: 'true', ARGOCD_GPG_ENABLED: 'false', REDIS_PASSWORD: password },
    ...{ ARGOCD_TLS_DATA_PATH: own('tls'), ARGOCD_SSH_DATA_PATH: own('ssh'), GNUPGHOME: own('gnupg') },
    ...{ ARGOCD_CONTROLLER_REPLICAS: '1', HOSTNAME: 'argocd-application-controller-0' },
    ...{
      ARGOCD_ASK_PASS_SOCK: own('ask-pass.sock'),
      PATH: `${folderOf('argocd')}:${process.env['PATH'] ?? ''}`,
    },
    ...options.env,
  };
  // The one program acts by the name under which it is called.
  const binary = join(folderOf('argocd'), 'argocd');
  const start = async (name: string, ready: RegExp, args: readonly string[]): Promise<ChildProcess> => {
    await symlink(binary, own(name));
    return await programs.start([own(name), ...args], { ready, env });
  };
  const [redis, repo, ...others] = await freePorts(4);
  const [cache, repoServer] = [`--redis=127.0.0.1:${redis}`, `127.0.0.1:${repo}`];
  await programs.start(
    [
      join(folderOf('argocd'), 'redis-server'),
      ...`--bind 127.0.0.1 --port ${redis} --requirepass ${password} --save`.split(' '),
      '',
    ],
    { ready: /Ready to accept connections/ },
  );
  const reader = await start('argocd-repo-server', /is listening on/, [
    ...[
      '--address=127.0.0.1',
      `--port=${repo}`,
      '--metrics-address=127.0.0.1',
      `--metrics-port=${others[0]}`,
    ],
    ...[cache, '--disable-tls', '--client-ca-path='],
  ]);
  await start(
    'argocd-application-controller',
    /Starting configmap\/secret informers|Configmap\/secret informer synced/i,
    [
      ...[`--namespace=${namespace}`, `--repo-server=${repoServer}`, '--repo-server-plaintext'],
      ...[cache, `--metrics-port=${others[1]}`, ...flags],
    ],
  );
  if (hasSets)
    await start('argocd-applicationset-controller', /Starting workers/, [
      ...[`--namespace=${namespace}`, `--argocd-repo-server=${repoServer}`, '--repo-server-plaintext'],
      ...['--metrics-addr=0', '--probe-addr=0', '--webhook-addr=127.0.0.1:0'],
    ]);
  return { repoServer: reader };
}

async function install(cluster: Cluster, namespace: string, password: string): Promise<void> {
  await cluster.kubectl('create', 'namespace', namespace);
  const kubectl = (...args: string[]): Promise<string> => cluster.kubectl('-n', namespace, ...args);
  await applyFolder(cluster, folderOf('argocd'), namespace);
  const key = JSON.stringify({ stringData: { 'server.secretkey': randomUUID() } });
  await kubectl('patch', 'secret', 'argocd-secret', '-p', key);
  await kubectl('create', 'secret', 'generic', 'argocd-redis', `--from-literal=auth=${password}`);
  await cluster.api.must('POST', `/apis/argoproj.io/v1alpha1/namespaces/${namespace}/appprojects`, {
    ...{ apiVersion: 'argoproj.io/v1alpha1', kind: 'AppProject', metadata: { name: 'default' } },
    spec: {
      sourceRepos: ['*'],
      destinations: [{ server: '*', namespace: '*' }],
      clusterResourceWhitelist: [{ group: '*', kind: '*' }],
    },
  });
}

/**
 * The garbage collector looks for new types every 30 seconds. If a set is deleted with `--cascade=orphan` before that, the collector may
 * finish before it has listed all Applications, and then deletes the rest. It knows both types once it has removed a probe of each.
 */
async function untilCollected(cluster: Cluster, namespace: string): Promise<void> {
  const owner = { apiVersion: 'v1', kind: 'ConfigMap', name: 'gone', uid: randomUUID() };
  const metadata = { name: 'probe', ownerReferences: [owner] };
  const spec = { project: 'default', destination: {} };
  const specs = { Application: spec, ApplicationSet: { generators: [], template: { metadata: {}, spec } } };
  const probes: string[] = [];
  for (const [kind, given] of Object.entries(specs)) {
    const resource = `${kind.toLowerCase()}s`;
    const probe = { apiVersion: 'argoproj.io/v1alpha1', kind, metadata, spec: given };
    await cluster.api.must('POST', `/apis/${probe.apiVersion}/namespaces/${namespace}/${resource}`, probe);
    probes.push(`${resource}.argoproj.io/probe`);
  }
  await cluster.kubectl('-n', namespace, 'wait', '--for=delete', '--timeout=2m', ...probes);
}

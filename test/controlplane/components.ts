import { join } from 'node:path';
import type { Command } from './child.ts';

/** Directories and ports that the flags of the programs depend on. */
export interface Layout {
  dir: string;
  binDir: string;
  etcdPort: number;
  apiServerPort: number;
  /** See ControlPlaneOptions. */
  podsOf?: string;
  issuer?: string | undefined;
}

/** Users of the control plane programs. The audit policy excludes their reads. */
export const SYSTEM_USERS = {
  controllerManager: 'system:kube-controller-manager',
  scheduler: 'system:kube-scheduler',
  kwok: 'system:kwok',
} as const;

/** Returns the paths of all files in the directory of a control plane. */
export function files(dir: string) {
  const pki = join(dir, 'pki');
  return {
    pki,
    ca: join(pki, 'ca.crt'),
    caKey: join(pki, 'ca.key'),
    serving: { cert: join(pki, 'apiserver.crt'), key: join(pki, 'apiserver.key') },
    tokens: join(pki, 'tokens.csv'),
    serviceAccount: { public: join(pki, 'sa.pub'), private: join(pki, 'sa.key') },
    adminKubeconfig: join(dir, 'admin.kubeconfig'),
    controllerManagerKubeconfig: join(dir, 'controller-manager.kubeconfig'),
    schedulerKubeconfig: join(dir, 'scheduler.kubeconfig'),
    kwokKubeconfig: join(dir, 'kwok.kubeconfig'),
    kwokConfig: join(dir, 'kwok.yaml'),
    auditLog: join(dir, 'audit.log'),
    podSocket: join(dir, 'pods.sock'),
    egressConfig: join(dir, 'egress.yaml'),
  };
}

/** Skips fsync, because test data does not have to survive a crash. */
export function etcd({ dir, binDir, etcdPort }: Layout): Command {
  const url = `http://127.0.0.1:${etcdPort}`;
  return command('etcd', binDir, {
    'data-dir': join(dir, 'etcd'),
    'listen-client-urls': url,
    'advertise-client-urls': url,
    'listen-peer-urls': 'http://127.0.0.1:0',
    'unsafe-no-fsync': 'true',
    // Heartbeats are unnecessary without peers.
    'heartbeat-interval': '1000',
    'election-timeout': '10000',
    'log-level': 'warn',
  });
}

export function apiServer({ dir, binDir, etcdPort, apiServerPort, podsOf, issuer }: Layout): Command {
  const { ca, pki, serving, serviceAccount, tokens, auditLog, egressConfig } = files(dir);
  return command('kube-apiserver', binDir, {
    'etcd-servers': `http://127.0.0.1:${etcdPort}`,
    'secure-port': String(apiServerPort),
    'bind-address': '127.0.0.1',
    'advertise-address': '127.0.0.1',
    'cert-dir': pki,
    'client-ca-file': ca,
    'token-auth-file': tokens,
    'tls-cert-file': serving.cert,
    'tls-private-key-file': serving.key,
    'service-account-key-file': serviceAccount.public,
    'service-account-signing-key-file': serviceAccount.private,
    'service-account-issuer': issuer ?? 'https://kubernetes.default.svc.cluster.local',
    'service-cluster-ip-range': '10.96.0.0/16',
    'authorization-mode': 'RBAC',
    'endpoint-reconciler-type': 'none',
    // Without kube-proxy, the API server has to reach webhooks and APIServices through their endpoints.
    'enable-aggregator-routing': 'true',
    'allow-privileged': 'true',
    'shutdown-watch-termination-grace-period': '1s',
    'audit-policy-file': join(import.meta.dirname, 'audit-policy.yaml'),
    'audit-log-path': auditLog,
    'audit-log-maxsize': '10000',
    ...(podsOf === undefined ? {} : { 'egress-selector-config-file': egressConfig }),
  });
}

/** Raises the request rate, because the default would slow down every wave of Deployments. */
export function controllerManager({ dir, binDir }: Layout): Command {
  const { ca, caKey, serviceAccount, controllerManagerKubeconfig } = files(dir);
  return command('kube-controller-manager', binDir, {
    kubeconfig: controllerManagerKubeconfig,
    'secure-port': '0',
    'service-account-private-key-file': serviceAccount.private,
    'root-ca-file': ca,
    'cluster-signing-cert-file': ca,
    'cluster-signing-key-file': caKey,
    'use-service-account-credentials': 'true',
    'leader-elect': 'false',
    'kube-api-qps': '500',
    'kube-api-burst': '1000',
    // Disabled because it polls for disks ten times per second, and there are none.
    controllers: '*,-persistentvolume-attach-detach-controller',
    // Interval in which autoscalers are evaluated; no event triggers them earlier.
    'horizontal-pod-autoscaler-sync-period': '1s',
  });
}

export function scheduler({ dir, binDir }: Layout): Command {
  return command('kube-scheduler', binDir, {
    kubeconfig: files(dir).schedulerKubeconfig,
    'secure-port': '0',
    'leader-elect': 'false',
    'kube-api-qps': '500',
    'kube-api-burst': '1000',
  });
}

export function kwok({ dir, binDir }: Layout): Command {
  const { kwokKubeconfig, kwokConfig } = files(dir);
  return command('kwok', binDir, {
    kubeconfig: kwokKubeconfig,
    config: kwokConfig,
    'manage-all-nodes': 'true',
  });
}

/** Stands in for kwok, as the same user. */
export function simulator({ dir, podsOf }: Layout): Command {
  const main = join(import.meta.dirname, '../kubelet/simulator/main.ts');
  const flags = [
    `--kubeconfig=${files(dir).kwokKubeconfig}`,
    ...(podsOf === undefined ? [] : [`--pods-of=${podsOf}`]),
  ];
  return { name: 'simulator', path: process.execPath, args: [main, ...flags] };
}

function command(name: string, binDir: string, flags: Readonly<Record<string, string>>): Command {
  const args = Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`);
  return { name, path: join(binDir, name), args };
}

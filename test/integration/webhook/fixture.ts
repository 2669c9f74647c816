import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, beforeAll } from 'vitest';
import { API_VERSION } from '../../../api/group.ts';
import {
  mutatingConfiguration,
  type Registration,
  validatingConfiguration,
} from '../../../engine/admission/registration.ts';
import type { ApiAccess } from '../../controlplane/apiAccess.ts';
import type { Cluster } from '../../controlplane/cluster.ts';
import { useCluster, useNamespace } from '../../controlplane/fixture.ts';
import { tied } from '../../controlplane/processes.ts';
import { WebhookProcess } from '../../support/webhookProcess.ts';
import { endInput } from '../../support/input.ts';
import { releasesPath } from '../../support/releases.ts';
import { WAIT_LIMIT_MS } from '../../controlplane/limits.ts';

export const WEBHOOK_NAMESPACE = 'convoy-system';
const WEBHOOK_USER = `system:serviceaccount:${WEBHOOK_NAMESPACE}:convoy-webhook`;
const ACCESS = new URL('../../../manifests/install/webhook/access.yaml', import.meta.url).pathname;
const PAUSE_MS = 50;
const CONFIGURATIONS = '/apis/admissionregistration.k8s.io/v1';
export const VALIDATING = `${CONFIGURATIONS}/validatingwebhookconfigurations/convoy`;
export const MUTATING = `${CONFIGURATIONS}/mutatingwebhookconfigurations/convoy`;
export const CONFIGURATION_PATHS = [VALIDATING, MUTATING];

export interface Answer {
  code: number;
  stdout: string;
  stderr: string;
}

/**
 * The cluster of the test worker with the webhook installed. While it is registered, Convoy objects can only
 * be changed if it responds.
 */
export class Admission {
  readonly cluster: Cluster;
  readonly #namespace: () => string;
  webhooks: WebhookProcess[] = [];

  constructor(cluster: Cluster, namespace: () => string) {
    this.cluster = cluster;
    this.#namespace = namespace;
  }

  get api(): ApiAccess {
    return this.cluster.api;
  }

  get namespace(): string {
    return this.#namespace();
  }

  /** The replica that the API server calls. */
  get webhook(): WebhookProcess {
    const [first] = this.webhooks;
    if (first === undefined) throw new Error('the webhook only runs during the tests of this file');
    return first;
  }

  /** Starts another replica with the ServiceAccount of the manifests. */
  async start(flags: readonly string[] = [], command?: typeof tied): Promise<WebhookProcess> {
    const kubeconfig = await this.cluster.kubeconfigFor(WEBHOOK_USER);
    const webhook = await WebhookProcess.start(
      kubeconfig,
      ['--namespace', WEBHOOK_NAMESPACE, ...flags],
      command,
    );
    this.webhooks.push(webhook);
    return webhook;
  }

  /** Registers a replica by URL, and waits until the API server uses it. */
  async register(webhook: WebhookProcess): Promise<void> {
    const url = await webhook.url;
    const registration: Registration = {
      name: 'convoy',
      client: { url },
      exemptNamespaces: ['kube-system', WEBHOOK_NAMESPACE],
    };
    for (const configuration of [validatingConfiguration(registration), mutatingConfiguration(registration)])
      await this.api.must('POST', `${CONFIGURATIONS}/${configuration.kind.toLowerCase()}s`, configuration);
    for (const path of CONFIGURATION_PATHS) await this.holdsBundle(path);
    const endMs = performance.now() + WAIT_LIMIT_MS;
    for (;;) {
      const answer = await this.answerToInvalid();
      if (answer.includes('denied the request')) return;
      if (performance.now() > endMs) throw new Error(`the API server does not use the webhook: ${answer}`);
      await delay(PAUSE_MS);
    }
  }

  /** What the API server says about a Release that only the webhook can reject. Nothing is created. */
  async answerToInvalid(): Promise<string> {
    const invalid = release({ source: { inline: 'kind: [' } }, { name: 'invalid' });
    const { body } = await this.api.request('POST', `${releasesPath('default')}?dryRun=All`, invalid);
    return JSON.stringify(body);
  }

  /** Runs kubectl as cluster-admin or with another kubeconfig. Resolves even if kubectl fails. */
  kubectl(
    args: readonly string[],
    { stdin = '', kubeconfig = this.cluster.kubeconfigPath } = {},
  ): Promise<Answer> {
    const env = { ...process.env, KUBECONFIG: kubeconfig };
    return new Promise((resolve, reject) => {
      const child = execFile(
        ...tied(join(this.cluster.binDir, 'kubectl'), args),
        { env },
        (error, stdout, stderr) => {
          if (error === null) resolve({ code: 0, stdout, stderr });
          else if (typeof error.code === 'number') resolve({ code: error.code, stdout, stderr });
          else reject(new Error('kubectl did not run', { cause: error }));
        },
      );
      endInput(child, stdin);
    });
  }

  /** Runs `kubectl apply -f -` in the namespace of the test. */
  apply(manifest: object, flags: readonly string[] = [], kubeconfig?: string): Promise<Answer> {
    return this.kubectl(['apply', '-n', this.namespace, ...flags, '-f', '-'], {
      stdin: JSON.stringify(manifest),
      ...(kubeconfig === undefined ? {} : { kubeconfig }),
    });
  }

  /** Returns the CA bundle (PEM) of the webhook configuration. */
  async bundle(): Promise<string> {
    const configuration = await this.api.must('GET', VALIDATING);
    const [webhook] = configuration['webhooks'] as { clientConfig: { caBundle: string } }[];
    return Buffer.from(webhook?.clientConfig.caBundle ?? '', 'base64').toString('utf8');
  }

  /** Returns the path by which only the API server calls the webhook. */
  async secretPath(): Promise<string> {
    const configuration = await this.api.must('GET', VALIDATING);
    const [webhook] = configuration['webhooks'] as { clientConfig: { url: string } }[];
    return new URL(webhook?.clientConfig.url ?? '').pathname.split('/').at(-1) ?? '';
  }

  /** Waits until the stored configuration has a CA bundle. */
  async holdsBundle(path: string): Promise<void> {
    await this.api.waitForNamed(path.slice(0, path.lastIndexOf('/')), 'convoy', (configuration) =>
      (configuration['webhooks'] as { clientConfig: { caBundle?: string } }[]).every(
        ({ clientConfig }) => clientConfig.caBundle !== undefined,
      ),
    );
  }
}

/** Call this at the top of a test file. */
export function useAdmission({
  replicas = 1,
  flags = [] as readonly string[],
  command = tied,
  cluster = useCluster(),
} = {}): Admission {
  const admission = new Admission(cluster, useNamespace(cluster));
  beforeAll(async () => {
    // The namespace may already exist from another test file.
    await admission.api.request('POST', '/api/v1/namespaces', { metadata: { name: WEBHOOK_NAMESPACE } });
    await admission.kubectl(['apply', '--server-side', '-f', ACCESS]);
    if (replicas > 0) await admission.register(await admission.start(flags, command));
  });
  afterAll(async () => {
    for (const path of CONFIGURATION_PATHS) await admission.api.request('DELETE', path);
    await Promise.all(admission.webhooks.map((webhook) => webhook.stop()));
    await admission.api.must('DELETE', `/api/v1/namespaces/${WEBHOOK_NAMESPACE}/secrets`);
  });
  return admission;
}

export function release(spec: object, metadata: object = {}): object {
  return {
    apiVersion: API_VERSION,
    kind: 'Release',
    metadata: { name: 'shop', ...metadata },
    spec,
  };
}

import type { DataObject } from '../../engine/source/variables.ts';
import type { KubeClient, ObjectName } from '../../kube/client.ts';
import { SECRETS } from '../../kube/resource.ts';
import { isAlreadyExists, isConflict } from '../../kube/transport/errors.ts';
import type { Log } from '../../runtime/program/log.ts';
import { fromData, type Material, namesOf, toData, validityOf } from './material.ts';
import { nextStep, type CertificateStep } from './schedule.ts';
import type { SecretWatch } from './secret.ts';
import { newPath, takeStep } from './steps.ts';

export interface RotatorOptions {
  client: KubeClient;
  /** The Secret that all replicas share. */
  at: Required<ObjectName>;
  secret: SecretWatch;
  /** DNS names and IP addresses of the serving certificate. */
  names: readonly string[];
  /** Lifetime of a serving certificate. */
  lifetimeMs: number;
  /** Whether the API server trusts an authority (PEM). */
  isTrusted: (authority: string) => boolean;
  now: () => Date;
  log: Log;
  /** Called with the content of the Secret whenever it has certificates. */
  onMaterial: (material: Material) => void;
}

/**
 * Renews the certificates in a Secret. Any replica can do this: writes include the resourceVersion, so if two
 * replicas write at the same time, the second one fails and uses the certificates of the first.
 */
export class CertificateRotator {
  readonly #options: RotatorOptions;
  /** Whether this process has created the secret path: while no webhook answers, the API server shows it in its errors. */
  #hasNewPath = false;

  constructor(options: RotatorOptions) {
    this.#options = options;
  }

  /**
   * Performs the next step if it is due, otherwise passes on the content of the Secret.
   * @returns the delay until the next step, in milliseconds; undefined if a change of the Secret will trigger
   * it
   */
  async keep(): Promise<number | undefined> {
    const { names, lifetimeMs, isTrusted, now, onMaterial, secret: watch } = this.#options;
    if (!watch.hasSynced) return undefined;
    const [secret] = watch.list();
    const material = secret === undefined ? undefined : fromData(secret.data ?? {});
    const nowMs = now().getTime();
    const at = { names, lifetimeMs, isAnnounced: isTrusted(material?.next?.cert ?? '') };
    const { step, atMs } = nextStep(material, at, nowMs);
    if (atMs > nowMs) {
      if (material !== undefined) onMaterial(material);
      if (material === undefined || this.#hasNewPath) return atMs - nowMs;
      await this.#write({ ...material, secretPath: newPath() }, secret).catch(unlessTaken);
      this.#hasNewPath = true;
      return undefined;
    }
    await this.#take(step, material, secret);
    return undefined;
  }

  async #take(
    step: CertificateStep,
    material: Material | undefined,
    secret: DataObject | undefined,
  ): Promise<void> {
    const { names, lifetimeMs, now, log } = this.#options;
    const made = await takeStep(step, material, { names, lifetimeMs }, now());
    try {
      await this.#write(made, secret);
      const until = new Date(validityOf(made.serving.cert).toMs).toISOString();
      log.info({ step, names: namesOf(made.serving.cert), until }, 'certificates were renewed');
    } catch (error) {
      unlessTaken(error);
      log.info({ step }, 'another replica has renewed the certificates');
    }
  }

  async #write(material: Material, secret: DataObject | undefined): Promise<void> {
    const { client, at } = this.#options;
    const data = toData(material);
    if (secret !== undefined) {
      const { resourceVersion } = secret.metadata;
      await client.patch(SECRETS, at, { type: 'merge', patch: { metadata: { resourceVersion }, data } });
      return;
    }
    const present = Object.fromEntries(Object.entries(data).filter(([, value]) => value !== null));
    const created = {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: at,
      type: 'kubernetes.io/tls',
      data: present,
    };
    await client.create(SECRETS, created);
  }
}

/** Throws unless another replica has written the Secret at the same time. */
function unlessTaken(error: unknown): void {
  if (!isConflict(error) && !isAlreadyExists(error)) throw error;
}

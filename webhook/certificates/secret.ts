import { type KubeObject, storeKey } from '../../api/object.ts';
import type { KubeClient, ObjectName } from '../../kube/client.ts';
import { SECRETS } from '../../kube/resource.ts';
import { listWatchOf } from '../../kube/watch/listWatch.ts';
import { Reflector, type ReflectorFault } from '../../kube/watch/reflector.ts';

export interface Secret extends KubeObject {
  data?: Record<string, string>;
}

export interface SecretWatchOptions {
  client: KubeClient;
  secret: Required<ObjectName>;
  onFault: (fault: ReflectorFault) => void;
  /** Called when the Secret is first loaded, and whenever it changes or is deleted. */
  onChange: () => void;
}

/** Watches a single Secret. */
export class SecretWatch {
  readonly #options: SecretWatchOptions;
  readonly #secrets: Reflector<Secret>;

  constructor(options: SecretWatchOptions) {
    this.#options = options;
    const { client, secret, onFault, onChange } = options;
    this.#secrets = new Reflector(
      listWatchOf<Secret>(client, SECRETS, {
        namespace: secret.namespace,
        fieldSelector: `metadata.name=${secret.name}`,
      }),
      { onFault },
    );
    this.#secrets.onChange(onChange);
  }

  /** Whether the watch has loaded the Secret or found that it does not exist. */
  get isKnown(): boolean {
    return this.#secrets.hasSynced;
  }

  /** Last known state; undefined if the Secret does not exist. */
  get current(): Secret | undefined {
    return this.#secrets.get(storeKey(this.#options.secret));
  }

  async run(signal: AbortSignal): Promise<void> {
    void this.#secrets.synced.then(this.#options.onChange, () => undefined);
    await this.#secrets.run(signal);
  }
}

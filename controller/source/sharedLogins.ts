import { SHARED_LOGINS } from '../../api/annotations.ts';
import { listsNamespace } from '../../api/namespaceList.ts';
import type { KubeObject } from '../../api/object.ts';
import { SourceError } from '../../engine/source/fetched.ts';
import { readSharedLogin, type SharedLogin } from '../../engine/source/sharedLogin.ts';
import type { KubeClient } from '../../kube/client.ts';
import { SECRETS } from '../../kube/resource.ts';
import { isForbidden } from '../../kube/transport/errors.ts';
import { type Reflector, type ReflectorFault, reflectorOf } from '../../kube/watch/reflector.ts';

interface Callbacks {
  /** Gets which namespaces a login was for, or is for now. */
  change: (concerns: (namespace: string) => boolean) => void;
  invalid: (secret: KubeObject, problem: string) => void;
  fault: (fault: ReflectorFault) => void;
}

/** The shared logins in the namespace of the controller, from one watch. */
export class SharedLogins {
  readonly #secrets: Reflector<KubeObject>;
  readonly #valid = new Map<string, SharedLogin>();
  readonly #on: Callbacks;
  #hasFailed = false;

  constructor(client: KubeClient, namespace: string, on: Callbacks) {
    this.#on = on;
    this.#secrets = reflectorOf(client, SECRETS, {
      scope: { namespace, labelSelector: SHARED_LOGINS },
      onFault: (fault) => {
        this.#hasFailed = true;
        on.fault(fault);
      },
    });
    this.#secrets.addHandler({
      onAdd: (secret) => this.#learn(secret),
      onUpdate: (secret) => this.#learn(secret),
      onDelete: ({ metadata }) => this.#set(metadata.name, undefined),
    });
  }

  async run(signal: AbortSignal): Promise<void> {
    await this.#secrets.run(signal);
  }

  /** @throws SourceError while they are unknown, since a fetch without its login would fail for a wrong reason */
  readonly all = async (): Promise<SharedLogin[]> => {
    await Promise.allSettled([this.#secrets.first]);
    const error = this.#secrets.fault?.error;
    // An installation that may not read them has none. The watch logs that.
    if (this.#secrets.hasSynced || isForbidden(error)) return [...this.#valid.values()];
    throw new SourceError('the shared logins cannot be read yet: Convoy retries automatically', {
      retryable: true,
      cause: error,
    });
  };

  #learn(secret: KubeObject): void {
    const read = readSharedLogin(secret);
    if ('problem' in read) this.#on.invalid(secret, read.problem);
    this.#set(secret.metadata.name, 'problem' in read ? undefined : read);
  }

  #set(name: string, login: SharedLogin | undefined): void {
    const listed = [this.#valid.get(name), login].flatMap((one) => one?.namespaces ?? []);
    if (login === undefined) this.#valid.delete(name);
    else this.#valid.set(name, login);
    // The first list changes nothing, unless sources have gone on without it.
    if (this.#secrets.hasSynced || this.#hasFailed)
      this.#on.change((namespace) => listsNamespace(listed, namespace));
  }
}

import type { Log } from '../../runtime/program/log.ts';
import { type KeyPair, servingOf } from './material.ts';
import type { SecretWatch } from './secret.ts';

/** Serves a certificate that another tool, such as cert-manager, maintains in the Secret. */
export class GivenCertificate {
  readonly #secret: SecretWatch;
  readonly #log: Log;
  readonly #onServing: (serving: KeyPair) => void;

  constructor(secret: SecretWatch, log: Log, onServing: (serving: KeyPair) => void) {
    this.#secret = secret;
    this.#log = log;
    this.#onServing = onServing;
  }

  /** Uses the certificate from the Secret. If it is invalid, logs a warning and keeps the previous one. */
  keep(): undefined {
    if (!this.#secret.hasSynced) return;
    const serving = servingOf(this.#secret.list()[0]?.data ?? {});
    if (serving !== undefined) this.#onServing(serving);
    else
      this.#log.warn(
        'the Secret has no valid certificate in tls.crt with a matching key in tls.key: waiting for it',
      );
  }
}

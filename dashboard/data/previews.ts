// Fetching and rendering what a tenant has written can take any amount of memory. So it happens in processes with limits.
import type { Question } from '../../client/dashboard/questions.ts';
import { defined } from '../../engine/objects/value.ts';
import { SandboxEnded } from '../../runtime/sandbox/sandbox.ts';
import { Sandboxes } from '../../runtime/sandbox/sandboxes.ts';
import { NEVER } from '../../runtime/time/clock.ts';
import type { Home, Identity } from './identity.ts';

export interface PreviewJob extends Pick<Home, 'config' | 'networks'> {
  identity: Identity;
  question: Question;
}

/** Programs, proxies and certificate authorities. No key or login of the server is among them. */
const INHERITED =
  /^(?:PATH|(?:HTTPS?|NO|ALL)_PROXY|SSL_CERT_(?:FILE|DIR)|NODE_EXTRA_CA_CERTS|KUBERNETES_SERVICE_HOST|CONVOY_RENDER_(?:MEMORY|TIME))$/i;

export class Previews {
  readonly #home: Home;
  readonly #sandboxes = new Sandboxes<PreviewJob, object>({
    file: new URL('./worker.ts', import.meta.url),
    places: 2,
    heapMiB: 192,
    timeoutMs: 120_000,
    idleMs: 30_000,
    mayRunPrograms: true,
    network: {
      env: defined(Object.fromEntries(Object.entries(process.env).filter(([name]) => INHERITED.test(name)))),
    },
  });

  constructor(home: Home) {
    this.#home = home;
  }

  async ask(identity: Identity, question: Question): Promise<object> {
    const { config, networks } = this.#home;
    try {
      return await this.#sandboxes.run(
        { config, networks, identity, question },
        { group: identity.groups.join(), signal: NEVER },
      );
    } catch (error) {
      if (!(error instanceof SandboxEnded)) throw error;
      const command = `kubectl convoy release diff ${question.name} -n ${question.namespace}`;
      return {
        ok: false,
        text: `The dashboard cannot show this: ${error.message}. On your machine, run: ${command}`,
      };
    }
  }

  close(): void {
    this.#sandboxes.close();
  }
}

import { setTimeout as elapse } from 'node:timers/promises';
import pLimit from 'p-limit';
import { Agent, request } from 'undici';
import type { Fleet } from '../../api/fleet/fleet.ts';
import type { KubeObject } from '../../api/object.ts';
import type { KubeClient } from '../../kube/client.ts';
import { SECRETS } from '../../kube/resource.ts';
import type { AllowedNetworks } from '../../runtime/web/allowedNetworks.ts';
import type { FleetRollout } from '../../api/fleet/rollout.ts';

const TIMEOUT_MS = 5_000;
const TRIES = 3;
const AT_ONCE = 10;
/** More messages than this wait only if receivers hang; they are dropped. */
const MAX_WAITING = 1_000;

export interface NotifierOptions {
  /** Reads the Secret with the URL, with the rights of the Fleet. */
  clientOf: (fleet: Fleet) => KubeClient;
  /** Where receivers may be. */
  networks: AllowedNetworks;
  onError: (fleet: Fleet, message: string) => void;
}

/** What has happened to a rollout. */
export interface News {
  reason: string;
  message: string;
  rollout: FleetRollout;
}

const BODIES: Readonly<Record<'Slack' | 'JSON', (fleet: Fleet, news: News) => object>> = {
  Slack: ({ metadata: { name, namespace = '' } }, { message }) => {
    // A reason or a member could otherwise mention a whole channel.
    const text = message.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
    return {
      text: `Fleet ${name} in ${namespace}, ${text}\n\`kubectl convoy fleet why ${name} -n ${namespace}\``,
    };
  },
  JSON: (
    { metadata: { name: fleet, namespace } },
    { reason: event, message, rollout: { metadata, spec, status = {} } },
  ) => {
    const { state, mode, wave, pause } = status;
    const { version, sourceVersion } = spec;
    return {
      event,
      namespace,
      fleet,
      rollout: metadata.name,
      version,
      sourceVersion,
      state,
      mode,
      wave,
      pause,
      message,
    };
  },
};

/** Tells people about rollouts. A message may be lost, and none ever delays a rollout. */
export class Notifier {
  readonly #options: NotifierOptions;
  readonly #limit = pLimit(AT_ONCE);
  readonly #agent: Agent;
  readonly #end = new AbortController();

  constructor(options: NotifierOptions) {
    this.#options = options;
    this.#agent = new Agent({ connect: { timeout: TIMEOUT_MS, lookup: options.networks.lookup } });
  }

  /** Returns at once. */
  send(fleet: Fleet, news: News): void {
    for (const { format, secretRef } of fleet.spec.notifications ?? [])
      if (this.#limit.pendingCount < MAX_WAITING)
        void this.#limit(() =>
          this.#deliver(fleet, secretRef.name, JSON.stringify(BODIES[format](fleet, news))),
        );
  }

  async stop(): Promise<void> {
    this.#end.abort();
    this.#limit.clearQueue();
    await this.#agent.destroy();
  }

  async #deliver(fleet: Fleet, secret: string, text: string): Promise<void> {
    for (let tries = 1; !this.#end.signal.aborted; tries += 1) {
      try {
        await this.#post(await this.#urlIn(fleet, secret), text);
        return;
      } catch (error) {
        if (tries === TRIES) {
          // The URL is a secret, and the message of an error may contain it.
          const why = error instanceof NotifierError ? error.message : 'its receiver does not answer';
          this.#options.onError(fleet, `the notification of Secret ${secret} was not sent: ${why}`);
          return;
        }
        await elapse(tries * 1_000, undefined, { signal: this.#end.signal }).catch(() => undefined);
      }
    }
  }

  /** @throws NotifierError */
  async #urlIn(fleet: Fleet, name: string): Promise<string> {
    const { namespace = '' } = fleet.metadata;
    const secret = await this.#options
      .clientOf(fleet)
      .get<KubeObject & { data?: Record<string, string> }>(SECRETS, { namespace, name })
      .catch((cause: unknown) => {
        throw new NotifierError('the ServiceAccount of the Fleet cannot read it', { cause });
      });
    const url = Buffer.from(secret.data?.['url'] ?? '', 'base64')
      .toString()
      .trim();
    if (!url.startsWith('https://') || !URL.canParse(url))
      throw new NotifierError('it needs an https URL under the key url');
    return url;
  }

  async #post(url: string, text: string): Promise<void> {
    this.#options.networks.checkUrl(url);
    const { statusCode, body } = await request(url, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: text,
      dispatcher: this.#agent,
      signal: AbortSignal.any([this.#end.signal, AbortSignal.timeout(TIMEOUT_MS)]),
    });
    await body.dump();
    if (statusCode >= 300) throw new NotifierError(`its receiver answers ${statusCode}`);
  }
}

/** Its message contains no secret. */
class NotifierError extends Error {
  override name = 'NotifierError';
}

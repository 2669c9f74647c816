import pLimit from 'p-limit';
import type { Fleet } from '../../api/fleet/fleet.ts';
import type { KubeObject } from '../../api/object.ts';
import type { KubeClient } from '../../kube/client.ts';
import { SECRETS } from '../../kube/resource.ts';
import type { AllowedNetworks } from '../../runtime/web/allowedNetworks.ts';
import type { FleetRollout } from '../../api/fleet/rollout.ts';
import { NotDelivered, Outbox } from '../../runtime/web/outbox.ts';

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
  readonly #outbox: Outbox;
  /** Secrets are read one after another, so that the messages keep their order. */
  readonly #inOrder = pLimit(1);

  constructor(options: NotifierOptions) {
    this.#options = options;
    this.#outbox = new Outbox(options.networks);
  }

  /** Returns at once. */
  send(fleet: Fleet, news: News): void {
    for (const {
      format,
      secretRef: { name },
    } of fleet.spec.notifications ?? [])
      this.#inOrder(() => this.#urlIn(fleet, name))
        .then((url) => this.#outbox.post(url, BODIES[format](fleet, news)))
        .catch((error: unknown) => {
          // The URL is a secret, and the message of another error may contain it.
          const why = error instanceof NotDelivered ? error.message : 'its receiver does not answer';
          this.#options.onError(fleet, `the notification of Secret ${name} was not sent: ${why}`);
        });
  }

  async stop(): Promise<void> {
    this.#inOrder.clearQueue();
    await this.#outbox.stop();
  }

  /** @throws NotDelivered */
  async #urlIn(fleet: Fleet, name: string): Promise<string> {
    const { namespace = '' } = fleet.metadata;
    const secret = await this.#options
      .clientOf(fleet)
      .get<KubeObject & { data?: Record<string, string> }>(SECRETS, { namespace, name })
      .catch((cause: unknown) => {
        throw new NotDelivered('the ServiceAccount of the Fleet cannot read it', { cause });
      });
    const url = Buffer.from(secret.data?.['url'] ?? '', 'base64')
      .toString()
      .trim();
    if (!url.startsWith('https://') || !URL.canParse(url))
      throw new NotDelivered('it needs an https URL under the key url');
    return url;
  }
}

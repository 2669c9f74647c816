import type { Fleet } from '../../api/fleet/fleet.ts';
import type { FleetRollout } from '../../api/fleet/rollout.ts';
import { slackBody } from '../../engine/notifications/bodies.ts';
import type { KubeClient } from '../../kube/client.ts';
import type { Sender } from '../base/sender.ts';

export interface NotifierOptions {
  /** Reads the Secret with the URL, with the rights of the Fleet. */
  clientOf: (fleet: Fleet) => KubeClient;
  sender: Sender;
  onError: (fleet: Fleet, message: string) => void;
}

/** What has happened to a rollout. */
export interface News {
  reason: string;
  message: string;
  rollout: FleetRollout;
}

const BODIES: Readonly<Record<'Slack' | 'JSON', (fleet: Fleet, news: News) => object>> = {
  Slack: ({ metadata: { name, namespace = '' } }, { message }) =>
    slackBody(`Fleet ${name} in ${namespace}, ${message}\nkubectl convoy fleet why ${name} -n ${namespace}`),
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

/** Tells people about rollouts. */
export class Notifier {
  readonly #options: NotifierOptions;

  constructor(options: NotifierOptions) {
    this.#options = options;
  }

  /** Returns at once. */
  send(fleet: Fleet, news: News): void {
    const { sender, clientOf, onError } = this.#options;
    const { namespace = '' } = fleet.metadata;
    for (const { format, secretRef } of fleet.spec.notifications ?? []) {
      const to = { client: clientOf(fleet), namespace, name: secretRef.name };
      sender.send(to, BODIES[format](fleet, news), (message) => onError(fleet, message));
    }
  }
}

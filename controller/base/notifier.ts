import { type Format, FORMATS, type Message } from '../../api/notifications.ts';
import type { KubeObject } from '../../api/object.ts';
import { isWanted } from '../../engine/notifications/messages.ts';
import type { KubeClient } from '../../kube/client.ts';
import type { Sender } from './sender.ts';

interface WithReceivers extends KubeObject {
  spec: { notifications?: { format: Format; secretRef: { name: string }; events?: string[] }[] };
}

export interface NotifierOptions<T, News> {
  sender: Sender;
  messageOf: (object: T, news: News) => Message;
  /** Reads the Secret with the URL, with the rights of the object. */
  clientOf: (object: T) => KubeClient;
  onError: (object: T, message: string) => void;
}

/** Tells the receivers of a Release or a Fleet what they have asked for. */
export class Notifier<T extends WithReceivers, News> {
  readonly #options: NotifierOptions<T, News>;

  constructor(options: NotifierOptions<T, News>) {
    this.#options = options;
  }

  /** Returns at once. */
  send(object: T, news: readonly News[]): void {
    const { sender, messageOf, clientOf, onError } = this.#options;
    const { namespace = '' } = object.metadata;
    const receivers = object.spec.notifications ?? [];
    for (const message of news.map((one) => messageOf(object, one)))
      for (const { format, secretRef } of receivers.filter((one) => isWanted(one, message))) {
        const to = { client: clientOf(object), namespace, name: secretRef.name };
        sender.send(to, FORMATS[format](message), (why) => onError(object, why));
      }
  }
}

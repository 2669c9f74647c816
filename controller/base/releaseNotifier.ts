import type { Release } from '../../api/release.ts';
import { bodyFor } from '../../engine/notifications/bodies.ts';
import type { ReleaseNews } from '../../engine/notifications/news.ts';
import type { KubeClient } from '../../kube/client.ts';
import type { Sender } from './sender.ts';

export interface ReleaseNotifierOptions {
  sender: Sender;
  /** Reads the Secret with the URL, with the rights of the Release. */
  clientOf: (release: Release) => KubeClient;
  onError: (release: Release, message: string) => void;
}

/** Tells the receivers of a Release what they have asked for. */
export class ReleaseNotifier {
  readonly #options: ReleaseNotifierOptions;

  constructor(options: ReleaseNotifierOptions) {
    this.#options = options;
  }

  /** Returns at once. */
  send(release: Release, news: readonly ReleaseNews[]): void {
    const { sender, clientOf, onError } = this.#options;
    const { namespace = '' } = release.metadata;
    for (const one of news)
      for (const receiver of release.spec.notifications ?? []) {
        const body = bodyFor(receiver, release, one);
        if (body === undefined) continue;
        const to = { client: clientOf(release), namespace, name: receiver.secretRef.name };
        sender.send(to, body, (message) => onError(release, message));
      }
  }
}

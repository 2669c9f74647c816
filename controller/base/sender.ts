import { setTimeout as delay } from 'node:timers/promises';
import { LRUCache } from 'lru-cache';
import pLimit from 'p-limit';
import type { Post } from '../../api/notifications.ts';
import type { KubeObject } from '../../api/object.ts';
import { secretText } from '../../kube/secretText.ts';
import type { KubeClient } from '../../kube/client.ts';
import { SECRETS } from '../../kube/resource.ts';
import { isRetryable } from '../../kube/transport/errors.ts';
import type { AllowedNetworks } from '../../runtime/web/allowedNetworks.ts';
import { NotDelivered, Outbox } from '../../runtime/web/outbox.ts';
import { within } from '../../runtime/time/clock.ts';
import { CommitPosts, type Telling } from './commitPosts.ts';
import { pageUrl } from '../../api/dashboard.ts';

const READS = 3;
const PAUSE_MS = 1_000;

/** The Secret with the URL of a receiver. */
export interface Address {
  /** Has the rights of the Release or Fleet. */
  client: KubeClient;
  namespace: string;
  name: string;
  /** Set for the status of a commit. */
  commit?: Telling;
}

interface Receiver {
  installation: string;
  /** @throws NotDelivered */
  token: () => string;
}

type Found = Pick<Receiver, 'token'> & { url: string; uid: string };

/** Sends the notifications of Releases and Fleets. A message may be lost, and none ever delays anything else. */
export class Sender {
  readonly #outbox: Outbox;
  readonly #commits: CommitPosts;
  /** Secrets are read one after another, so that the messages keep their order. */
  readonly #inOrder = pLimit(1);
  readonly #underWay = new Set<Promise<unknown>>();
  /** Who was told that a commit is pending. The Secret may go with its Namespace before the Release does. */
  readonly #pending = new LRUCache<string, Found>({ maxSize: 10_000, sizeCalculation: () => 1 });

  readonly #installation: string | undefined;
  readonly #dashboard: string | undefined;

  /** @param networks where receivers may be. @param installation names this one in the statuses of commits */
  constructor(networks: AllowedNetworks, installation?: string, dashboard?: string) {
    this.#dashboard = dashboard;
    this.#installation = installation;
    this.#outbox = new Outbox(networks);
    this.#commits = new CommitPosts(this.#outbox);
  }

  /** The page of an object; undefined without a shared dashboard. */
  linkTo(object: KubeObject): string | undefined {
    return this.#dashboard && pageUrl(this.#dashboard, object);
  }

  /** Returns at once. */
  send(to: Address, postOf: (receiver: Receiver) => Post, onError: (message: string) => void): void {
    const sending = this.#inOrder(() => this.#receiverAt(to))
      .then(async ({ url, token, uid }) => {
        // The Secret is another one in each cluster.
        const post = postOf({ token, installation: this.#installation ?? uid.slice(0, 8) });
        await (to.commit === undefined
          ? this.#outbox.post(url, post.body, post)
          : this.#commits.post(url, post, to.commit));
      })
      .catch((error: unknown) => {
        // The URL is a secret, and the message of another error may contain it.
        const why = error instanceof NotDelivered ? error.message : 'its receiver does not answer';
        onError(`the notification of Secret ${to.name} was not sent: ${why}`);
      });
    this.#underWay.add(sending);
    void sending.then(() => this.#underWay.delete(sending));
  }

  /** @throws NotDelivered */
  async #receiverAt({ commit, ...to }: Address): Promise<Found> {
    if (commit === undefined) return await receiverAt(to);
    const found = await receiverAt(to).catch((error: unknown) => {
      const told = commit.state === 'Replaced' ? this.#pending.get(commit.key) : undefined;
      if (told === undefined) throw error;
      return told;
    });
    if (commit.state === 'Pending') this.#pending.set(commit.key, found);
    else this.#pending.delete(commit.key);
    return found;
  }

  /** @param waitMs for the messages that are under way */
  async stop(waitMs = 0): Promise<void> {
    if (waitMs > 0) await within(Promise.all(this.#underWay), waitMs);
    this.#inOrder.clearQueue();
    await this.#outbox.stop();
  }
}

/** @throws NotDelivered */
async function secretAt({ client, ...at }: Address): Promise<KubeObject> {
  for (let tried = 1; ; tried++) {
    try {
      return await client.get(SECRETS, at);
    } catch (cause) {
      if (!isRetryable(cause))
        throw new NotDelivered('it does not exist, or the ServiceAccount may not get it', { cause });
      if (tried === READS) throw new NotDelivered('the API server does not answer', { cause });
      await delay(PAUSE_MS, undefined, { ref: false });
    }
  }
}

/** @throws NotDelivered */
async function receiverAt(to: Address): Promise<Found> {
  const secret = await secretAt(to);
  const read = (key: string): string => secretText(secret, key).trim();
  const url = read('url');
  if (!url.startsWith('https://') || !URL.canParse(url))
    throw new NotDelivered('it needs an https URL under the key url');
  const token = (): string => {
    if (!/^[!-~]+$/.test(read('token'))) throw new NotDelivered('it needs a token under the key token');
    return read('token');
  };
  return { url, token, uid: secret.metadata.uid ?? '' };
}

// Tells the receivers of ReleasePolicies about the Releases that they select (docs/reference/policies.md, "Notifications").
//
// Example: a Release fails its dry run, and the receivers of its policy hear that at once. Then Git is down for 30 Releases. They hear of
// the first one at once, and of all others in one message five minutes later.
import { type Message, rulesOf } from '../../api/notifications.ts';
import { storeKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import type { ReleasePolicy } from '../../api/releasePolicy.ts';
import { DIGEST_MS, digestMessage } from '../../engine/notifications/digest.ts';
import { isWanted, releaseMessage } from '../../engine/notifications/messages.ts';
import type { ReleaseNotification } from '../../engine/notifications/ofRelease.ts';
import type { KubeClient } from '../../kube/client.ts';
import type { Sender } from '../base/sender.ts';
import type { Policies } from './policies.ts';

type Receiver = NonNullable<ReleasePolicy['spec']['notifications']>[number];

interface PolicyNotifierOptions {
  policies: Pick<Policies, 'known'>;
  sender: Pick<Sender, 'send' | 'linkTo'>;
  /** Reads the Secrets of the policy for a message about this Release. */
  clientOf: (policy: ReleasePolicy, release: Release) => KubeClient;
  /** The error is reported on the policy, which the team of the Release may not be allowed to read. */
  onError: (policy: ReleasePolicy, message: string) => void;
}

/** The five minutes after a message of one policy about one shared cause. */
interface QuietTime {
  /** The policy as it was at the latest event, and the Release of that event. */
  policy: ReleasePolicy;
  release: Release;
  news: Map<string, string>;
}

export class PolicyNotifier {
  readonly #options: PolicyNotifierOptions;
  /** By policy and reason. */
  readonly #quiet = new Map<string, QuietTime>();

  constructor(options: PolicyNotifierOptions) {
    this.#options = options;
  }

  hasReceiversFor(release: Release): boolean {
    return this.#policiesOf(release).length > 0;
  }

  /** Returns at once. */
  send(release: Release, notifications: readonly ReleaseNotification[]): void {
    for (const notification of notifications.filter(({ isOld }) => isOld !== true))
      for (const policy of this.#policiesOf(release)) this.#announce(policy, release, notification);
  }

  #policiesOf(release: Release): ReleasePolicy[] {
    return this.#options.policies.known(release).filter(({ spec }) => (spec.notifications ?? []).length > 0);
  }

  #announce(policy: ReleasePolicy, release: Release, notification: ReleaseNotification): void {
    const { sharedReason: reason, event } = notification;
    if (reason !== undefined) {
      const id = `${storeKey(policy)} ${reason}`;
      const quiet = this.#quiet.get(id);
      if (quiet !== undefined) {
        this.#quiet.set(id, { policy, release, news: quiet.news.set(storeKey(release), event) });
        return;
      }
      this.#beQuiet(id, reason, { policy, release });
    } else if (event === 'Failed' || event === 'Recovered') {
      // A later list must not contradict this message.
      for (const quiet of this.#quiet.values())
        if (storeKey(quiet.policy) === storeKey(policy)) quiet.news.delete(storeKey(release));
    }
    const message = { ...releaseMessage(release, notification), url: this.#options.sender.linkTo(release) };
    this.#post(policy, release, (receiver) => (isWanted(receiver, message) ? message : undefined));
  }

  #beQuiet(id: string, reason: string, about: Pick<QuietTime, 'policy' | 'release'>): void {
    this.#quiet.set(id, { ...about, news: new Map() });
    setTimeout(() => this.#endQuiet(id, reason), DIGEST_MS).unref();
  }

  #endQuiet(id: string, reason: string): void {
    const quiet = this.#quiet.get(id);
    this.#quiet.delete(id);
    if (quiet === undefined || quiet.news.size === 0) return;
    const { policy, release, news } = quiet;
    this.#post(policy, release, (receiver) =>
      digestMessage({ policy: storeKey(policy), reason }, news, receiver),
    );
    this.#beQuiet(id, reason, { policy, release });
  }

  #post(
    policy: ReleasePolicy,
    release: Release,
    messageFor: (receiver: Receiver) => Message | undefined,
  ): void {
    const { sender, clientOf, onError } = this.#options;
    for (const receiver of policy.spec.notifications ?? []) {
      const message = messageFor(receiver);
      const post = message && rulesOf(receiver.format).event?.(message);
      if (post === undefined) continue;
      const { namespace = '' } = policy.metadata;
      sender.send(
        { client: clientOf(policy, release), namespace, name: receiver.secretRef.name },
        () => post,
        (why) => onError(policy, why),
      );
    }
  }
}

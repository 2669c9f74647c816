import type { KubeObject } from '../api/object.ts';
import type { Release } from '../api/release.ts';
import { releaseMessage } from '../engine/notifications/messages.ts';
import type { KubeClient } from '../kube/client.ts';
import { Notifier } from './base/notifier.ts';
import type { Sender } from './base/sender.ts';
import type { Policies } from './policies/policies.ts';
import { PolicyNotifier } from './policies/policyNotifier.ts';
import { report } from './run/report.ts';
import type { Services } from './run/services.ts';

interface Parts {
  policies: Policies;
  sender: Sender;
  /** That of the controller. */
  ownNamespace: string;
  /** Reads as the ServiceAccount of a Release. */
  readerOf: (release: Release) => KubeClient;
}

/** Joins the receivers of a Release with those of its policies. */
export function releaseNotifier(
  base: Pick<Services, 'home' | 'events' | 'log' | 'metrics'>,
  { policies, sender, ownNamespace, readerOf }: Parts,
): Services['notifier'] {
  const onError = (object: KubeObject, message: string): void => {
    base.metrics.notificationsFailed.inc();
    report(base, object, { type: 'Warning', reason: 'NotificationFailed', action: 'Notify', message });
  };
  const own = new Notifier({ messageOf: releaseMessage, sender, clientOf: readerOf, onError });
  const ofPolicies = new PolicyNotifier({
    policies,
    sender,
    // The controller lends its own rights only to the policies of its administrators.
    clientOf: ({ metadata }, release) =>
      metadata.namespace === ownNamespace ? base.home.client : readerOf(release),
    onError,
  });
  return {
    send: (release, notifications) => {
      own.send(release, notifications);
      ofPolicies.send(release, notifications);
    },
    sendCommits: (release, commits) => own.sendCommits(release, commits),
    hasPolicyReceivers: (release) => ofPolicies.hasReceiversFor(release),
  };
}

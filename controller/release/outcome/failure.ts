// Says what the status and the notifications get if a reconcile ends with an error that no step expects.
//
// Example: a bug throws a TypeError while a user waits with `release sync --wait`. Ready gets the reason UnexpectedError, and the sync
// request gets that as its result, so that the command ends.
import { SYNC } from '../../../api/annotations.ts';
import { UNEXPECTED_ERROR } from '../../../api/conditions.ts';
import type { Release, ReleaseStatus } from '../../../api/release.ts';
import { type ReleaseNotification, withNotifications } from '../../../engine/notifications/ofRelease.ts';
import { timestamp, withCondition } from '../../../engine/status/conditions.ts';
import { endRequests, waitingRequest, withRequestTaken } from '../../../engine/status/syncRequests.ts';
import { detailsIn, summaryOf } from '../../../engine/summary/listedState.ts';
import { ConnectionError } from '../../../kube/transport/errors.ts';
import type { Failure } from '../../base/unexpected.ts';
import { type Services, signatureOf } from '../../run/services.ts';

/** Describes an error that has ended the reconcile of a Release, for its report. `notifications` is what to send once that is stored. */
export function describeUnexpected(
  services: Services,
  release: Release,
  error: unknown,
): Pick<Failure<Release>, 'summary' | 'statusOf'> & { notifications: () => ReleaseNotification[] } {
  const { now, notifier } = services;
  let notifications: ReleaseNotification[] = [];
  const notifiedOf = (current: Release, message: string): Pick<ReleaseStatus, 'notified' | 'commits'> => {
    const ready = { status: 'False', reason: UNEXPECTED_ERROR, message } as const;
    const conditions = withCondition([], 'Ready', ready, { now: timestamp(now()), generation: 0 });
    const decided = withNotifications(
      current,
      { ...current.status, conditions },
      now(),
      notifier.hasPolicyReceivers(current),
    );
    ({ notifications } = decided);
    const { notified, commits } = decided.status;
    // A commit that was ready is not to blame: the error may be that of a later one.
    const isPending = current.status?.commits?.[0]?.state === 'Pending';
    return { ...(notified && { notified }), ...(commits && isPending && { commits }) };
  };
  return {
    notifications: () => notifications,
    summary: summaryOf(release, UNEXPECTED_ERROR),
    // A sync request outlasts an outage. Any other error is its result, so that `sync --wait` ends.
    statusOf: (current, message) =>
      error instanceof ConnectionError
        ? signatureOf(services, current)
        : {
            ...signatureOf(services, current),
            ...endedRequests(
              release,
              current,
              `${UNEXPECTED_ERROR}: ${detailsIn(message)}`,
              timestamp(now()),
            ),
            ...notifiedOf(current, message),
          },
  };
}

function endedRequests(
  read: Release,
  current: Release,
  result: string,
  now: string,
): Pick<ReleaseStatus, 'sync'> {
  // A request that has come since gets a reconcile of its own.
  const isSame = read.metadata.annotations?.[SYNC] === current.metadata.annotations?.[SYNC];
  const request = isSame ? waitingRequest(current) : undefined;
  const status =
    request === undefined || 'invalid' in request ? current.status : withRequestTaken(current, request, now);
  const sync = endRequests(status?.sync, result);
  return sync === undefined ? {} : { sync };
}

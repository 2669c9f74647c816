// Copies the emergency edits that are allowed now from their annotation into the status, and announces their start and end.
//
// Example: a user runs `release allow-drift`, which waits until the status names the edit. The rest of the reconcile and `release diff` go
// by the status, so the user can edit the object safely from then on.
import { allowanceId, parseAllowances } from '../../../api/allowedDrift.ts';
import { ALLOWED_DRIFT } from '../../../api/annotations.ts';
import { keyString } from '../../../api/object.ts';
import type { AllowedDrift, Release } from '../../../api/release.ts';
import {
  allowedNow,
  endsTooLate,
  excuseText,
  fieldsText,
  tooLateText,
} from '../../../engine/status/allowances.ts';
import { endingNotification } from '../../../engine/notifications/ofRelease.ts';
import { report } from '../../run/report.ts';
import type { StoredRelease } from '../../run/run.ts';
import type { Services } from '../../run/services.ts';

export async function takeAllowances(services: Services, stored: StoredRelease): Promise<void> {
  const { release } = stored;
  const { allowedDrift: before = [], ...status } = release.status ?? {};
  const entries = parseAllowances(release.metadata.annotations?.[ALLOWED_DRIFT]);
  const now = services.now().getTime();
  const problems =
    'invalid' in entries
      ? [
          `annotation ${ALLOWED_DRIFT}: ${entries.invalid} – replace it with: kubectl convoy release allow-drift`,
        ]
      : entries.filter((one) => endsTooLate(one, now)).map(tooLateText);
  for (const message of problems)
    report(services, release, {
      type: 'Warning',
      reason: 'AllowedDriftInvalid',
      action: 'Reconcile',
      message,
    });
  // A typing error does not end the edits that were allowed before it.
  const allowed = allowedNow('invalid' in entries ? before : entries, now);
  if (allowed.length + before.length === 0) return;
  await stored.write(allowed.length === 0 ? status : { ...status, allowedDrift: allowed });
  announce(services, release, before, allowed);
}

function announce(
  services: Services,
  release: Release,
  before: readonly AllowedDrift[],
  after: readonly AllowedDrift[],
): void {
  const say = (type: 'Normal' | 'Warning', reason: string, message: string): void =>
    report(services, release, { type, reason, action: 'Reconcile', message });
  const known = new Map(before.map((one) => [allowanceId(one), one]));
  for (const one of after) {
    const was = known.get(allowanceId(one));
    if (was === undefined)
      say(
        'Normal',
        'DriftAllowed',
        `edits of ${fieldsText(one)} stay until ${one.until}: ${excuseText(one)}`,
      );
    if (one.endsSoon !== true || was?.endsSoon === true) continue;
    const notification = endingNotification(release, one);
    say('Warning', notification.event, notification.details.join(' '));
    services.notifier.send(release, [notification]);
  }
  const fieldsOf = (one: AllowedDrift): string => [keyString(one), ...one.paths].join();
  for (const one of before.filter((was) => !after.some((is) => fieldsOf(is) === fieldsOf(was))))
    say(
      'Normal',
      'AllowedDriftEnded',
      `edits of ${fieldsText(one)} are no longer allowed: ${excuseText(one)}`,
    );
}

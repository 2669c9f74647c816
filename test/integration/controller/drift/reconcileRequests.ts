import { metricsOf, until } from '../../../bench/manyReleases.ts';
import type { AuditEvent, AuditLog } from '../../../controlplane/audit.ts';
import { isByConvoy } from '../../../support/auditOrder.ts';
import { NAME, type Releases } from '../fixture.ts';

const WRITES = new Set(['create', 'update', 'patch', 'delete']);

/** Triggers a reconcile, and waits until it has finished. @returns the request that triggered it */
export async function touch(releases: Releases, audit: AuditLog, value: string): Promise<AuditEvent> {
  const before = await reconciles(releases);
  await releases.patch({ metadata: { annotations: { touched: value } } });
  const touches = (event: AuditEvent): boolean =>
    event.verb === 'patch' &&
    event.objectRef?.name === NAME &&
    event.objectRef.namespace === releases.namespace &&
    !isByConvoy(event);
  await audit.waitFor(touches);
  await until(async () => (await reconciles(releases)) > before);
  const since = (await audit.events()).findLast(touches);
  if (since === undefined) throw new Error('the touch is in the audit log');
  return since;
}

/**
 * Requests of the controller since an event, in the namespace of that event: Releases of earlier tests may still be
 * deleted, which searches the whole cluster. `make bench-steady` counts all requests. Watches and Events do not count,
 * because their time varies.
 */
export async function askedSince(
  audit: AuditLog,
  { stageTimestamp, objectRef: at }: AuditEvent,
): Promise<string[]> {
  return (await audit.events())
    .filter(
      (event) =>
        isByConvoy(event) &&
        event.stage === 'ResponseComplete' &&
        event.requestReceivedTimestamp > stageTimestamp &&
        event.verb !== 'watch' &&
        event.objectRef?.resource !== 'events' &&
        event.objectRef?.namespace === at?.namespace,
    )
    .map(({ verb, objectRef }) =>
      `${verb} ${objectRef?.resource ?? ''} ${objectRef?.subresource ?? ''}`.trim(),
    );
}

export async function reconciles({ controller }: Releases): Promise<number> {
  const metrics = await metricsOf(await controller.url);
  const counts = [...metrics.matchAll(/^convoy_reconciles_total\{.*\} (\d+)$/gm)];
  return counts.reduce((sum, [, count]) => sum + Number(count), 0);
}

/**
 * Triggers a reconcile of the Release.
 * @returns what Convoy has written since then, in the namespace and cluster-wide, as `patch configmaps web`, with dry runs.
 * Events do not count: that of the first apply may be this late
 */
export async function writesOfReconcile(releases: Releases, audit: AuditLog): Promise<string[]> {
  const first = await touch(releases, audit, 'once');
  // A Release has one reconcile at a time, so the first one has finished when the second one runs.
  await touch(releases, audit, 'twice');
  return (await audit.events())
    .filter(
      (event) =>
        isByConvoy(event) &&
        event.stage === 'ResponseComplete' &&
        event.stageTimestamp > first.stageTimestamp &&
        WRITES.has(event.verb) &&
        event.objectRef?.resource !== 'events' &&
        [undefined, releases.namespace].includes(event.objectRef?.namespace),
    )
    .map(({ verb, objectRef }) => `${verb} ${objectRef?.resource ?? ''} ${objectRef?.name ?? ''}`);
}

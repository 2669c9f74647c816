import type { KubeObject } from '../../api/object.ts';
import type { Condition } from '../../api/release.ts';
import { managedFieldsOf } from '../../engine/drift/mark.ts';
import type { Lease } from '../../kube/lease/record.ts';

/** A Release, a Cluster or a Fleet. */
export interface Reconciled extends KubeObject {
  status?: { lease?: string; local?: { at: string }; conditions?: Condition[] };
}

/** The reason that the plugin gives Ready if no controller is behind it. It is never stored. */
const NO_CONTROLLER = 'NoController';

/** That of a default installation, for objects without a status, and for statuses from before `status.lease`. */
const DEFAULT_LEASE = 'convoy-system/convoy-controller';
/** Tenants cannot write a status, but whoever can must not choose the path of a request. */
const LEASE = /^[a-z0-9][-a-z0-9]*\/[a-z0-9][-a-z0-9.]*$/;
/** The API server reports times in whole seconds. */
const MARGIN_MS = 2_000;

/** The Lease that shows whether the status of an object is current; undefined if its controller holds none. */
export function leaseOf({ status }: Reconciled): string | undefined {
  const { lease = DEFAULT_LEASE } = status ?? {};
  // That of a command with `--local` only exists while it runs.
  return LEASE.test(lease) && status?.local === undefined ? lease : undefined;
}

/** For how long a Lease is valid after its renewal (ms); 0 if nobody holds it. */
export function lifetimeMs({ spec = {} }: Lease): number {
  const { holderIdentity = '', leaseDurationSeconds = 0 } = spec;
  return holderIdentity === '' ? 0 : leaseDurationSeconds * 1000 + MARGIN_MS;
}

/** @param now the time of the API server @returns 0 if the Lease has expired */
export function remainingMs(lease: Lease, now: number): number {
  const lifetime = lifetimeMs(lease);
  return Math.min(lifetime, Math.max(0, renewedAt(lease) + lifetime - now));
}

/** By the clock of the API server, if it has recorded that. */
function renewedAt(lease: Lease): number {
  const renewal = managedFieldsOf(lease).find(({ fieldsV1 }) =>
    JSON.stringify(fieldsV1 ?? {}).includes('"f:renewTime"'),
  );
  return Date.parse(renewal?.time ?? lease.spec?.renewTime ?? '') || 0;
}

/** Says that nobody holds a Lease. @param lease undefined if it does not exist */
export function whyStaleOf(id: string, lease: Lease | undefined): string {
  const at = lease === undefined ? 0 : renewedAt(lease);
  const since = new Date(at).toISOString().replace(/\.\d+Z$/, 'Z');
  const what =
    lease === undefined ? 'does not exist' : `has not been renewed${at === 0 ? '' : ` since ${since}`}`;
  return `no controller runs, so the status may be old: the Lease ${id} ${what}`;
}

/** The object with Unknown in place of each True. @param whyStale why no controller is behind it; undefined if one is */
export function withoutController<T extends Reconciled>(object: T, whyStale: string | undefined): T {
  const { status } = object;
  if (whyStale === undefined || status?.conditions === undefined) return object;
  const conditions = status.conditions.map((condition) => {
    if (condition.status !== 'True') return condition;
    const why = condition.type === 'Ready' ? { reason: NO_CONTROLLER, message: whyStale } : {};
    return { ...condition, ...why, status: 'Unknown' };
  });
  return { ...object, status: { ...status, conditions } };
}

export function hasNoController({ reason }: { reason: string }): boolean {
  return reason === NO_CONTROLLER;
}

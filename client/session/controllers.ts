import { type Lease, LEASES } from '../../kube/lease/record.ts';
import { resourcePath } from '../../kube/resource.ts';
import { isForbidden, isNotFound, KubeError } from '../../kube/transport/errors.ts';
import type { Warn } from '../base/problem.ts';
import { leaseOf, type Reconciled, remainingMs, whyStaleOf, withoutController } from '../state/liveness.ts';
import { printable } from '../text/text.ts';
import type { Session } from './session.ts';
import type { Release } from '../../api/release.ts';

/** What is known about the controller that holds a Lease. */
export interface Liveness {
  /** Why no controller is behind the statuses that name the Lease; undefined if one is, or if you may not know. */
  whyStale: string | undefined;
  /** Undefined if the Lease does not exist or cannot be read. */
  lease?: Lease;
  /** For how long the Lease is still valid (ms). */
  validMs?: number;
  isForbidden?: boolean;
}

/** The namespace and name in `namespace/name`. */
export function splitLeaseName(lease: string): { namespace: string; name: string } {
  const [namespace = '', name = ''] = lease.split('/');
  return { namespace, name };
}

/** Reads a Lease. Its age is measured by the clock of the API server, since those of this machine and the controller may be wrong. */
export async function readLiveness({ transport }: Session, id: string, warn: Warn): Promise<Liveness> {
  const { namespace, name } = splitLeaseName(id);
  try {
    const path = resourcePath(LEASES, namespace, name);
    const { body, headers } = await transport.request({ method: 'GET', path });
    const lease = body as Lease;
    const validMs = remainingMs(lease, Date.parse([headers['date']].flat()[0] ?? '') || Date.now());
    return { lease, validMs, whyStale: validMs > 0 ? undefined : whyStaleOf(id, lease) };
  } catch (error) {
    if (isNotFound(error)) return { whyStale: whyStaleOf(id, undefined) };
    if (!(error instanceof KubeError)) throw error;
    warnOfUnreadable(id, error, warn);
    return { whyStale: undefined, isForbidden: isForbidden(error) };
  }
}

export function warnOfUnreadable(id: string, error: Error, warn: Warn): void {
  const what = `it is not known whether a controller runs, so the status may be old: the Lease ${id} cannot be read`;
  const advice = isForbidden(error) ? ' `kubectl convoy upgrade` lets all users read it.' : '';
  warn(`Warning: ${what} (${printable(error.message)}).${advice}`);
}

/** Why no controller is behind the status of an object, by what is known about its Lease. */
export function whyStaleFor(object: Reconciled, { whyStale, lease }: Liveness): string | undefined {
  // A status that names no Lease may be from a controller with another one.
  return lease === undefined && object.status?.lease === undefined ? undefined : whyStale;
}

/**
 * Returns objects as they are to be shown: one whose controller does not run is not ready. Warns then, and if that
 * cannot be found out. A Release of a command with `--local` gets its present health.
 */
export async function asShown<T extends readonly Reconciled[]>(
  session: Session,
  objects: T,
  warn: Warn,
): Promise<T> {
  const isLocal = (object: Reconciled): boolean => object.status?.local !== undefined;
  if (objects.some(isLocal)) {
    const [{ HealthNow }, { lastRunText }] = await Promise.all([
      import('./healthNow.ts'),
      import('../state/betweenCommands.ts'),
    ]);
    const health = new HealthNow(session);
    const managed = objects.filter((object) => !isLocal(object));
    const others = await asShown(session, managed, warn);
    const shown: (Reconciled | undefined)[] = [];
    for (const object of objects) {
      if (isLocal(object))
        warn(`Note: Release ${object.metadata.name}: ${printable(lastRunText(object as Release))}.`);
      shown.push(isLocal(object) ? (await health.of(object as Release)).shown : others.shift());
    }
    return shown as unknown as T;
  }
  const ids = [...new Set(objects.flatMap((object) => leaseOf(object) ?? []))];
  const known = new Map(
    await Promise.all(ids.map(async (id) => [id, await readLiveness(session, id, warn)] as const)),
  );
  const reasons = objects.map((object) => {
    const liveness = known.get(leaseOf(object) ?? '');
    return liveness && whyStaleFor(object, liveness);
  });
  for (const whyStale of new Set(reasons)) if (whyStale !== undefined) warnOfStale(whyStale, warn);
  return objects.map((object, index) => withoutController(object, reasons[index])) as unknown as T;
}

export function warnOfStale(whyStale: string, warn: Warn): void {
  warn(`Warning: ${printable(whyStale)}. To find the cause: kubectl convoy doctor`);
}

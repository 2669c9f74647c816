// From format 8 to 9. More kinds of custom resources are known to be harmless, and fewer objects keep a version from being healthy.
// Neither may let the upgrade delete, run or restart anything.
import type { InventoryEntry } from '../../api/inventory.ts';
import { NEVER } from '../../api/limits.ts';
import { isNamespace } from '../../api/object.ts';
import type { ReleaseStatus } from '../../api/release.ts';
import { conditionIn } from './step.ts';

/** A Namespace that waits as data goes on waiting. */
export function withWaitingNamespaces(entries: readonly InventoryEntry[]): InventoryEntry[] {
  return entries.map((entry) => {
    const { leaving } = entry;
    if (!isNamespace(entry) || leaving?.wait?.for !== 'Grace' || leaving.notBefore !== undefined)
      return entry;
    return { ...entry, leaving: { ...leaving, notBefore: leaving.wait.until ?? NEVER } };
  });
}

/** The kind of each object that the condition `Healthy` names, as in `Service web in shop (Progressing: …)`. */
const UNHEALTHY_KIND = /[:;] (\S+) \S+(?: in \S+)? \((?:Progressing|Degraded|Unknown)\b/g;
const WITH_PODS = /^(?:apps\/|batch\/|Pod$)/;
const WAITS_FOR_USER = /\(OnDelete\)|\(Unknown: [^;]*paused/;

/**
 * A version that waits for its pods is under way, and goes on. One that waits for anything else may have hung for months, such as
 * for the address of a load balancer on kind. The new rules of health would end that wait.
 */
export function withHungRender(status: ReleaseStatus): ReleaseStatus {
  const { message = '' } = conditionIn(status, 'Healthy') ?? {};
  const kinds = Array.from(message.matchAll(UNHEALTHY_KIND), ([, kind = '']) => kind);
  const hasHung = WAITS_FOR_USER.test(message) || kinds.some((kind) => !WITH_PODS.test(kind));
  const hungRender = status.running?.renderRef ?? status.lastAttempted?.renderRef;
  return hasHung && hungRender !== undefined ? { ...status, hungRender } : status;
}

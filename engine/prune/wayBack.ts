// What an automatic rollback can still bring back (docs/reference/deletion.md, "Storage that a rollback may need").
import type { Release } from '../../api/release.ts';
import { policyOf } from '../objects/policy.ts';

/** Ends the reason of such a wait. Other waits for a grace can have no end either, as during a pin. */
export const MAY_RETURN = 'an automatic rollback may still need it';

export interface WayBack {
  /** The renders that a rollback may apply. */
  renderRefs: string[];
  /** When none can follow any more, if that is known: the end of the probation. */
  until: string | undefined;
}

/** A rollback can follow until a render is `lastHealthy` and has passed its probation. @param renderRef the render that is applied */
export function wayBackOf(
  { spec, status = {} }: Pick<Release, 'spec' | 'status'>,
  renderRef: string,
): WayBack {
  const { lastHealthy, probation } = status;
  const targets = policyOf({ spec }).rollsBack ? [lastHealthy, probation?.previous] : [];
  const renderRefs = targets.flatMap((one) =>
    one === undefined || one.renderRef === renderRef ? [] : one.renderRef,
  );
  const isOnProbation = renderRefs.length > 0 && lastHealthy?.renderRef === renderRef;
  return { renderRefs, until: isOnProbation ? probation?.until : undefined };
}

/** The version has just become `lastHealthy`. The next reconcile deletes the storage that has waited for this, or says until when it stays. */
export function isWaitOutdated({ status = {} }: Release): boolean {
  const { lastHealthy, lastSuccessful, unpruned } = status;
  const isOpen =
    unpruned?.objects.some((one) => one.until === undefined && one.why.endsWith(MAY_RETURN)) === true;
  return isOpen && lastHealthy?.renderRef === lastSuccessful?.renderRef;
}

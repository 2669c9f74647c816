import type { ReleaseStatus } from '../../../api/release.ts';

/** A Release that was rendered without `status.chart` had revision 1 and all hooks, and keeps them until its input changes. */
export function isOfFormat2({ chart, lastSuccessful, lastAttempted }: ReleaseStatus): boolean {
  return chart === undefined && (lastSuccessful ?? lastAttempted)?.renderRef !== undefined;
}

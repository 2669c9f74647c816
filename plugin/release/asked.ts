import type { Asked } from '../../client/act/sync.ts';
import { readinessOf } from '../../client/state/readiness.ts';

/** The output of `release sync -o json`. */
export function askedData({ request, joined, release }: Asked): Record<string, unknown> {
  const { name, namespace } = release.metadata;
  const { status, reason, message, since } = readinessOf(release);
  return { namespace, name, ...request, joined, ready: { status, reason, message, since } };
}

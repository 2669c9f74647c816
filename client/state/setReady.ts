// What a set says about itself.
import type { ReleaseSet } from '../../api/set.ts';
import { conditionOf } from '../../engine/status/conditions.ts';

export function readyOf({ metadata, status }: ReleaseSet): {
  isReady: boolean;
  reason: string;
  message: string;
} {
  const ready = conditionOf(status?.conditions, 'Ready');
  if (ready === undefined || ready.observedGeneration !== metadata.generation)
    return { isReady: false, reason: 'Progressing', message: 'the controller has not seen this spec yet' };
  return { isReady: ready.status === 'True', reason: ready.reason, message: ready.message };
}

// Before format 8, only a message said these things (docs/operation/compatibility.md, "Stored data").
import type { FleetStatus } from '../../../api/fleet/fleet.ts';
import { conditionOf } from '../../status/conditions.ts';
import { OUTAGE } from '../../../api/fleet/rollout.ts';

export function pauseIn(message: string): { by: 'Operator' | 'Gate'; signal?: string } {
  if (message.toLowerCase().startsWith('paused by')) return { by: 'Operator' };
  return {
    by: 'Gate',
    ...(message.includes('the rollout resumes by itself when it is back') && { signal: OUTAGE }),
  };
}

export function exceptionsIn({ exceptions, conditions }: FleetStatus = {}): FleetStatus['exceptions'] {
  const isUndone = conditionOf(conditions, 'Converged')?.message.startsWith('After a rollback, ') === true;
  return exceptions ?? (isUndone ? ['RolledBack'] : undefined);
}

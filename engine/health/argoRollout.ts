import { anyKind } from './anyKind.ts';
import { healthy, phrases, share, paused } from './assessment.ts';
import type { HealthCheck } from './subject.ts';

/** A Rollout of Argo. Its condition Healthy is False while it waits to be promoted, and for as long as it keeps the old pods after that. */
export const argoRollout: HealthCheck = (subject) => {
  const { spec, status } = subject;
  const found = anyKind(subject);
  const [available, wanted] = [status.count('availableReplicas'), spec.count('replicas', 1)];
  if (found.state === 'Degraded' || available < wanted) return found;
  const phase = status.text('phase');
  if (phase === 'Paused' && found.state !== 'Healthy')
    return paused(phrases('paused until it is promoted, or its step ends', status.text('message')));
  const isPromoted = phase === 'Healthy' && found.by === 'condition Healthy';
  return isPromoted ? { ...found, ...healthy(share(wanted, wanted, 'replica', 'available')) } : found;
};

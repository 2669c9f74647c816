import { type KubeObject, storeKey } from '../../api/object.ts';
import type { EventInput } from '../../kube/events.ts';
import type { Services } from './services.ts';

/**
 * Records an event for a Release or a policy, and writes it to the log with its reason.
 * @param fields more fields for the log, such as the render and the wave
 */
export function report(
  { events, log }: Pick<Services, 'events' | 'log'>,
  release: KubeObject,
  event: Omit<EventInput, 'regarding'>,
  fields: Readonly<Record<string, unknown>> = {},
): void {
  const level = event.type === 'Normal' ? 'info' : 'warn';
  log[level]({ release: storeKey(release), reason: event.reason, ...fields }, event.message);
  events.record({ regarding: release, ...event });
}

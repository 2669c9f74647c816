// The answer to an action on a Fleet.
import type { FleetAction } from '../../api/fleet/action.ts';

export function doneText({ spec, metadata, status }: FleetAction): string {
  const { namespace = '' } = metadata;
  const { message = 'done' } = status ?? {};
  return [
    // For a set, a list of Releases may follow.
    `Fleet ${spec.fleet} in ${namespace}: ${message}${message.includes('\n') ? '' : '.'}`,
    `Follow it with: kubectl convoy fleet status ${spec.fleet} -n ${namespace} --watch`,
    '',
  ].join('\n');
}

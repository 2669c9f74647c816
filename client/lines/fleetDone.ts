// The answer to an action on a Fleet.
import type { FleetAction } from '../../api/fleet/action.ts';

export function doneText({ spec, metadata, status }: FleetAction): string {
  const { namespace = '' } = metadata;
  return [
    `Fleet ${spec.fleet} in ${namespace}: ${status?.message ?? 'done'}.`,
    `Follow it with: kubectl convoy fleet status ${spec.fleet} -n ${namespace} --watch`,
    '',
  ].join('\n');
}

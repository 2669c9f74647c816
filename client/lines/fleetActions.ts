// The actions of a Fleet in a list.
import type { FleetAction } from '../../api/fleet/action.ts';
import type { KubeObject } from '../../api/object.ts';

/** The verb with the options that make it riskier. */
export function verbText({
  verb,
  expedite,
  skipCanary,
  acceptLevels,
  mayBypass,
  wave,
  application,
}: FleetAction['spec']): string {
  const options = [
    application ?? false,
    expedite === true && 'expedited',
    skipCanary === true && 'canary skipped',
    acceptLevels === true && 'levels accepted',
    mayBypass === true && 'windows bypassed',
    wave !== undefined && `wave ${wave}`,
  ].filter((option) => option !== false);
  return options.length === 0 ? verb : `${verb} (${options.join(', ')})`;
}

export function newestFirst({ metadata: a }: KubeObject, { metadata: b }: KubeObject): number {
  const [first = '', second = ''] = [a.creationTimestamp, b.creationTimestamp];
  return first === second ? b.name.localeCompare(a.name, 'en', { numeric: true }) : first < second ? 1 : -1;
}

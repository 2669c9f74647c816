import type { FleetSpec } from '../../api/fleet/fleet.ts';
import { areReleases } from '../../api/fleet/memberKind.ts';

/** Names the settings of a Fleet that do nothing. */
export function idleSettings(spec: FleetSpec): string[] {
  const { members, mode, ownAccounts = [], canary, pace = {}, gate = {} } = spec;
  const isCustom = !areReleases(members) && members.container === undefined;
  const atOnce = 'mode Expedited updates all members at once, without the gate';
  const rules: [field: string, isIdle: boolean, why: string][] = [
    [
      'canary',
      canary !== undefined && Object.keys(canary).length > 0 && ownAccounts.length === 0,
      'it is for ownAccounts. Without those, the first of spec.waves is the canary: set soak and approval there',
    ],
    ['gate.signals', mode === 'Expedited' && (gate.signals ?? []).length > 0, atOnce],
    ['pace.maxConcurrent', mode === 'Expedited' && pace.maxConcurrent !== undefined, atOnce],
    ['pace.perGroup', mode === 'Expedited' && pace.perGroup !== undefined, atOnce],
    [
      'members.sameImage',
      members.container === undefined && members.sameImage === true,
      'it is for workloads',
    ],
    ['members.reportPath', !isCustom && members.reportPath !== undefined, 'it is for custom resources'],
    [
      'members.globalRuleSetSelector',
      !isCustom && members.globalRuleSetSelector !== undefined,
      'it is for custom resources',
    ],
    ...(gate.signals ?? []).flatMap(({ name, type, min, tolerance, prometheus }): typeof rules => [
      [
        `gate.signals[${name}].min`,
        type === 'Counter' && min !== undefined,
        'of a Counter, only the growth is checked',
      ],
      [
        `gate.signals[${name}].tolerance.percent`,
        type === 'Counter' && tolerance?.percent !== undefined,
        'for a Counter, set floor',
      ],
      [
        `gate.signals[${name}].prometheus.join`,
        prometheus?.scope === 'Fleet' && prometheus.join !== undefined,
        'with scope Fleet, every result counts for every member',
      ],
    ]),
  ];
  return rules.flatMap(([field, isIdle, why]) => (isIdle ? [`spec.${field} has no effect: ${why}`] : []));
}

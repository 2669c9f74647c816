import { isDeepStrictEqual } from 'node:util';
import type { Fleet, FleetSpec } from '../../api/fleet/fleet.ts';
import { areReleases } from '../../api/fleet/memberKind.ts';
import { firstLines } from '../../api/text.ts';
import { missingAccounts } from '../fleet/waves.ts';
import { conditionOf } from '../status/conditions.ts';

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

/** Warns of an edit that the active rollout does not follow (docs/fleet-rollout.md, "Edit a Fleet during a rollout"). */
export function lateEdits({ spec }: Fleet, before: Fleet | undefined): string[] {
  const { reason } = conditionOf(before?.status?.conditions, 'Converged') ?? {};
  if (
    before === undefined ||
    before.spec.version !== spec.version ||
    (reason !== 'Running' && reason !== 'Paused')
  )
    return [];
  const [now, then] = [planned(spec), planned(before.spec)];
  const changed = Object.keys(now).filter((field) => !isDeepStrictEqual(now[field], then[field]));
  const hasFewer = approvals(spec) < approvals(before.spec);
  return [
    ...changed.map(
      (field) => `spec.${field}: the change applies from the next rollout on, except for an added approval`,
    ),
    ...(hasFewer
      ? ['an approval that is removed still holds the present rollout: kubectl convoy fleet approve']
      : []),
  ];
}

function planned({
  mode,
  ownAccounts,
  accountLabel,
  usageAnnotation,
  canary,
  waves,
}: FleetSpec): Record<string, unknown> {
  const withoutApprovals = waves?.map((wave) => ({ ...wave, approval: undefined }));
  return { mode, ownAccounts, accountLabel, usageAnnotation, canary: canary?.soak, waves: withoutApprovals };
}

function approvals({ canary, waves = [] }: FleetSpec): number {
  return [canary, ...waves].filter((wave) => wave?.approval !== undefined).length;
}

export function accountWarnings(spec: FleetSpec, members: readonly { account: string }[]): string[] {
  const missing = missingAccounts(spec, members);
  return missing.length === 0
    ? []
    : [`spec.ownAccounts: no member has the account ${firstLines(missing, 5).join(', ')}`];
}

// What the hooks of a chart had made, and a restore may lack (docs/operation/backup.md, "What hooks had made").
import { describe, keyOf, keyString, type KubeObject, type ObjectKey } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { firstLines } from '../../api/text.ts';
import { deletePoliciesOf, helmPhasesOf } from '../objects/helmAnnotations.ts';
import { listAt } from '../objects/podSpec.ts';
import { textAt, valueAt } from '../objects/pointer.ts';
import type { Plan } from '../plan/plan.ts';
import { isWork } from './chartHook.ts';
import { type Hook, hooksOf } from './hook.ts';
import { MAX_UNMADE } from '../../api/limits.ts';

/** The hooks of the chart that run before or after a sync. */
export function syncHooksOf(release: Release, plan: Pick<Plan, 'hooks'>): NonNullable<Hook['chart']>[] {
  return hooksOf(release, plan).flatMap(({ phase, chart }) =>
    chart !== undefined && (phase === 'preSync' || phase === 'postSync') ? chart : [],
  );
}

/** Those that stay as a part of the application, such as a policy or an instance of the chart's own CRD. */
export function persistentAmong(hooks: readonly NonNullable<Hook['chart']>[]): ObjectKey[] {
  const keys = hooks.flatMap(({ object, deleteIf }) => (deleteIf.includes('Succeeded') ? [] : keyOf(object)));
  return [...new Map(keys.filter((key) => !isWork(key)).map((key) => [keyString(key), key])).values()];
}

/** See `status.chart.madeByInstall`. The render of an upgrade does not have these. */
export function madeOnlyByInstall(release: Release, plan: Pick<Plan, 'hooks'>): ObjectKey[] {
  const hooks = syncHooksOf(release, plan).filter(({ object }) => !isUpgradeHook(object));
  return persistentAmong(hooks).slice(0, MAX_UNMADE);
}

function isUpgradeHook(object: KubeObject): boolean {
  return helmPhasesOf(object).some((phase) => phase.endsWith('-upgrade'));
}

export function isWebhookConfiguration({ group, kind }: ObjectKey): boolean {
  return group === 'admissionregistration.k8s.io' && kind.endsWith('WebhookConfiguration');
}

/** Whether a webhook lacks the certificate of its Service, and no annotation asks a controller for it. */
export function isUnfilled(live: KubeObject): boolean {
  if (Object.keys(live.metadata.annotations ?? {}).some((name) => name.includes('inject-ca'))) return false;
  return listAt(live, ['webhooks']).some(
    (one) =>
      valueAt(one, '/clientConfig/service') !== undefined &&
      (textAt(one, '/clientConfig/caBundle') ?? '') === '',
  );
}

/**
 * Whether a sync request runs a hook again that has passed. One that is only for the install may fill the data, so it runs only if its own
 * object is missing, or if no other Job could fill a webhook.
 * @param all the hooks of the sync
 */
export function isRepeated({ status }: Release, object: KubeObject, all: readonly KubeObject[]): boolean {
  const { missing = [], unfilled = [] } = status?.afterRestore ?? {};
  if (missing.length + unfilled.length === 0) return false;
  const hasUpgradeJob = all.some((one) => isWork(keyOf(one)) && isUpgradeHook(one));
  const isPersistent = !isWork(keyOf(object)) && !deletePoliciesOf(object).includes('hook-succeeded');
  return (
    isUpgradeHook(object) ||
    missing.includes(describe(keyOf(object))) ||
    (unfilled.length > 0 && !hasUpgradeJob && !isPersistent)
  );
}

/** What is lacking, and the command that ends it; no lines if nothing is. */
export function unmadeLines({ metadata, status }: Release): string[] {
  const { missing = [], unfilled = [], ofInstall = [] } = status?.afterRestore ?? {};
  const command = `kubectl convoy release sync ${metadata.name} -n ${metadata.namespace ?? ''}`;
  const lines = [
    ...missing.map((object) => `${object} is missing since the restore, and a hook makes it`),
    ...unfilled.map((object) => `${object} is new, and lacks the certificate that a hook writes into it`),
  ];
  return [
    ...(lines.length === 0
      ? []
      : [...firstLines(lines, 5), `when the data is back, run the hooks: ${command}`]),
    ...(ofInstall.length === 0
      ? []
      : [
          `only the install has made ${firstLines(ofInstall, 5).join(', ')}, which the restore lacks – create that from your backup, or go on without it: ${command}`,
        ]),
  ];
}

// Decides whether a chart is rendered as a Helm install or as an upgrade (docs/reference/hooks.md, "Install or upgrade"). An *installation*
// is a release name in a namespace whose objects exist. The status has a record of each render of the chart. It is *superseded* once
// another input has begun, and *lost* if its target has been replaced since.
//
// Example: a new Release takes over a chart that helm has installed as revision 4. The status knows no installation, so the controller asks
// the cluster. If the live objects are those of the wanted chart, it is rendered as revision 4 without hooks, and else as an upgrade to 5.
import type { ChartRender, ReleaseStatus } from '../../api/release.ts';
import { appliedVersion } from '../../api/version.ts';
import type { HelmAction } from '../objects/kubeObject.ts';
import { omit } from '../objects/value.ts';
import { begunInstall, lacksPostInstall, owesPostInstall, recordOfRender } from './chartStatus.ts';
import { CHART_FORMAT } from '../migrate/charts.ts';

/** The input of a chart that is about to be rendered. */
export interface WantedChart {
  /** `namespace/name` of its installation. */
  installation: string;
  /** The record of this input, if it was rendered before. */
  known: ChartRender | undefined;
  /** This input was rolled back. A new render of it would count as a new version, and be tried again. */
  isAbandoned: boolean;
}

/** An installation that the cluster has, and that the status does not know. */
export interface FoundInstallation {
  /** The `.Release.Revision` that its objects were rendered with. */
  revision: number;
  /** The number of Helm's last record, which is higher after `helm rollback`. */
  latest?: number;
  /** Whether its objects are those of the wanted input. */
  isSame: boolean;
  /** A hook after its install has begun, and has not passed. */
  owesPostInstall?: boolean;
}

/**
 * Decides between an install and an upgrade, for new Releases, takeovers, restores, renames and rebuilt targets.
 * @param found what the cluster has; it only counts if `asksCluster` is true
 */
export function helmActionOf(
  status: ReleaseStatus,
  wanted: WantedChart,
  found: FoundInstallation | undefined,
): HelmAction {
  const format = CHART_FORMAT;
  const known = keptRender(wanted);
  if (known !== undefined)
    return lacksPostInstall(status, known) ? { ...known, hooks: 'UpgradeAndPostInstall' } : known;

  if (isInstalled(status, wanted.installation)) {
    const revision = Math.max(status.chart?.revision ?? 0, appliedRender(status)?.revision ?? 0) + 1;
    return { revision, hooks: owesPostInstall(status) ? 'UpgradeAndPostInstall' : 'Upgrade', format };
  }
  if (found === undefined || isInstalling(status, wanted.installation))
    return { revision: 1, hooks: 'Install', format };
  const { revision, latest = revision, isSame } = found;

  if (found.owesPostInstall === true) return { revision: latest + 1, hooks: 'UpgradeAndPostInstall', format };
  // On a rebuilt target, a rollback may have applied these objects without their hooks. Then the hooks still have to run.
  const hasRun = isSame && appliedRender(status)?.lost !== true;
  return hasRun ? { revision, hooks: 'None', format } : { revision: latest + 1, hooks: 'Upgrade', format };
}

/** Whether only the cluster can say if the chart is installed, and which random values it has. */
export function asksCluster(status: ReleaseStatus, wanted: WantedChart): boolean {
  return keptRender(wanted) === undefined && !isInstalled(status, wanted.installation);
}

/** Whether a render is an install of which no hook or object has reached the cluster yet. */
export function isInstallAhead(status: ReleaseStatus, { hooks, installation = '' }: ChartRender): boolean {
  return hooks === 'Install' && !isInstalled(status, installation) && !isInstalling(status, installation);
}

/** The record that still holds for the input: it keeps its revision and hooks until another input has begun, or its target is lost. */
function keptRender({ known, isAbandoned }: WantedChart): ChartRender | undefined {
  if (known?.superseded === true) return undefined;
  return known?.lost === true && !isAbandoned ? undefined : known;
}

function appliedRender(status: ReleaseStatus): ChartRender | undefined {
  return recordOfRender(status, appliedVersion(status)?.renderRef);
}

function isInstalled(status: ReleaseStatus, wanted: string): boolean {
  const { installation = wanted, lost = false } = appliedRender(status) ?? {};
  return (
    status.chart !== undefined && status.lastSuccessful !== undefined && installation === wanted && !lost
  );
}

/** Whether the live objects come from an unfinished install, or from a rollback on an empty target. Neither counts as an installation. */
function isInstalling(status: ReleaseStatus, wanted: string): boolean {
  return (
    begunInstall(status, wanted) === wanted || (appliedRender(status)?.lost === true && !hasData(status))
  );
}

/** The status after the target was replaced by one that lacks its version. The stored random values, the history and a rollback stay. */
export function withoutInstallation(status: ReleaseStatus): ReleaseStatus {
  const { attempt, rollout, lastAttempted } = status;
  const rest = omit(
    withLostRenders(status),
    'lastSuccessful',
    'hooks',
    'hookSync',
    'jobs',
    'waves',
    'target',
  );
  if (rollout?.state === 'RolledBack' || attempt?.kind === 'Rollback') return rest;
  return {
    ...omit(rest, 'attempt', 'rollout', 'lastHealthy', 'probation', 'stranded'),
    // Manual mode would go on reporting the failure on the old target.
    ...(lastAttempted && { lastAttempted: omit(lastAttempted, 'failure') }),
  };
}

/** Marks the records of all renders as lost, so that the cluster decides again between install and upgrade. @param only marks only this one */
export function withLostRenders(status: ReleaseStatus, only?: string): ReleaseStatus {
  const { chart } = status;
  if (chart === undefined) return status;
  const renders = chart.renders.map((render) =>
    (only ?? render.renderRef) === render.renderRef ? { ...omit(render, 'passed'), lost: true } : render,
  );
  return { ...status, chart: { ...omit(chart, 'installing'), renders } };
}

/** Whether the target was replaced by an empty one, and nothing has installed the chart there since. */
export function isTargetEmpty(status: ReleaseStatus = {}): boolean {
  return status.chart?.renders[0]?.lost === true && !hasData(status);
}

/** Whether the new target has parts of the application, such as claims. */
function hasData({ arrival }: ReleaseStatus): boolean {
  return arrival?.state === 'Data';
}

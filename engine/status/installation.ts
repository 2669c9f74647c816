import type { ChartRender, ReleaseStatus } from '../../api/release.ts';
import type { HelmAction } from '../objects/kubeObject.ts';
import { omit } from '../objects/value.ts';
import { begunInstall, lacksPostInstall, owesPostInstall } from './chartStatus.ts';
import { CHART_FORMAT } from '../migrate/charts.ts';

// An installation is a release name in a namespace whose objects exist (docs/reference/hooks.md, "Install or upgrade").

/** The input of a chart that is about to be rendered. */
export interface WantedChart {
  /** `namespace/name` of its installation. */
  installation: string;
  /** Its latest render. */
  known: ChartRender | undefined;
  /** It was rolled back. Another render of it would be tried again. */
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
  // A rollback puts its objects on a new target without hooks, so they do not show that their version has run there.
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

/** An input keeps its revision and its hooks until another input has begun, or its target is gone. */
function keptRender({ known, isAbandoned }: WantedChart): ChartRender | undefined {
  return known?.superseded === true || (known?.lost === true && !isAbandoned) ? undefined : known;
}

function appliedRender({ chart, lastSuccessful }: ReleaseStatus): ChartRender | undefined {
  return chart?.renders.find(({ renderRef }) => renderRef === lastSuccessful?.renderRef);
}

function isInstalled(status: ReleaseStatus, wanted: string): boolean {
  const { installation = wanted, lost = false } = appliedRender(status) ?? {};
  return (
    status.chart !== undefined && status.lastSuccessful !== undefined && installation === wanted && !lost
  );
}

/** The objects of an unfinished install are no installation. Nor are those that a rollback has put on an empty target. */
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

/** The status in which the cluster decides again about each render, or about one. */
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

function hasData({ arrival }: ReleaseStatus): boolean {
  return arrival?.state === 'Data';
}

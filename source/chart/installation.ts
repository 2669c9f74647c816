import { labelledOwner } from '../../api/ownership.ts';
import type { KubeObject } from '../../api/object.ts';
import type { PackedRender } from '../../api/storedRender.ts';
import { type ChartOutput, ChartRejected } from '../../engine/chart/chart.ts';
import type { HelmRecord } from '../../engine/chart/helmRecord.ts';
import { isMadeFrom, MARKED_REVISION, type Sought } from '../../engine/chart/running.ts';
import { witnessesAmong } from '../../engine/objects/installed.ts';
import type { Occasion } from '../../engine/objects/kubeObject.ts';
import type { FoundInstallation } from '../../engine/status/installation.ts';
import { type ChartCluster, objectsOn } from './cluster.ts';
import type { OfHelm, Surveyed, TemplateStep } from './stepData.ts';

export type Variant = Pick<TemplateStep, 'revision'> &
  Partial<Pick<TemplateStep, 'record' | 'running' | 'keeps' | 'lists' | 'install'>>;

/** A chart whose status does not say whether it is installed. */
export interface Search {
  cluster: ChartCluster;
  helm: (OfHelm & { record: HelmRecord }) | undefined;
  /** The output that ran on a target which is gone. */
  stored: { output: PackedRender; isSame: boolean } | undefined;
  /** A user has asked for new random values. */
  isFresh: boolean;
  readsRevision: boolean;
  render: (variant: Variant) => Promise<ChartOutput & Surveyed>;
  decide: (found: FoundInstallation | undefined) => Occasion;
}

export interface FirstRender {
  occasion: Occasion;
  made: ChartOutput;
  /** See `helmRevision` in the status. */
  latest?: number | undefined;
}

/**
 * Looks for the installation on the cluster, and renders the chart with the random values that it finds there
 * (docs/reference/content-helm.md, "Install or upgrade").
 * @throws RenderError; SourceError if an object cannot be read, which must not count as missing
 */
export async function renderForCluster(search: Search): Promise<FirstRender> {
  return (await afterHelm(search)) ?? (await byObjects(search));
}

/** @returns undefined if there is no record of Helm, if its objects are gone, or if Convoy has applied them since */
async function afterHelm({
  cluster,
  helm,
  isFresh,
  render,
  decide,
}: Search): Promise<FirstRender | undefined> {
  if (helm === undefined) return undefined;
  const { record, sought, revision, isSame } = helm;
  const asked = witnessesOf(cluster, sought);
  const live = madeFrom(asked, await objectsOn(cluster, asked));
  if ((asked.length > 0 && live.length === 0) || live.some((one) => labelledOwner(one) !== ''))
    return undefined;
  const occasion = decide({ revision, latest: record.revision, isSame: isSame && !isFresh });
  const made = await render({ revision: occasion.revision, ...(!isFresh && { record }) });
  return { occasion, made, latest: record.revision > occasion.revision ? record.revision : undefined };
}

async function byObjects(search: Search): Promise<FirstRender> {
  const { cluster, stored, isFresh, render, decide } = search;
  const first = await render({ revision: 1, lists: true });
  const { sought = [] } = first;
  const mayHoldValues = ({ kind, counts }: Sought): boolean =>
    !first.isRepeatable && (kind === 'Secret' || (kind === 'ConfigMap' && !counts));
  const asked = [...new Set([...witnessesOf(cluster, sought), ...sought.filter(mayHoldValues)])];
  const live = await objectsOn(cluster, asked);
  const keeps = isFresh ? undefined : { stored: stored?.output, isSame: stored?.isSame === true };
  if (madeFrom(asked, live).length === 0) {
    const hasValues = !first.isRepeatable && (live.length > 0 || stored !== undefined);
    return { occasion: decide(undefined), made: hasValues ? await render({ revision: 1, keeps }) : first };
  }
  const running = await objectsOn(cluster, sought);
  const revision = await revisionOn(search, first.output, running);
  const same = keeps && (await render({ revision, running, keeps: { ...keeps, compares: true } }));
  const occasion = decide({ revision, isSame: same?.isRunning === true });
  if (same !== undefined && occasion.hooks === 'None') return { occasion, made: same };
  return { occasion, made: await render({ revision: occasion.revision, keeps }) };
}

async function revisionOn(
  { readsRevision, render }: Search,
  install: PackedRender,
  running: readonly KubeObject[],
): Promise<number> {
  if (!readsRevision) return 1;
  try {
    return (await render({ revision: MARKED_REVISION, running, install })).shownRevision ?? 1;
  } catch (error) {
    // What cannot be rendered as an upgrade does not run as one.
    if (error instanceof ChartRejected) return 1;
    throw error;
  }
}

function witnessesOf({ served }: ChartCluster, sought: readonly Sought[]): Sought[] {
  const namespaced = new Set(served.flatMap((type) => (type.namespaced ? type.kind : [])));
  return witnessesAmong(sought.filter(({ counts, kind }) => counts && namespaced.has(kind)));
}

function madeFrom(sought: readonly Sought[], objects: readonly KubeObject[]): KubeObject[] {
  return objects.filter((live) =>
    sought.some((one) => one.kind === live.kind && one.name === live.metadata.name && isMadeFrom(one, live)),
  );
}

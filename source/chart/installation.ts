import pMap from 'p-map';
import { labelledOwner } from '../../api/ownership.ts';
import { type KubeObject, withoutManagedFields } from '../../api/object.ts';
import type { PackedRender } from '../../api/storedRender.ts';
import { type ChartOutput, ChartRejected } from '../../engine/chart/chart.ts';
import type { HelmRecord } from '../../engine/chart/helmRecord.ts';
import {
  type Arrival,
  isMadeFrom,
  isSought,
  partsIn,
  type Sought,
  verdictOf,
} from '../../engine/chart/parts.ts';
import { MARKED_REVISION } from '../../engine/chart/running.ts';
import { witnessesAmong } from '../../engine/objects/installed.ts';
import type { Occasion } from '../../engine/objects/kubeObject.ts';
import type { FoundInstallation } from '../../engine/status/installation.ts';
import { type ChartCluster, objectOn, objectsOn } from './cluster.ts';
import { findParts } from './parts.ts';
import type { OfHelm, Surveyed, TemplateStep } from './stepData.ts';
import type { Lookup } from '../../engine/chart/lookups.ts';

export type Variant = Pick<TemplateStep, 'revision'> &
  Partial<Pick<TemplateStep, 'record' | 'running' | 'keeps' | 'lists' | 'install'>>;

/** A chart whose status does not say whether it is installed. */
export interface Search {
  cluster: ChartCluster;
  namespace: string;
  arrival: Arrival | undefined;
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
  const asked = witnessesAmong(namespacedAmong(cluster, sought).filter(({ counts }) => counts));
  const live = madeFrom(asked, await objectsOn(cluster, asked));
  if ((asked.length > 0 && live.length === 0) || live.some((one) => labelledOwner(one) !== ''))
    return undefined;
  const occasion = decide({ revision, latest: record.revision, isSame: isSame && !isFresh });
  const made = await render({ revision: occasion.revision, ...(!isFresh && { record }) });
  return { occasion, made, latest: record.revision > occasion.revision ? record.revision : undefined };
}

async function byObjects(search: Search): Promise<FirstRender> {
  const { cluster, namespace, arrival, stored, isFresh, render, decide } = search;
  const first = await render({ revision: 1, lists: true });
  const { sought = [] } = first;
  const read = new Map<Lookup, Promise<KubeObject | undefined>>();
  const readOnce = (one: Lookup): Promise<KubeObject | undefined> =>
    read.getOrInsertComputed(one, () => objectOn(cluster, one));
  const readAll = async (some: readonly Sought[]): Promise<KubeObject[]> =>
    (await pMap(some, readOnce, { concurrency: 8 })).flatMap((one) => (one ? withoutManagedFields(one) : []));
  const found = await findParts(readOnce, partsIn(namespacedAmong(cluster, sought), namespace), { arrival });
  const keeps = isFresh ? undefined : { stored: stored?.output, isSame: stored?.isSame === true };
  if (verdictOf(found, { arrival, hasVersion: true }) === 'Install') {
    const mayHoldValues = ({ kind, counts }: Sought): boolean =>
      kind === 'Secret' || (kind === 'ConfigMap' && !counts);
    const hasValues =
      !first.isRepeatable &&
      (stored !== undefined || (await readAll(sought.filter(mayHoldValues))).length > 0);
    return { occasion: decide(undefined), made: hasValues ? await render({ revision: 1, keeps }) : first };
  }
  const running = await readAll(sought);
  const revision = await revisionOn(search, first.output, running);
  const same = keeps && (await render({ revision, running, keeps: { ...keeps, compares: true } }));
  const verdict = verdictOf(found, { arrival, hasVersion: same?.isRunning === true });
  const occasion = decide({ revision, isSame: verdict === 'Continue' });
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

function namespacedAmong({ served }: ChartCluster, sought: readonly Sought[]): Sought[] {
  const namespaced = new Set(served.flatMap((type) => (type.namespaced ? type.kind : [])));
  return sought.filter(({ kind }) => namespaced.has(kind));
}

function madeFrom(sought: readonly Sought[], objects: readonly KubeObject[]): KubeObject[] {
  return objects.filter((live) => sought.some((one) => isSought(one, live) && isMadeFrom(one, live)));
}

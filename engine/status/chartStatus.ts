import type { ChartRender, ReleaseStatus } from '../../api/release.ts';

/** The render of a chart that a reconcile works on. */
export interface CurrentChart {
  render: ChartRender;
  /** Id of the last request to render again. */
  rerender: string | undefined;
}

/**
 * `status.chart` with the current render first. Those that are applied or were healthy stay, so that going back to their input gives the
 * same objects.
 * @param current undefined if the content is no chart
 */
export function chartStatusOf(
  status: ReleaseStatus,
  current: CurrentChart | undefined,
): ReleaseStatus['chart'] {
  const { chart, lastSuccessful, lastHealthy } = status;
  const earlier = [...new Set([lastSuccessful?.renderRef, lastHealthy?.renderRef])]
    .filter((ref) => ref !== current?.render.renderRef)
    .flatMap((ref) => chart?.renders.find(({ renderRef }) => renderRef === ref) ?? []);
  if (current === undefined) return chart && earlier.length > 0 ? { ...chart, renders: earlier } : undefined;
  const { render, rerender } = current;
  return {
    revision: Math.max(render.revision, chart?.revision ?? 0),
    ...(rerender === undefined ? {} : { rerender }),
    renders: [render, ...earlier],
  };
}

/** Digests of the outputs of helm that must stay stored. */
export function outputsToKeep({ chart }: ReleaseStatus): Set<string> {
  return new Set(chart?.renders.flatMap(({ output }) => output ?? []));
}

/** What a render of a chart is for Helm. */
export type Occasion = Pick<ChartRender, 'revision' | 'hooks'>;

/**
 * The occasion for a new input. A Release that was rendered without `status.chart` had revision 1 and all hooks, and keeps them until its
 * input changes.
 * @param helm the Helm release that is taken over; with the same input, its hooks have run already
 */
export function nextOccasion(
  { chart, lastSuccessful, lastAttempted }: ReleaseStatus,
  helm: { revision: number; isSame: boolean } | undefined,
): Occasion {
  if (chart === undefined && (lastSuccessful ?? lastAttempted)?.renderRef !== undefined)
    return { revision: 1 };
  if (lastSuccessful !== undefined) return { revision: (chart?.revision ?? 0) + 1, hooks: 'Upgrade' };
  if (helm === undefined) return { revision: 1, hooks: 'Install' };
  return helm.isSame
    ? { revision: helm.revision, hooks: 'None' }
    : { revision: helm.revision + 1, hooks: 'Upgrade' };
}

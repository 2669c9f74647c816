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

/**
 * `.Release.Revision` for a new input. A Release that was applied without `status.chart` was rendered as an install, and stays so until
 * its input changes.
 * @param helm the Helm release that is taken over
 */
export function nextRevision(
  { chart, lastSuccessful }: ReleaseStatus,
  helm: { revision: number; isSame: boolean } | undefined,
): number {
  if (lastSuccessful !== undefined) return (chart?.revision ?? 0) + 1;
  return helm === undefined ? 1 : helm.revision + (helm.isSame ? 0 : 1);
}

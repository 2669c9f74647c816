import type { ChartDependency, ChartRender, ReleaseStatus } from '../../api/release.ts';
import type { ObjectMeta } from '../../api/object.ts';
import { firstLines } from '../../api/text.ts';
import type { Occasion } from '../objects/kubeObject.ts';

/** The render of a chart that a reconcile works on. */
export interface CurrentChart {
  render: ChartRender;
  /** Id of the last request to render again. */
  rerender: string | undefined;
  dependencies?: readonly ChartDependency[] | undefined;
  /** Those of `render.missingTypes` that the cluster serves now. */
  newTypes?: readonly string[];
}

type Passed = NonNullable<ChartRender['passed']>;

/** The phases whose hooks have succeeded for an input of the chart, with any mutations. */
export function passedFor({ chart, hookSync }: ReleaseStatus, input: string): Passed {
  const known = chart?.renders.find((render) => render.input === input);
  const latest = hookSync?.renderRef === known?.renderRef ? hookSync?.passed : undefined;
  const all = [...(known?.passed ?? []), ...(latest ?? [])];
  return (['preSync', 'postSync'] as const).filter((phase) => all.includes(phase));
}

/** A line for the status if the chart might be rendered differently now. */
export function newTypesNote(
  { newTypes = [] }: CurrentChart,
  { name, namespace = '' }: ObjectMeta,
): string[] {
  if (newTypes.length === 0) return [];
  return [
    `the cluster has gained ${firstLines(newTypes, 3).join(', ')} since the chart was rendered, and its templates name that: ` +
      `to render it again, run kubectl convoy release sync ${name} -n ${namespace} --rerender`,
  ];
}

/**
 * `status.chart` with the current render first. Those that are applied or were healthy stay, so that going back to their input gives the
 * same objects.
 * @param current undefined if the content is no chart
 */
export function chartStatusOf(
  status: ReleaseStatus,
  current: CurrentChart | undefined,
  before: ReleaseStatus = status,
): ReleaseStatus['chart'] {
  const { chart, lastSuccessful, lastHealthy, probation } = status;
  const earlier = [
    ...new Set([lastSuccessful?.renderRef, lastHealthy?.renderRef, probation?.previous?.renderRef]),
  ]
    .filter((ref) => ref !== current?.render.renderRef)
    .flatMap((ref) => chart?.renders.find(({ renderRef }) => renderRef === ref) ?? []);
  if (current === undefined) return chart && earlier.length > 0 ? { ...chart, renders: earlier } : undefined;
  const { render, rerender, dependencies = [] } = current;
  const renders = [{ ...render, passed: passedFor(before, render.input) }];
  const passed = passedFor({ ...status, chart: { revision: render.revision, renders } }, render.input);
  return {
    revision: Math.max(render.revision, chart?.revision ?? 0),
    ...(rerender === undefined ? {} : { rerender }),
    ...(dependencies.length > 0 && { dependencies: [...dependencies] }),
    renders: [passed.length === 0 ? render : { ...render, passed }, ...earlier],
  };
}

/** Digests of the outputs of helm that must stay stored. */
export function outputsToKeep({ chart }: ReleaseStatus): Set<string> {
  return new Set(chart?.renders.flatMap(({ output }) => output ?? []));
}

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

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

/** The phases whose hooks have succeeded for an input of the chart, with any mutations, and whose work nothing has undone. */
export function passedFor(
  { chart, hookSync, rollout }: ReleaseStatus,
  { input }: Pick<ChartRender, 'input'>,
): Passed {
  const known = chart?.renders.find((render) => render.input === input);
  const isRolledBack = rollout?.state === 'RolledBack' && rollout.renderRef === known?.renderRef;
  if (known === undefined || known.superseded === true || isRolledBack) return [];
  const latest = hookSync?.renderRef === known.renderRef ? hookSync.passed : undefined;
  const all = [...(known.passed ?? []), ...(latest ?? [])];
  return (['preSync', 'postSync'] as const).filter((phase) => all.includes(phase));
}

/** Marks the renders whose objects or hooks another input has begun to replace. @param wanted the input that the source has now */
export function withSuperseded(status: ReleaseStatus, wanted: string | undefined): ReleaseStatus {
  const { chart, attempt, hookSync, hooks = [] } = status;
  const hasRun = hooks.some(({ object, startedAt }) => object !== undefined && startedAt !== undefined);
  const isApplying = attempt?.kind === 'Sync' && attempt.dryRunPassed;
  const begun = isApplying ? attempt.renderRef : hasRun ? hookSync?.renderRef : undefined;
  if (chart === undefined || begun === undefined) return status;
  const staying = [wanted, chart.renders.find(({ renderRef }) => renderRef === begun)?.input];
  const renders = chart.renders.map((one) =>
    staying.includes(one.input) ? one : { ...one, superseded: true },
  );
  return { ...status, chart: { ...chart, renders } };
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
  const renders = [{ ...render, passed: passedFor(before, render) }];
  const passed = passedFor({ ...status, chart: { revision: render.revision, renders } }, render);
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

/** The latest render of an input. @param formerInputs its digests in earlier formats */
export function knownRender(
  { chart }: ReleaseStatus,
  { input, formerInputs }: { input: string; formerInputs: readonly string[] },
): ChartRender | undefined {
  return chart?.renders.find(
    (render) => [render.input, render.alias].includes(input) || formerInputs.includes(render.input),
  );
}

/** An input keeps its occasion until another input has begun. Going back to it is then an upgrade. @param helm see nextOccasion */
export function occasionOf(
  status: ReleaseStatus,
  known: ChartRender | undefined,
  helm: Parameters<typeof nextOccasion>[1],
): Occasion {
  if (known === undefined || known.superseded === true) return nextOccasion(status, helm);
  return lacksPostInstall(status, known) ? { ...known, hooks: 'UpgradeAndPostInstall' } : known;
}

/**
 * The occasion for a new input. A Release that was rendered without `status.chart` had revision 1 and all hooks, and keeps them until its
 * input changes.
 * @param helm the Helm release that is taken over; with the same input, its hooks have run already
 */
export function nextOccasion(
  status: ReleaseStatus,
  helm: { revision: number; isSame: boolean } | undefined,
): Occasion {
  const { chart, lastSuccessful, lastAttempted } = status;
  if (chart === undefined && (lastSuccessful ?? lastAttempted)?.renderRef !== undefined)
    return { revision: 1 };
  if (lastSuccessful !== undefined) {
    const hooks = owesPostInstall(status) ? 'UpgradeAndPostInstall' : 'Upgrade';
    return { revision: (chart?.revision ?? 0) + 1, hooks, format: FORMAT };
  }
  if (helm === undefined) return { revision: 1, hooks: 'Install', format: FORMAT };
  return helm.isSame
    ? { revision: helm.revision, hooks: 'None', format: FORMAT }
    : { revision: helm.revision + 1, hooks: 'Upgrade', format: FORMAT };
}

const FORMAT = 5;

/** Whether an upgrade was rendered while a hook after the install was running, which has failed since. */
export function lacksPostInstall(
  status: ReleaseStatus | undefined,
  render: ChartRender | undefined,
): boolean {
  return render?.hooks === 'Upgrade' && status?.lastSuccessful !== undefined && owesPostInstall(status);
}

/** Whether the hooks after the install have failed, or have never begun because its objects were not healthy. */
function owesPostInstall(status: ReleaseStatus): boolean {
  const { chart, hookSync, hooks = [] } = status;
  const [latest] = chart?.renders ?? [];
  if (latest?.hooks === 'UpgradeAndPostInstall' && hookSync?.renderRef !== latest.renderRef)
    return latest.passed?.includes('postSync') !== true;
  const ran = chart?.renders.find(({ renderRef }) => renderRef === hookSync?.renderRef)?.hooks;
  return (
    (ran === 'Install' || ran === 'UpgradeAndPostInstall') &&
    hooks.some(
      ({ phase, object, state }) =>
        phase === 'postSync' && object !== undefined && state !== 'Succeeded' && state !== 'Running',
    )
  );
}

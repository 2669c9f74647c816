import { groupOf } from '../../api/object.ts';
import { importApplication, importApplicationSet } from './argo.ts';
import { importKustomization } from './flux.ts';
import { importHelmRelease } from './fluxHelm.ts';
import type { Foreign, Imported, Surroundings } from './imported.ts';

const CONVERSIONS: Readonly<Record<string, (from: Foreign, around: Surroundings) => Imported | Imported[]>> =
  {
    'argoproj.io/Application': importApplication,
    'argoproj.io/ApplicationSet': importApplicationSet,
    'kustomize.toolkit.fluxcd.io/Kustomization': importKustomization,
    'helm.toolkit.fluxcd.io/HelmRelease': importHelmRelease,
  };

/** Converts the applications of Argo CD and Flux among some objects, which all have a namespace. */
export function importAll(around: Surroundings): Imported[] {
  const all = around.all.flatMap(
    (from) => CONVERSIONS[`${groupOf(from.object.apiVersion)}/${from.object.kind}`]?.(from, around) ?? [],
  );
  const idOf = ({
    from: { object },
    release = object,
  }: Pick<Imported, 'from'> & { release?: Foreign['object'] | undefined }): string =>
    `${release.metadata.namespace ?? ''}/${release.metadata.name}`;
  const byId = Map.groupBy(all, idOf);
  return all.map((one) => (one.release === undefined ? one : withDoubts(one, byId.get(idOf(one)) ?? [])));
}

/** A file is not always what the cluster gets. @param namesakes those with the same name, itself among them */
function withDoubts(one: Imported, namesakes: readonly Imported[]): Imported {
  const { from, findings } = one;
  const other = namesakes.find(
    (namesake) =>
      namesake !== one && (namesake.release !== undefined || namesake.from.object.kind === from.object.kind),
  );
  const advice = 'import the objects from the cluster, or the folder of one cluster';
  const doubts = [
    ...(other === undefined
      ? []
      : [
          `${other.from.file || 'the input'} has it again, perhaps as a patch or for another cluster: ${advice}`,
        ]),
    ...(from.file !== '' && from.object.metadata.uid === undefined && hasVariable(one)
      ? [
          `it has variables whose values are not known here: import the objects from the cluster, or the folder of one cluster with --variables`,
        ]
      : []),
  ];
  return {
    ...one,
    findings: [...findings, ...doubts.map((why) => ({ field: 'the object', fate: 'edit' as const, why }))],
  };
}

function hasVariable({ from: { object }, release }: Imported): boolean {
  const isDisabled = object.metadata.annotations?.['kustomize.toolkit.fluxcd.io/substitute'] === 'disabled';
  return object.apiVersion.includes('fluxcd') && !isDisabled && /\$\{/.test(JSON.stringify(release));
}

import { labelledOwner } from '../../api/ownership.ts';
import type { Release, Source } from '../../api/release.ts';
import { sourceText } from '../../source/read/kinds.ts';
import { CliProblem } from '../../client/base/problem.ts';

/** Labels and annotations by which other tools mark what they apply. */
const TOOLS: Readonly<Record<string, string>> = {
  'argocd.argoproj.io/tracking-id': 'the Argo CD application',
  'argocd.argoproj.io/instance': 'the Argo CD application',
  'kustomize.toolkit.fluxcd.io/name': 'the Flux Kustomization',
  'helm.toolkit.fluxcd.io/name': 'the Flux HelmRelease',
  'meta.helm.sh/release-name': 'the Helm release',
};

/** Who writes the Release itself. */
function managerOf(release: Release): string | undefined {
  const { ownerReferences = [], labels, annotations } = release.metadata;
  const owner = ownerReferences.find(({ controller }) => controller === true);
  if (owner !== undefined) return `the ${owner.kind} ${owner.name}`;
  if (labelledOwner(release) !== '') return `the Release ${labelledOwner(release)}`;
  const marks = { ...annotations, ...labels };
  return Object.entries(TOOLS).flatMap(([mark, tool]) =>
    marks[mark] === undefined ? [] : `${tool} ${marks[mark].split(':')[0] ?? ''}`,
  )[0];
}

/**
 * @param next the source that the Release would get
 * @throws CliProblem if the change is that of somebody else to make
 */
export function refuseManaged(release: Release, next: Source = release.spec.source): void {
  const { name, namespace = '' } = release.metadata;
  const manager = managerOf(release);
  if (manager !== undefined)
    throw new CliProblem(`Release ${name} in ${namespace} is managed by ${manager}`, {
      hints: ['make the change there', 'to make it nevertheless: add --force. The manager may undo it'],
    });
  const { source } = release.spec;
  if (
    (source.git !== undefined && next.git === undefined) ||
    (source.flux !== undefined && next.flux === undefined)
  )
    throw new CliProblem(`Release ${name} in ${namespace} is managed in Git`, {
      why: [`its source is ${sourceText(source)}`],
      hints: [
        'commit the change there',
        'to take the Release from Git, so that it ignores new commits: add --force',
      ],
    });
}

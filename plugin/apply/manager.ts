import pMap from 'p-map';
import { describe, keyString, type ObjectKey } from '../../api/object.ts';
import { labelledOwner } from '../../api/ownership.ts';
import type { Release, Source } from '../../api/release.ts';
import { firstLines } from '../../api/text.ts';
import { CONCURRENCY } from '../../apply/cluster/cluster.ts';
import { contentTypeOf } from '../../engine/source/contentType.ts';
import { findLive } from '../../kube/find.ts';
import { SECRETS } from '../../kube/resource.ts';
import { isForbidden, unless } from '../../kube/transport/errors.ts';
import { sourceText } from '../../source/read/kinds.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { readInventory } from '../../client/session/inventory.ts';
import type { Session } from '../../client/session/session.ts';
import { isRelease } from '../../engine/plan/deletion.ts';
import type { Driver } from './drive.ts';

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

/**
 * Files with only Releases become the source of another one if the command names that, too.
 * @param next the objects of its new render
 * @throws CliProblem if they would replace all that it has
 */
export async function refuseNesting(
  session: Session,
  live: Release,
  next: readonly ObjectKey[],
): Promise<void> {
  if (next.length === 0 || !next.every(isRelease)) return;
  const applied = await readInventory(session, live);
  if ('unreadable' in applied || applied.length === 0 || applied.some(isRelease)) return;
  const { name, namespace = '' } = live.metadata;
  throw new CliProblem(`Release ${name} in ${namespace} would lose all its objects, so nothing was changed`, {
    why: [`its new source has only other Releases, such as ${next[0]?.name ?? ''}`],
    hints: [
      'to apply those by themselves, give no NAME or other files: kubectl convoy apply -f FILE',
      `to let ${name} manage them instead of its objects: add --force`,
    ],
  });
}

/**
 * Like helm, a chart does not take what another Helm release has: its deletion would take that along. Objects are only read if
 * there is another one in the namespace.
 * @param next the objects of the render
 * @throws CliProblem
 */
export async function refuseOfHelm(
  { session, discovery }: Pick<Driver, 'session' | 'discovery'>,
  release: Release,
  next: readonly ObjectKey[],
): Promise<void> {
  const { metadata, spec } = release;
  if (contentTypeOf(spec) !== 'helm' || next.length === 0) return;
  const { client } = session;
  const labelSelector = `owner=helm,status!=uninstalled,status!=superseded,name!=${spec.content?.helm?.releaseName ?? metadata.name}`;
  const scope = {
    namespace: spec.targetNamespace ?? metadata.namespace ?? '',
    labelSelector,
    metadataOnly: true,
  };
  const records = await client.listAll(SECRETS, scope).catch(unless(isForbidden));
  const others = new Set(records?.items.map((one) => one.metadata.labels?.['name']));
  if (others.size === 0) return;
  const applied = await readInventory(session, release);
  const own = new Set('unreadable' in applied ? [] : applied.map(keyString));
  const ownerOf = async (key: ObjectKey): Promise<string[]> => {
    const resource = await discovery.resourceFor(key.group, key.kind);
    const live = resource && (await findLive(client, resource, key).catch(unless(isForbidden)));
    const owner = live?.metadata.annotations?.['meta.helm.sh/release-name'];
    return owner !== undefined && others.has(owner)
      ? [`${describe(key)} belongs to the Helm release ${owner}`]
      : [];
  };
  // Charts share CRDs by rules of their own.
  const added = next.filter((key) => !own.has(keyString(key)) && key.kind !== 'CustomResourceDefinition');
  const why = (await pMap(added, ownerOf, { concurrency: CONCURRENCY })).flat();
  if (why.length > 0)
    throw new CliProblem('the chart has objects of another Helm release, so nothing was changed', {
      why: firstLines(why, 10),
      hints: ['give them other names, or use the NAME of that release', 'to take them over: add --force'],
    });
}

/** @throws CliProblem if the Release is being deleted */
export function refuseEnding(live: Release | undefined): void {
  if (live === undefined) return;
  const { finalizing = false, hooks = [] } = live.status ?? {};
  // Only this shows that an interrupted `delete --local` has removed all objects.
  const isEmptied = hooks.some(({ phase, startedAt }) => phase === 'postDelete' && startedAt !== undefined);
  if (live.metadata.deletionTimestamp === undefined && !finalizing && !isEmptied) return;
  const { name, namespace = '' } = live.metadata;
  throw new CliProblem(`Release ${name} in ${namespace} is being deleted`, {
    hints: [
      `to finish that: kubectl convoy delete ${name} -n ${namespace}${live.status?.local === undefined ? '' : ' --local'}`,
    ],
  });
}

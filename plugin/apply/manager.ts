// Refuses a command that would change a Release against its manager: a parent, a set, another tool, or the Git repository that it follows.
//
// Example: `shop` follows a branch, and somebody runs `apply shop -f chart`. That would make it ignore new commits, so it needs `--force`.
import { labelledOwner } from '../../api/ownership.ts';
import type { Release } from '../../api/release.ts';
import { sourceText } from '../../source/read/kinds.ts';
import { CliProblem } from '../../client/base/problem.ts';
import { toolOf } from '../../engine/plan/takeover.ts';
import { lostVerification } from '../../engine/source/fetches.ts';
import type { Flags } from '../cli/flags.ts';

/** Who writes the Release itself. */
function managerOf(release: Release): string | undefined {
  const { ownerReferences = [] } = release.metadata;
  const owner = ownerReferences.find(({ controller }) => controller === true);
  if (owner !== undefined) return `the ${owner.kind} ${owner.name}`;
  if (labelledOwner(release) !== '') return `the Release ${labelledOwner(release)}`;
  return toolOf(release);
}

export const mayTake = ({ force, takeOwnership }: Flags): boolean => force || takeOwnership;

/** `--take-ownership` allows all that `--force` does, except to stop checking signatures. @throws CliProblem */
export function refuseChange(live: Release | undefined, wanted: Pick<Release, 'spec'>, flags: Flags): void {
  if (live === undefined || flags.force) return;
  const lost = lostVerification(live, wanted);
  if (lost.length > 0) {
    const { name, namespace = '' } = live.metadata;
    throw new CliProblem(
      `Release ${name} in ${namespace} would lose verify of ${lost.join(', ')}, so nothing was changed`,
      {
        why: [`it applies only signed versions, and its source is ${sourceText(live.spec.source)}`],
        hints: [
          'publish a signed version',
          'to stop checking signatures, also for all later versions: add --force',
        ],
      },
    );
  }
  if (!mayTake(flags)) refuseManaged(live, wanted);
}

/**
 * @param wanted the spec that the Release would get
 * @throws CliProblem if the change is that of somebody else to make
 */
export function refuseManaged(release: Release, wanted: Pick<Release, 'spec'> = release): void {
  const { source: next } = wanted.spec;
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

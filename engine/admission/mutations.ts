import type { Mutation } from '../../api/release.ts';
import { checkMutation } from '../mutations/mutate.ts';
import { RENDER_LIMITS } from '../objects/limits.ts';
import { hasContainers } from '../objects/podSpec.ts';
import { builtInScope } from '../objects/builtIn.ts';
import { keyProblem, labelValueProblem } from './labels.ts';
import { keyAndValueProblems, placed } from './selectors.ts';

/** Returns a message for each mutation that can never be applied, whatever the objects are. */
export function mutationProblems(mutations: readonly Mutation[]): string[] {
  return mutations.flatMap((mutation, index) => {
    const path = `spec.mutations[${index}]`;
    const { target: { labelSelector = {}, annotationSelector = {} } = {}, labels = {} } = mutation;
    return [
      ...checkMutation(mutation, path, RENDER_LIMITS.depth).map(
        ({ where, what, remedy }) => `${where}: ${what}: ${remedy}`,
      ),
      ...keyAndValueProblems(`${path}.target.labelSelector`, labelSelector, labelValueProblem),
      ...keyAndValueProblems(`${path}.target.annotationSelector`, annotationSelector, () => undefined),
      ...targetProblems(mutation, `${path}.target`),
      ...Object.entries(labels).flatMap(([key, value]) =>
        placed(`${path}.labels`, [keyProblem(key), labelValueProblem(value)]),
      ),
      ...placed(`${path}.annotations`, Object.keys(mutation.annotations ?? {}).map(keyProblem)),
      ...patchProblems(mutation, `${path}.jsonPatch`),
    ];
  });
}

/** Checks only built-in kinds, and only if the group is given: other groups can have a kind with the same name. */
function targetProblems({ type, target }: Mutation, path: string): string[] {
  const { group, kind, namespace } = target ?? {};
  if (group === undefined || kind === undefined) return [];
  const scope = builtInScope(group, kind);
  if (scope === undefined) return [];
  const problems: string[] = [];
  if (scope === 'Cluster' && namespace !== undefined && namespace !== '')
    problems.push(`${path}.namespace: ${named(group, kind)} has no namespace: remove the field`);
  if (type === 'images' && !hasContainers(group, kind))
    problems.push(
      `${path}.kind: ${named(group, kind)} has no containers and therefore no images: choose another kind`,
    );
  return problems;
}

/** The field that each JSON patch operation requires in addition to `path`. */
const NEEDED = {
  add: 'value',
  replace: 'value',
  test: 'value',
  move: 'from',
  copy: 'from',
  remove: undefined,
} as const;

function patchProblems({ jsonPatch = [] }: Mutation, path: string): string[] {
  return jsonPatch.flatMap((operation, index) => {
    const needed = NEEDED[operation.op];
    if (needed === undefined || Object.hasOwn(operation, needed)) return [];
    return [`${path}[${index}]: ${operation.op} needs ${needed}: add it`];
  });
}

function named(group: string, kind: string): string {
  return group === '' ? `a ${kind}` : `a ${kind} of ${group}`;
}

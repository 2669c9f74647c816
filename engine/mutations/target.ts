import { groupOf, type KubeObject, versionOf } from '../../api/object.ts';
import type { Mutation } from '../../api/release.ts';
import type { V1LabelSelector, V1LabelSelectorRequirement, Wire } from '../../api/wire.ts';
import { globMatches } from '../objects/patterns.ts';

/** A Kubernetes label selector (metav1.LabelSelector), or the equivalent for annotations. */
export type Selector = Wire<V1LabelSelector>;

type Requirement = Wire<V1LabelSelectorRequirement>;

type Operator = 'In' | 'NotIn' | 'Exists' | 'DoesNotExist';

/** Evaluates an operator; `value` is undefined if the key does not exist. */
const HOLDS: Readonly<Record<Operator, (value: string | undefined, values: readonly string[]) => boolean>> = {
  In: (value, values) => value !== undefined && values.includes(value),
  NotIn: (value, values) => value === undefined || !values.includes(value),
  Exists: (value) => value !== undefined,
  DoesNotExist: (value) => value === undefined,
};

const NEEDS_VALUES: Readonly<Record<string, boolean>> = {
  In: true,
  NotIn: true,
  Exists: false,
  DoesNotExist: false,
};

/**
 * Whether a selector matches the labels, as in Kubernetes: all requirements must be met, and an empty selector
 * matches everything. An invalid selector (see selectorProblems) matches nothing.
 */
export function selects(selector: Selector, labels: Readonly<Record<string, string>>): boolean {
  const valueOf = (key: string) => (Object.hasOwn(labels, key) ? labels[key] : undefined);
  const { matchLabels = {}, matchExpressions = [] } = selector;
  return (
    Object.entries(matchLabels).every(([key, value]) => valueOf(key) === value) &&
    matchExpressions.every(
      (requirement) =>
        isValid(requirement) &&
        HOLDS[requirement.operator](valueOf(requirement.key), requirement.values ?? []),
    )
  );
}

/** Returns the errors in a selector, such as `matchExpressions[0]: In needs at least one value`. */
export function selectorProblems({ matchExpressions = [] }: Selector): string[] {
  return matchExpressions.flatMap((requirement, index) => {
    if (isValid(requirement)) return [];
    const takes = NEEDS_VALUES[requirement.operator] ? 'needs at least one value' : 'must not have values';
    return [`matchExpressions[${index}]: ${requirement.operator} ${takes}`];
  });
}

function isValid(requirement: Requirement): requirement is Requirement & { operator: Operator } {
  const { operator, values = [] } = requirement;
  return NEEDS_VALUES[operator] === values.length > 0;
}

/** Selects the objects that a mutation changes. */
export type MutationTarget = NonNullable<Mutation['target']>;

/** One check per field of a target; an absent field matches every object. */
const FIELDS: readonly ((target: MutationTarget, object: KubeObject) => boolean)[] = [
  ({ group }, { apiVersion }) => group === undefined || group === groupOf(apiVersion),
  ({ version }, { apiVersion }) => version === undefined || version === versionOf(apiVersion),
  ({ kind }, object) => kind === undefined || kind === object.kind,
  ({ name }, { metadata }) => name === undefined || globMatches(name, metadata.name),
  ({ namespace }, { metadata }) => namespace === undefined || namespace === (metadata.namespace ?? ''),
  ({ labelSelector }, { metadata }) =>
    labelSelector === undefined || selects(labelSelector, metadata.labels ?? {}),
  ({ annotationSelector }, { metadata }) =>
    annotationSelector === undefined || selects(annotationSelector, metadata.annotations ?? {}),
];

/**
 * Whether a target matches an object. All fields must match; without a target, every object matches (docs/reference/content.md,
 * "Mutations").
 */
export function targets(target: MutationTarget | undefined, object: KubeObject): boolean {
  return target === undefined || FIELDS.every((takes) => takes(target, object));
}

import { groupKindOf, isNamespace, type KubeObject } from '../../api/object.ts';
import type { V1RoleRef, Wire } from '../../api/wire.ts';
import { listAt } from '../objects/podSpec.ts';
import { referencesIn } from '../objects/references.ts';
import { isDefinition, typesOf } from '../objects/types.ts';
import { isMap } from '../objects/value.ts';
import { readAnnotations } from '../plan/annotations.ts';
import { isRoleBinding, type PlannedObject } from '../plan/plan.ts';
import type { Hook } from './hook.ts';

/**
 * The objects of a render without which hooks cannot run (docs/reference/hooks.md, "Lifecycle hooks"). Hooks of a chart get only what Helm
 * would give them, and their own types.
 */
export function neededByHooks(
  hooks: readonly (Pick<Hook, 'chart' | 'namespace'> & { spec: unknown })[],
  objects: readonly PlannedObject[],
): PlannedObject[] {
  const isOfChart = hooks.some(({ chart }) => chart !== undefined);
  const named = new Set(
    hooks
      .filter(({ chart }) => chart === undefined)
      .flatMap(({ spec, namespace }) =>
        referencesIn(spec).map(([kind, name]) => idOf(kind, kind === 'PriorityClass' ? '' : namespace, name)),
      ),
  );
  const bindings = objects.filter(
    ({ key, object }) => isRoleBinding(key) && subjectsOf(object).some((subject) => named.has(subject)),
  );
  for (const { key, object } of bindings) {
    const { kind = '', name = '' } = (object['roleRef'] ?? {}) as Partial<Wire<V1RoleRef>>;
    named
      .add(idOf(key.kind, key.namespace, key.name))
      .add(idOf(kind, kind === 'Role' ? key.namespace : '', name));
  }
  const kinds = new Set(hooks.flatMap(({ chart }) => (chart ? groupKindOf(chart.object) : [])));
  const needed = objects.filter(({ key, object }) =>
    isDefinition(object)
      ? (isOfChart && readAnnotations(object).pruneDisabled) ||
        typesOf([object]).some(({ group, kind }) => kinds.has(`${group}/${kind}`))
      : named.has(idOf(key.kind, key.namespace, key.name)),
  );
  const namespaces = new Set([...hooks, ...needed.map(({ key }) => key)].map(({ namespace }) => namespace));
  return [...objects.filter(({ key }) => isNamespace(key) && namespaces.has(key.name)), ...needed];
}

function idOf(kind: string, namespace: string, name: string): string {
  return `${kind}/${namespace}/${name}`;
}

function subjectsOf(binding: KubeObject): string[] {
  return listAt(binding, ['subjects'])
    .filter(isMap)
    .map(({ kind, namespace = binding.metadata.namespace, name }) =>
      idOf(String(kind), String(namespace), String(name)),
    );
}

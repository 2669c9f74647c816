// Combines the `--set` flags of a command with those that the Release keeps from earlier commands, so that the new value always wins.
//
// Example: the Release has `--set-string tag=1`, and the command says `--reuse-values --set tag=2`. helm reads `--set-string` after `--set`,
// whichever came first. So the earlier assignment is removed.
import {
  assignmentsOf,
  fieldByField,
  flagsOf,
  SET_FIELDS,
  SET_FLAGS,
  stepsOf,
} from '../../engine/chart/assignments.ts';
import { isMap } from '../../engine/objects/value.ts';
import { isReplaced } from '../../engine/render/chartValues.ts';
import type { Helm, ValuesInput } from './input.ts';
import { isUploadedValue } from './uploads.ts';

type SetField = (typeof SET_FIELDS)[number];

/** With `--reuse-values`, helm merges a map of `--set-json` with the earlier one. So each field of the map gets its own assignment. */
export function mergingMaps(input: ValuesInput): ValuesInput {
  const { flags } = input;
  if (!flags.reuseValues || flags.resetValues) return input;
  return {
    ...input,
    flags: { ...flags, setJson: flags.setJson.flatMap(fieldByField).map(({ text }) => text) },
  };
}

/** Removes the earlier assignments for which the command has a new value, in a flag or in a file. */
export function withoutReplaced(helm: Helm, { flags, named }: ValuesInput): Helm {
  const assigned = flagsOf(flags).flatMap((flag) => assignmentsOf(flag) ?? []);
  const texts = named.values.map(({ text }) => text);
  const isInFiles = (path: string): boolean => isReplaced(`--set=${path}=`, texts);
  const stays = (path: string, value?: unknown): boolean => {
    if (isInFiles(path) || isWithin(path, [...assigned, ...named.literals])) return false;
    // A new `a.b` can be added to an earlier map `a`, but replaces any other value of `a`.
    return isMap(value) || !assigned.some((one) => one.path.startsWith(`${path}.`));
  };
  // A file replaces only its own fields of an earlier map, so that map is divided into its fields. A field whose value has moved to a
  // Secret is empty in the map, and is left out.
  const inSecrets = new Set(helm.valuesFrom?.filter(isUploadedValue).map(({ targetPath }) => targetPath));
  const setJson = (helm.setJson ?? []).flatMap((argument) => {
    const assignments = assignmentsOf(SET_FLAGS.setJson + argument) ?? [];
    if (!assignments.some(({ path }) => isInFiles(path))) return argument;
    return fieldByField(argument).flatMap(({ path, text }) => (inSecrets.has(path) ? [] : text));
  });
  const valuesFrom = helm.valuesFrom?.filter(
    (one) => !isUploadedValue(one) || one.targetPath === undefined || stays(one.targetPath),
  );
  return withLists(helm, { ...setsThatStay({ ...helm, setJson }, stays), valuesFrom });
}

/**
 * Adds the `--set` flags of the command. One that `--set-file` or `--set-literal` overrides is left out: those two are stored in
 * `valuesFrom`, which is weaker than `set`, although they win in helm.
 */
export function withSets(helm: Helm, { flags, named }: ValuesInput): Helm {
  const added = setsThatStay(flags, (path) => !isWithin(path, named.literals));
  const lists = SET_FIELDS.map((field) => [field, [...(helm[field] ?? []), ...(added[field] ?? [])]]);
  return withLists(helm, Object.fromEntries(lists) as Helm);
}

/** Whether a path is one of the others, or lies below one. */
function isWithin(path: string, others: readonly { path: string }[]): boolean {
  const steps = stepsOf(path);
  return others.some((other) => stepsOf(other.path).every((step, at) => step === steps[at]));
}

/** Filters the assignments of each flag. An argument that loses none keeps its text. */
function setsThatStay(
  helm: Partial<Record<SetField, readonly string[]>>,
  stays: (path: string, value: unknown) => boolean,
): Helm {
  const sets = SET_FIELDS.map((field) => [
    field,
    helm[field]?.flatMap((text) => {
      const all = assignmentsOf(SET_FLAGS[field] + text) ?? [];
      const left = all.filter(({ path, value }) => stays(path, value));
      return left.length === all.length ? text : left.map((one) => one.text);
    }),
  ]);
  return Object.fromEntries(sets) as Helm;
}

/** Replaces lists, and leaves out empty ones. */
export function withLists(helm: Helm, lists: Partial<Record<keyof Helm, unknown>>): Helm {
  const fields = Object.entries({ ...helm, ...lists });
  return Object.fromEntries(
    fields.filter(([, value]) => value !== undefined && !(Array.isArray(value) && value.length === 0)),
  );
}

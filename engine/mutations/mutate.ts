import { describe, keyOf, type KubeObject } from '../../api/object.ts';
import type { Mutation } from '../../api/release.ts';
import type { Problems, RenderProblem } from '../objects/errors.ts';
import { objectFindings } from '../objects/kubeObject.ts';
import { RENDER_LIMITS } from '../objects/limits.ts';
import { FORBIDDEN_KEY } from '../objects/syntax.ts';
import { isMap, isRawNumber } from '../objects/value.ts';
import type { SourceObject } from '../objects/kubeObject.ts';
import { type Change, copyOf, Refusal, type WriteLimits, Writer } from './change.ts';
import { setImages } from './images.ts';
import { setAnnotations, setLabels, setSyncWave } from './metadata.ts';
import { applyJsonPatch, applyMergePatch } from './patch.ts';
import { selectorProblems, targets } from './target.ts';

/**
 * Finds errors that the schema does not detect and that prevent a mutation from being applied to any object.
 * @param where path of the mutation, such as `spec.mutations[2]`
 * @param maxDepth maximum nesting of its values
 */
export function checkMutation(mutation: Mutation, where: string, maxDepth: number): RenderProblem[] {
  const selectors = (['labelSelector', 'annotationSelector'] as const).flatMap((field) =>
    selectorProblems(mutation.target?.[field] ?? {}).map((what) => ({
      where: `${where}.target.${field}`,
      what,
      remedy: 'correct the selector',
    })),
  );
  return [...selectors, ...checkValue(mutation, where, maxDepth)];
}

function* checkValue(value: unknown, where: string, levels: number): Generator<RenderProblem> {
  if (levels < 0) {
    yield { where, what: 'its values are nested too deeply', remedy: 'reduce the nesting' };
  } else if (Array.isArray(value)) {
    for (const [index, item] of value.entries()) yield* checkValue(item, `${where}[${index}]`, levels - 1);
  } else if (isMap(value)) {
    for (const [key, field] of Object.entries(value)) {
      if (key === FORBIDDEN_KEY) yield { where, what: `the key ${key} is not allowed`, remedy: 'rename it' };
      yield* checkValue(field, `${where}.${key}`, levels - 1);
    }
  } else if (isInexact(value)) {
    const what = 'this number is too large to be read exactly from a Release';
    yield { where, what, remedy: 'set it in the source instead' };
  }
}

/** Detects integers that JSON.parse may have rounded when the Release was read. */
function isInexact(value: unknown): boolean {
  return isRawNumber(value) || (Number.isInteger(value) && !Number.isSafeInteger(value));
}

const CHANGES: Readonly<Record<Mutation['type'], Change>> = {
  syncWave: setSyncWave,
  labels: setLabels,
  annotations: setAnnotations,
  images: setImages,
  jsonPatch: applyJsonPatch,
  mergePatch: applyMergePatch,
};

/**
 * Applies the mutations of a Release in order, without modifying the given objects (docs/reference/content.md, "Mutations"). If a
 * mutation fails for an object, the error is added to `problems` and the object is dropped. A mutation that matches
 * no object adds a warning.
 * @param sources objects with their namespaces already set, so that targets can match them
 * @throws RenderError if the mutations exceed the size limit
 */
export function mutate(
  sources: readonly SourceObject[],
  mutations: readonly Mutation[],
  problems: Problems,
  warnings: string[] = [],
  limits: WriteLimits = RENDER_LIMITS,
): SourceObject[] {
  const invalid = mutations.flatMap((mutation, index) =>
    checkMutation(mutation, nameOf(index), limits.depth),
  );
  for (const error of invalid) problems.add(error);
  if (invalid.length > 0) return [];
  const writer = new Writer(limits);
  let drafts = sources.map((source): Draft => ({ ...source, isCopy: false }));
  for (const [index, mutation] of mutations.entries()) {
    const targeted = drafts.filter(({ object }) => targets(mutation.target, object));
    if (targeted.length === 0) warnings.push(`${nameOf(index)} matches no object`);
    const failed = new Set<Draft>();
    for (const draft of targeted) {
      const errors = change(draft, mutation, writer, nameOf(index));
      for (const error of errors) problems.add(error);
      if (errors.length > 0) failed.add(draft);
    }
    drafts = drafts.filter((draft) => !failed.has(draft));
  }
  return drafts.map(({ object, where }) => ({ object, where }));
}

interface Draft extends SourceObject {
  /** Whether the object has been copied and may be modified. */
  isCopy: boolean;
}

function nameOf(index: number): string {
  return `spec.mutations[${index}]`;
}

/** Applies a mutation to an object. @returns the errors, if any */
function change(draft: Draft, mutation: Mutation, writer: Writer, where: string): RenderProblem[] {
  const name = describe(keyOf(draft.object));
  if (!draft.isCopy) draft.object = copyOf(draft.object);
  draft.isCopy = true;
  try {
    const changed = CHANGES[mutation.type](draft.object, mutation, writer);
    writer.checkDepth(changed);
    draft.object = changed as KubeObject;
    return objectFindings(changed).map(([what, remedy]) => ({ where, what: `${name}: ${what}`, remedy }));
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    return [{ where: where + error.at, what: `${name}: ${error.message}`, remedy: error.remedy }];
  }
}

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

type MutationFinding = readonly [at: string, what: string, remedy: string];

/**
 * Finds errors that the schema does not detect and that prevent a mutation from being applied to any object.
 * @param where path of the mutation, such as `spec.mutations[2]`
 * @param maxDepth maximum nesting of its values
 */
export function checkMutation(mutation: Mutation, where: string, maxDepth: number): RenderProblem[] {
  return [...checkSelectors(mutation), ...checkValue(mutation, maxDepth)].map(([at, what, remedy]) => ({
    where: `${where}${at}`,
    what,
    remedy,
  }));
}

function checkSelectors({ target = {} }: Mutation): MutationFinding[] {
  return (['labelSelector', 'annotationSelector'] as const).flatMap((field) =>
    selectorProblems(target[field] ?? {}).map((what): MutationFinding => [
      `.target.${field}`,
      what,
      'correct the selector',
    ]),
  );
}

function* checkValue(value: unknown, levels: number): Generator<MutationFinding> {
  if (levels < 0) {
    yield ['', 'its values are nested too deeply', 'reduce the nesting'];
  } else if (Array.isArray(value)) {
    for (const [index, item] of value.entries()) yield* below(`[${index}]`, checkValue(item, levels - 1));
  } else if (isMap(value)) {
    for (const [key, field] of Object.entries(value)) {
      if (key === FORBIDDEN_KEY) yield ['', `the key ${FORBIDDEN_KEY} is not allowed`, 'rename it'];
      yield* below(`.${key}`, checkValue(field, levels - 1));
    }
  } else if (isInexact(value)) {
    yield ['', 'this number is too large to be read exactly from a Release', 'set it in the source instead'];
  }
}

function* below(step: string, findings: Generator<MutationFinding>): Generator<MutationFinding> {
  for (const [at, what, remedy] of findings) yield [`${step}${at}`, what, remedy];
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
 * Applies the mutations of a Release in order, without modifying the given objects (docs/reference/mutations.md, "Mutations"). If a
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
      const errors = change(draft, mutation, writer);
      for (const { at, what, remedy } of errors)
        problems.add({ where: `${nameOf(index)}${at}`, what, remedy });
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
function change(
  draft: Draft,
  mutation: Mutation,
  writer: Writer,
): { at: string; what: string; remedy: string }[] {
  const name = describe(keyOf(draft.object));
  if (!draft.isCopy) draft.object = copyOf(draft.object);
  draft.isCopy = true;
  try {
    const changed = CHANGES[mutation.type](draft.object, mutation, writer);
    writer.checkDepth(changed);
    draft.object = changed as KubeObject;
    return objectFindings(changed).map(([what, remedy]) => ({ at: '', what: `${name}: ${what}`, remedy }));
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    return [{ at: error.at, what: `${name}: ${error.message}`, remedy: error.remedy }];
  }
}

import { posix } from 'node:path';
import { textOf } from '../../engine/chart/chart.ts';
import { isKustomizationFile } from '../../engine/render/kustomization.ts';
import type { KustomizeStep } from '../../source/kustomize/build.ts';

const NO_SCHEMAS = 'convoy-no-schemas.json';
const MAY_NEED_SCHEMAS = /patches|transformers|generators|openapi/i;

/**
 * For its first patch, kustomize loads the schemas of all built-in kinds, which takes two thirds of a small build. They say nothing about
 * the kinds of Flux, so a build that patches only those gets an empty set.
 */
export function withoutIdleSchemas(step: KustomizeStep): KustomizeStep {
  const { source, content } = step;
  const { patches = [] } = content.kustomize ?? {};
  const areIdle =
    patches.length > 0 &&
    patches.every(({ target }) => target?.group?.endsWith('.toolkit.fluxcd.io') === true) &&
    !source.files.some((file) => isKustomizationFile(file.path) && MAY_NEED_SCHEMAS.test(textOf(file)));
  if (!areIdle) return step;
  const empty = { path: posix.join(content.path ?? '.', NO_SCHEMAS), content: '{"definitions":{}}' };
  const kustomize = { ...content.kustomize, openapi: { path: NO_SCHEMAS } };
  return {
    ...step,
    source: { ...source, files: [...source.files, empty] },
    content: { ...content, kustomize },
  };
}

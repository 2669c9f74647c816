import { PREFIX } from '../../api/annotations.ts';
import type { Content } from '../../api/release.ts';
import { RenderError } from '../../engine/objects/errors.ts';

const markOf = (index: number): string => `${PREFIX}patch-${index}-matches`;

/**
 * A warning for each entry of `content.kustomize.patches` whose target matches no object. kustomize does not say that, and a target also
 * matches earlier names. So it builds once more, with a patch that only leaves a mark in the place of each.
 */
export async function idlePatches(
  content: Content,
  build: (content: Content) => Promise<string>,
): Promise<string[]> {
  const { patches: given = [] } = content.kustomize ?? {};
  if (given.every(({ target }) => target === undefined)) return [];
  const patches = given.map((one, index) => {
    const mark = {
      apiVersion: 'v1',
      kind: 'Mark',
      metadata: { name: 'mark', annotations: { [markOf(index)]: 'yes' } },
    };
    return one.target === undefined ? one : { target: one.target, patch: JSON.stringify(mark) };
  });
  try {
    const text = await build({ ...content, kustomize: { ...content.kustomize, patches } });
    return given.flatMap(({ target }, index) =>
      target === undefined || text.includes(markOf(index))
        ? []
        : `spec.content.kustomize.patches[${index}] matches no object: correct its target`,
    );
  } catch (error) {
    // The kustomization cannot be built without the patches, so they do match.
    if (error instanceof RenderError) return [];
    throw error;
  }
}

import { ALLOW_EMPTY } from '../../api/annotations.ts';
import type { Release } from '../../api/release.ts';
import type { KubeObject } from '../../api/object.ts';
import { problem } from '../objects/errors.ts';

/** Whether a render without objects is accepted (docs/reference/content.md, "Objects of Argo CD and Flux"). */
export function mayBeEmpty(release: Release): boolean {
  return isAnnotated(release) || isEmptySoFar(release);
}

/** Whether only its status allows that. After a restore, the inventory may know more. */
export function isEmptySoFar(release: Release): boolean {
  const { spec, status } = release;
  return (
    !isAnnotated(release) && spec.content?.leaveOut !== undefined && (status?.inventory?.entries ?? 0) === 0
  );
}

function isAnnotated({ metadata }: Release): boolean {
  return metadata.annotations?.[ALLOW_EMPTY] === 'true';
}

export function emptyRender(hooks: readonly KubeObject[]): Error {
  const what = hooks.length === 0 ? 'no objects' : 'only hooks';
  return problem(
    'the source',
    `it contains ${what}, and an empty render would delete all objects of the Release`,
    'correct the source or its path, or set the annotation convoy.kumodo.io/allow-empty: "true" on the Release',
  );
}

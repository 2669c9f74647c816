// The name that helm gets for its release, and that the templates of a chart see.
import type { Release } from '../../api/release.ts';
import { problem } from '../objects/errors.ts';

export const MAX_RELEASE_NAME = 53;

const LIMIT = `a chart allows ${MAX_RELEASE_NAME}`;

/** @throws RenderError if helm would reject it for its length */
export function releaseNameOf({ metadata, spec }: Pick<Release, 'metadata' | 'spec'>): string {
  const name = spec.content?.helm?.releaseName ?? metadata.name;
  if (name.length <= MAX_RELEASE_NAME) return name;
  throw problem(
    'the name of the Release',
    `it has ${name.length} characters, and ${LIMIT}`,
    'use a shorter name, or set spec.content.helm.releaseName',
  );
}

/** Whether a failed render is about that name, so that no change of the source helps. */
export function isAboutReleaseName(message: string): boolean {
  return message.includes(LIMIT);
}

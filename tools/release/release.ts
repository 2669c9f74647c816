import { parseRepository } from '../../source/registry/reference.ts';

/** What all artifacts of a release are made from. */
export interface Release {
  /** Folder of the artifacts. */
  folder: string;
  /** Version without `v`. */
  version: string;
  /** Address of the folder from which users download the artifacts. */
  url: string;
  /** The image that the executables and the chart install by default, with its tag. */
  image: string;
  /** Folder with quill, which signs programs for macOS. */
  signer: string;
  say: (line: string) => void;
}

/**
 * The default image of a release.
 * @param repository where it will be published; empty for the name that the image has in its archive
 * @throws Error if that is not a repository
 */
export function releaseImage(repository: string, version: string): string {
  if (repository === '') return `convoy:${version}`;
  if ('problem' in parseRepository(`oci://${repository}`))
    throw new Error(
      `invalid RELEASE_IMAGE ${JSON.stringify(repository)}: use HOST/REPOSITORY, in lower case and without a tag`,
    );
  return `${repository}:${version}`;
}

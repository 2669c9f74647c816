import type { Manifests } from '../../engine/installation/installation.ts';

// The bundle replaces this file (tools/bundle/shippedManifests.ts).

export const SHIPPED_DIGEST: string = '';

/** The manifests of this version. @param _folder only those below it, such as `crds/` */
export function shippedManifests(_folder?: string): Manifests {
  throw new Error(
    'only the bundled plugin contains the manifests: run `make build`, and use dist/kubectl-convoy',
  );
}

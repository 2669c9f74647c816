import type { Manifests } from '../../engine/installation/installation.ts';

/** The manifests of this version. The bundle replaces this file (tools/plugin/shippedManifests.ts). */
export function shippedManifests(): Manifests {
  throw new Error(
    'only the bundled plugin contains the manifests: run `make build`, and use dist/kubectl-convoy',
  );
}

// The programs of other tools, in the folder that PEERS names (docs/development/testing.md, "Flux, Argo CD and Velero").
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';

const PROGRAMS = {
  flux: ['source-controller', 'kustomize-controller', 'helm-controller'],
  argocd: ['argocd', 'git-verify-wrapper.sh', 'redis-server'],
  velero: ['velero', 'velero-plugin-for-aws', 'weed'],
};

export type Peer = keyof typeof PROGRAMS;

/** Has its programs, and for Flux and Argo CD the YAML files to apply. */
export function folderOf(peer: Peer): string {
  return resolve(process.env['PEERS'] ?? '', peer);
}

/** Says which programs of a tool are missing; undefined if none is. */
export function lackOf(peer: Peer): string | undefined {
  const missing = PROGRAMS[peer].filter((name) => !existsSync(join(folderOf(peer), name)));
  return missing.length === 0 ? undefined : `${folderOf(peer)} lacks ${missing.join(', ')}`;
}

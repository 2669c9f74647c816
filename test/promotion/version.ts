import { hash } from 'node:crypto';

/** What the files of a commit render. */
export interface Version {
  name: string;
  /** Its pods never become ready. */
  isBad: boolean;
  /** Its pods become ready, and answer with errors. */
  isHarmful: boolean;
  renderRef: string;
}

export interface Commit {
  revision: string;
  version: Version;
}

/** Times are in seconds. */
export const POD_START = 20;

export function versionOf(name: string, isBad = false, isHarmful = false): Version {
  return { name, isBad, isHarmful, renderRef: `sha256:${hash('sha256', name)}` };
}

export function commitOf(id: string, version: Version): Commit {
  return { revision: `main@sha1:${hash('sha1', id)}`, version };
}

// What `apply` makes a Release from, and what it makes. wanted.ts has the steps in between.
import type { KubeObject, ObjectMeta } from '../../api/object.ts';
import type { Content, Release } from '../../api/release.ts';
import { flagsOf } from '../../engine/chart/assignments.ts';
import type { KubeClient } from '../../kube/client.ts';
import type { Named } from './files.ts';
import type { Flags } from '../cli/flags.ts';

export type Helm = NonNullable<Content['helm']>;

export interface ValuesInput {
  /** The Release in the files. */
  written: Release | undefined;
  named: Named;
  flags: Flags;
  /** Reads earlier values. Absent if the Release is only printed. */
  client?: KubeClient;
}

/** Whether the command line has values, in files or in flags. */
export function namesValues({ flags, named }: ValuesInput): boolean {
  return [named.values, named.literals, flagsOf(flags)].flat().length > 0;
}

/** A Release as the command line wants it. */
export interface Wanted {
  /** With the metadata and the status of the live one. */
  release: Release;
  live: Release | undefined;
  /** The Secrets with its local files and values. */
  uploads: KubeObject[];
  /** See ApplyInput. */
  stored?: KubeObject[] | undefined;
  /** What may surprise the user. */
  notes: string[];
  /** The user has written the Release in a file. */
  isFromFile: boolean;
  /** Makes it again from the same command line, but from another live Release, or with what a render has shown. */
  again: (live: Release | undefined, more?: Pick<ApplyInput, 'reachesSecret'>) => Promise<Wanted>;
}

export interface ApplyInput extends ValuesInput {
  metadata: Pick<ObjectMeta, 'name' | 'namespace'>;
  live: Release | undefined;
  /** The uploads that existed when `live` was read, if they were listed then. */
  stored?: KubeObject[] | undefined;
  /** Whether a value ends up in a Secret. That is known after a first render. */
  reachesSecret?: (value: string) => boolean;
  /** Finds out what a folder in Git is. */
  typeOf: (release: Release) => Promise<NonNullable<Content['type']>>;
}

import type { SourceArchive, SourceFile } from './files.ts';
import type { ChartDependency, CommitNote } from '../../api/release.ts';
import type { RemoteBase } from './remoteBase.ts';

/** The fetched content of a source. */
export interface Fetched {
  /** Identifies the content: the same content always has the same revision. */
  revision: string;
  /** Identifies the content if the revision does not, like the version of a chart. */
  digest?: string;
  /** Set if the source has `verify`. */
  signer?: string;
  /** Of Git: its commit, and that of its values. */
  commitNotes?: CommitNote[];
  /** The name of the shared login that it was fetched with. */
  login?: string;
  files: SourceFile[];
  /** Not unpacked yet, since a small archive can contain any amount of data. */
  archives: SourceArchive[];
}

export type Files = Pick<Fetched, 'files' | 'archives'>;

export interface FetchedBase extends Fetched {
  base: RemoteBase;
}

/** An entry of the `sops` section of a file: a key or a service, and the data key as it is encrypted for that. */
export type Recipient = Readonly<Record<string, unknown>>;

/** The recipients of a file by their kinds. If there are several groups, `threshold` of them have to open their shares of the data key. */
export interface Envelope {
  groups: Readonly<Record<string, Recipient[]>>[];
  threshold: number;
}

/** The data key of a file in base64, or why there is none. */
export type Unwrapped = { key: string } | { what: string; remedy: string };

/** For files that SOPS has encrypted. */
export interface Keys {
  /** The keys of age. */
  identities: readonly string[];
  /** Only within one process: asks the program sops, for files that no age key opens alone. @throws SourceError */
  unwrap?: (envelope: Envelope) => Promise<Unwrapped>;
  /** A digest of the other credentials, so that a change of them renders again. */
  credentials?: string;
  /** Where they are from, for messages. */
  from: string;
  /** What to do if there is none. */
  whyNone: string;
  /** Files are used although their unencrypted values were edited. */
  ignoresMac?: boolean;
  /** Other text stands for each decrypted value. */
  isBlind?: boolean;
  /** Only within one process: makes that text of a file that was decrypted before, by its ciphertext. */
  blinds?: Map<string, () => string>;
}

/** What a render gets from elsewhere than its source. */
export interface ChartParts {
  /** Of a kustomization, fetched through `content.remotes`. */
  bases?: readonly FetchedBase[];
  keys?: Keys;
  /** The content of `helm.valuesSource`. */
  values?: Files;
  /** The charts that it depends on, fetched through `content.remotes`. */
  dependencies?: readonly (ChartDependency & Files)[];
}

/** Thrown if a source cannot be read. The message says what failed, why, and what to do. */
export class SourceError extends Error {
  /** Whether the same request may succeed later without any change by the user. */
  readonly retryable: boolean;
  /** How long the server asks to wait. */
  readonly retryAfterMs: number | undefined;

  constructor(
    message: string,
    options: { retryable?: boolean; cause?: unknown; retryAfterMs?: number | undefined } = {},
  ) {
    super(message, { cause: options.cause });
    this.name = 'SourceError';
    this.retryable = options.retryable ?? false;
    this.retryAfterMs = options.retryAfterMs;
  }
}

/** The server has answered that the branch or tag does not exist. */
export class MissingRef extends SourceError {}

/** The server asks for a login, and the source has none. */
export class LoginNeeded extends SourceError {}

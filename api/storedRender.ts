import { promisify } from 'node:util';
import { zstdCompressSync, zstdDecompress } from 'node:zlib';
import { digestOf } from './digest.ts';

/**
 * A compressed render: its canonical JSON on the first line and, if there are any, the secret values to redact on the
 * second.
 */
export interface PackedRender {
  /** `sha256:<hex>` of the canonical JSON. */
  renderRef: string;
  packed: Uint8Array;
}

export interface StoredRender {
  /** Canonical JSON of the objects. */
  text: string;
  /** Values from Secrets that were used as variables; they must not appear in messages. */
  hidden: readonly string[];
}

/** Thrown if a stored render cannot be read. The message says which one, why, and what to do. */
export class RenderUnreadable extends Error {
  override name = 'RenderUnreadable';
  /** The cause without the suggested action, for callers that suggest a different one. */
  readonly why: string;
  /** Whether it unpacks to more than the limit. */
  readonly isTooLarge: boolean;

  constructor(message: string, why = message, isTooLarge = false) {
    super(message);
    this.why = why;
    this.isTooLarge = isTooLarge;
  }
}

const decompress = promisify(zstdDecompress);

/** In bytes. A small render can unpack to any size. */
const MAX_UNPACKED = 64 * 1024 * 1024;

/** @param text canonical JSON on one line, with `renderRef` as its digest */
export function packRender(renderRef: string, { text, hidden }: StoredRender): PackedRender {
  const lines = hidden.length === 0 ? text : `${text}\n${JSON.stringify(hidden)}`;
  return { renderRef, packed: zstdCompressSync(lines) };
}

/**
 * Decompresses a render and verifies its digest.
 * @param maxBytes limit for its size
 * @throws RenderUnreadable if the data is corrupt or too large
 */
export async function unpackRender(
  { renderRef, packed }: PackedRender,
  maxBytes = MAX_UNPACKED,
): Promise<StoredRender> {
  const bytes = await decompress(packed, { maxOutputLength: maxBytes }).catch((error: unknown) => {
    const isTooLarge = error instanceof Error && 'code' in error && error.code === 'ERR_BUFFER_TOO_LARGE';
    throw corrupt(renderRef, error instanceof Error ? error.message : String(error), isTooLarge);
  });
  const end = bytes.indexOf('\n');
  const text = end === -1 ? bytes : bytes.subarray(0, end);
  const digest = digestOf(text);
  if (digest !== renderRef) throw corrupt(renderRef, `its digest is ${digest}`);
  const hidden = end === -1 ? [] : (JSON.parse(bytes.toString('utf8', end)) as string[]);
  return { text: text.toString('utf8'), hidden };
}

function corrupt(renderRef: string, why: string, isTooLarge = false): RenderUnreadable {
  const what = `the stored render is corrupt (${why})`;
  return new RenderUnreadable(
    `render ${renderRef} is not applied: ${what}. Sync its source again, or pin another render`,
    what,
    isTooLarge,
  );
}

/**
 * Type of the Secrets that store renders. The type of a Secret is immutable, so selecting by it finds all of them.
 */
export const RENDER_SECRET_TYPE = 'convoy.kumodo.io/render';

/** Type of the Secrets that store outputs of helm which cannot be made again. They have the format of renders. */
export const OUTPUT_SECRET_TYPE = 'convoy.kumodo.io/chart-output';

/**
 * One of the Secrets that together store a render. All fields are part of its name, so edited labels or owners do no
 * harm.
 */
export interface Chunk {
  renderRef: string;
  /** Starts at 0. */
  index: number;
  /** Number of Secrets for this render. */
  total: number;
}

/** Maximum number of Secrets for one render. More of them are not from Convoy, and would not fit into its memory. */
export const MAX_CHUNKS = 64;

const DIGEST = 'sha256:';
const NAME = /^([0-9a-f]{64})-(\d{1,3})-(\d{1,3})$/;

/** Returns `<UID of the Release>-<hex digest>-<index>-<total>`. */
export function chunkName(uid: string, { renderRef, index, total }: Chunk): string {
  return `${uid}-${renderRef.slice(DIGEST.length)}-${index}-${total}`;
}

/** Parses the result of chunkName; undefined if the name does not belong to a render of this Release. */
export function parseChunkName(uid: string, name: string): Chunk | undefined {
  if (!name.startsWith(`${uid}-`)) return undefined;
  const [, hex = '', index = '', total = ''] = NAME.exec(name.slice(uid.length + 1)) ?? [];
  if (hex === '') return undefined;
  return { renderRef: `${DIGEST}${hex}`, index: Number(index), total: Number(total) };
}

/** Returns the digests of all renders that have every chunk, sorted. */
export function completeRenders(chunks: readonly Chunk[]): string[] {
  const sets = Map.groupBy(chunks, ({ renderRef, total }) => `${renderRef} ${total}`);
  const complete = [...sets.values()].filter(
    (set) => set[0] !== undefined && new Set(set.map(({ index }) => index)).size === set[0].total,
  );
  return [...new Set(complete.flatMap((set) => set[0]?.renderRef ?? []))].sort();
}

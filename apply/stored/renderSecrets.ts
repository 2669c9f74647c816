import pMap from 'p-map';
import type { ObjectMeta } from '../../api/object.ts';
import {
  type Chunk,
  chunkName,
  MAX_CHUNKS,
  parseChunkName,
  RENDER_SECRET_TYPE,
  type PackedRender,
  RenderUnreadable,
} from '../../api/storedRender.ts';
import type { DataObject } from '../../engine/source/variables.ts';
import type { KubeClient, ObjectName } from '../../kube/client.ts';
import { SECRETS } from '../../kube/resource.ts';
import { unlessGone } from '../../kube/transport/errors.ts';

/** The Release that renders belong to; it may be deleted already. */
export interface RenderOwner {
  /** Default: Release. */
  kind?: string;
  metadata: ObjectMeta;
}

/** A Secret that holds a part of a render. */
export interface FoundChunk extends Chunk {
  /** Name of the Secret. */
  name: string;
  isGoing: boolean;
}

/** Secrets that are read at once. */
const CONCURRENCY = 4;

/** Namespace and name of the Secret of a chunk. */
export function chunkRef({ metadata }: RenderOwner, chunk: Chunk): ObjectName & { namespace: string } {
  const { namespace = '', uid = '' } = metadata;
  return { namespace, name: chunkName(uid, chunk) };
}

/** The chunks of all renders of a Release, without their content. @throws the errors of KubeClient */
export async function listChunks(
  client: KubeClient,
  { metadata }: RenderOwner,
  type: string = RENDER_SECRET_TYPE,
): Promise<FoundChunk[]> {
  const { namespace = '', uid = '' } = metadata;
  const { items } = await client.listAll(SECRETS, {
    namespace,
    fieldSelector: `type=${type}`,
    metadataOnly: true,
  });
  return items.flatMap(({ metadata: { name, deletionTimestamp } }) => {
    const chunk = parseChunkName(uid, name);
    return chunk === undefined ? [] : [{ ...chunk, name, isGoing: deletionTimestamp !== undefined }];
  });
}

/**
 * Reads a render. If it was stored several times, with different numbers of chunks, one complete set is enough.
 * @param chunks as listed
 * @param unpack reads the content and verifies its digest; see unpackRender
 * @throws RenderUnreadable if it does not exist, is incomplete or does not match its digest; the errors of KubeClient
 */
export async function readRender<T>(
  client: KubeClient,
  owner: RenderOwner,
  { renderRef, chunks }: { renderRef: string; chunks: readonly Chunk[] },
  unpack: (packed: PackedRender) => Promise<T>,
): Promise<T> {
  const own = chunks.filter((chunk) => chunk.renderRef === renderRef && chunk.total <= MAX_CHUNKS);
  const totals = [...new Set(own.map(({ total }) => total))].sort((a, b) => a - b);
  const failures: RenderUnreadable[] = [];
  for (const total of totals) {
    try {
      return await unpack(await readDivision(client, owner, { renderRef, total }));
    } catch (error) {
      if (!(error instanceof RenderUnreadable)) throw error;
      failures.push(error);
    }
  }
  throw failures[0] ?? missing(owner, renderRef, 'no Secret');
}

/** Reads one set of chunks, which may have been changed by others. @throws RenderUnreadable if one does not exist */
export async function readDivision(
  client: KubeClient,
  owner: RenderOwner,
  { renderRef, total }: Pick<Chunk, 'renderRef' | 'total'>,
): Promise<PackedRender> {
  const indexes = Array.from({ length: total }, (_, index) => index);
  const parts = await pMap(indexes, (index) => readChunk(client, owner, { renderRef, index, total }), {
    concurrency: CONCURRENCY,
  });
  return { renderRef, packed: Buffer.concat(parts) };
}

async function readChunk(client: KubeClient, owner: RenderOwner, chunk: Chunk): Promise<Uint8Array> {
  const ref = chunkRef(owner, chunk);
  const secret = await client.get<DataObject>(SECRETS, ref).catch(unlessGone);
  if (secret === undefined) throw missing(owner, chunk.renderRef, `no Secret ${ref.name}`);
  return Buffer.from(secret.data?.['render'] ?? '', 'base64');
}

function missing({ metadata }: RenderOwner, renderRef: string, what: string): RenderUnreadable {
  const why = `the render store does not hold all of it (${what} in namespace ${metadata.namespace ?? ''})`;
  return new RenderUnreadable(
    `render ${renderRef}: ${why}: it is not applied. Sync the source that it came from, or pin another render`,
    why,
  );
}

import pMap from 'p-map';
import { FINALIZER, MANAGED_BY, MANAGED_BY_LABEL } from '../../api/annotations.ts';
import { API_VERSION, FIELD_MANAGER } from '../../api/group.ts';
import type { KubeObject } from '../../api/object.ts';
import {
  completeRenders,
  MAX_CHUNKS,
  OUTPUT_SECRET_TYPE,
  type PackedRender,
  parseChunkName,
  RENDER_SECRET_TYPE,
  RenderUnreadable,
} from '../../api/storedRender.ts';
import {
  chunkRef,
  listChunks,
  readDivision,
  readRender,
  type RenderOwner,
  type FoundChunk,
} from '../../apply/stored/renderSecrets.ts';
import type { KubeClient, ObjectName } from '../../kube/client.ts';
import { SECRETS } from '../../kube/resource.ts';
import { isAlreadyExists, isForbidden, unless } from '../../kube/transport/errors.ts';
import { removeOwn } from '../base/own.ts';
import { type RenderStore, RenderTooLarge, type Unpack } from './renderStore.ts';

/** Deletes all Secrets with renders and chart outputs of a Release, even if the controller now uses another render store. */
export async function clearRenders(client: KubeClient, owner: RenderOwner): Promise<void> {
  // Without the right to list Secrets, the controller has not created any.
  for (const type of [RENDER_SECRET_TYPE, OUTPUT_SECRET_TYPE])
    await new SecretStore(client, type).collect(owner, new Set()).catch(unless(isForbidden));
}

/** In bytes. The API server accepts Secrets of up to 1 MiB. */
const CHUNK_BYTES = 768 * 1024;
const CONCURRENCY = 4;

/**
 * Stores renders as immutable Secrets in the namespace of their Release, which owns them. Their finalizer keeps them during a
 * foreground deletion until the objects of the Release are deleted. They do not have the label of the Release, since they are not
 * among its objects.
 */
export class SecretStore implements RenderStore {
  readonly isOutside = false;
  readonly #client: KubeClient;
  readonly #type: string;
  readonly #isHeld: boolean;

  /** @param isHeld whether they get a finalizer. An output can exist without an inventory, by which abandoned finalizers are found */
  constructor(client: KubeClient, type: string = RENDER_SECRET_TYPE, isHeld = type === RENDER_SECRET_TYPE) {
    this.#isHeld = isHeld;
    this.#client = client;
    this.#type = type;
  }

  async put(owner: RenderOwner, render: PackedRender): Promise<void> {
    const parts = split(render);
    if (!(await this.#create(owner, render.renderRef, parts)) || (await this.#isIntact(owner, render, parts)))
      return;
    await this.#remove(owner, parts, render.renderRef);
    await this.#create(owner, render.renderRef, parts);
  }

  async get<T>(owner: RenderOwner, renderRef: string, unpack: Unpack<T>): Promise<T> {
    const chunks = await this.#chunks(owner);
    return await readRender(this.#client, owner, { renderRef, chunks }, unpack);
  }

  /** @param withEnding also those that only their finalizer keeps */
  async held(owner: RenderOwner, { withEnding = false } = {}): Promise<string[]> {
    return completeRenders((await this.#chunks(owner)).filter(({ isGoing }) => withEnding || !isGoing));
  }

  /** The renders of a namespace whose Secrets have no owner, with the UID that they were stored for. */
  async ownerless(namespace: string): Promise<{ uid: string; renderRef: string }[]> {
    const scope = { namespace, fieldSelector: `type=${this.#type}`, metadataOnly: true };
    const { items } = await this.#client.listAll(SECRETS, scope);
    return items.flatMap(({ metadata: { name, ownerReferences = [] } }) => {
      const uid = name.split('-').slice(0, -3).join('-');
      const chunk = ownerReferences.length === 0 ? parseChunkName(uid, name) : undefined;
      return chunk === undefined ? [] : { uid, renderRef: chunk.renderRef };
    });
  }

  async remove(owner: RenderOwner, renderRef: string): Promise<void> {
    await this.collect(owner, { has: (other) => other !== renderRef });
  }

  async collect(owner: RenderOwner, keep: Pick<ReadonlySet<string>, 'has'>): Promise<number> {
    const going = (await this.#chunks(owner)).filter(({ renderRef }) => !keep.has(renderRef));
    const { namespace = '' } = owner.metadata;
    await pMap(going, ({ name }) => removeOwn(this.#client, SECRETS, { namespace, name }), {
      concurrency: CONCURRENCY,
    });
    return new Set(going.map(({ renderRef }) => renderRef)).size;
  }

  /** Does nothing: the client is shared. */
  close(): Promise<void> {
    return Promise.resolve();
  }

  #chunks(owner: RenderOwner): Promise<FoundChunk[]> {
    return listChunks(this.#client, owner, this.#type);
  }

  /** @returns true if at least one of them already existed */
  async #create(owner: RenderOwner, renderRef: string, parts: readonly Uint8Array[]): Promise<boolean> {
    const existed = await pMap(
      parts,
      async (part, index): Promise<boolean> => {
        const ref = chunkRef(owner, { renderRef, index, total: parts.length });
        const secret = secretOf(owner, ref, { part, type: this.#type, isHeld: this.#isHeld });
        const creating = this.#client.create(SECRETS, secret, { fieldManager: FIELD_MANAGER });
        return (await creating.catch(unless(isAlreadyExists))) === undefined;
      },
      { concurrency: CONCURRENCY },
    );
    return existed.includes(true);
  }

  /** Checks parts that already existed: they may be incomplete, corrupt, or in deletion. */
  async #isIntact(
    owner: RenderOwner,
    { renderRef, packed }: PackedRender,
    parts: readonly Uint8Array[],
  ): Promise<boolean> {
    const chunks = (await this.#chunks(owner)).filter(
      (chunk) => chunk.renderRef === renderRef && chunk.total === parts.length,
    );
    if (chunks.length < parts.length || chunks.some(({ isGoing }) => isGoing)) return false;
    try {
      const found = await readDivision(this.#client, owner, { renderRef, total: parts.length });
      return Buffer.compare(found.packed, packed) === 0;
    } catch (error) {
      if (error instanceof RenderUnreadable) return false;
      throw error;
    }
  }

  async #remove(owner: RenderOwner, parts: readonly Uint8Array[], renderRef: string): Promise<void> {
    const total = parts.length;
    await pMap(
      parts,
      (_, index) => removeOwn(this.#client, SECRETS, chunkRef(owner, { renderRef, index, total })),
      { concurrency: CONCURRENCY },
    );
  }
}

function split({ renderRef, packed }: PackedRender): Uint8Array[] {
  const total = Math.max(1, Math.ceil(packed.length / CHUNK_BYTES));
  if (total > MAX_CHUNKS) {
    const [size, limit] = [packed.length, MAX_CHUNKS * CHUNK_BYTES].map((bytes) =>
      Math.ceil(bytes / 2 ** 20),
    );
    throw new RenderTooLarge(
      `render ${renderRef} has ${size} MiB compressed, more than the limit of ${limit} MiB for Secrets: ` +
        'split the source into several Releases',
    );
  }
  return Array.from({ length: total }, (_, index) =>
    packed.subarray(index * CHUNK_BYTES, (index + 1) * CHUNK_BYTES),
  );
}

function secretOf(
  { metadata, kind = 'Release' }: RenderOwner,
  ref: ObjectName,
  { part, type, isHeld }: { part: Uint8Array; type: string; isHeld: boolean },
): KubeObject {
  const { name, uid = '' } = metadata;
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: {
      ...ref,
      labels: { [MANAGED_BY_LABEL]: MANAGED_BY },
      ...(isHeld && { finalizers: [FINALIZER] }),
      ownerReferences: [
        { apiVersion: API_VERSION, kind, name, uid, controller: true, blockOwnerDeletion: true },
      ],
    },
    type,
    immutable: true,
    data: { render: Buffer.from(part).toString('base64') },
  };
}

import { type PackedRender, RenderUnreadable } from '../../api/storedRender.ts';
import type { RenderOwner } from '../../apply/stored/renderSecrets.ts';
import {
  ContentCorrupt,
  deleteManifest,
  type Descriptor,
  digestOfTag,
  EMPTY,
  EMPTY_DESCRIPTOR,
  getBlob,
  getManifest,
  listTags,
  type Manifest,
  MANIFEST_TYPE,
  putBlob,
  putManifest,
} from '../../source/registry/content.ts';
import { refusesDeletion, RegistryError } from '../../source/registry/errors.ts';
import { type Registry } from '../../source/registry/registry.ts';
import { type RenderStore, RenderTooLarge, type Unpack } from './renderStore.ts';
import { digestOf } from '../../api/digest.ts';

const ARTIFACT_TYPE = 'application/vnd.kumodo.convoy.render.v1';
const LAYER_TYPE = 'application/vnd.kumodo.convoy.render.v1.json+zstd';
/** In bytes. */
const MAX_BYTES = 128 * 1024 * 1024;
const SHA256 = 'sha256:';

/**
 * Stores renders as artifacts in one repository, tagged with the UID of the Release and the digest. Each Release has its own
 * manifests, so deleting one does not affect others, but equal layers are stored only once.
 */
export class OciStore implements RenderStore {
  readonly isOutside = true;
  readonly #registry: Registry;

  constructor(registry: Registry) {
    this.#registry = registry;
  }

  /** @throws RenderTooLarge, RegistryError */
  async put(owner: RenderOwner, { renderRef, packed }: PackedRender): Promise<void> {
    if (packed.length > MAX_BYTES)
      throw this.#tooLarge(renderRef, packed, `more than the limit of ${MAX_BYTES / 2 ** 20} MiB:`);
    const layer = { mediaType: LAYER_TYPE, digest: digestOf(packed), size: packed.length };
    const manifest = manifestOf(owner, renderRef, layer);
    const tag = tagOf(owner, renderRef);
    try {
      const uploaded = [await putBlob(this.#registry, packed), await putBlob(this.#registry, EMPTY)];
      // If a blob was missing, the manifest may be missing, too, even if its tag exists: upload it again.
      if (!uploaded.includes(true) && (await digestOfTag(this.#registry, tag)) === digestOf(manifest)) return;
      await putManifest(this.#registry, tag, manifest);
    } catch (error) {
      if (error instanceof RegistryError && error.status === 413)
        throw this.#tooLarge(
          renderRef,
          packed,
          'which the registry rejects: raise the limit of the registry or of the proxy before it, or',
        );
      throw error;
    }
  }

  /** @throws RenderUnreadable, RegistryError */
  async get<T>(owner: RenderOwner, renderRef: string, unpack: Unpack<T>): Promise<T> {
    const { name, host } = this.#registry.repository;
    const tag = tagOf(owner, renderRef);
    try {
      const layer = layerOf(await getManifest(this.#registry, tag));
      if (layer === undefined) throw missing(renderRef, `${host}/${name}:${tag} does not exist`);
      if (layer.size > MAX_BYTES)
        throw missing(renderRef, `${host}/${name}:${tag} is larger than any render of Convoy`);
      const packed = await getBlob(this.#registry, layer);
      if (packed === undefined) throw missing(renderRef, `${host}/${name} has no blob ${layer.digest}`);
      return await unpack({ renderRef, packed });
    } catch (error) {
      if (error instanceof ContentCorrupt) throw missing(renderRef, error.message);
      throw error;
    }
  }

  async held(owner: RenderOwner): Promise<string[]> {
    const prefix = prefixOf(owner);
    return (await listTags(this.#registry, prefix)).map((tag) => `${SHA256}${tag.slice(prefix.length)}`);
  }

  /** @throws RegistryError, with advice if the registry does not allow deletions */
  async collect(owner: RenderOwner, keep: ReadonlySet<string>): Promise<number> {
    const going = (await this.held(owner)).filter((renderRef) => !keep.has(renderRef));
    for (const renderRef of going) await this.#remove(tagOf(owner, renderRef));
    return going.length;
  }

  async close(): Promise<void> {
    await this.#registry.close();
  }

  /** Deletes by digest, as the specification requires. Some registries then keep the tag, and Google's want it deleted first. */
  async #remove(tag: string): Promise<void> {
    try {
      const digest = await digestOfTag(this.#registry, tag);
      if (digest === undefined) return;
      await deleteManifest(this.#registry, digest).catch(async (error: unknown) => {
        if (!(error instanceof RegistryError && error.message.includes('GOOGLE_MANIFEST_DANGLING_TAG')))
          throw error;
        await deleteManifest(this.#registry, tag);
        await deleteManifest(this.#registry, digest);
      });
      if ((await digestOfTag(this.#registry, tag)) !== undefined) await deleteManifest(this.#registry, tag);
    } catch (error) {
      if (!refusesDeletion(error)) throw error;
      const { host, name } = this.#registry.repository;
      throw new RegistryError(
        `registry ${host} does not allow deletions in ${name} (${error.status ?? 'no answer'}): enable them, or let the registry remove old tags by a policy`,
        { cause: error, ...(error.status === undefined ? {} : { status: error.status }) },
      );
    }
  }

  #tooLarge(renderRef: string, packed: Uint8Array, why: string): RenderTooLarge {
    return new RenderTooLarge(
      `render ${renderRef} has ${Math.ceil(packed.length / 2 ** 20)} MiB compressed, ${why} split the source into several Releases`,
    );
  }
}

function prefixOf({ metadata: { uid = '' } }: RenderOwner): string {
  return `${uid}-`;
}

function tagOf(owner: RenderOwner, renderRef: string): string {
  return `${prefixOf(owner)}${renderRef.slice(SHA256.length)}`;
}

function manifestOf({ metadata }: RenderOwner, renderRef: string, layer: Descriptor): Buffer {
  const manifest: Manifest = {
    schemaVersion: 2,
    mediaType: MANIFEST_TYPE,
    artifactType: ARTIFACT_TYPE,
    config: EMPTY_DESCRIPTOR,
    layers: [layer],
    annotations: {
      'io.kumodo.convoy.release': `${metadata.namespace ?? ''}/${metadata.name}`,
      'io.kumodo.convoy.release-uid': metadata.uid ?? '',
      'io.kumodo.convoy.render': renderRef,
    },
  };
  return Buffer.from(JSON.stringify(manifest));
}

function layerOf(manifest: Manifest | undefined): Descriptor | undefined {
  return manifest?.layers.find(({ mediaType }) => mediaType === LAYER_TYPE);
}

function missing(renderRef: string, why: string): RenderUnreadable {
  return new RenderUnreadable(
    `render ${renderRef} is missing or corrupt in the render store (${why}), so it is not applied: sync its source again, or pin another render`,
    why,
  );
}

import {
  EMPTY,
  EMPTY_DESCRIPTOR,
  MANIFEST_TYPE,
  putBlob,
  putManifest,
} from '../../source/registry/content.ts';
import { parseRepository } from '../../source/registry/reference.ts';
import { Registry } from '../../source/registry/registry.ts';
import { digestOf } from '../../api/digest.ts';

export interface Layer {
  mediaType: string;
  content: Buffer;
  annotations?: Record<string, string>;
}

export const FLUX_LAYER = 'application/vnd.cncf.flux.content.v1.tar+gzip';

/** Pushes an artifact, as `flux push artifact` and `oras push` do. @returns its digest */
export async function pushArtifact(url: string, tag: string, layers: readonly Layer[]): Promise<string> {
  const repository = parseRepository(url);
  if ('problem' in repository) throw new Error(repository.problem);
  const registry = new Registry({
    repository,
    userAgent: 'convoy/test',
    credentials: () => Promise.resolve(undefined),
  });
  try {
    await putBlob(registry, EMPTY);
    for (const { content } of layers) await putBlob(registry, content);
    const manifest = Buffer.from(
      JSON.stringify({
        schemaVersion: 2,
        mediaType: MANIFEST_TYPE,
        config: EMPTY_DESCRIPTOR,
        layers: layers.map(({ content, ...layer }) => ({
          ...layer,
          digest: digestOf(content),
          size: content.length,
        })),
      }),
    );
    await putManifest(registry, tag, manifest);
    return digestOf(manifest);
  } finally {
    await registry.close();
  }
}

import { expect, test } from 'vitest';
import { pushImage } from '../../../plugin/install/pushImage.ts';
import { packedImage } from '../../kubelet/image.ts';
import { useRegistry } from '../../sources/registryServer.ts';

const LIMIT_MS = 300_000;
const registry = useRegistry();

interface Manifest {
  config: { digest: string };
  layers: { digest: string }[];
}

test(
  'The image is uploaded completely, and named by its digest',
  async () => {
    const { archive } = await packedImage();
    const { host, url } = registry();
    const notes: string[] = [];
    const options = { file: archive, env: {}, signal: AbortSignal.timeout(LIMIT_MS) };
    const { image } = await pushImage({
      to: `${host}/tools/convoy`,
      note: (text) => notes.push(text),
      ...options,
    });
    const [, digest = ''] = /^\S+\/tools\/convoy:[\d.]+@(sha256:[0-9a-f]{64})$/.exec(image) ?? [];
    const repository = `${url}/v2/tools/convoy`;
    const manifest = (await (await fetch(`${repository}/manifests/${digest}`)).json()) as Manifest;
    for (const { digest: part } of [manifest.config, ...manifest.layers])
      expect((await fetch(`${repository}/blobs/${part}`, { method: 'HEAD' })).status).toBe(200);
    expect(notes).toHaveLength(manifest.layers.length + 1);
  },
  LIMIT_MS,
);

import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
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

test(
  'A registry that cannot be reached gets no advice to log in, and no promise of a retry',
  async () => {
    const { archive } = await packedImage();
    const server = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
    await once(server, 'listening');
    const to = `127.0.0.1:${(server.address() as AddressInfo).port}/convoy`;
    const options = {
      to,
      file: archive,
      env: {},
      note: () => undefined,
      signal: AbortSignal.timeout(LIMIT_MS),
    };
    await expect(pushImage(options).finally(() => server.close())).rejects.toMatchObject({
      why: [expect.stringMatching(/check the address and the network; repeat the command$/)],
      hints: [],
    });
  },
  LIMIT_MS,
);

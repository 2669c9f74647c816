import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { KubeClient } from '../../../../kube/client.ts';
import type { ApiResource } from '../../../../kube/resource.ts';
import { statusError } from '../../../../kube/transport/errors.ts';
import { withForwardedPort } from '../../../../client/render/forwardedPort.ts';
import { AllowedNetworks } from '../../../../runtime/web/allowedNetworks.ts';
import { fluxRemoteOf } from '../../../../source/read/flux.ts';
import { FileServer } from '../../../sources/fileServer.ts';
import { fetched, testFolder } from '../../../sources/standIn.ts';
import { digestOf } from '../../../../api/digest.ts';

const TEXT = 'kind: ConfigMap';
const artifact = {
  url: 'http://source-controller.flux-system.svc.cluster.local./app.yaml',
  revision: '1',
  digest: digestOf(Buffer.from(TEXT)),
};

/** Flux 2.5, which serves OCIRepository only as v1beta2. */
const client = {
  get: ({ version }: ApiResource) =>
    version === 'v1beta2'
      ? Promise.resolve({ status: { artifact } })
      : Promise.reject(statusError('GET', 404, undefined, {})),
} as unknown as KubeClient;

/** No name is known outside of the cluster. */
const networks = Object.assign(new AllowedNetworks({ local: true }), {
  lookup: (_: string, __: object, done: (error: Error) => void) => done(new Error('unknown host')),
});

const remote = () => fluxRemoteOf({ kind: 'OCIRepository', name: 'shop' }, { client, namespace: 'shop' });

test('An artifact that cannot be reached names the network policy that helps', async () => {
  await expect(fetched(await remote(), { networks })).rejects.toThrow(
    'apply manifests/flux/networkpolicy.yaml',
  );
});

test('Outside of the cluster, the artifact is read through a port that kubectl forwards', async () => {
  const server = await FileServer.start();
  server.files.set('/app.yaml', TEXT);
  const folder = await testFolder();
  const script = `#!/bin/sh\necho "$@" > ${folder}/args\necho 'Forwarding from ${new URL(server.url).host} -> 9090'\nexec /bin/sleep 60\n`;
  await writeFile(join(folder, 'kubectl'), script, { mode: 0o700 });
  vi.stubEnv('PATH', folder);
  onTestFinished(() => void vi.unstubAllEnvs());
  const place = { kubectlFlags: ['--context=prod'], signal: new AbortController().signal };
  const { files } = await fetched(await remote(), {
    networks,
    throughCluster: (url, use) => withForwardedPort(url, place, use),
  });
  expect(files).toEqual({ 'app.yaml': TEXT });
  expect(await readFile(join(folder, 'args'), 'utf8')).toBe(
    'port-forward --namespace flux-system service/source-controller :80 --address=127.0.0.1 --context=prod\n',
  );
});

// What a signature adds to the fetch of a new version, and to the question whether there is one.
import { mkdtemp, mkdtempDisposable } from 'node:fs/promises';
import { subscribe } from 'node:diagnostics_channel';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { NEVER } from '../../runtime/time/clock.ts';
import { AllowedNetworks } from '../../runtime/web/allowedNetworks.ts';
import { gitRemote } from '../../source/remote/git.ts';
import { ociRemote } from '../../source/remote/oci.ts';
import type { Remote } from '../../source/remote/remote.ts';
import type { Trust } from '../../source/verify/trust.ts';
import { CertificateAuthority } from '../controlplane/certificates.ts';
import { FLUX_LAYER, pushArtifact } from '../sources/artifact.ts';
import { GitServer } from '../sources/gitServer.ts';
import { RegistryServer } from '../sources/registryServer.ts';
import { Repository } from '../sources/repository.ts';
import { cosignKey, pgpKey, sshKey, trusting } from '../sources/signing.ts';
import { secretWith } from '../sources/standIn.ts';
import { bench, median, report, rounded } from './measure.ts';

const ROUNDS = 15;
const BAR_MS = 200;

const folder = await mkdtempDisposable(join(tmpdir(), 'convoy-bench-'));
let requests = 0;
// The client of the registry and the Git server both run in this process.
for (const channel of ['undici:request:create', 'http.server.request.start'])
  subscribe(channel, () => {
    requests++;
  });

async function costOf(remote: Remote) {
  const options = {
    folder: await mkdtemp(join(folder.path, 'fetch-')),
    networks: new AllowedNetworks({ local: true }),
    signal: NEVER,
  };
  const started = performance.now();
  const last = await remote.fetch({ ...options, last: undefined });
  const [ms, before] = [performance.now() - started, requests];
  await remote.fetch({ ...options, last });
  return { ms, atRest: requests - before };
}

async function compare(remoteWith: (trust?: Trust) => Remote, entries: Record<string, string>) {
  const rounds = [];
  while (rounds.length < ROUNDS)
    rounds.push({ plain: await costOf(remoteWith()), signed: await costOf(remoteWith(trusting(entries))) });
  return {
    addedMs: rounded(median(rounds.map(({ plain, signed }) => signed.ms - plain.ms)), 0),
    atRest: median(rounds.map(({ plain }) => plain.atRest)),
    addedAtRest: Math.max(...rounds.map(({ plain, signed }) => signed.atRest - plain.atRest)),
  };
}

await bench(async () => {
  const [ca, repository] = [
    await CertificateAuthority.create(folder.path),
    await Repository.createIn(folder.path),
  ];
  const [registry, server] = [
    await RegistryServer.start(),
    await GitServer.start(folder.path, { ca, atEnd: () => undefined }),
  ];
  const details: Record<string, Awaited<ReturnType<typeof compare>>> = {};
  try {
    for (const name of ['cosign2', 'cosign3'] as const) {
      const key = await cosignKey(folder.path, name);
      await key.sign(
        `${registry.host}/${name}@${await pushArtifact(`oci://${registry.host}/${name}`, 'one', [{ mediaType: FLUX_LAYER, content: Buffer.from(name) }])}`,
      );
      details[name] = await compare(
        (trust) =>
          ociRemote({ url: `oci://${registry.host}/${name}`, tag: 'one', insecure: true }, undefined, trust),
        key.entries,
      );
    }
    for (const [name, key] of Object.entries({
      ssh: await sshKey(folder.path),
      openPgp: await pgpKey(folder.path),
    })) {
      await repository.git(...key.options, 'commit', '--allow-empty', '-S', '-m', name);
      details[name] = await compare(
        (trust) => gitRemote({ url: `${server.url}/shop.git/.git` }, secretWith({ 'ca.crt': ca.pem }), trust),
        key.entries,
      );
    }
  } finally {
    await Promise.all([registry.stop(), server.stop(), folder.remove()]);
  }
  const value = Math.max(...Object.values(details).map(({ addedMs }) => addedMs));
  report({
    name: 'verify',
    value,
    unit: 'ms',
    bar: BAR_MS,
    ok: value <= BAR_MS && Object.values(details).every(({ addedAtRest }) => addedAtRest === 0),
    details,
  });
});

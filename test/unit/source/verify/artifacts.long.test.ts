// The real cosign and helm sign, and Convoy has to agree.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Descriptor } from '../../../../source/registry/content.ts';
import { chartRemote } from '../../../../source/remote/chart.ts';
import { ociRemote } from '../../../../source/remote/oci.ts';
import type { Remote } from '../../../../source/remote/remote.ts';
import { searchIndex } from '../../../../source/remote/searchIndex.ts';
import { helm } from '../../../bench/contenders.ts';
import { FLUX_LAYER, pushArtifact } from '../../../sources/artifact.ts';
import { FileServer } from '../../../sources/fileServer.ts';
import { useRegistry } from '../../../sources/registryServer.ts';
import { cosignKey, pgpKey, trusting } from '../../../sources/signing.ts';
import { fetchOptions, testFolder } from '../../../sources/standIn.ts';
import { randomFrom } from '../../../support/random.ts';
import { digestOf } from '../../../../api/digest.ts';

const registry = useRegistry();

async function verdictOn(remote: Remote): Promise<string> {
  try {
    const content = await remote.fetch(await fetchOptions());
    return remote.leadsTo === undefined
      ? `signed by ${content.signer ?? ''}`
      : await verdictOn(await remote.leadsTo(content, searchIndex));
  } catch (error) {
    return String(error);
  }
}

const inRegistry = (name: string, entries: Record<string, string>, host = registry().host) =>
  verdictOn(
    ociRemote({ url: `oci://${host}/${name}`, semver: '*', insecure: true }, undefined, trusting(entries)),
  );

function flipped(bytes: Buffer, random: () => number): Buffer {
  const [copy, at] = [Buffer.from(bytes), Math.floor(random() * bytes.length)];
  copy[at] = bytes.readUInt8(at) ^ (1 << Math.floor(random() * 8));
  return copy;
}

describe.each(['cosign2', 'cosign3'] as const)('With %s', (version) => {
  const content = Buffer.from('the content of version one');
  const push = (name: string, tag: string, bytes: Buffer = content) =>
    pushArtifact(`oci://${registry().host}/${name}`, tag, [{ mediaType: FLUX_LAYER, content: bytes }]);
  const tagOf = (digest: string) => digest.replace(':', '-') + (version === 'cosign2' ? '.sig' : '');

  test('one trusted signature is enough, but an attestation is none', async () => {
    const [key, other] = [
      await cosignKey(await testFolder(), version),
      await cosignKey(await testFolder(), version),
    ];
    const artifact = `${registry().host}/${version}@${await push(version, '1.0.0')}`;
    await key.attest(artifact);
    expect(await inRegistry(version, key.entries)).toContain('it has no signature');
    await other.sign(artifact);
    expect(await inRegistry(version, key.entries)).toContain('its signer is not trusted');
    await key.sign(artifact);
    for (const { entries } of [key, other])
      expect(await inRegistry(version, entries)).toBe('signed by ci.pub, cosign key');
  });

  test('no changed artifact passes with the signature of the original, even if that is edited to name it', async () => {
    const [key, name, random] = [
      await cosignKey(await testFolder(), version),
      `${version}-changed`,
      randomFrom(2),
    ];
    const digest = await push(name, '1.0.0');
    await key.sign(`${registry().host}/${name}@${digest}`);
    const get = (path: string) => fetch(`${registry().url}/v2/${name}/${path}`);
    const layersOf = async (reference: string): Promise<Descriptor[]> => {
      const { layers, manifests } = (await (await get(`manifests/${reference}`)).json()) as Record<
        string,
        Descriptor[]
      >;
      return layers ?? (await layersOf(manifests?.[0]?.digest ?? ''));
    };
    const [layer] = (await layersOf(tagOf(digest))) as [Descriptor];
    const signature = await (await get(`blobs/${layer.digest}`)).text();
    for (let round = 1; round <= 30; round++) {
      const changed = await push(name, `1.0.${round}`, flipped(content, random));
      const withSignature = async (bytes: Buffer) => {
        await pushArtifact(`oci://${registry().host}/${name}`, `${changed.replace(':', '-')}.sig`, [
          { ...layer, content: bytes },
        ]);
        return await inRegistry(name, key.entries);
      };
      const renamed = (text: string) => text.replace(digest.slice(7), changed.slice(7));
      const edited = renamed(signature).replace(/(?<="payload": ?")[^"]+/, (payload) =>
        btoa(renamed(atob(payload))),
      );
      expect(await withSignature(Buffer.from(signature))).toContain(`for something else (${digest})`);
      expect(await withSignature(Buffer.from(edited))).toContain('no *.pub of Secret signers verifies it');
      expect(await withSignature(flipped(Buffer.from(signature), random))).toContain('is refused');
    }
  });
});

test('The provenance of a chart counts for its archive and its version alone', async () => {
  const [folder, server, random] = [await testFolder(), await FileServer.start(), randomFrom(3)];
  const key = await pgpKey(folder);
  await helm('create', join(folder, 'web'));
  await helm('package', join(folder, 'web'), '--destination', folder, ...key.helmFlags);
  const file = join(folder, 'web-0.1.0.tgz');
  const [archive, provenance] = [await readFile(file), await readFile(`${file}.prov`, 'utf8')];
  const web = ['0.1.0', '0.2.0'].map((version) => ({ name: 'web', version, urls: ['web.tgz'] }));
  server.files
    .set('/index.yaml', JSON.stringify({ apiVersion: 'v1', entries: { web } }))
    .set('/web.tgz', archive);
  const verdict = (version = '0.1.0', entries = key.entries) =>
    verdictOn(chartRemote({ url: server.url, name: 'web', version }, undefined, trusting(entries)));

  expect(await verdict()).toContain('it has no signature');
  for (const [text, expected] of [
    ['x'.repeat(2 ** 21), 'larger than 1 MiB'],
    ['<html>', 'cannot be read'],
    [provenance.replace('name: web', 'name: wob'), 'does not match'],
    [provenance, 'signed by Pipeline'],
  ] as const) {
    server.files.set('/web.tgz.prov', text);
    expect(await verdict()).toContain(expected);
  }
  expect(await verdict('0.2.0')).toContain('for something else (the chart web 0.1.0)');
  expect(await verdict('0.1.0', (await pgpKey(folder)).entries)).toContain('its signer is not trusted');
  for (let round = 0; round < 30; round++) {
    const changed = flipped(archive, random);
    server.files
      .set('/web.tgz', changed)
      .set('/web.tgz.prov', `${provenance}\n  web.tgz: ${digestOf(changed)}\n`);
    expect(await verdict()).toContain('is refused');
  }

  await helm('push', file, `oci://${registry().host}/charts`, '--plain-http');
  expect(await inRegistry('charts/web', key.entries)).toContain('signed by Pipeline');
  expect(await inRegistry('charts/web', { 'ci.asc': await key.revoke() })).toContain('revoked');
});

import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { NEVER } from '../../../../runtime/time/clock.ts';
import { gitRemote, type GitSource } from '../../../../source/remote/git.ts';
import { verifyCommit } from '../../../../source/verify/git.ts';
import type { Trust } from '../../../../source/verify/trust.ts';
import { GitServer } from '../../../sources/gitServer.ts';
import { Repository } from '../../../sources/repository.ts';
import { type GitKey, pgpKey, sshKey, trusting } from '../../../sources/signing.ts';
import { fetchOptions, secretWith, testAuthority, testFolder } from '../../../sources/standIn.ts';
import { randomFrom } from '../../../support/random.ts';
import { LONG_ONLY, sized } from '../../../support/size.ts';

async function signedBy({ options, entries }: GitKey, ...init: string[]) {
  const [repository, ca] = [await Repository.create(...init), await testAuthority()];
  const server = await GitServer.start(repository.root, { ca });
  const git = (...args: string[]) => repository.git(...options, ...args);
  await repository.commit({ 'a.yaml': 'a: 1' });
  await git('commit', '--allow-empty', '-S', '-m', 'größer\n\ngpgsig in a message');
  const remote = (version: Partial<GitSource> = {}, trust: Partial<Trust> = {}) =>
    gitRemote(
      { url: `${server.url}/shop.git/.git`, ...version },
      secretWith({ 'ca.crt': ca.pem }),
      trusting(entries, trust),
    );
  const verdict = async (...args: Parameters<typeof remote>) =>
    await remote(...args)
      .fetch(await fetchOptions())
      .then(({ signer = '' }) => `signed by ${signer}`, String);
  const rewrite = async (change: (commit: string) => string) => {
    const file = join(repository.root, 'commit');
    await writeFile(file, `${change(await git('cat-file', 'commit', 'HEAD'))}\n`);
    await git('update-ref', 'HEAD', await git('hash-object', '-w', '-t', 'commit', file));
  };
  return { git, server, remote, verdict, rewrite };
}

const SSH = { kind: 'SSH', makeKey: sshKey, signer: /^signed by ci.sshpub, SSH key SHA256:/ };
const PGP = {
  kind: 'OpenPGP',
  makeKey: pgpKey,
  signer: /^signed by Pipeline <ci@example.com>, OpenPGP key \w{16}/,
};

describe.each<typeof SSH>(sized({ short: [SSH], long: [SSH, PGP] }))('With $kind', ({ makeKey, signer }) => {
  test.each(sized({ short: ['sha1'], long: ['sha1', 'sha256'] }))(
    'only the newest commit counts, and each flaw is named (%s)',
    async (format) => {
      const { git, verdict, rewrite } = await signedBy(
        await makeKey(await testFolder()),
        `--object-format=${format}`,
      );
      expect(await verdict()).toMatch(signer);
      expect(await verdict({}, { entries: (await makeKey(await testFolder())).entries })).toContain(
        'its signer is not trusted',
      );
      await rewrite((text) => text.replace('größer', 'kleiner'));
      expect(await verdict()).toContain('does not match its content');
      await rewrite((text) => text.replace(/^ [\w+/]{20}/m, ' AAAA'));
      expect(await verdict()).toContain('cannot be read');
      await rewrite((text) => text.replace(' AAAA', ` ${'A'.repeat(2 ** 20)}`));
      expect(await verdict()).toContain('larger than 1 MiB');
      await git('commit', '--allow-empty', '-m', 'unsigned');
      expect(await verdict()).toContain('it has no signature');
    },
  );

  test('a tag counts only under its own name, and a range does not fall back', async () => {
    const { git, verdict } = await signedBy(await makeKey(await testFolder()));
    await git('commit', '--allow-empty', '-m', 'unsigned');
    const commit = await git('rev-parse', 'HEAD');
    expect(await verdict({ commit }, { object: 'Tag' })).toContain('no annotated tag');
    await git('tag', '-s', 'v1.0.0', '-m', 'one');
    expect(await verdict({ semver: '*' }, { object: 'Tag' })).toMatch(signer);
    expect(await verdict({ commit }, { object: 'Tag' })).toMatch(signer);
    expect(await verdict({ tag: 'v1.0.0' }, { object: 'TagAndCommit' })).toContain('it has no signature');
    expect(await verdict({ tag: 'v1.0.0' })).toContain('only its tag is signed: set verify.object to Tag');
    await git('update-ref', 'refs/tags/v2.0.0', 'refs/tags/v1.0.0');
    expect(await verdict({ semver: '*' }, { object: 'Tag' })).toContain('for something else (the tag v1.0.0');
    await git('tag', 'v3.0.0');
    expect(await verdict({ semver: '*' }, { object: 'Tag' })).toContain('lightweight');
  });

  test('no commit with a changed byte passes', async () => {
    const key = await makeKey(await testFolder());
    const object = Buffer.from(`${await (await signedBy(key)).git('cat-file', 'commit', 'HEAD')}\n`);
    expect(await verifyCommit(object, trusting(key.entries), NEVER)).toHaveProperty('signer');
    const signed = [...object.keys()].filter(
      (at) => at < object.indexOf('-----BEGIN') || at > object.lastIndexOf('-----\n') + 5,
    );
    const random = randomFrom(1);
    for (let round = 0; round < sized({ short: 10, long: 150 }); round++) {
      const [changed, at = 0] = [Buffer.from(object), signed[Math.floor(random() * signed.length)]];
      changed[at] = object.readUInt8(at) ^ (1 << Math.floor(random() * 8));
      expect(await verifyCommit(changed, trusting(key.entries), NEVER), `byte ${at}`).toHaveProperty('flaw');
    }
  });
});

test('A revoked key is refused, also beside its old copy, and so is an expired one', LONG_ONLY, async () => {
  const key = await pgpKey(await testFolder());
  const { verdict } = await signedBy(key);
  const revoked = { 'new.asc': await key.revoke() };
  const other = (await pgpKey(await testFolder())).entries['ci.asc'];
  expect(await verdict({}, { entries: { 'other.asc': other, ...key.entries } })).toMatch(PGP.signer);
  for (const entries of [revoked, { ...key.entries, ...revoked }])
    expect(await verdict({}, { entries })).toContain('its key is revoked');
  const old = await signedBy(await pgpKey(await testFolder(), { isExpired: true }));
  expect(await old.verdict()).toContain('has expired');
});

test('A revocation or an extension counts in a file of its own, in any order', LONG_ONLY, async () => {
  const [key, other] = [
    await pgpKey(await testFolder()),
    await pgpKey(await testFolder(), { isExpired: true }),
  ];
  const certificateOf = ({ home, fingerprint }: typeof key) =>
    readFile(join(home, 'openpgp-revocs.d', `${fingerprint}.rev`), 'utf8');
  const [own, old] = [await signedBy(key), await signedBy(other)];
  const later = ['--faked-system-time=20200102T000000!', '--quick-set-expire', other.fingerprint, 'never'];
  await other.gpg(...later);
  const extended = await other.gpg('--armor', '--export');
  for (const name of ['a.asc', 'z.asc']) {
    const beside = (entries: object, text: string) => ({
      entries: Object.fromEntries(Object.entries({ ...entries, [name]: text }).sort()),
    });
    expect(await own.verdict({}, beside(key.entries, await certificateOf(key)))).toContain(
      'its key is revoked',
    );
    expect(await own.verdict({}, beside(key.entries, await certificateOf(other)))).toMatch(PGP.signer);
    expect(await old.verdict({}, beside(other.entries, extended))).toMatch(PGP.signer);
  }
});

test('A commit that was accepted or refused is not fetched again', async () => {
  const { git, remote, server } = await signedBy(await sshKey(await testFolder()));
  const one = remote();
  const last = await one.fetch(await fetchOptions());
  const requests = async () => {
    const before = server.received.length;
    await Promise.allSettled([one.fetch(await fetchOptions({ last }))]);
    return server.received.length - before;
  };
  const atRest = await requests();
  await git('commit', '--allow-empty', '-m', 'unsigned');
  expect(await requests()).toBeGreaterThan(atRest);
  expect(await requests()).toBe(atRest);
});

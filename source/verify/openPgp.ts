// Verifies OpenPGP signatures with gpgv: those of Git, and the provenance of charts.
import { readFile } from 'node:fs/promises';
import { join, posix } from 'node:path';
import { keyBlocksIn } from '../../engine/source/armor.ts';
import { withFiles } from './program.ts';
import { type Flaw, invalidEntry, keysEndingIn, type Trust, type SignatureVerdict } from './trust.ts';
import { mergedKeyring, type Packet, packetsIn } from './keyring.ts';

/** The status lines of gpgv that refuse a signature. For a revoked key, it exits with 0 all the same. */
const REFUSALS: Readonly<Record<string, Flaw['flaw']>> = {
  REVKEYSIG: 'revoked',
  EXPKEYSIG: 'expired',
  EXPSIG: 'expired',
  BADSIG: 'invalid',
  NO_PUBKEY: 'stranger',
};

/** @param files without a payload, the signature contains its text, which is returned as `text` */
export async function verifyOpenPgp(
  files: { signature: Buffer; payload?: Buffer },
  trust: Trust,
  signal: AbortSignal,
): Promise<Flaw | { signer: string; text: string }> {
  const keys = publicKeys(trust);
  if (keys.length === 0) return { flaw: 'stranger', detail: `${trust.from} has no OpenPGP key named *.asc` };
  return await withFiles({ ...files, keys: mergedKeyring(keys) }, signal, async (run, folder) => {
    const isDetached = files.payload !== undefined;
    const verdict = readStatus(
      await run(
        `gpgv --status-fd 1 --keyring ./keys ${isDetached ? 'signature payload' : '--output keys.txt signature'}`,
      ),
    );
    if ('flaw' in verdict) return verdict;
    return { ...verdict, text: isDetached ? '' : await readFile(join(folder, 'keys.txt'), 'utf8') };
  });
}

/** The chart that a provenance file has to describe. A tag such as `latest` is no version. */
interface NamedChart {
  name: string;
  version: string | undefined;
  digest: string;
}

/** Verifies what `helm package --sign` writes: Chart.yaml, and then the digest of the archive. */
export async function verifyProvenance(
  signature: Buffer,
  chart: NamedChart,
  trust: Trust,
  signal: AbortSignal,
): Promise<SignatureVerdict> {
  const verdict = await verifyOpenPgp({ signature }, trust, signal);
  if ('flaw' in verdict) return verdict;
  const [about = '', sums = ''] = verdict.text.split(/^(?:\.\.\.|---)\r?\n/m);
  const field = (name: string): string =>
    new RegExp(`^${name}: ["']?([^\\s"']+)`, 'm').exec(about)?.[1] ?? '';
  const bare = (version: string): string => version.replace(/^v/, '');
  if (
    field('name') !== posix.basename(chart.name) ||
    bare(field('version')) !== bare(chart.version ?? field('version'))
  )
    return { flaw: 'misplaced', detail: `the chart ${field('name')} ${field('version')}` };
  return sums.split(/\s+/).includes(chart.digest) ? { signer: verdict.signer } : { flaw: 'invalid' };
}

function publicKeys(trust: Trust): Packet[][] {
  return keysEndingIn(trust, '.asc').flatMap(([name, text]) => {
    const blocks = keyBlocksIn(text, 'PUBLIC').map(packetsIn);
    if (blocks.length === 0 || !blocks.every((block) => block !== undefined))
      throw invalidEntry(trust, name, 'the output of gpg --armor --export');
    return blocks;
  });
}

function readStatus({ hasPassed, output }: { hasPassed: boolean; output: string }): SignatureVerdict {
  const keyIn = (status: string): string | undefined => {
    const [, id, user] = new RegExp(`^\\[GNUPG:\\] ${status} (\\w+)(?: (.+))?$`, 'm').exec(output) ?? [];
    return id && `${user === undefined ? '' : `${user}, `}OpenPGP key ${id}`;
  };
  for (const [status, flaw] of Object.entries(REFUSALS))
    if (keyIn(status) !== undefined) return { flaw, detail: keyIn(status) };
  const signer = keyIn('GOODSIG');
  return hasPassed && signer !== undefined ? { signer } : { flaw: 'unreadable' };
}

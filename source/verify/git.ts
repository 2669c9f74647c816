// Verifies the signature of a commit or a tag, as `git cat-file` prints it.
import { hash } from 'node:crypto';
import { verifyOpenPgp } from './openPgp.ts';
import { withFiles } from './program.ts';
import { invalidEntry, keysEndingIn, MAX_SIGNATURE, type Trust, type SignatureVerdict } from './trust.ts';

/** Keeps each byte as it is, whatever the encoding of the message. */
const BYTES = 'latin1';

/** The signature is a header of the commit, and covers all the rest. */
export async function verifyCommit(
  object: Buffer,
  trust: Trust,
  signal: AbortSignal,
): Promise<SignatureVerdict> {
  const text = object.toString(BYTES);
  const header = /\ngpgsig(?:-sha256)? /.exec(text.split('\n\n', 1)[0] ?? '');
  if (header === null) return { flaw: 'missing' };
  const rest = text.slice(header.index + header[0].length);
  const end = rest.search(/\n(?! )|$/);
  const signature = `${rest.slice(0, end).replaceAll('\n ', '\n')}\n`;
  return await verifyDetached(signature, text.slice(0, header.index) + rest.slice(end), trust, signal);
}

/** The signature ends the tag. Anybody who may push can give a signed tag another ref, so the signed name must be that of the ref. */
export async function verifyTag(
  object: Buffer,
  wanted: { name: string; commit: string },
  trust: Trust,
  signal: AbortSignal,
): Promise<SignatureVerdict> {
  const text = object.toString(BYTES);
  const start = text.lastIndexOf('\n-----BEGIN ') + 1;
  if (start === 0) return { flaw: 'missing' };
  const verdict = await verifyDetached(text.slice(start), text.slice(0, start), trust, signal);
  const [, commit, name = ''] =
    /^object (\w+)\ntype \w+\ntag ([^\n]+)\n/.exec(object.toString('utf8', 0, start)) ?? [];
  const isWanted = commit === wanted.commit && name === wanted.name;
  return 'flaw' in verdict || isWanted
    ? verdict
    : { flaw: 'misplaced', detail: `the tag ${name} of ${commit ?? ''}` };
}

async function verifyDetached(
  signature: string,
  payload: string,
  trust: Trust,
  signal: AbortSignal,
): Promise<SignatureVerdict> {
  if (signature.length > MAX_SIGNATURE) return { flaw: 'oversized' };
  const files = { signature: Buffer.from(signature, BYTES), payload: Buffer.from(payload, BYTES) };
  if (signature.startsWith('-----BEGIN PGP SIGNATURE')) return await verifyOpenPgp(files, trust, signal);
  if (signature.startsWith('-----BEGIN SSH SIGNATURE')) return await verifySsh(files, trust, signal);
  return signature.startsWith('-----BEGIN SIGNED MESSAGE')
    ? { flaw: 'unsupported', detail: 'X.509, as gitsign writes it' }
    : { flaw: 'unreadable' };
}

async function verifySsh(
  files: Record<'signature' | 'payload', Buffer>,
  trust: Trust,
  signal: AbortSignal,
): Promise<SignatureVerdict> {
  const keys = sshKeys(trust);
  const signers = keys.map(({ line }) => `signer ${line}\n`).join('');
  const fingerprintIn = (output: string): string => /SHA256:\S+/.exec(output)?.[0] ?? '';
  return await withFiles({ ...files, signers }, signal, async (run) => {
    const trusted = await run('ssh-keygen -Y verify -n git -f signers -I signer -s signature <payload');
    const key = keys.find(({ fingerprint }) => fingerprint === fingerprintIn(trusted.output));
    if (trusted.hasPassed && key !== undefined) return { signer: `${key.name}, SSH key ${key.fingerprint}` };
    const { hasPassed, output } = await run(
      'ssh-keygen -Y check-novalidate -n git -s signature <payload 2>&1',
    );
    if (hasPassed)
      return {
        flaw: 'stranger',
        detail: `SSH key ${fingerprintIn(output)}, which is in no *.sshpub of ${trust.from}`,
      };
    return { flaw: output.includes('incorrect signature') ? 'invalid' : 'unreadable' };
  });
}

function sshKeys(trust: Trust): { name: string; line: string; fingerprint: string }[] {
  return keysEndingIn(trust, '.sshpub').flatMap(([name, text]) => {
    const found = [...text.matchAll(/^(?:ssh|ecdsa|sk)-\S+ (AAAA[A-Za-z\d+/=]+)/gm)];
    if (found.length === 0) throw invalidEntry(trust, name, 'a public key such as id_ed25519.pub');
    return found.map(([line, key = '']) => ({
      name,
      line,
      fingerprint: `SHA256:${hash('sha256', Buffer.from(key, 'base64'), 'base64').replace(/=$/, '')}`,
    }));
  });
}

// Who may sign a source, and what is said if nobody of them has (docs/guides/signatures.md, "If a version is refused").
import type { Verify } from '../../api/release.ts';
import { MAX_SIGNER } from '../../api/limits.ts';
import { firstLines, withoutControls } from '../../api/text.ts';
import { SourceError } from '../../engine/source/fetched.ts';

/** The field `verify`, with the content of its Secret. It is part of the id of a fetch, so Releases share a verdict only if they trust the same. */
export interface Trust extends Omit<Verify, 'secretRef'> {
  /** The Secret, for messages. */
  from: string;
  /** The entries of the Secret, by their names. */
  entries: Readonly<Record<string, string>>;
}

/** A signature, with its certificates and proofs, has a few thousand bytes. */
export const MAX_SIGNATURE = 1024 * 1024;

/** The ways in which a signature fails, the most telling one first. */
const FLAWS = {
  revoked: ['its key is revoked', 'sign it with another key'],
  expired: ['its key or signature has expired', 'put the extended key into the Secret, or sign it again'],
  invalid: ['its signature does not match its content', 'find out who has changed it'],
  misplaced: ['its signature is for something else', 'sign this version'],
  oldRoot: [
    'the trust root is too old for its signature',
    "upgrade Convoy, or put Sigstore's current trusted_root.json into the Secret",
  ],
  stranger: ['its signer is not trusted', 'sign it as a trusted signer, or add this signer to verify'],
  oversized: [`its signature is larger than ${MAX_SIGNATURE >> 20} MiB`, 'sign it again'],
  unreadable: ['its signature cannot be read', 'sign it again'],
  unsupported: ['Convoy cannot verify the format of its signature', 'sign it in a supported format too'],
  onlyTag: ['only its tag is signed', 'set verify.object to Tag, or sign the commit too'],
  noKey: [
    'its .prov file needs an OpenPGP key, and the Secret has none whose name ends with .asc',
    'add the output of gpg --armor --export under such a name',
  ],
  missing: ['it has no signature', 'sign it'],
} as const;

export interface Flaw {
  flaw: keyof typeof FLAWS;
  detail?: string | undefined;
}

export type SignatureVerdict = { signer: string } | Flaw;

/** No trusted signature was found. One may still be pushed. */
export class Untrusted extends SourceError {
  constructor(version: string, flaws: readonly Flaw[]) {
    const names = Object.keys(FLAWS) as Flaw['flaw'][];
    const worst = names.find((name) => flaws.some(({ flaw }) => flaw === name)) ?? 'missing';
    const [why, remedy] = FLAWS[worst];
    const details = new Set(
      flaws.flatMap(({ flaw, detail }) => (flaw === worst && detail !== undefined ? oneLine(detail) : [])),
    );
    const shown = details.size === 0 ? '' : ` (${firstLines([...details], 3).join('; ')})`;
    super(`${version} is refused: ${why}${shown}: ${remedy}`);
  }
}

/** Whether `verify` has caused the error. */
export function isRefusal(error: unknown): boolean {
  return error instanceof Untrusted || (error instanceof Error && isRefusal(error.cause));
}

/** One trusted signature is enough, so later ones are not even read. @throws Untrusted */
export async function firstSigner(
  version: string,
  verdicts: AsyncIterable<SignatureVerdict> | Iterable<SignatureVerdict>,
): Promise<string> {
  const flaws: Flaw[] = [];
  for await (const verdict of verdicts) {
    if ('signer' in verdict) return oneLine(verdict.signer);
    flaws.push(verdict);
  }
  throw new Untrusted(version, flaws);
}

export function keysEndingIn(
  { entries }: Trust,
  ending: '.pub' | '.sshpub' | '.asc',
): [name: string, text: string][] {
  return Object.entries(entries).filter(([name]) => name.endsWith(ending));
}

/** The entry may be a private key by mistake, so nothing of it is quoted. */
export function invalidEntry({ from }: Trust, name: string, expected: string): SourceError {
  return new SourceError(`${name} in ${from} (from verify) cannot be read: replace it by ${expected}`);
}

function oneLine(text: string): string {
  return withoutControls(text.slice(0, MAX_SIGNER).replaceAll(/\s+/g, ' ')).slice(0, MAX_SIGNER);
}

import { secretRef } from './fragments.ts';
import { atLeastOne, list, object, oneOf, optional, string } from './schema.ts';

const pattern = (what: string) =>
  string(`${what}. The whole text must match; * stands for any characters.`, 512, { minLength: 1 });

const signedObject = optional(
  oneOf('For Git: what must be signed.', ['Commit', 'Tag', 'TagAndCommit'] as const, {
    documentedDefault: 'Commit',
  }),
);

const signers = {
  secretRef: optional(
    secretRef(
      'Public keys: *.pub of cosign, and *.asc of OpenPGP. Its trusted_root.json replaces the trust root of Sigstore.',
    ),
  ),
  identities: optional(
    list(
      'Who may sign with cosign without a key.',
      object('An identity in a certificate of Sigstore.', {
        issuer: pattern('The provider of the login'),
        subject: pattern('The workflow or email address'),
      }),
      { minItems: 1, maxItems: 32 },
    ),
  ),
};
const ONLY_SIGNED = 'Only a version with a trusted signature is used.';
const rules = [atLeastOne(['secretRef', 'identities'], 'set secretRef, identities, or both')];

export const gitVerify = object(ONLY_SIGNED, {
  secretRef: secretRef('Public keys: *.asc of OpenPGP, and *.sshpub of SSH.'),
  object: signedObject,
});
export const artifactVerify = object(ONLY_SIGNED, signers, { rules });
export const remoteVerify = object(
  'As for a source at that address.',
  { ...signers, object: signedObject },
  { rules },
);

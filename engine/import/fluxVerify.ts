// Carries `verify` of a Flux source over. What cannot be translated trusts nobody until it is edited.
import type { Verify } from '../../api/release.ts';
import type { Fields } from './fields.ts';

const OBJECTS: Readonly<Record<string, Verify['object']>> = { Tag: 'Tag', TagAndHEAD: 'TagAndCommit' };
const NOBODY = { issuer: 'ISSUER', subject: 'SUBJECT' };

export function readFluxVerify(spec: Fields): Verify | undefined {
  if (!spec.has('verify')) return undefined;
  const verify = spec.at('verify');
  if ((verify.text('provider') ?? 'cosign') !== 'cosign')
    verify.report(
      'edit',
      'provider',
      'Convoy cannot verify Notation or other providers: sign with cosign too, or use source.flux',
    );
  const mode = verify.text('mode') ?? 'HEAD';
  const object = OBJECTS[mode];
  if (object === undefined && mode.toUpperCase() !== 'HEAD')
    verify.report('edit', 'mode', 'Convoy does not know it, and checks the commit: set verify.object');
  const keys = verify.at('secretRef').text('name');
  const name = keys ?? verify.at('trustedRootSecretRef').text('name');
  if (keys !== undefined) verify.note('same', 'matchOIDCIdentity', 'Flux ignores it beside a Secret');
  return {
    ...(name !== undefined && { secretRef: { name } }),
    ...(object && { object }),
    ...(keys === undefined && { identities: readIdentities(verify) }),
  };
}

function readIdentities(verify: Fields): NonNullable<Verify['identities']> {
  const identities = verify.list('matchOIDCIdentity').map((one) => {
    const [issuer, subject] = ['issuer', 'subject'].map((field) => asPattern(one.text(field) ?? ''));
    if (issuer !== undefined && subject !== undefined) return { issuer, subject };
    one.report(
      'edit',
      '',
      'Convoy matches the whole text, with * and no regular expression: replace ISSUER and SUBJECT',
    );
    return NOBODY;
  });
  if (identities.length > 0) return identities;
  verify.report(
    'edit',
    '',
    'without an identity, the signature of anybody would do: replace ISSUER and SUBJECT',
  );
  return [NOBODY];
}

/** A dot stands for itself, which is what people mean. @returns undefined if the expression has more than texts and wildcards */
function asPattern(expression: string): string | undefined {
  const body = expression.replace(/^\^/, '').replace(/\$$/, '');
  const parts = body.split(/(?<!\\)\.[*+]/).map((part) => part.replaceAll(/\\([./@:_-])/g, '$1'));
  if (body === '' || parts.some((part) => /[\\^$*+?()[\]{}|]/.test(part))) return undefined;
  const start = /^(?:\^|https:)/.test(expression) ? '' : '*';
  return `${start}${parts.join('*')}${expression.endsWith('$') ? '' : '*'}`.replaceAll(/\*+/g, '*');
}

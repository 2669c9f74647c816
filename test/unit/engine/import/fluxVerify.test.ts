import { expect, test } from 'vitest';
import { Fields } from '../../../../engine/import/fields.ts';
import { readFluxVerify } from '../../../../engine/import/fluxVerify.ts';

const secretRef = { name: 'keys' };
const keyless = (subject: string) => ({
  provider: 'cosign',
  matchOIDCIdentity: [{ issuer: String.raw`^https://login\.example$`, subject }],
});
const identity = (subject: string) => ({ identities: [{ issuer: 'https://login.example', subject }] });
const NOBODY = { identities: [{ issuer: 'ISSUER', subject: 'SUBJECT' }] };

test.each([
  [{ mode: 'HEAD', secretRef }, { secretRef }, []],
  [{ mode: 'TagAndHEAD', secretRef }, { secretRef, object: 'TagAndCommit' }, []],
  [keyless('^https://git.example/acme/.*$'), identity('https://git.example/acme/*'), []],
  [keyless('https://git.example/acme/'), identity('https://git.example/acme/*'), []],
  [keyless('@example.com$'), identity('*@example.com'), []],
  [keyless('^(a|b)$'), NOBODY, ['edit']],
  [{ provider: 'cosign' }, NOBODY, ['edit']],
  [{ provider: 'notation', secretRef }, { secretRef }, ['edit']],
])('verify %j of Flux becomes %j', (verify, expected, fates) => {
  const findings: Parameters<typeof Fields.of>[2] = [];
  const spec = Fields.of({ verify }, 'spec', findings);
  expect(readFluxVerify(spec)).toEqual(expected);
  spec.reportRest();
  expect(findings.map(({ fate }) => fate)).toEqual(fates);
});

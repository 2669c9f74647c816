import { expect, test } from 'vitest';
import { parseAllowances } from '../../../../api/allowedDrift.ts';
import { ALLOWED_DRIFT } from '../../../../api/annotations.ts';
import { allowerAnnotations } from '../../../../webhook/mutate/allowedBy.ts';
import type { AdmissionRequest } from '../../../../webhook/review/admissionReview.ts';

const WEB = {
  kind: 'Deployment',
  name: 'web',
  reason: 'a',
  since: '2026-01-01T00:00:00Z',
  until: '2026-01-01T02:00:00Z',
};
const withEntries = (entries: object[]) => ({
  metadata: { annotations: { [ALLOWED_DRIFT]: JSON.stringify(entries) } },
});

test('An entry that is new or changed gets the user, and another one keeps its own, whatever the client writes', () => {
  const longer = { ...WEB, until: '2026-01-01T03:00:00Z' };
  const { [ALLOWED_DRIFT]: text } = allowerAnnotations({
    user: 'second',
    oldObject: withEntries([{ ...WEB, by: 'first' }]),
    object: withEntries([WEB, longer].map((one) => ({ ...one, by: 'forged' }))),
  } as unknown as AdmissionRequest);
  expect(parseAllowances(text)).toMatchObject([{ by: 'first' }, { by: 'second' }]);
});

test.each([
  ['{', 'not JSON'],
  ['{}', 'not a list'],
  ['[null]', 'kind is not a string'],
  [JSON.stringify([{ ...WEB, paths: ['spec'] }]), 'JSON pointers'],
  [JSON.stringify([{ ...WEB, until: 'tomorrow' }]), 'RFC 3339'],
  [JSON.stringify([{ ...WEB, until: '2026-02-01T00:00:00Z' }]), '7 days'],
])('The annotation %s is invalid', (text, why) => {
  expect(parseAllowances(text)).toEqual({ invalid: expect.stringContaining(why) as unknown });
});

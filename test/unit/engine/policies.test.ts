import { expect, test } from 'vitest';
import type { ReleasePolicy } from '../../../api/releasePolicy.ts';
import { closureOf } from '../../../engine/policies/closure.ts';
import { selectsRelease } from '../../../engine/policies/select.ts';

const policyOf = (spec: ReleasePolicy['spec'], namespace = 'shop', name = 'policy') =>
  ({ metadata: { namespace, name }, spec }) as ReleasePolicy;

test.each<[string, ReleasePolicy, boolean]>([
  ['beside it', policyOf({}), true],
  ['of another team', policyOf({}, 'other'), false],
  ['of another team that lists namespaces', policyOf({ namespaces: ['*'] }, 'other'), false],
  ['of the controller without a list', policyOf({}, 'convoy-system'), false],
  ['of the controller with a prefix', policyOf({ namespaces: ['sh*'] }, 'convoy-system'), true],
  ['for its label', policyOf({ selector: { matchLabels: { tier: 'web' } } }), true],
  ['for another label', policyOf({ selector: { matchLabels: { tier: 'db' } } }), false],
  ['with an invalid selector', policyOf({ selector: { matchLabels: { 'a b': 'c' } } }), true],
])('Whether a Release is selected by a policy %s', (_, policy, isSelected) => {
  const metadata = { name: 'web', namespace: 'shop', labels: { tier: 'web' } };
  expect(selectsRelease(policy, { metadata }, 'convoy-system')).toBe(isSelected);
});

const OFFICE = policyOf(
  { windows: [{ kind: 'Allow', schedule: '0 9 * * 1-4', duration: '7h', timeZone: 'Europe/Berlin' }] },
  'shop',
  'office',
);
const SALE = policyOf(
  { windows: [{ name: 'sale', kind: 'Deny', from: '2027-03-22T00:00:00Z', to: '2027-03-23T19:00:00Z' }] },
  'shop',
  'sale',
);
const ALWAYS = policyOf({ windows: [{ kind: 'Allow', schedule: '* * * * *', duration: '1h' }] });

test.each<[string, ReleasePolicy[], string, string | undefined, string | undefined]>([
  ['in office hours', [OFFICE], '2027-03-22T08:00:00Z', undefined, undefined],
  [
    'on the Friday before summer time',
    [OFFICE],
    '2027-03-26T10:00:00Z',
    'shop/office',
    '2027-03-29T07:00:00Z',
  ],
  [
    'in a freeze that ends at night',
    [OFFICE, SALE],
    '2027-03-22T10:00:00Z',
    'shop/sale',
    '2027-03-24T08:00:00Z',
  ],
  [
    'beside one that is always open',
    [ALWAYS, SALE],
    '2027-03-22T10:00:00Z',
    'shop/sale',
    '2027-03-23T19:00:00Z',
  ],
  [
    'with an invalid schedule',
    [policyOf({ windows: [{ kind: 'Deny', schedule: '0 25 * * *', duration: '1h' }] })],
    '2027-03-22T10:00:00Z',
    'shop/policy',
    undefined,
  ],
])('Which policy is closed %s, and until when', (_, policies, at, policy, opening) => {
  const closure = closureOf(policies, Date.parse(at));
  expect([closure?.policy, closure?.until]).toEqual([policy, opening && Date.parse(opening)]);
});

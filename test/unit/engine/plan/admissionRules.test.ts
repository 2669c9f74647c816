import { expect, test } from 'vitest';
import { keyOf } from '../../../../api/object.ts';
import { isException, isNamedRule, substanceOf } from '../../../../engine/plan/admissionRules.ts';
import type { PlannedObject } from '../../../../engine/plan/plan.ts';

const denied = (webhook: string, reason: string) =>
  `admission webhook "${webhook}" denied the request: ${reason}`;
const KYVERNO = denied(
  'validate.kyverno.svc-fail',
  "\n\nresource Pod/shop/web was blocked due to the following policies \n\nno-root:\n  check: 'validation error: no'",
);
const GATEKEEPER = denied('validation.gatekeeper.sh', '[no-root] container web runs as root');
const object = (group: string, kind: string, name: string, spec = {}) => ({
  apiVersion: `${group}/v1`,
  kind,
  metadata: { name },
  spec,
});

test.each([
  [object('kyverno.io', 'ClusterPolicy', 'no-root'), KYVERNO, true],
  [object('kyverno.io', 'ClusterPolicy', 'web'), KYVERNO, false],
  [object('example.com', 'ClusterPolicy', 'no-root'), KYVERNO, false],
  [object('constraints.gatekeeper.sh', 'Users', 'no-root'), GATEKEEPER, true],
  [object('constraints.gatekeeper.sh', 'Users', 'web'), GATEKEEPER, false],
  [object('constraints.gatekeeper.sh', 'Users', 'no-root'), KYVERNO, false],
])('%j is a rule of %j: %s', (rule, message, expected) => {
  expect(isNamedRule(message, rule)).toBe(expected);
});

test.each([
  [{ exceptions: [{ policyName: 'no-root' }] }, true],
  [{ exceptions: [{ policyName: 'shop/no-root' }] }, true],
  [{ policyRefs: [{ name: 'no-root' }] }, true],
  [{ exceptions: [{ policyName: 'other' }] }, false],
  [{ exceptions: 'no-root' }, false],
])('A PolicyException with %j lifts the denial: %s', (spec, expected) => {
  const exception = object('kyverno.io', 'PolicyException', 'web', spec);
  const planned = { key: keyOf(exception), object: exception } as unknown as PlannedObject;
  expect(isException(KYVERNO, planned)).toBe(expected);
});

test.each([
  ['an annotation', (v: string) => ({ metadata: { name: 'a', annotations: { commit: v } } }), false],
  ['a commit', (v: string) => ({ metadata: { name: 'a', labels: { commit: `1${v}` } } }), false],
  ['a certificate', (v: string) => ({ webhooks: [{ clientConfig: { caBundle: v } }] }), false],
  ['a label', (v: string) => ({ metadata: { name: 'a', labels: { policy: v } } }), true],
  ['a webhook', (v: string) => ({ webhooks: [{ failurePolicy: v }] }), true],
])('Whether a change of %s matters to admission', (_, make, matters) => {
  const [a, b] = ['a', 'b'].map((v) => JSON.stringify(substanceOf({ ...object('a', 'A', 'a'), ...make(v) })));
  expect(a !== b).toBe(matters);
});

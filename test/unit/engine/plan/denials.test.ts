import { expect, test } from 'vitest';
import { blamesHolder, blamesMissing, deniesDryRuns } from '../../../../engine/plan/denials.ts';

const denied = (reason: string) => `admission webhook "guard.example.com" denied the request: ${reason}`;
const keyOf = (text: string) => {
  const [kind = '', name = ''] = text.split(' ');
  return {
    group: kind === 'ExternalSecret' ? 'example.com' : '',
    kind,
    name,
    namespace: kind.endsWith('Class') ? '' : 'shop',
  };
};

test.each([
  ['invalid ingress class: IngressClass.networking.k8s.io "alb" not found', 'IngressClass alb', true],
  ['spec.cluster: Not found: shop/db', 'DatabaseCluster db', true],
  ['secret web referenced by spec.adminSecret must exist', 'Secret web', true],
  ['deployments.apps "web" not found', 'Deployment web', true],
  ['could not load Secret shop/db.', 'Secret db', true],
  ['secrets "db" not found', 'ExternalSecret db', true],
  ['spec.cluster: Not found: bank/db', 'DatabaseCluster db', false],
  ['secret "db" not found', 'Service db', false],
  ['secrets "db-admin" not found', 'Secret db', false],
  ['secret "db" is of the wrong type', 'Secret db', false],
  ['Thing "web" is invalid: spec.zone: Not found', 'Service web', false],
  [
    'resource Thing/shop/web was blocked: signature not found for example.com/shop/api:1',
    'Service api',
    false,
  ],
  ['the label app does not exist', 'ConfigMap app', false],
])('%s misses %s: %s', (reason, key, expected) => {
  expect(blamesMissing(denied(reason), keyOf(key), keyOf('Thing web'))).toBe(expected);
});

test.each([
  ['host "a" and path "/" is already defined in ingress shop/web', 'Ingress web', true],
  ["the workload 'api' is already managed by the hpa 'web'", 'HorizontalPodAutoscaler web', true],
  ['host "a" and path "/" is already defined in ingress bank/web', 'Ingress web', false],
  ['host "web" and path "/" is already defined in ingress shop/web-2', 'Ingress web', false],
  ['host "a" and path "/" is already defined in ingress shop/web', 'Service web', false],
  ['ingress shop/web has a forbidden annotation', 'Ingress web', false],
])('%s has the holder %s: %s', (reason, key, expected) => {
  expect(blamesHolder(denied(reason), keyOf(key), { namespace: 'shop' })).toBe(expected);
});

test.each([
  ['admission webhook "guard.example.com" does not support dry run', true],
  [denied(' UPDATE denied in dry-run'), true],
  [denied('the argument --dry-run is not allowed'), false],
  ['Invalid value: "denied in dry-run"', false],
])('%s is about all dry runs: %s', (message, expected) => {
  expect(deniesDryRuns(message)).toBe(expected);
});

test.each([
  ['web', false],
  ['shop/web', true],
])('For an object of another namespace, %s names the holder: %s', (name, expected) => {
  const message = denied(`already defined in ingress ${name}`);
  expect(blamesHolder(message, keyOf('Ingress web'), { namespace: 'bank' })).toBe(expected);
});

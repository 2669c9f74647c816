import { expect, test } from 'vitest';
import type { Fleet } from '../../../../api/fleet/fleet.ts';
import { memberWebhooks } from '../../../../webhook/fleet/memberWebhooks.ts';

function fleetsIn(namespace: string, count: number, year: number): Fleet[] {
  return Array.from({ length: count }, (_, index) => ({
    metadata: { namespace, name: `f${index}`, creationTimestamp: new Date(year, 0, index).toISOString() },
    spec: { members: { apiVersion: 'apps/v1', selector: { matchLabels: { app: `${namespace}-${index}` } } } },
    status: { memberResource: 'deployments' },
  })) as unknown as Fleet[];
}

test.each([
  [150, 0, 100, 0],
  [150, 1, 99, 1],
  [150, 150, 50, 50],
  [3, 150, 3, 97],
])('%i older Fleets of one namespace and %i of another get %i and %i webhooks', (old, young, ...shares) => {
  const webhooks = memberWebhooks([...fleetsIn('bank', young, 2026), ...fleetsIn('shop', old, 2020)]);
  const countOf = (namespace: string): number =>
    webhooks.filter((webhook) => JSON.stringify(webhook).includes(`"${namespace}"`)).length;
  expect([countOf('shop'), countOf('bank')]).toEqual(shares);
});

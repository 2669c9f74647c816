import { expect, it } from 'vitest';
import { podFactsOf } from '../../../controller/reports/podFacts.ts';

// If it threw, the watch would keep the object of the server in place of the facts.
it.each([
  { status: { conditions: 1 } },
  { status: { conditions: [null], podIP: {} } },
  { spec: { containers: [{ image: 1 }] } },
  { metadata: { name: 'p', uid: {}, labels: null } },
])('takes nothing from the malformed pod %j', (malformed) => {
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'p' } };
  expect(podFactsOf({ ...pod, ...(malformed as object) })).toEqual(podFactsOf(pod));
});

const POD = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'p' } };

it.each([
  ['Failed', true],
  ['Succeeded', true],
  ['Pending', false],
  ['Unknown', false],
])('leaves out a pod in the phase %s: %s', (phase, isGoing) => {
  expect(podFactsOf({ ...POD, status: { phase } })).toMatchObject({ isGoing });
});

it.each([
  [['istio-proxy', 'shop'], 'shop'],
  [['linkerd-proxy', 'shop', 'cache'], 'shop'],
  [['istio-proxy'], 'istio-proxy'],
])('takes the version of %j from %s', (names, imageVersion) => {
  const containers = names.map((name) => ({ name, image: `image:${name}` }));
  expect(podFactsOf({ ...POD, spec: { containers } })).toMatchObject({ imageVersion });
});

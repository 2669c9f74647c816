import { expect, test } from 'vitest';
import { CONFIRMED_GENERATION } from '../../../../api/annotations.ts';
import { Confirmation } from '../../../../webhook/registration/confirmation.ts';

const configuration = (generation: number, confirmed?: string, uid = 'a') => ({
  apiVersion: 'admissionregistration.k8s.io/v1',
  kind: 'MutatingWebhookConfiguration',
  metadata: {
    name: 'convoy',
    uid,
    generation,
    ...(confirmed !== undefined && { annotations: { [CONFIRMED_GENERATION]: confirmed } }),
  },
});
const confirms = (generation: string) => ({
  patch: { metadata: { annotations: { [CONFIRMED_GENERATION]: generation } } },
});

test.each([
  [
    'a generation is confirmed once, a second after it was seen',
    [
      [0, configuration(2), { waitMs: 1000 }],
      [400, configuration(2), { waitMs: 600 }],
      [1000, configuration(2), confirms('2')],
      [1010, configuration(2, '2'), undefined],
    ],
  ],
  [
    'a later generation waits for its own second',
    [
      [0, configuration(3, '2'), { waitMs: 1000 }],
      [990, configuration(4, '2'), { waitMs: 1000 }],
      [1990, configuration(4, '2'), confirms('4')],
    ],
  ],
  [
    'a configuration that was created again waits, too',
    [
      [0, configuration(2), { waitMs: 1000 }],
      [5000, configuration(2, undefined, 'b'), { waitMs: 1000 }],
    ],
  ],
  ['what another replica has confirmed needs nothing', [[0, configuration(7, '7'), undefined]]],
] as const)('%s', (_, steps) => {
  const confirmation = new Confirmation();
  for (const [nowMs, seen, expected] of steps) expect(confirmation.next(seen, nowMs)).toEqual(expected);
});

import { expect, test, vi } from 'vitest';
import type { KubeClient } from '../../../../kube/client.ts';
import { ApiError } from '../../../../kube/transport/errors.ts';
import { applyThroughWebhook } from '../../../../plugin/install/objects.ts';
import { systemClock } from '../../../../runtime/time/clock.ts';

const RULES = { apiVersion: 'a.example/v1', kind: 'Rule', metadata: { name: 'a' } };
const noWait = { ...systemClock, setTimeout: (run: () => void) => setTimeout(run, 0) };

test.for([
  ['validate.convoy.kumodo.io', 2, 3, 'applied'],
  ['validate.convoy.kumodo.io', Infinity, 60, 'no endpoints available'],
  ['policy.example.com', 2, 1, 'policy.example.com'],
] as const)(
  'If the webhook %s is silent %d times, install tries %d times',
  async ([name, silent, tries, end]) => {
    const serverMessage = `Internal error occurred: failed calling webhook "${name}": no endpoints available`;
    const error = new ApiError({ status: 500, reason: 'InternalError', serverMessage, request: 'PATCH /x' });
    let left: number = silent;
    const apply = vi.fn(() => (left-- > 0 ? Promise.reject(error) : Promise.resolve(RULES)));
    const options = { force: false, signal: new AbortController().signal };
    const outcome = await applyThroughWebhook(
      { apply } as unknown as KubeClient,
      RULES,
      options,
      noWait,
    ).then(() => 'applied', String);
    expect(outcome).toContain(end);
    expect(apply).toHaveBeenCalledTimes(tries);
  },
);

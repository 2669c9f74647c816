import { expect, test } from 'vitest';
import { readFlags } from '../../../../plugin/cli/flags.ts';

test.each(['namespace', 'context', 'kubeconfig', 'cluster', 'user', 'as'] as const)(
  'An empty --%s counts as none, as in kubectl',
  (name) => {
    expect([readFlags({ [name]: '' })[name], readFlags({ [name]: 'a' })[name]]).toEqual([undefined, 'a']);
  },
);

import { describe } from 'vitest';
import { API_VERSION } from '../../../../api/group.ts';
import { condition, decides } from './support.ts';

const hookSync = { failure: { reason: 'HookFailed' } };
const statusWith = (status: string, reason: string) => ({
  status: { conditions: [condition('Ready', status, { reason, observedGeneration: 2 })], hookSync },
});

describe('A child Release that records a failed hook', () => {
  decides(API_VERSION, 'Release', [
    ['if it is ready', statusWith('True', 'Applied'), 'Healthy', 'ready'],
    ['if it is not', statusWith('False', 'HookFailed'), 'Degraded', 'HookFailed'],
  ]);
});

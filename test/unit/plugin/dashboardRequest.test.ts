import { expect, test } from 'vitest';
import type { Session } from '../../../client/session/session.ts';
import { perform, readUserAction } from '../../../client/dashboard/actions.ts';

const WISH = { verb: 'release pin', namespace: 'apps', name: 'shop', to: 1, reason: 'why' } as const;

test.each([
  [null, 'this action does not exist'],
  [{ ...WISH, verb: 'uninstall' }, 'this action does not exist'],
  [{ ...WISH, to: '--as=admin' }, 'invalid field "to"'],
  [{ ...WISH, reason: ['a'] }, 'invalid field "reason"'],
  [{ ...WISH, kubeconfig: '/x' }, 'invalid field "kubeconfig"'],
  [{ ...WISH, namespace: '' }, 'needs a namespace that is not empty'],
])('The request %j of the page is rejected: %s', (wish, why) => {
  expect(() => readUserAction(wish)).toThrow(why);
});

test('A pin without a reason is rejected before any request', async () => {
  await expect(perform({} as Session, readUserAction({ ...WISH, reason: ' ' }))).rejects.toThrow(
    'needs a reason that is not empty',
  );
});

import { expect, test } from 'vitest';
import { API_VERSION, GROUP } from '../../../../api/group.ts';
import { reviewRequest } from '../../../../webhook/review/reviewRequest.ts';
import { requestOf, reviewOf } from '../support.ts';

const kind = { group: GROUP, version: 'v1alpha1', kind: 'Release' };
const releaseOf = (name: string, more = {}) => {
  const inline = `{apiVersion: v1, kind: ServiceAccount, metadata: {name: ${name}, annotations: {helm.sh/hook: pre-delete}}}`;
  return {
    apiVersion: API_VERSION,
    kind: 'Release',
    metadata: { name: 'shop' },
    spec: { source: { inline }, ...more },
  };
};

test.each([
  ['can still be suspended', releaseOf('clean', { suspend: true }), 0],
  ['is rejected with another such source', releaseOf('wipe'), 1],
])('A Release that has a misplaced hook since before the upgrade %s', async (_, object, problems) => {
  const request = requestOf({ kind, object, operation: 'UPDATE', oldObject: releaseOf('clean') });
  const { review } = await reviewRequest({
    body: Buffer.from(JSON.stringify(reviewOf(request))),
    isValidated: true,
  });
  expect([review?.problems.length, review?.warnings.length]).toEqual([problems, 1 - problems]);
});

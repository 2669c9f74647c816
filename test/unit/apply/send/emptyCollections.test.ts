import { expect, test, vi } from 'vitest';
import type { TargetCluster } from '../../../../apply/cluster/cluster.ts';
import { applyEmptying } from '../../../../apply/send/emptyCollections.ts';
import { ApiError } from '../../../../kube/transport/errors.ts';

const object = {
  apiVersion: 'example.com/v1',
  kind: 'Widget',
  metadata: { name: 'a' },
  spec: { values: {} },
};

/** The apply stores a null, and the API server refuses all that follows. */
function refusedWith(status: number, reason: string, more = {}) {
  const apply = vi
    .fn<() => Promise<object>>()
    .mockResolvedValueOnce({ object: { ...object, spec: { values: null } }, created: false })
    .mockRejectedValue(new ApiError({ status, reason, request: 'PATCH widget', serverMessage: 'no' }));
  const cluster = { client: { apply }, discovery: { resourceFor: () => ({}) } } as unknown as TargetCluster;
  const options = { isChange: true, signal: new AbortController().signal };
  return { apply, sent: applyEmptying(cluster, { object, body: JSON.stringify(object), ...more }, options) };
}

test('An emptied field that cannot be corrected is reported', async () => {
  expect((await refusedWith(400, 'BadRequest').sent).notice).toContain('an empty field');
});

test('Values of an outdated live object are not sent again', async () => {
  const { apply, sent } = refusedWith(409, 'Conflict', { onlyAt: '1' });
  await expect(sent).rejects.toMatchObject({ status: 409 });
  expect(apply).toHaveBeenCalledTimes(2);
});

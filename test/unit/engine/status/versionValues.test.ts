import { expect, test } from 'vitest';
import { COMMAND } from '../../../../api/annotations.ts';
import type { Release } from '../../../../api/release.ts';
import { commandFieldsOf } from '../../../../engine/status/versionValues.ts';

const [FIRST, SECOND] = ['{"set":["tag=1"]}', '{"set":["tag=2"]}'];

test.each([
  ['a new version has those of the spec', 'new', undefined, SECOND],
  ['a pinned version keeps its own', 'first', { renderRef: 'first' }, FIRST],
  ['so does one that a rollback restores', 'first', undefined, FIRST],
  ['those of a version that has left the history are unknown', 'old', { renderRef: 'old' }, undefined],
])('values in the history: %s', (_, renderRef, pin, values) => {
  const release = {
    metadata: { generation: 3, annotations: { [COMMAND]: '{"began":1,"generation":3}' } },
    spec: { source: {}, content: { type: 'helm', helm: { set: ['tag=2'] } }, pin },
    status: { history: [{ renderRef: 'first', values: FIRST }] },
  } as unknown as Release;
  expect(commandFieldsOf(release, renderRef).values).toBe(values);
});

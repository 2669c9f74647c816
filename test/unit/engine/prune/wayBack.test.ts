import { expect, test } from 'vitest';
import { wayBackOf } from '../../../../engine/prune/wayBack.ts';

const render = (renderRef: string) => ({ renderRef, revision: '', at: '' });
const probation = { renderRef: 'two', since: 'then', until: 'soon', previous: render('one') };
const onProbation = { lastHealthy: render('two'), probation };

test.each([
  ['a first install', {}, 'one', [], undefined],
  ['a version that is not healthy yet', { lastHealthy: render('one') }, 'two', ['one'], undefined],
  ['a version on probation', onProbation, 'two', ['one'], 'soon'],
  ['a version that follows one on probation', onProbation, 'three', ['two', 'one'], undefined],
  ['a version that has passed', { lastHealthy: render('two') }, 'two', [], undefined],
])('The way back from %s', (_, status, renderRef, renderRefs, until) => {
  const wayBack = (rollback: 'Never' | 'OnReleaseFailure') =>
    wayBackOf({ spec: { source: {}, failurePolicy: { rollback } }, status }, renderRef);
  expect(wayBack('OnReleaseFailure')).toEqual({ renderRefs, until });
  expect(wayBack('Never').renderRefs).toEqual([]);
});

import { expect, test } from 'vitest';
import type { ChartRender, ReleaseStatus } from '../../../../api/release.ts';
import { hasOutdatedHooks } from '../../../../engine/status/chartStatus.ts';

const INSTALL: ChartRender = { input: 'one', renderRef: 'a', revision: 1, hooks: 'Install' };
const version = { renderRef: 'a', revision: '', at: '', startedAt: '' };

test.each<[string, string, object, Partial<ChartRender>, boolean]>([
  ['a rotation', 'one', {}, {}, false],
  ['a rotation after its hooks', 'one', { hookSync: version }, { passed: ['preSync', 'postSync'] }, false],
  ['a rotation before its last hook', 'one', { hookSync: version }, { passed: ['preSync'] }, true],
  ['another input', 'two', {}, {}, true],
])('Whether %s is an upgrade of an install that has no verdict yet', (_, input, hooks, record, expected) => {
  const status: ReleaseStatus = {
    lastSuccessful: version,
    stranded: { ...version, state: 'Progressing', ...hooks },
    chart: { revision: 1, renders: [{ ...INSTALL, ...record }] },
  };
  expect(hasOutdatedHooks(status, { ...INSTALL, input, renderRef: 'b' })).toBe(expected);
});

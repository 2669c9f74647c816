import { expect, test } from 'vitest';
import type { ReleaseSpec } from '../../../../api/release.ts';
import { wantsDeleteHooks } from '../../../../engine/hooks/hook.ts';

test.each<[NonNullable<ReleaseSpec['content']>, boolean]>([
  [{}, false],
  [{ compatibility: ['ArgoCD'] }, true],
  [{ compatibility: ['ArgoCD'], deleteHooks: false }, false],
  [{ deleteHooks: true }, true],
])('With the content %j, delete hooks run: %s', (content, run) => {
  expect(wantsDeleteHooks({ source: { inline: '' }, content })).toBe(run);
});

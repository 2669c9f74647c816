import { expect, test } from 'vitest';
import { API_VERSION } from '../../../../api/group.ts';
import { versionChange } from '../../../../engine/fleet/state/versionName.ts';

const RELEASES = { apiVersion: API_VERSION, kind: 'Release', selector: {} };

for (const [releaseSet, from, to, expected] of [
  ['shop', '18ed4e7-346b3ef13d72', 'c1da2b5_2-5b7478bb337d', '18ed4e7 → c1da2b5'],
  ['shop', '18ed4e7-346b3ef13d72', '18ed4e7-2a4e9608dca1', '18ed4e7'],
  ['shop', undefined, 'c1da2b5_2-5b7478bb337d', 'c1da2b5'],
  [undefined, '1.2-346b3ef13d72', '1.2-2a4e9608dca1', '1.2-346b3ef13d72 → 1.2-2a4e9608dca1'],
] as const)
  test(`A Fleet ${releaseSet === undefined ? 'without' : 'of'} a set calls its change ${expected}`, () => {
    const members = { ...RELEASES, ...(releaseSet !== undefined && { releaseSet }) };
    expect(versionChange({ spec: { members } }, from, to)).toBe(expected);
  });

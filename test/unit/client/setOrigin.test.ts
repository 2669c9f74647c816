import { expect, test } from 'vitest';
import { SET_ORIGIN, SET_REVISION } from '../../../api/annotations.ts';
import type { Release } from '../../../api/release.ts';
import { originOf } from '../../../client/sets/read.ts';

const [GOOD, BAD] = ['a', 'b'].map((digit) => digit.repeat(40));

test.each([
  ['that has gone back', { git: { commit: GOOD } }, `sha1:${GOOD}`, undefined, 'aaaaaaa'],
  ['that is rolled back or pinned', { git: { commit: BAD } }, `sha1:${GOOD}`, undefined, 'aaaaaaa'],
  ['that has applied nothing yet', { git: { commit: GOOD } }, undefined, undefined, 'aaaaaaa'],
  ['with an image', { git: { commit: GOOD } }, `sha1:${GOOD}`, '1.4.2', '1.4.2+aaaaaaa'],
  ['of a chart', { chart: { version: '2.0.0' } }, `1.0.0@sha256:${GOOD}`, undefined, '1.0.0'],
  ['with inline manifests', { inline: '' }, `sha256:${GOOD}`, 'generation1', 'generation1'],
  ['of format 7 with inline manifests', { inline: '' }, `sha256:${GOOD}`, undefined, 'bbbbbbb'],
])(
  'A Release %s shows what it runs, and not the name of its revision',
  (_, source, revision, origin, wanted) => {
    const annotations = { [SET_REVISION]: 'bbbbbbb-0123456789ab', [SET_ORIGIN]: origin };
    const release = { metadata: { annotations }, spec: { source }, status: { lastSuccessful: { revision } } };
    expect(originOf(release as unknown as Release)).toBe(wanted);
  },
);

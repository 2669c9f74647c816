import { describe, expect, test } from 'vitest';
import type { Condition } from '../../../../api/release.ts';
import { clusterWaveStatusOf } from '../../../../engine/waves/clusterWave.ts';
import { CHANGED, conditionOf, CREATED, releaseOf } from './clusterWaveSupport.ts';

const WELL = ['Ready True AllHealthy', 'Applied True Applied', 'Healthy True AllHealthy'];

function conditions(texts: readonly string[], generation = 2): Condition[] {
  return texts.map((text) => conditionOf(text, generation));
}

function stateOf(found: Condition[] | undefined) {
  const { isApplied, isHealthy, why } =
    clusterWaveStatusOf(releaseOf('a', found === undefined ? {} : { conditions: found })) ?? {};
  return [isApplied, isHealthy, why];
}

describe('The state of a Release for those with higher waves is correct if it is', () => {
  test.each([
    ['applied and healthy', conditions(WELL), [true, true, '']],
    [
      'failing with an unexpected error',
      conditions(['Ready False UnexpectedError', 'Applied True Applied', 'Healthy True AllHealthy']),
      [false, false, 'UnexpectedError'],
    ],
    ['without a status', undefined, [false, false, 'no status']],
    [
      'applied but not healthy',
      conditions(['Ready False Progressing', 'Applied True Applied', 'Healthy False Progressing']),
      [true, false, 'Progressing'],
    ],
    [
      'rolled back to a healthy render',
      conditions(['Ready True RolledBack', 'Applied True RolledBack', 'Healthy True AllHealthy']),
      [true, true, ''],
    ],
    [
      'waiting for other Releases itself',
      conditions([
        'Ready False WaitingForClusterWave',
        'Applied False WaitingForClusterWave',
        'Healthy Unknown AssessmentUnknown',
      ]),
      [false, false, 'WaitingForClusterWave'],
    ],
    [
      'applied with unknown health',
      conditions(['Applied True Applied', 'Healthy Unknown AssessmentUnknown']),
      [true, false, 'AssessmentUnknown'],
    ],
    [
      'described by the status of an earlier generation',
      conditions(WELL, 1),
      [false, false, 'generation 2 is not applied'],
    ],
    [
      'applied, although its source cannot be fetched now',
      conditions(['Ready False SourceFailed', 'Applied True Applied', 'Healthy True AllHealthy']),
      [true, true, 'SourceFailed'],
    ],
    [
      'changed, and the new source cannot be fetched',
      [
        conditionOf('Ready False SourceFailed'),
        conditionOf('Applied True Applied', 1),
        conditionOf('Healthy True AllHealthy', 1),
      ],
      [false, false, 'SourceFailed'],
    ],
    [
      'applied in a new generation that is not assessed yet',
      [conditionOf('Applied True Applied'), conditionOf('Healthy True AllHealthy', 1)],
      [true, false, 'generation 2 is not applied'],
    ],
  ])('%s', (_, found, expected) => {
    expect(stateOf(found)).toEqual(expected);
  });

  test('being deleted, in which case it is ignored', () => {
    expect(clusterWaveStatusOf(releaseOf('a', { isGoing: true }))).toBeUndefined();
  });

  test('not ready, in which case the timeout starts at the last change of Applied', () => {
    const found = [conditionOf('Applied True Applied'), conditionOf('Healthy False Degraded', 2, CREATED)];
    expect(clusterWaveStatusOf(releaseOf('a', { conditions: found }))?.changedAt).toBe(Date.parse(CHANGED));
  });

  test('without the Applied condition, in which case the timeout starts at its creation', () => {
    expect(clusterWaveStatusOf(releaseOf('a'))?.changedAt).toBe(Date.parse(CREATED));
  });
});

test.each([
  ['ClusterUnavailable', false, true],
  ['Suspended', false, true],
  ['Suspended', true, undefined],
  ['RenderFailed', false, undefined],
])(
  'After an outage, a Release that says %s, with suspend: %s, is cut off: %s',
  (reason, suspend, isCutOff) => {
    const found = conditions([
      `Ready False ${reason}`,
      'Applied True Applied',
      'Healthy Unknown AssessmentUnknown',
    ]);
    const { spec, ...rest } = releaseOf('a', {});
    const status = { conditions: found, health: { healthy: 1, progressing: 0, degraded: 0, unknown: 0 } };
    expect(clusterWaveStatusOf({ ...rest, spec: { ...spec, suspend }, status })?.isCutOff).toBe(isCutOff);
  },
);

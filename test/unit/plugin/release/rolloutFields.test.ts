import { describe, expect, it } from 'vitest';
import type { Release, ReleaseSpec, ReleaseStatus } from '../../../../api/release.ts';
import { plain } from '../../../../plugin/cli/paint.ts';
import { rolloutFields, rolloutLine } from '../../../../plugin/release/rolloutFields.ts';
import { before, condition, digest, NOW, release } from '../release.ts';

const page = { now: NOW, width: Infinity, paint: plain };
const record = (letter: string) => ({ renderRef: digest(letter), revision: 'r', at: before(500) });
type State = NonNullable<ReleaseStatus['rollout']>['state'];

interface Story {
  state: State;
  seconds?: number;
  message?: string;
  spec?: Partial<ReleaseSpec>;
  status?: ReleaseStatus;
}

function shop({ state, seconds = 60, message, spec = {}, status = {} }: Story): Release {
  const rollout = {
    ...{ state, renderRef: digest('b'), startedAt: before(seconds) },
    ...(message === undefined ? {} : { message }),
  };
  const policy = {
    failurePolicy: { rollback: 'OnReleaseFailure' },
    healthAssessment: { deadline: '5m' },
  } as const;
  return release(
    { rollout, lastHealthy: record('a'), lastSuccessful: record('a'), ...status },
    { spec: { source: { inline: 'x' }, ...policy, ...spec } },
  );
}

const text = (story: Story) => rolloutFields(shop(story), page).map((line) => line.replace(/ {2,}/g, ' '));

describe('the rollout field', () => {
  it.each<[string, Story, string[]]>([
    [
      'shows the remaining time',
      { state: 'Progressing' },
      [
        'Rollout Progressing for 60s: waiting for sha256:bbbbbbbbbbbb to become healthy',
        ' 4m left of 5m, then the Release is rolled back to sha256:aaaaaaaaaaaa',
      ],
    ],
    [
      'shows that nothing is rolled back',
      { state: 'Progressing', spec: { failurePolicy: {} } },
      [
        'Rollout Progressing for 60s: waiting for sha256:bbbbbbbbbbbb to become healthy',
        ' 4m left of 5m, then the rollout fails and the version stays applied',
      ],
    ],
    [
      'shows that there is no version to roll back to',
      { state: 'Progressing', status: { lastHealthy: record('b') } },
      [
        'Rollout Progressing for 60s: waiting for sha256:bbbbbbbbbbbb to become healthy',
        ' 4m left of 5m, then the rollout fails and the version stays applied: it is itself the last healthy render',
      ],
    ],
    [
      'shows that the deadline has passed',
      { state: 'Progressing', seconds: 330 },
      [
        'Rollout Progressing for 5m30s: waiting for sha256:bbbbbbbbbbbb to become healthy',
        ' The deadline of 5m passed 30s ago. If an object is Progressing or Degraded, the Release is rolled back to sha256:aaaaaaaaaaaa',
      ],
    ],
    [
      'shows that the deadline has not started',
      {
        state: 'Progressing',
        status: { conditions: [condition('Ready', 'False', 'WaitingForSync')] },
      },
      [
        'Rollout Progressing for 60s: waiting for sha256:bbbbbbbbbbbb to be applied',
        ' The deadline starts when the version is applied.',
      ],
    ],
    ...(
      [
        'WaitingForDependency',
        'DependencyFailed',
        'WaitingForClusterWave',
        'ClusterWaveFailed',
        'DryRunFailed',
        'OwnershipConflict',
      ] as const
    ).map((reason): [string, Story, string[]] => [
      `shows no countdown during ${reason}`,
      { state: 'Progressing', seconds: 330, status: { conditions: [condition('Ready', 'False', reason)] } },
      [
        'Rollout Progressing for 5m30s: waiting for sha256:bbbbbbbbbbbb to be applied',
        ' The deadline starts when the version is applied.',
      ],
    ]),
    ...(['WaitingForHook', 'HookFailed'] as const).flatMap((reason) =>
      (['preSync', 'postSync'] as const).map((phase): [string, Story, string[]] => [
        `counts down during ${reason} only after the apply: ${phase}`,
        {
          state: 'Progressing',
          status: {
            conditions: [condition('Ready', 'False', reason)],
            hooks: [{ phase, state: reason === 'HookFailed' ? 'Failed' : 'Running' }] as never,
          },
        },
        [
          `Rollout Progressing for 60s: waiting for sha256:bbbbbbbbbbbb to ${phase === 'preSync' ? 'be applied' : 'become healthy'}`,
          phase === 'preSync'
            ? ' The deadline starts when the version is applied.'
            : ' 4m left of 5m, then the Release is rolled back to sha256:aaaaaaaaaaaa',
        ],
      ]),
    ),
    [
      'shows a success',
      { state: 'Succeeded' },
      ['Rollout Succeeded: sha256:bbbbbbbbbbbb is healthy; started 60s ago'],
    ],
    [
      'shows a failure with its reason',
      { state: 'Failed', message: 'a wave failed; it is not rolled back\nDeployment web' },
      [
        'Rollout Failed: sha256:bbbbbbbbbbbb: a wave failed; it is not rolled back',
        ' Deployment web',
        ' The rollout still succeeds if all objects become healthy.',
      ],
    ],
    [
      'shows a rollback with both versions and the reason',
      {
        state: 'RolledBack',
        message: 'release did not become healthy within 5m0s; rolled back to sha256:aa\nDeployment web',
        status: {
          conditions: [condition('Applied', 'True', 'RolledBack')],
          history: [{ number: 7, renderRef: digest('a'), revision: 'r', appliedAt: before(900) }],
        },
      },
      [
        'Rollout RolledBack: from sha256:bbbbbbbbbbbb to sha256:aaaaaaaaaaaa (history 7)',
        ' reason: release did not become healthy within 5m0s; rolled back to sha256:aa',
        ' Deployment web',
        ' The Release stays at this version until the source changes, you pin it, or you sync it with --force.',
      ],
    ],
  ])('%s', (_, story, expected) => {
    expect(text(story)).toEqual(expected);
  });
});

describe('the fields of a pin and a suspension', () => {
  it('show the field manager, the time and the reason', () => {
    const pinned = shop({
      state: 'Progressing',
      spec: { pin: { history: 7, reason: 'INC-1' }, suspend: true },
    });
    pinned.status = { ...pinned.status, pin: { renderRef: digest('a'), history: 7 } };
    const managedFields = [
      { manager: 'kubectl-convoy', time: before(300), fieldsV1: { 'f:spec': { 'f:pin': {} } } },
    ];
    pinned.metadata.managedFields = managedFields;
    expect(rolloutFields(pinned, page).map((line) => line.replace(/ {2,}/g, ' '))).toEqual([
      'Suspended changes are not applied, drift is not corrected, nothing is pruned',
      'Pinned to render sha256:aaaaaaaaaaaa (history 7); its source is not applied (set by kubectl-convoy, 5m ago)',
      ' reason: INC-1',
      'Rollout Progressing for 60s: waiting for sha256:bbbbbbbbbbbb to become healthy',
      ' The rollout is paused while the Release is pinned.',
    ]);
  });

  it('are omitted if the Release is neither pinned nor suspended', () => {
    expect(rolloutFields(release({}), page)).toEqual([]);
  });
});

describe('the rollout line', () => {
  it('contains no countdown, so that it changes only with the rollout', () => {
    expect(rolloutLine(shop({ state: 'Progressing', message: 'waits' }))).toBe(
      'Progressing (sha256:bbbbbbbbbbbb) until 2026-03-01T12:04:00Z: waits',
    );
    expect(rolloutLine(shop({ state: 'Succeeded' }))).toBe('Succeeded (sha256:bbbbbbbbbbbb)');
    expect(rolloutLine(release({}))).toBeUndefined();
  });
});

describe('a rollout that is not decided', () => {
  const GO_BACK = ' To go back now: kubectl convoy rollback podinfo -n apps';
  const because = (reason: string, seconds: number, status: ReleaseStatus = {}) =>
    text({
      state: 'Progressing',
      seconds,
      status: { conditions: [condition('Ready', 'False', reason as never)], ...status },
    }).slice(1);

  it.each([
    ['RenderFailed', 60],
    ['OrderInvalid', 330],
    ['SourceFailed', 330],
  ])('promises no rollback with %s after %d seconds, and names the command', (reason, seconds) => {
    expect(because(reason, seconds)).toEqual([expect.stringContaining('not decided until'), GO_BACK]);
  });

  it.each(['Suspended', 'ClusterUnavailable'])(
    'names no command with %s, where none would work',
    (reason) => {
      expect(because(reason, 330)).toEqual([expect.stringContaining('not decided until')]);
    },
  );

  it.each([
    ['is still there', {}, true],
    ['was followed by another', { next: record('a') }, false],
  ])('warns if an unhealthy version that a rejected one has replaced %s', (_, more, isNamed) => {
    const replaced = {
      ...record('c'),
      outcome: 'Replaced',
      message: '',
      startedAt: before(90),
      after: 1,
      ...more,
    };
    const lines = because('DryRunFailed', 60, { unfinished: [replaced as never] });
    expect(lines.includes(GO_BACK)).toBe(isNamed);
    expect(lines.join().includes('sha256:cccccccccccc')).toBe(isNamed);
  });
});

it.each(['DryRunFailed', 'RenderFailed'] as const)(
  'With %s, a stranded version shows its own deadline',
  (reason) => {
    const base = shop({
      state: 'Progressing',
      status: { conditions: [condition('Ready', 'False', reason)] },
    });
    const stranded = { ...base.status?.rollout, revision: '' };
    const spec = { ...base.spec, failurePolicy: { rollback: 'OnReleaseFailure' } };
    const shown = rolloutFields({ ...base, spec, status: { ...base.status, stranded } } as never, page).join(
      '\n',
    );
    expect(shown).toContain('sha256:bbbbbbbbbbbb runs meanwhile');
    expect(shown).toMatch(/left of 5m, then the Release is rolled back/);
    expect(shown).not.toMatch(/not decided|not rolled back/);
  },
);

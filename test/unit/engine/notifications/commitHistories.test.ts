// The statuses of commits after whole reconciles, whose statuses the real rules compute.
import { expect, test } from 'vitest';
import type { Release } from '../../../../api/release.ts';
import { withNotifications } from '../../../../engine/notifications/ofRelease.ts';
import { statusOf } from '../../../../engine/status/statusOf.ts';

const renderOf = (letter: string) => ({
  renderRef: `sha256:${letter.repeat(64)}`,
  revision: `main@sha1:${letter.repeat(40)}`,
});
const stop = (reason: string, stage?: string) => ({
  stop: { reason, stage, message: 'm', failure: 'm', resume: 'event' },
});

function healthOfFirst(reason: string) {
  const [healthy, progressing, degraded] = ['AllHealthy', 'Progressing', 'Degraded'].map((one) =>
    Number(one === reason),
  );
  const counts = { healthy, progressing, degraded, unknown: 0 };
  return { health: { renderRef: renderOf('a').renderRef, reason, message: 'm', counts } };
}

function first(health: string) {
  const render = renderOf('a');
  const applied = { render, by: 'Sync', plan: { waves: [], hooks: [] } };
  return { revision: render.revision, render, applied, ...healthOfFirst(health) };
}

function second([reason = '', stage]: readonly string[], health: string) {
  const render = renderOf('b');
  const hasRender = stage !== 'Render' && stage !== 'Source';
  return {
    revision: render.revision,
    ...(hasRender && { render }),
    ...stop(reason, stage),
    ...healthOfFirst(health),
  };
}

function statesAfter(steps: readonly object[]) {
  const notifications = [{ format: 'GitHub', secretRef: { name: 'git' } }];
  const spec = { source: { git: { url: '' } }, healthAssessment: {}, notifications };
  const release = { metadata: { name: 'app', generation: 1 }, spec } as Release;
  const now = new Date(0);
  for (const step of steps)
    release.status = withNotifications(release, statusOf(release, step, now), now).status;
  return Object.fromEntries(
    (release.status?.commits ?? []).map(({ commit, state }) => [commit.charAt(0), state]),
  );
}

const OBSTACLES = [
  ['WaitingForSync'],
  ['WaitingForDependency'],
  ['SourceFailed', 'Source'],
  ['RenderFailed', 'Render'],
  ['DryRunFailed', 'DryRun'],
];

test.for(OBSTACLES)(
  'A commit that goes on running behind %s fails and recovers with its objects',
  (blocker) => {
    const steps: object[] = [first('AllHealthy')];
    const states = ['Progressing', 'Degraded', 'Progressing', 'AllHealthy'].map((health) => {
      steps.push(second(blocker, health));
      return statesAfter(steps)['a'];
    });
    expect(states).toEqual(['Succeeded', 'Failed', 'Failed', 'Succeeded']);
  },
);

test.for(OBSTACLES)('Healthy objects behind %s do not clear a failed hook', (blocker) => {
  const failed = { ...first('AllHealthy'), ...stop('HookFailed', 'PostSync') };
  const later = ['Degraded', 'AllHealthy'].map((health) => second(blocker, health));
  expect(statesAfter([failed, ...later])['a']).toBe('Failed');
});

test.for([['ClusterUnavailable', 'Cluster'], ['Suspended'], ['Deleting']])(
  '%s changes the status of no commit',
  ([reason = '', stage]) => {
    const histories = ['AllHealthy', 'Progressing', 'Degraded'].flatMap((health) => [
      [first(health)],
      ...OBSTACLES.map((blocker) => [first(health), second(blocker, health)]),
    ]);
    for (const steps of histories) {
      const interrupted = [...steps, stop(reason, stage)];
      expect(statesAfter(interrupted)).toEqual(statesAfter(steps));
      expect(statesAfter([...interrupted, ...steps.slice(-1)])).toEqual(statesAfter(steps));
    }
  },
);

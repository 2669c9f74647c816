import { expect, test } from 'vitest';
import { withoutHopeless } from '../../../plugin/apply/hopeless.ts';
import type { RolloutView } from '../../../plugin/apply/progress.ts';

function viewOf(name: string, phase: string, syncPolicy = {}, reason = 'Applied') {
  const conditions = [{ type: 'Ready', status: 'False', reason, message: '', observedGeneration: 1 }];
  const metadata = { name, namespace: 'apps', generation: 1 };
  return {
    state: { phase },
    release: { metadata, spec: { syncPolicy }, status: { observedGeneration: 1, conditions } },
  } as unknown as RolloutView;
}

test.each([
  ['WaitingForDependency', { dependsOn: [{ name: 'good' }] }, 'running'],
  ['WaitingForDependency', { dependsOn: [{ name: 'good' }, { name: 'bad' }] }, 'failed'],
  ['WaitingForClusterWave', { waveStrategy: { wave: 1 } }, 'running'],
  ['WaitingForClusterWave', { waveStrategy: { wave: 2 } }, 'failed'],
])('Beside a failure, a Release that is %s with %j counts as %s', (reason, syncPolicy, phase) => {
  const others = [viewOf('good', 'done'), viewOf('bad', 'failed', { waveStrategy: { wave: 1 } })];
  const [own] = withoutHopeless([viewOf('own', 'running', syncPolicy, reason), ...others]);
  expect(own?.state.phase).toBe(phase);
});

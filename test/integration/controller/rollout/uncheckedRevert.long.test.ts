import { expect, test } from 'vitest';
import { condition, useReleases } from '../fixture.ts';
import { hookYaml } from '../hookObjects.ts';
import { Incident, STEPS } from './incident.ts';

const releases = useReleases();

test.each([1, 2])(
  'A failed postSync hook runs again in a revert, after the rollback of %i versions without hooks',
  async (bad) => {
    const incident = new Incident(releases);
    const checked = incident.version({ more: [hookYaml('check', 'postSync', { fail: 'exit' })] });
    await releases.create({
      source: { inline: checked },
      healthAssessment: { deadline: '10m' },
      failurePolicy: { rollback: 'OnReleaseFailure', postSync: 'Ignore' },
    });
    await releases.ready('HookFailed');
    await releases.until(({ status }) => status?.lastHealthy !== undefined);
    for (let count = 1; count <= bad; count += 1) {
      await STEPS.bad(incident);
      await releases.until(({ status }) => status?.history?.length === count + 1);
    }
    await releases.patch({ spec: { healthAssessment: { deadline: '1ms' } } });
    await releases.ready('RolledBack');

    await releases.patch({ spec: { source: { inline: checked }, healthAssessment: { deadline: '10m' } } });

    const ended = await releases.until((release) =>
      ['Applied', 'HookFailed'].includes(condition(release, 'Ready')?.reason ?? ''),
    );
    expect(condition(ended, 'Ready')?.reason).toBe('HookFailed');
  },
);

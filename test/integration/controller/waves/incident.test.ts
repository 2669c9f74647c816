// People suspend Releases in an incident, which is when the others need a fix or a pin.
import { expect, test } from 'vitest';
import { configMapYaml } from '../../../support/releases.ts';
import { LONG_ONLY } from '../../../support/size.ts';
import { claimOf, sourceOf } from '../../../support/wavedObjects.ts';
import { condition, useReleases } from '../fixture.ts';

const releases = useReleases();
const version = (round: string) => configMapYaml('app', { round });

test.each([
  { dependsOn: [{ name: 'db' }] },
  { waveStrategy: { wave: 1, strategy: 'waitForHealthy' as const } },
])(
  'With %j, a suspended Release holds a fix only while it is unhealthy, and never a pin',
  async (syncPolicy) => {
    await releases.create({ source: { inline: configMapYaml('db') }, healthAssessment: {} }, { name: 'db' });
    await releases.create({ source: { inline: version('1') }, syncPolicy });
    await releases.ready('Applied');
    await releases.suspend('db');
    await releases.inline(version('2'));
    await releases.ready('Applied');

    await releases.cluster.api.must('DELETE', `/api/v1/namespaces/${releases.namespace}/configmaps/db`);
    await releases.until((db) => condition(db, 'Healthy')?.status !== 'True', 'db');
    await releases.inline(version('3'));
    await releases.ready('dependsOn' in syncPolicy ? 'WaitingForDependency' : 'WaitingForClusterWave');
    await releases.patch({ spec: { pin: { history: 1 } } });
    await releases.ready('Pinned');
    expect(await releases.dataOf('app')).toEqual({ round: '1' });
  },
);

test.for([
  ['short', 'app'],
  ['long', `app-${'n'.repeat(70)}`],
])(
  'A suspended Release with a %s name that has lost its inventory keeps its objects',
  LONG_ONLY,
  async ([, name]) => {
    const source = { inline: sourceOf(claimOf('data')) };
    await releases.create({ source }, { name });
    await releases.ready('Applied', name);
    await releases.suspend(name);
    const [shard] = await releases.inventory();
    const named = ['releaseinventory', shard?.metadata.name ?? '', '-n', releases.namespace];
    await releases.cluster.kubectl(
      'patch',
      ...named,
      '--type=merge',
      '-p',
      '{"metadata":{"finalizers":null}}',
    );
    await releases.cluster.kubectl('delete', ...named);
    await releases.create({ source }, { name: 'other' });
    const other = await releases.until((one) => condition(one, 'Applied') !== undefined, 'other');
    expect(condition(other, 'Applied')?.reason).toBe('OwnershipConflict');
    expect(condition(other, 'Ready')?.message).toContain(name);
  },
);

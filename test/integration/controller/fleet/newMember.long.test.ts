import { expect, test } from 'vitest';
import { conditionOf } from '../../../../engine/status/conditions.ts';
import { useReleases } from '../fixture.ts';
import { hook } from '../hookObjects.ts';
import { useSet } from '../sets/fixture.ts';
import { Estate } from './estate.ts';

const releases = useReleases();
const set = useSet(releases);

test('A Fleet names a new member that is healthy, but whose hook has failed', async () => {
  await new Estate(releases, set, 'Fleet').start({});
  const lifecycleHooks = { postSync: [hook('check', { fail: 'exit' })] };
  const spec = {
    ...(await releases.get('a')).spec,
    content: { variables: { account: 'c' } },
    lifecycleHooks,
  };
  await releases.create(spec, { name: 'c' });
  await releases.ready('HookFailed', 'c');
  await releases.until(({ status }) => conditionOf(status?.conditions, 'Healthy')?.status === 'True', 'c');

  await releases.patch({ metadata: { labels: { app: 'web' } } }, 'c');

  const converged = async () => conditionOf((await set.fleet()).status?.conditions, 'Converged');
  await expect.poll(converged).toMatchObject({ status: 'False', reason: 'Diverged' });
  expect((await converged())?.message).toContain(`${releases.namespace}/c`);
});

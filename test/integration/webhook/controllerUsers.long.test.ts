import { expect, test } from 'vitest';
import { SYNC, SYNC_REQUESTED_BY } from '../../../api/annotations.ts';
import { ApiAccess } from '../../controlplane/apiAccess.ts';
import { configMapYaml, createRelease, releasesPath } from '../../support/releases.ts';
import { useAdmission, VALIDATING } from './fixture.ts';

const TEAM = 'system:serviceaccount:team:convoy-controller';
const OTHER = 'system:serviceaccount:other:convoy-controller';
const admission = useAdmission({ flags: ['--controller-user', TEAM, '--controller-user', 'another'] });

/** The API server as seen by a user with full rights. */
const as = async (user: string): Promise<ApiAccess> =>
  await ApiAccess.fromKubeconfig(await admission.cluster.kubeconfigFor(user, ['system:masters']));

const conditions = async (): Promise<string> =>
  JSON.stringify((await admission.api.must('GET', VALIDATING))['webhooks']);

test('each --controller-user is exempt, also while the webhook is unavailable, until the flag is removed', async () => {
  const { namespace, api } = admission;
  await createRelease(api, { namespace, name: 'app', spec: { source: { inline: configMapYaml('web') } } });
  const path = `${releasesPath(namespace)}/app`;
  const relayed = { [SYNC]: '{"id": "1"}', [SYNC_REQUESTED_BY]: 'alice' };
  const requester = async (user: string): Promise<unknown> => {
    const annotated = await (await as(user)).must('PATCH', path, { metadata: { annotations: relayed } });
    return (annotated.metadata['annotations'] as Record<string, string>)[SYNC_REQUESTED_BY];
  };
  expect(await requester(OTHER)).toBe(OTHER);
  await api.must('PATCH', path, { metadata: { annotations: { [SYNC]: null } } });
  expect(await requester(TEAM)).toBe('alice');

  await admission.webhook.stop();
  const finalizer = { metadata: { finalizers: ['example.com/hold'] } };
  expect((await (await as(OTHER)).request('PATCH', path, finalizer)).status).toBe(500);
  expect((await (await as(TEAM)).request('PATCH', path, finalizer)).status).toBe(200);
  expect((await (await as(TEAM)).request('PATCH', path, { metadata: { finalizers: null } })).status).toBe(
    200,
  );

  expect(await conditions()).toContain(TEAM);
  await admission.start();
  await expect.poll(conditions).not.toContain(TEAM);
  expect(await conditions()).toContain('system:serviceaccount:convoy-system:convoy-controller');
});

import { expect, test } from 'vitest';
import { readyMessage } from '../../../support/releases.ts';
import { configMapIn, sourceOf } from '../../../support/wavedObjects.ts';
import { useReleases } from '../fixture.ts';

const releases = useReleases();

test.each(['Team Admins', 'oidc:Équipe A+B', 'cn=a|b,ou=c?#'])(
  'A Role named %j is applied, restored and pruned',
  async (name) => {
    const { api } = releases.cluster;
    const roles = `/apis/rbac.authorization.k8s.io/v1/namespaces/${releases.namespace}/roles`;
    const path = `${roles}/${encodeURIComponent(name)}`;
    const role = { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'Role', metadata: { name } };
    const other = configMapIn({ wave: 0 }, 'other');
    await releases.create({
      source: { inline: sourceOf(role, other) },
      syncPolicy: { prune: { orphaned: true } },
      healthAssessment: { stableFor: '1s' },
    });
    await releases.ready('Applied');

    await api.must('DELETE', path);
    await api.waitFor(roles, ({ metadata }) => metadata.name === name);

    await releases.restartController();
    await api.must('PATCH', path, { metadata: { finalizers: ['example.com/hold'] } });
    await releases.inline(sourceOf(other));
    await releases.until((release) => readyMessage(release).includes('example.com/hold'));
    await api.must('PATCH', path, { metadata: { finalizers: null } });
    await releases.until(({ status }) => status?.inventory?.entries === 1);
    await expect(api.must('GET', path)).rejects.toThrow('not found');
  },
);

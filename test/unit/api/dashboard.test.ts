import { expect, test } from 'vitest';
import { dashboardProblem, pageUrl } from '../../../api/dashboard.ts';
import { type Format, FORMATS, rulesOf } from '../../../api/notifications.ts';

const VALID = {
  url: 'https://convoy.example/',
  issuer: 'https://login.example/realms/a',
  secret: 'oidc',
  groups: ['cn=sre,ou=a b'],
};

test.each([
  [{ url: 'http://convoy.example' }, 'https'],
  [{ url: 'https://example.com/convoy' }, 'without a path'],
  [{ issuer: '' }, '--oidc-issuer'],
  [{ secret: 'convoy-dashboard' }, 'other than'],
  [{ groups: [] }, '--dashboard-group'],
  [{ groups: ['sre', 'system:masters'] }, 'may not act as'],
  [{ groups: [' system:masters'] }, 'may not act as'],
])('A dashboard with %j is refused', (settings, why) => {
  expect(dashboardProblem(VALID)).toBeUndefined();
  expect(dashboardProblem({ ...VALID, ...settings })?.join()).toContain(why);
});

test.each(Object.keys(FORMATS) as Format[])('A message for %s links to its page', (format) => {
  const url = pageUrl(VALID.url, {
    apiVersion: '',
    kind: 'ReleaseSet',
    metadata: { namespace: 'apps', name: 'shop' },
  });
  const { event, commit } = rulesOf(format);
  const post =
    event?.({ event: 'Failed', text: 'a', fields: {}, url }) ??
    commit?.({ commit: 'a', state: 'Failed', description: '' }, { context: '', token: '', url });
  expect(JSON.stringify(post?.body)).toContain('https://convoy.example/sets/apps/shop"');
});

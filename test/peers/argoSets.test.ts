import { setTimeout as elapse } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { objectOf, printedCommands, runAll, setting, TOKEN, yaml } from '../integration/install/moving.ts';
import { startArgo } from './argo.ts';
import { needing } from './needing.ts';
import { Programs } from './programs.ts';
import { deployment, factsOf, SELDOM } from './shop.ts';

const ARGO = 'argoproj.io/v1alpha1';
/** How long Argo CD gets to undo the handover. */
const WATCHED_MS = 10_000;

/** A set makes a parent, which applies an Application and two sets. One of those deletes its Applications itself. */
function repositoryOf(repoURL: string) {
  const specOf = (path: string, namespace: string) => ({
    ...{ project: 'default', source: { repoURL, path, targetRevision: 'main' } },
    destination: { server: 'https://kubernetes.default.svc', namespace },
    syncPolicy: { automated: { prune: true, selfHeal: true } },
  });
  const set = (name: string, namespace: string, more: object = {}) => {
    const generators = [{ git: { repoURL, revision: 'main', directories: [{ path: `${name}/*` }] } }];
    const metadata = { name: '{{path.basename}}', labels: { step: 'one' } };
    const template = { metadata, spec: specOf('{{path}}', namespace) };
    return yaml(
      objectOf(ARGO, 'ApplicationSet', `argocd/${name}`, { spec: { generators, template, ...more } }),
    );
  };
  const steps = [{ matchExpressions: [{ key: 'step', operator: 'In', values: ['one'] }] }];
  const strategy = { type: 'RollingSync', deletionOrder: 'Reverse', rollingSync: { steps } };
  return {
    'top.yaml': set('top', 'argocd'),
    'top/parent/child.yaml': yaml(
      objectOf(ARGO, 'Application', 'argocd/child', { spec: specOf('child', 'shop') }),
    ),
    'top/parent/sites.yaml': set('sites', 'shop', { strategy }),
    'top/parent/fixed.yaml': set('fixed', 'shop', { syncPolicy: { applicationsSync: 'create-only' } }),
    'child/all.yaml': deployment('child'),
    'sites/east/all.yaml': deployment('east'),
    'fixed/north/all.yaml': deployment('north'),
  };
}

test.for([
  ['Releases', ''],
  ['sets', ' --sets'],
])('Argo CD lets go of sets below a set, which become %s', needing('argocd'), async ([, flag]) => {
  const given = await setting(['shop']);
  const { plane, shell, url } = given;
  const programs = await Programs.create();
  onTestFinished(() => programs.stop());
  const env = { ARGOCD_APPLICATIONSET_CONTROLLER_ENABLE_PROGRESSIVE_SYNCS: 'true' };
  await startArgo(plane, programs, { namespace: 'argocd', caPem: given.ca.pem, hasSets: true, env });
  await given.checkOut(repositoryOf(url));
  const labels = { 'argocd.argoproj.io/secret-type': 'repository' };
  const metadata = { name: 'platform', namespace: 'argocd', labels };
  const stringData = { url, username: 'git', password: TOKEN };
  await given.apply([{ apiVersion: 'v1', kind: 'Secret', metadata, stringData }]);
  await shell('kubectl apply -f top.yaml');
  const state = '{range .items[*]}{.status.sync.status} {.status.health.status},{end}';
  await expect
    .poll(() => shell(`kubectl -n argocd get applications -o 'jsonpath=${state}'`), SELDOM)
    .toBe('Synced Healthy,'.repeat(4));
  const before = await factsOf(plane);

  await shell('kubectl -n argocd get applications,applicationsets -o yaml > applications.yaml');
  await shell(`kubectl convoy import -f applications.yaml${flag} --handover handover.sh || [ $? = 1 ]`);
  const printed = await printedCommands(given);
  await runAll(
    given,
    printed.filter((one) => /^kubectl -n argocd \w+ (?:-f )?application/.test(one)),
  );
  await elapse(WATCHED_MS);
  expect(await shell('kubectl -n argocd get applications,applicationsets -o name')).toBe('');
  expect(await factsOf(plane)).toEqual(before);
});

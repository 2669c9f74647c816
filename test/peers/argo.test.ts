import { setTimeout as elapse } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import {
  commandsIn,
  objectOf,
  printedCommands,
  runAll,
  setting,
  TOKEN,
  yaml,
} from '../integration/install/moving.ts';
import { startArgo } from './argo.ts';
import { Programs } from './programs.ts';
import { chartIn, deployment, factsOf, kustomizationIn, SELDOM, VOLUME, watchHooks } from './shop.ts';
import { needing } from './needing.ts';

const GUIDE = 'docs/guides/from-argo-cd.md';
const ARGO = 'argoproj.io/v1alpha1';
const SLOW_GIT_MS = 3000;
const SYNC_HOOKS = ['post-install', 'post-upgrade', 'pre-install', 'pre-upgrade'];

/** A parent with a chart, a kustomization and a set. Each Application has the finalizer that deletes its objects. */
function repositoryOf(repoURL: string) {
  const application = (name: string, path: string, more: object = {}) => ({
    metadata: { name, namespace: 'argocd', finalizers: ['resources-finalizer.argocd.argoproj.io'] },
    spec: {
      ...{ project: 'default', source: { repoURL, path, targetRevision: 'main' } },
      destination: {
        server: 'https://kubernetes.default.svc',
        namespace: path === 'argocd' ? 'argocd' : 'shop',
      },
      syncPolicy: {
        automated: { prune: true, selfHeal: true },
        syncOptions: ['RespectIgnoreDifferences=true'],
      },
      ...more,
    },
  });
  const manifest = (...args: Parameters<typeof application>) =>
    yaml({ apiVersion: ARGO, kind: 'Application', ...application(...args) });
  // Argo CD cannot look the password up, so its users tell it to ignore the new one of each render.
  const ignoreDifferences = [{ kind: 'Secret', name: 'db', jsonPointers: ['/data/password'] }];
  const generators = [{ git: { repoURL, revision: 'main', directories: [{ path: 'sites/*' }] } }];
  const template = application('site-{{path.basename}}', '{{path}}');
  return {
    'platform.yaml': manifest('platform', 'argocd'),
    'argocd/shop.yaml': manifest('shop', 'apps/shop', { ignoreDifferences }),
    'argocd/web.yaml': manifest('web', 'apps/web'),
    'argocd/sites.yaml': yaml(
      objectOf(ARGO, 'ApplicationSet', 'argocd/sites', { spec: { generators, template } }),
    ),
    'sites/east/all.yaml': deployment('east'),
    'sites/west/all.yaml': deployment('west'),
    ...chartIn('apps/shop'),
    ...kustomizationIn('apps/web'),
  };
}

test.for([
  ['Releases', ''],
  ['a set', ' --sets'],
])(
  'What Argo CD runs is handed over and back by the printed commands, and its set becomes %s',
  needing('argocd'),
  async ([, flag]) => {
    const given = await setting(['shop']);
    const { plane, shell, url } = given;
    const programs = await Programs.create();
    onTestFinished(() => programs.stop());
    const { repoServer } = await startArgo(plane, programs, {
      namespace: 'argocd',
      caPem: given.ca.pem,
      hasSets: true,
    });
    await given.checkOut(repositoryOf(url));
    const labels = { 'argocd.argoproj.io/secret-type': 'repository' };
    const login = {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: 'platform', namespace: 'argocd', labels },
    };
    await given.apply([VOLUME, { ...login, stringData: { url, username: 'git', password: TOKEN } }]);
    const state =
      '{.status.sync.status} {.status.health.status} {.status.operationState.phase} {.metadata.name} {.status.conditions}';
    const states = () =>
      shell(`kubectl -n argocd get applications -o 'jsonpath={range .items[*]}${state}{"\\n"}{end}'`);
    const untilArgoIsReady = () =>
      expect.poll(states, SELDOM).toMatch(/^(?:Synced Healthy (?:Succeeded)? .*\n){5}$/);
    const hooks = await watchHooks(plane);
    await shell('kubectl apply -f platform.yaml');
    await untilArgoIsReady();
    expect(await hooks()).toEqual(SYNC_HOOKS);
    const before = await factsOf(plane);
    expect(Object.keys(before).filter((key) => key.startsWith('Pod '))).toHaveLength(4);

    const steps = commandsIn(GUIDE, 'The steps');
    const untilImport = steps.slice(0, steps.findIndex((one) => one.endsWith('handover.sh')) + 1);
    await runAll(
      given,
      untilImport.map((one) => one.replace(' --write', `${flag} --write`)),
    );
    const printed = await printedCommands(given);
    const stop = printed.findLastIndex((one) => one.endsWith('--check')) + 1;
    await runAll(given, printed.slice(0, stop));
    // The set is waiting for Git when the handover reaches it.
    repoServer.kill('SIGSTOP');
    await shell(
      'kubectl -n argocd annotate applicationset sites argocd.argoproj.io/application-set-refresh=true',
    );
    const answer = elapse(SLOW_GIT_MS).then(() => repoServer.kill('SIGCONT'));
    await Promise.all([runAll(given, printed.slice(stop)), answer]);
    await runAll(given, commandsIn(GUIDE, 'Applications of Applications'));
    await runAll(given, steps.slice(steps.findIndex((one) => one.startsWith('git rm'))));
    const releases = async () =>
      (
        await shell(
          `kubectl get releases -A -o 'jsonpath={range .items[*]}{.metadata.name} -n {.metadata.namespace},{end}'`,
        )
      )
        .split(',')
        .slice(0, -1);
    await expect
      .poll(async () => (await releases()).map((one) => one.split(' ')[0]).sort(), SELDOM)
      .toEqual(['import-convoy-production', 'shop', 'site-east', 'site-west', 'web']);
    for (const one of await releases()) await shell(`kubectl convoy release sync ${one} --wait`);
    expect(await shell('kubectl -n argocd get applications,applicationsets -o name')).toBe('');
    expect(await factsOf(plane)).toEqual(before);
    expect(await hooks()).toEqual([]);

    await runAll(given, commandsIn(GUIDE, 'Go back'));
    await untilArgoIsReady();
    expect(await factsOf(plane)).toEqual(before);
    expect(await hooks()).toEqual([]);

    await given.origin.commit({ 'apps/shop/templates/more.yaml': deployment('more') });
    await shell('kubectl -n argocd annotate application shop argocd.argoproj.io/refresh=normal');
    await shell(
      'kubectl -n argocd wait application/shop --for=jsonpath={.status.operationState.phase}=Succeeded --timeout=2m',
    );
    expect(await factsOf(plane)).toMatchObject(before);
    expect(await hooks()).toEqual(SYNC_HOOKS);
  },
);

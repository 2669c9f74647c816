import { describe, expect, it } from 'vitest';
import { readFlags } from '../../../plugin/cli/flags.ts';
import { CliProblem } from '../../../client/base/problem.ts';
import { commandLine } from '../../../plugin/commandLine.ts';
import { equivalentsOf, otherWords } from '../../../plugin/otherTools.ts';

function call(line: string) {
  const found = commandLine(line.split(' ').filter((word) => word !== ''));
  if ('help' in found) throw new Error('help was found');
  return { path: found.verb.path.join(' '), name: found.name, flags: readFlags(found.parsed) };
}

function problem(line: string): CliProblem {
  try {
    call(line);
  } catch (error) {
    if (error instanceof CliProblem) return error;
    throw error;
  }
  throw new Error('it was understood');
}

describe('a command line', () => {
  it.each([
    ['apply a -f b --install --wait --atomic --kube-context c', 'apply a -f b --wait --atomic --context c'],
    ['apply --rollback-on-failure a -i --wait=watcher --wait-for-jobs', 'apply a --wait --atomic'],
    ['apply --server-side --force-conflicts -R a -f b -k c', 'apply a -f b -f c'],
    ['rollback --wait a', 'rollback a'],
    ['delete a --wait', 'delete a'],
  ])('reads %s as %s', (given, own) => {
    expect(call(given)).toEqual(call(own));
  });

  it('does not wait if it is asked not to', () => {
    expect(problem('delete a --wait=false').message).toBe('delete does not support --wait');
  });

  it.each([
    ['--act-as-controller=true', '--act-as-controller'],
    ['--act-as-controller=false', '--act-as-controller-'],
    ['--prometheus=main=http://prometheus?dedup=true', '--prometheus=main=http://prometheus?dedup=true'],
  ])('gives the controller %s as %s', (given, flag) => {
    expect(call(`upgrade --controller-arg=${given}`).flags.controllerArgs).toEqual([flag]);
  });

  it.each([
    ['release get', 'release get', undefined],
    ['releases get', 'release get', undefined],
    ['rel get web', 'release get', 'web'],
    ['release get 123', 'release get', '123'],
    ['-n apps release status web', 'release status', 'web'],
    ['release -n apps status web', 'release status', 'web'],
    ['release status web --context release', 'release status', 'web'],
    ['waves plan', 'waves plan', undefined],
    ['apply shop -f deploy/ --local', 'apply', 'shop'],
    ['rollback shop --to 3', 'rollback', 'shop'],
    ['delete app', 'delete', 'app'],
    ['cluster add prod --target-context prod --server https://prod', 'cluster add', 'prod'],
    ['uninstall -n convoy', 'uninstall', undefined],
    ['upgrade --force', 'upgrade', undefined],
    ['version', 'version', undefined],
    ['release status -- -web', 'release status', '-web'],
  ])('%j runs %s of %s', (line, path, name) => {
    expect(call(line)).toMatchObject({ path, name });
  });

  it.each([
    ['', []],
    ['--help', []],
    ['help', []],
    ['release', ['release']],
    ['release -h', ['release']],
    ['release get --help', ['release', 'get']],
    ['help rel status', ['release', 'status']],
    ['release status --help --nonsense', ['release', 'status']],
    ['version -h', ['version']],
  ])('%j shows the help for %j', (line, help) => {
    expect(commandLine(line.split(' ').filter((word) => word !== ''))).toEqual({ help });
  });

  it.each([
    ['relese get', 'unknown command "relese"', 'kubectl convoy release'],
    ['release gett', 'unknown command "release gett"', 'kubectl convoy release get'],
    ['frobnicate', 'unknown command "frobnicate"', 'kubectl convoy --help'],
    ['status shop', 'unknown command "status"', 'kubectl convoy release status'],
    ['stauts', 'unknown command "stauts"', 'kubectl convoy release status'],
    ['release pin', 'release pin requires a NAME', 'kubectl convoy release pin --help'],
    ['release get a b', 'unexpected argument "b" for release get', 'kubectl convoy release get --help'],
    ['version now', 'unexpected argument "now" for version', 'kubectl convoy version --help'],
    ['release get --outptu json', 'unknown flag: --outptu', '--output'],
    ['release get -x', 'unknown flag: -x', 'kubectl convoy release get --help'],
    ['release get -n', '-n requires a value', 'kubectl convoy release get --help'],
    [
      'release status web -A',
      'release status does not support --all-namespaces',
      'kubectl convoy release status --help',
    ],
    ['release get -o xml', 'invalid value "xml" for --output', 'use one of: table, wide, json, yaml, name'],
    ['release get --color maybe', 'invalid value "maybe" for --color', 'use one of: auto, always, never'],
    [
      'release get --request-timeout soon',
      'invalid value "soon" for --request-timeout',
      'use a duration such as 10s or 1m; 0 means no timeout',
    ],
  ])('%j fails: %s', (line, what, hint) => {
    expect(problem(line)).toMatchObject({ message: what, hints: [hint], exitCode: 2 });
  });
});

describe('a command of another tool', () => {
  it.each([
    ['upgrade --install shop ./chart --atomic -f prod.yaml', 'apply shop -f CHART_FOLDER --values FILE'],
    ['upgrade -i shop ./chart', 'apply shop -f CHART_FOLDER --values FILE'],
    ['upgrade --install', 'apply NAME -f CHART_FOLDER --values FILE'],
    ['upgrade shop ./chart', 'apply shop -f CHART_FOLDER --values FILE'],
    ['install shop repo/chart --kube-context prod', 'apply shop -f CHART_FOLDER --values FILE'],
    ['install oci://me:password@registry.example/chart -g', 'apply NAME -f CHART_FOLDER --values FILE'],
    ['uninstall shop -n apps', 'delete shop'],
    ['--debug uninstall --keep-history shop', 'delete shop'],
    ['unistall shop', 'delete shop'],
    ['helm uninstall shop', 'delete shop'],
    ['list -A --pending', 'release get'],
    ['list --help', 'release get'],
    ['ls', 'release get'],
    ['template shop ./chart', 'render -f CHART_FOLDER'],
    ['history shop --max 3', 'release history shop'],
    ['rollback shop 3', 'rollback shop --to 3'],
    ['reconcile kustomization shop --with-source', 'release sync shop --wait'],
    ['reconcil hr shop', 'release sync shop --wait'],
    ['get kustomizations -A', 'release get'],
    ['delete hr shop', 'delete shop'],
    ['app get shop --refresh', 'release status shop'],
    ['argocd app sync shop --prune', 'release sync shop --wait'],
    ['app list', 'release get'],
    ['clusters list', 'cluster get'],
    ['aply shop --frobnicate', 'apply'],
    ['cluster ad prod', 'cluster add'],
  ])('%j suggests %j', (line, instead) => {
    const { hints, exitCode } = problem(line);
    expect({ first: hints[0], exitCode }).toEqual({ first: `kubectl convoy ${instead}`, exitCode: 2 });
  });

  it('is only answered with commands that exist', () => {
    const seconds = ['', 'ks', 'get', 'sync', 'diff', 'create', 'rollback', 'logs', 'values', 'status'];
    const lines = otherWords().flatMap((word) => seconds.flatMap((second) => equivalentsOf([word, second])));
    expect(lines.length).toBeGreaterThan(50);
    for (const line of new Set(lines)) expect(() => commandLine(line.split(' ').slice(2))).not.toThrow();
  });

  it.each([
    'uninstall --unheard-of shop',
    'upgrade --install=false',
    'install --atomic',
    'uninstall -- shop',
  ])('%j does not change the installation', (line) => {
    expect(problem(line).exitCode).toBe(2);
  });
});

describe('flags', () => {
  it('round a time limit up to a millisecond', () => {
    expect(call('release sync shop --wait --timeout 1.5ms').flags.timeoutMs).toBe(2);
  });

  it('have the same defaults as in kubectl', () => {
    expect(call('release get').flags).toMatchObject({
      namespace: undefined,
      allNamespaces: false,
      selector: undefined,
      filenames: [],
      rules: [],
      shippedRules: true,
      output: 'table',
      isMarkdown: false,
      sets: false,
      headers: true,
      watch: false,
      force: false,
      rerender: false,
      showSecrets: false,
      wait: false,
      timeoutMs: undefined,
      logs: false,
      live: false,
      expedite: false,
      skipCanary: false,
      acceptLevels: false,
      version: undefined,
      allowUnready: 0,
      client: false,
      namespaced: false,
      teams: [],
      members: [],
      repo: undefined,
      variables: undefined,
      strict: false,
      verify: false,
      controllerArgs: [],
      webhookPort: undefined,
      architectures: [],
      dryRun: false,
      readOnly: false,
      local: false,
      valuesFiles: [],
      set: [],
      setString: [],
      resetValues: false,
      remotes: [],
      retry: false,
      createNamespace: false,
      yes: false,
      labels: [],
      imagePullSecrets: [],
      color: 'auto',
      context: undefined,
      kubeconfig: undefined,
      cluster: undefined,
      user: undefined,
      as: undefined,
      asGroups: [],
      requestTimeoutMs: undefined,
    });
  });

  it.each([
    ['release get -n apps', { namespace: 'apps' }],
    ['release get -napps', { namespace: 'apps' }],
    ['release get -n=apps', { namespace: 'apps' }],
    ['release get -ojson', { output: 'json' }],
    ['release get -Aojson', { allNamespaces: true, output: 'json' }],
    ['release get --namespace=apps -n shop', { namespace: 'shop' }],
    ['release get -n 007', { namespace: '007' }],
    ['release get -Ao wide', { allNamespaces: true, output: 'wide' }],
    ['release get -l app=web,tier!=a', { selector: 'app=web,tier!=a' }],
    ['release get --no-headers', { headers: false }],
    ['waves plan -f a.yaml -f b/', { filenames: ['a.yaml', 'b/'] }],
    ['waves plan -f -', { filenames: ['-'] }],
    ['version --client', { client: true }],
    ['version --as jane --as-group a --as-group b', { as: 'jane', asGroups: ['a', 'b'] }],
    ['version --request-timeout 5', { requestTimeoutMs: 5000 }],
    ['version --request-timeout 1m30s', { requestTimeoutMs: 90_000 }],
    ['version --request-timeout 0', { requestTimeoutMs: 0 }],
    // A longer timer would fire at once.
    ['version --request-timeout 1000h', { requestTimeoutMs: 2 ** 31 - 1 }],
    ['install --timeout 1000h', { timeoutMs: 2 ** 31 - 1 }],
    [
      'version --kubeconfig k --context c --cluster l --user u',
      { kubeconfig: 'k', context: 'c', cluster: 'l', user: 'u' },
    ],
  ])('are parsed from %j', (line, expected) => {
    expect(call(line).flags).toMatchObject(expected);
  });
});

describe('the value of a switch', () => {
  it.each([
    ['delete shop --dry-run=server', { dryRun: true }],
    ['install --dry-run=client', { dryRun: true }],
    ['apply shop --dry-run=none', { dryRun: false }],
    ['apply shop --rollback=True --prune=1 --health=no', { rollback: true, prune: true, health: false }],
    ['waves status -w=false -A=true', { watch: false, allNamespaces: true }],
  ])('is understood in %s', (line, flags) => {
    expect(call(line).flags).toMatchObject(flags);
  });

  it.each(['--dry-run=sever', '--prune=client'])('is rejected in %s', (flag) => {
    expect(problem(`apply shop ${flag}`).message).toContain('invalid value');
  });
});

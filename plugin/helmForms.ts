// What to write in place of the parts of `helm upgrade` that `apply` does not take (docs/guides/from-helm.md, "Commands and flags").
import { CliProblem } from '../client/base/problem.ts';

const inFile = (field: string): string => `put the Release into a file, with ${field}`;
const ONE_SERVER = 'remove it. A login is only sent to the server of the repository';
const LOGIN =
  'use --secret-ref SECRET. With --local, a login of `helm repo add` or `helm registry login` works too';
const VERIFY = `${inFile('spec.source.chart.verify')} (docs/guides/signatures.md)`;
const POST_RENDERER = `${inFile('patches in spec.content.helm.postRenderers')}. A controller cannot run your program`;
const RECREATE = 'annotate the object with convoy.kumodo.io/update-policy: Recreate';
const INSTALLS = 'remove it. `apply` always creates a Release that does not exist';

const INSTEAD: Readonly<Record<string, string>> = {
  'ca-file': LOGIN,
  'cert-file': LOGIN,
  'key-file': LOGIN,
  username: LOGIN,
  password: LOGIN,
  'pass-credentials': ONE_SERVER,
  'pass-credentials-all': ONE_SERVER,
  'registry-config': 'set HELM_REGISTRY_CONFIG',
  'repository-config': 'set HELM_REPOSITORY_CONFIG',
  repo: 'use --chart URL/NAME',
  devel: "use --version '>0.0.0-0'",
  'plain-http': inFile('spec.source.oci.insecure: true'),
  verify: VERIFY,
  keyring: VERIFY,
  'post-renderer': POST_RENDERER,
  'post-renderer-args': POST_RENDERER,
  'skip-crds': inFile('spec.content.helm.includeCRDs: false'),
  'history-max': inFile('spec.historyLimit'),
  labels: inFile('metadata.labels'),
  selector: inFile('metadata.labels'),
  'force-replace': RECREATE,
  'recreate-pods': 'run `kubectl rollout restart` afterwards',
  'cleanup-on-fail': 'use --atomic. A rollback prunes the objects of the failed version',
  description: 'remove it. The history has the user, the chart version and the commit',
  'no-hooks':
    'remove it, or switch the hooks off by values. Otherwise a version would count as deployed without them',
  'skip-schema-validation': 'correct the values, or remove values.schema.json from the chart',
  'enable-dns': 'pass the address as a value. A render makes no DNS lookups',
  'hide-notes': 'remove it. The notes are printed without secret values',
  'render-subchart-notes': 'remove it. Only the notes of the chart itself are printed',
  // These are only left if they are switched off.
  install: INSTALLS,
  i: INSTALLS,
  'server-side': 'remove it. Convoy always uses server-side apply',
  'force-conflicts': 'remove it. To leave fields to others, see docs/reference/drift.md',
  'wait-for-jobs': 'annotate the Job with convoy.kumodo.io/health: ignore',
};

/**
 * Answers all such parts at once. It repeats no value, which may be a password.
 * @param words the arguments after `apply`
 * @throws CliProblem with exit code 2
 */
export function rejectHelmForms(flags: Readonly<Record<string, unknown>>, words: readonly string[]): void {
  const given = Object.keys(flags).filter((flag) => Object.hasOwn(INSTEAD, flag));
  const hasChart = words.slice(1).some((word) => !/^secrets?\//i.test(word));
  if (given.length === 0 && !hasChart) return;
  const written = (flag: string): string =>
    flag === 'selector' ? '-l' : flag.length === 1 ? `-${flag}` : `--${flag}`;
  const parts = [...(hasChart ? ['a second argument'] : []), ...given.map(written)];
  throw new CliProblem(`apply does not take ${parts.join(', ')}`, {
    hints: [
      ...(hasChart
        ? [
            'for a chart in a folder, use -f CHART; for one in a repository, --chart REPO/NAME. Values go into --values FILE',
          ]
        : []),
      ...given.map((flag) => `${written(flag)}: ${INSTEAD[flag] ?? ''}`),
    ],
    exitCode: 2,
  });
}

/** helm deploys and then prints, so a pipeline with both flags would succeed without deploying. @throws CliProblem */
export function rejectInstallWithOutput(flags: Readonly<Record<string, unknown>>): void {
  const output = [flags['output']].flat().at(-1);
  if ((flags['install'] ?? flags['i']) === undefined || (output !== 'json' && output !== 'yaml')) return;
  throw new CliProblem('apply does not take --output beside --install', {
    why: ['unlike in helm, --output prints a Release and deploys nothing'],
    hints: [
      'to deploy, remove --output. Then, for the result: kubectl convoy release status NAME -o json',
      'to print a Release, remove --install',
    ],
    exitCode: 2,
  });
}

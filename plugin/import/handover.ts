// The steps by which Convoy takes the objects of another tool over (docs/guides/import.md, "The handover").
import { DEFAULTS } from '../../api/limits.ts';
import type { KubeObject } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import type { Imported, CommandWords } from '../../engine/import/imported.ts';
import { textAt } from '../../engine/objects/pointer.ts';
import { type Automations, automationSteps, farewellOf } from './automation.ts';
import { inCheckout } from './definitions.ts';
import { needsEdit } from './findings.ts';

const FILE = 'releases.yaml';

/** What `--write` has made. */
export interface Written {
  folder: string;
  root: Imported & { release: Release };
  fileOf: (one: Imported) => string;
}

export interface Handing {
  written?: Written | undefined;
  automations?: Automations | undefined;
}

type Phase = [text: string[], steps: CommandWords[]];

/** Nothing stops the other tool before the Releases have their rights and Secrets, and are checked with them. */
export function handover(
  all: readonly Imported[],
  verify: CommandWords,
  { written, automations }: Handing,
): string[] {
  const releases = all.flatMap(({ release }) => release ?? []);
  const of = (phase: keyof Imported['steps'], some = all): CommandWords[] =>
    some.flatMap(({ steps }) => steps[phase] ?? []);
  const fromAbove = all.toSorted((a, b) => (a.depth ?? 0) - (b.depth ?? 0));
  const detach = of('detach', fromAbove);
  const files = new Map(all.filter(needsEdit).map((one) => [one.release, written?.fileOf(one) ?? FILE]));
  const ordered = inOrder(releases);
  const grants = grantsFor(written === undefined ? all : [...all, written.root]);
  const phases: Phase[] = [
    [
      ['Create what the Releases need.', ...(grants.length === 0 ? [] : [WHY_THIS_GRANT])],
      [...of('prepare'), ...grants, ...(written?.root.steps.prepare ?? []), ...rightsOf(releases)],
    ],
    [
      [
        'Compare the Releases with what runs, and check the rights of their accounts. This changes nothing. Go on with those that it calls ready.',
      ],
      [verify],
    ],
    [
      [
        'See what those that you have edited would change. Exit code 1 means that something would, such as the labels of Convoy.',
      ],
      ordered.flatMap((one) => (files.has(one) ? [stepFor(one, 'diff', '-f', files.get(one) ?? FILE)] : [])),
    ],
    ...(written === undefined ? [] : [pushOf(written)]),
    [
      [
        'Directly before the next step, compare with the cluster again: the other tool may have deployed a later version, which the',
        'handover would take back. If that is so, make a new export if you use one, and import again.',
      ],
      of('stop').length === 0
        ? []
        : [written === undefined ? verify : [...verify, '--write', written.folder, '--check']],
    ],
    [
      [
        'Stop the other tool, so that it deletes nothing. If its objects come from Git, first make the same change there,',
        'and remove them from Git afterwards: otherwise they come back. If they do not, save them first, to be able to go back.',
        ...(detach.length === 0 ? [] : WHY_THIS_WAIT),
        ...(written === undefined
          ? []
          : ['From here on, do not run import --write again: it would suspend the Releases too.']),
      ],
      [...of('stop'), ...detach, ...of('remove')],
    ],
    [
      ['Let Convoy take the objects over.'],
      [
        ['kubectl', 'apply', '--server-side', '-f', written?.fileOf(written.root) ?? FILE],
        ...[...(written === undefined ? [] : [written.root.release]), ...ordered]
          .filter(({ spec }) => spec.suspend !== true)
          .map((one) => stepFor(one, 'sync', '--wait')),
      ],
    ],
    [
      ['Let the image automation of Flux write to the Releases, by its update.path.'],
      automations === undefined
        ? []
        : automationSteps(all, automations, written === undefined ? 'FOLDER' : inCheckout(written.folder)),
    ],
    [
      [
        "Save Helm's records for the way back, and delete them, so that nobody can uninstall the objects.",
        'The files have passwords: do not commit them.',
      ],
      of('finish'),
    ],
  ];
  const lines = phases
    .filter(([, steps]) => steps.length > 0)
    .flatMap(([[first = '', ...more], steps], index) => [
      `${index + 1}. ${first}`,
      ...more.map((line) => `   ${line}`),
      ...new Set(steps.map((step) => `     ${step.map(quoted).join(' ')}`)),
    ]);
  return [
    written === undefined
      ? `To hand the objects over without deleting one, save this output as ${FILE}, and make the edits that it names.`
      : `To hand the objects over without deleting one, first make the edits that the files in ${written.folder} name.`,
    `A Release acts as a ServiceAccount of its namespace, by default ${DEFAULTS.serviceAccountName}, which needs the rights for its objects (docs/operation/tenancy.md).`,
    'A private repository needs a Secret in secretRef, or a shared login.',
    ...(lines.some((line) => line.includes('--context=CONTEXT_OF_'))
      ? ['Replace CONTEXT_OF_NAME with the kubectl context of the Cluster NAME.']
      : []),
    ...lines,
    ...farewellOf(all, automations),
  ];
}

const WHY_THIS_GRANT =
  'cluster-admin is what Argo CD and Flux usually have. To keep the Releases of a namespace inside it, give that one --grant edit.';

const WHY_THIS_WAIT = [
  'An ApplicationSet is stopped by a generator that fails. Do not skip the wait after it: a set that is still at work can make Argo CD',
  'delete your objects. If the wait times out, repeat it. Go on without it only if no controller of ApplicationSets runs.',
];

function stepFor({ metadata }: Release, verb: string, ...flags: string[]): CommandWords {
  return ['kubectl', 'convoy', 'release', verb, metadata.name, '-n', metadata.namespace ?? '', ...flags];
}

function pushOf({ folder, root, fileOf }: Written): Phase {
  return [
    [
      'Bring the folder into Git. The last command shows that the root Release can read it: it lists the Releases, and exits with 1.',
    ],
    [
      ['git', 'add', '--', folder],
      ['git', 'commit', '-m', 'Add Releases for Convoy', '--', folder],
      ['git', 'push'],
      stepFor(root.release, 'diff', '-f', fileOf(root)),
    ],
  ];
}

/** An application with an account of its own keeps that one. */
function grantsFor(all: readonly Imported[]): CommandWords[] {
  const usesDefault = (object: KubeObject): boolean =>
    object.kind !== 'Cluster' &&
    (textAt(object, '/spec/serviceAccountName') ??
      textAt(object, '/spec/template/spec/serviceAccountName')) === undefined;
  const objects = all.flatMap(({ release, made }) => release ?? made ?? []).filter(usesDefault);
  const teams = [...new Set(objects.map(({ metadata }) => metadata.namespace ?? ''))].sort();
  const command = ['kubectl', 'convoy', 'install', '--grant', 'cluster-admin'];
  return teams.length === 0 ? [] : [[...command, ...teams.flatMap((team) => ['--team', team])]];
}

/** Those that others depend on come first. */
function inOrder(releases: readonly Release[]): Release[] {
  const byKey = new Map(releases.map((one) => [`${one.metadata.namespace ?? ''}/${one.metadata.name}`, one]));
  const [seen, order] = [new Set<Release>(), [] as Release[]];
  const visit = (release: Release | undefined): void => {
    if (release === undefined || seen.has(release)) return;
    seen.add(release);
    for (const { namespace = release.metadata.namespace ?? '', name } of release.spec.syncPolicy?.dependsOn ??
      [])
      visit(byKey.get(`${namespace}/${name}`));
    order.push(release);
  };
  releases.forEach(visit);
  return order;
}

/** The right to read the Releases of other namespaces that one depends on. */
function rightsOf(releases: readonly Release[]): CommandWords[] {
  const needed = releases.flatMap(({ metadata: { namespace: own = '' }, spec }) =>
    (spec.syncPolicy?.dependsOn ?? []).flatMap(({ namespace = own, name }) =>
      namespace === own
        ? []
        : { namespace, name, account: `${own}:${spec.serviceAccountName ?? DEFAULTS.serviceAccountName}` },
    ),
  );
  return [...Map.groupBy(needed, ({ namespace, account }) => `${namespace} ${account}`)].flatMap(
    ([key, its]) => {
      const [namespace = '', account = ''] = key.split(' ');
      const names = [...new Set(its.map(({ name }) => name))].sort();
      // Another import must not find the name taken.
      const role = `convoy-${account.replace(':', '-')}-depends-on-${names[0] ?? ''}`;
      const create = ['kubectl', '-n', namespace, 'create'];
      return [
        [
          ...create,
          'role',
          role,
          '--verb=get',
          '--resource=releases.core.convoy.kumodo.io',
          ...names.map((name) => `--resource-name=${name}`),
        ],
        [...create, 'rolebinding', role, `--role=${role}`, `--serviceaccount=${account}`],
      ];
    },
  );
}

function quoted(word: string, index: number, { [index + 1]: next }: CommandWords): string {
  const isOperator =
    (word === '|' && next === 'kubectl') ||
    (word === '>' && /^(?:\.\.\/)?[\w.-]+\.(?:json|yaml)$/.test(next ?? ''));
  return /^[\w./:=,@-]+$/.test(word) || isOperator ? word : `'${word.replaceAll("'", "'\\''")}'`;
}

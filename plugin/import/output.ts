import { describe, keyOf } from '../../api/object.ts';
import type { Release } from '../../api/release.ts';
import { DEFAULTS } from '../../api/limits.ts';
import type { Fate } from '../../engine/import/fields.ts';
import type { Imported, Step } from '../../engine/import/imported.ts';
import { withoutUrlSecrets } from '../../engine/source/urlSecrets.ts';
import { documents } from '../print/documents.ts';
import { printable } from '../../client/text/text.ts';
import { count } from '../../api/text.ts';

const FILE = 'releases.yaml';

export function originOf({ from: { object, file } }: Imported): string {
  return `${describe({ ...keyOf(object), group: '' })}${file === '' ? '' : ` (${file})`}`;
}

/** The findings that the user has to know, one per line. */
export function lossesOf({ findings }: Imported): string[] {
  const of = (fate: Fate, label: string): string[] =>
    findings.filter((one) => one.fate === fate).map(({ field, why }) => `${label}: ${field}: ${why}`);
  return [...new Set([...of('edit', 'needs an edit'), ...of('differs', 'differs')])];
}

export function needsEdit({ findings }: Imported): boolean {
  return findings.some(({ fate }) => fate === 'edit');
}

/** Such as `3 Releases: 1 ready, 1 to edit, 1 not checked`. */
export function tally(all: readonly Imported[], kind: string): string {
  const others = all.filter((one) => !needsEdit(one));
  const unchecked = others.filter(({ findings }) => findings.some(({ fate }) => fate === 'unchecked')).length;
  const more = unchecked === 0 ? '' : `, ${unchecked} not checked`;
  return `${count(all.length, kind)}: ${others.length - unchecked} ready, ${all.length - others.length} to edit${more}`;
}

/** The Releases as YAML, each after its findings, and then the steps of the handover. */
export async function importText(all: readonly Imported[], verify: Step): Promise<string> {
  const parts: string[] = [];
  for (const one of all) {
    const object = one.release ?? one.made;
    const same = [...new Set(one.findings.filter(({ fate }) => fate === 'same').map(({ field }) => field))];
    const notes = comments([
      `${object === undefined ? 'Not imported:' : 'From'} ${originOf(one)}`,
      ...lossesOf(one),
      ...one.findings.flatMap(({ fate, field, why }) =>
        fate === 'unchecked' ? `not checked: ${field}: ${why}` : [],
      ),
      ...one.findings.flatMap(({ fate, field, why }) => (fate === 'note' ? `note: ${field}: ${why}` : [])),
      ...(same.length === 0 || object === undefined
        ? []
        : [`Convoy needs no setting for: ${same.join(', ')}`]),
    ]);
    parts.push(
      object === undefined
        ? `\n${notes}`
        : (await documents([object])).replace('---\n', () => `---\n${notes}`),
    );
  }
  const ready = all.filter((one) => (one.release ?? one.made) !== undefined);
  // The elements of an ApplicationSet may all fail alike.
  const said = parts.filter((part, index) => part !== parts[index - 1]);
  return said.join('') + (ready.length === 0 ? '' : `\n${comments(handover(ready, verify))}`);
}

/** Findings and steps quote the input. */
export function discreet(text: string): string {
  return withoutUrlSecrets(text).replaceAll(/ENC\[AES256_GCM,[^\s\]]*\]?/g, 'HIDDEN');
}

function comments(lines: readonly string[]): string {
  return lines
    .map(
      (line) =>
        `${`# ${printable(discreet(line).replaceAll(/[\n\r\u0085\u2028\u2029]/g, ' '))}`.trimEnd()}\n`,
    )
    .join('');
}

function handover(all: readonly Imported[], verify: Step): string[] {
  const releases = all.flatMap(({ release }) => release ?? []);
  const of = (phase: keyof Imported['steps']): Step[] => all.flatMap(({ steps }) => steps[phase] ?? []);
  const edited = new Set(all.filter(needsEdit).map(({ release }) => release));
  const each = (verb: string, ...flags: string[]): Step[] =>
    inOrder(releases)
      .filter((release) => (verb === 'sync' ? release.spec.suspend !== true : edited.has(release)))
      .map(({ metadata }) => [
        'kubectl',
        'convoy',
        'release',
        verb,
        metadata.name,
        '-n',
        metadata.namespace ?? '',
        ...flags,
      ]);
  const hasFlux = all.some(({ from }) => from.object.apiVersion.includes('fluxcd'));
  const phases: [text: string[], steps: Step[]][] = [
    [
      ['Compare the Releases with what runs. This changes nothing. Go on with those that it calls ready.'],
      [verify],
    ],
    [['Create what the Releases need.'], [...of('prepare'), ...rightsOf(releases)]],
    [
      [
        'See what those that you have edited would change. Exit code 1 means that something would, such as the labels of Convoy.',
      ],
      each('diff', '-f', FILE),
    ],
    [
      [
        'Stop the other tool, so that it deletes nothing. If its objects come from Git, first make the same change there,',
        'and remove them from Git afterwards: otherwise they come back. If they do not, save them first, to be able to go back.',
      ],
      [...of('stop'), ...of('remove')],
    ],
    [
      ['Let Convoy take the objects over.'],
      [['kubectl', 'apply', '--server-side', '-f', FILE], ...each('sync', '--wait')],
    ],
    [
      [
        "Delete Helm's records, so that nobody can uninstall the objects. To go back to Helm, save these Secrets first.",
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
    `To hand the objects over without deleting one, save this output as ${FILE}, and make the edits that it names.`,
    `A Release acts as a ServiceAccount of its namespace, by default ${DEFAULTS.serviceAccountName}, which needs the rights for its objects (docs/operation/tenancy.md).`,
    'A private repository needs a Secret in secretRef.',
    ...(lines.some((line) => line.includes('--context=CONTEXT_OF_'))
      ? ['Replace CONTEXT_OF_NAME with the kubectl context of the Cluster NAME.']
      : []),
    ...lines,
    ...(hasFlux
      ? [
          'Deleting a namespace deletes its Releases with their objects. Uninstall Flux with --keep-namespace.',
        ]
      : []),
  ];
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
function rightsOf(releases: readonly Release[]): Step[] {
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

function quoted(word: string, index: number, { [index + 1]: next }: Step): string {
  return /^[\w./:=,@-]+$/.test(word) || (word === '|' && next === 'kubectl')
    ? word
    : `'${word.replaceAll("'", "'\\''")}'`;
}

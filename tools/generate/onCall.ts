import type { Cluster } from '../../api/cluster.ts';
import { CLUSTER_REASONS, READY_MEANINGS, RULE_SET_REASONS } from '../../api/conditions.ts';
import { API_VERSION } from '../../api/group.ts';
import { type Advice, isCommand } from '../../engine/summary/advice.ts';
import { clusterRemedy } from '../../engine/summary/clusterRemedies.ts';
import {
  CLUSTER_CONSEQUENCES,
  CONSEQUENCES,
  RULE_SET_CONSEQUENCES,
  type ProblemReason,
} from '../../engine/summary/consequences.ts';
import { remedyFor, RULE_SET_REMEDIES } from '../../engine/summary/remedies.ts';
import { listedStateOf, STATES, type StateName } from '../../engine/summary/listedState.ts';
import { recordedOutput } from './output.ts';

const FOLDER = 'docs/on-call';
const HEADER = '<!-- Generated from engine/summary by `node tools/generate/generate.ts`. Do not edit. -->\n';
const hook = { name: 'migrate', phase: 'preSync', namespace: 'apps', job: 'JOB', uid: '1' } as const;
const EXAMPLE = {
  namespace: 'apps',
  name: 'shop',
  hooks: [
    { ...hook, state: 'Running' },
    { ...hook, state: 'Failed' },
  ],
} as unknown as Parameters<typeof remedyFor>[1];
const REASONS = Object.keys(CONSEQUENCES) as ProblemReason[];

/** Failures after which a Release in manual mode usually does not continue by itself. */
const ENDS_REQUEST: ReadonlySet<ProblemReason> = new Set([
  'WaveFailed',
  'RolloutFailed',
  'DryRunFailed',
  'ApplyFailed',
  'HookFailed',
  'AccessDenied',
]);
const IN_MANUAL_MODE =
  ' In [manual mode](../reference/rollout.md#manual-mode), the sync may first need another request; `release why` says so.';

/** What does not fit into a terminal. */
const MORE: Readonly<Partial<Record<ProblemReason, string>>> = {
  Retrying: `The API server is busy, a webhook does not answer, a quota is used up, or a Namespace is being deleted.
No \`syncFailed\` hook starts.`,
  OwnershipConflict: `The annotation \`convoy.kumodo.io/adoption-policy: Always\` takes the object from the other Release, which then stops. With
\`Never\`, Convoy also rejects objects that exist and belong to nobody.`,
  Deleting: `To end the wait, force the deletion. Convoy deletes what it can, and the rest stays:

    kubectl annotate release shop -n apps convoy.kumodo.io/force-finalize=true`,
  Progressing:
    'If the state is Failed, the rollout has missed its deadline: see [RolloutFailed](RolloutFailed.md).',
  Degraded: 'A failed Job runs again if you delete it and sync with `--force`.',
  RolledBack: 'See also [rollout and rollback](../reference/rollout.md).',
  AccessDenied: 'See also [teams and rights](../operation/tenancy.md).',
  WaitingForStage: `Objects wait for a CRD, an APIService or a Namespace that is not ready, for a Service without an endpoint, or for the health of
[earlier stages](../reference/waves.md).`,
};

const WHY = `## Why does it wait?

\`release why\` also shows the pods that hold a wave back, those of the new revision first. It reads them with your rights: \`get\` on
Releases, ReleaseInventories and the workload, and \`list\` on pods and events. If you may not read the pods, it says so and shows the rest.

\`--logs\` adds the last log lines of one failing container of each workload, and needs \`get\` on \`pods/log\`. With \`-o json\`, \`gate.until\` is
the time at which the wave fails. \`kubectl convoy waves status -A\` shows the remaining time of every closed [gate](../reference/waves.md#gates) that has a limit.`;

const IN_A_PIPELINE = `## In a pipeline

    kubectl convoy release sync shop --wait

Use this instead of \`kubectl wait\`, which can succeed too early: \`Ready\` stays True until Convoy sees that the source has changed, and
while the Release is pinned. The [exit code](../reference/commands.md#exit-codes) is 0 when the request is applied and the Release is ready
for its current generation. A wave that waits is not a failure, but a failed Job ends the wait at once. The default \`--timeout\` is 10 minutes.

If an equal or stronger request is already waiting, yours joins it, and the sync runs once. A forced request replaces one that is not
forced, and names it.
`;

const CLUSTER = {
  apiVersion: API_VERSION,
  kind: 'Cluster',
  metadata: { namespace: 'apps', name: 'prod' },
  spec: { kubeconfig: { secretRef: { name: 'prod' } } },
} as const satisfies Cluster;

/** A page for a reason. */
interface Reason {
  /** Path without `.md`. */
  path: string;
  reason: string;
  /** The kind, if it is not a Release. */
  kind?: string;
  meaning: string;
  check: string;
  /** As in the terminal. */
  fix: Advice;
  /** What does not fit into a terminal. */
  more?: string | undefined;
  otherwise: string;
}

const OF_RELEASES = REASONS.map((reason): Reason => ({
  path: reason,
  reason,
  meaning: READY_MEANINGS[reason].meaning,
  check: 'kubectl convoy release why shop -n apps',
  fix: remedyFor(reason, {
    ...EXAMPLE,
    ...(reason === 'ClusterUnavailable' && { cluster: 'prod' }),
    ...(reason === 'WaitingForSync' && { revision: 'REVISION' }),
  }),
  more: MORE[reason],
  otherwise: CONSEQUENCES[reason] + (ENDS_REQUEST.has(reason) ? IN_MANUAL_MODE : ''),
}));

/** The reason of the condition Pruned, which a ready Release can have. */
const PRUNE_WAITING: Reason = {
  path: 'PruneWaiting',
  reason: 'PruneWaiting',
  meaning:
    'objects have left the render, and Convoy does not delete them yet. Nothing has failed, and the Release can be ready',
  check: 'kubectl convoy release why shop -n apps',
  fix: [
    'If the removal was a mistake, revert it. The Release then continues with the same objects.',
    'If nobody needs the objects, delete them now. This cannot be undone:',
    { command: 'kubectl convoy release prune shop --with-data -n apps' },
  ],
  more: `That command deletes nothing that another Release wants, or that a workload names. Without \`--with-data\`, it also skips data. Each line of the message says what its object waits for:

| the line says | what to do |
|---|---|
| it has data, its operator would delete data, or no source has its values | If nobody needs the data, run the command. |
| a claim or database may need its values | This Secret goes with that data. If that data stays, name the Secret: \`release prune shop secret/login\`. |
| it guards the pods of a database | This NetworkPolicy goes with that database. To delete it earlier, name it. |
| pruning was off | Run the command without \`--with-data\`, or set \`prune.orphaned: true\`. |
| \`prune.confirm\` lists its kind | Run the command. |
| a workload or render names it | Add the object to the source of a Release, or remove it from the workload. To delete it anyway, name it: \`release prune shop secret/login\`. |
| a Release may want it | Fix that Release, so that it can answer. |
| it is handed over | Find out why the other Release does not apply it: \`release why\`. |
| another object waits, and may need it | See the line of that object. |

See also [prune and deletion](../reference/deletion.md).`,
  otherwise:
    'An object with a time in its line is deleted then. The others stay until their reason is gone. Later versions are applied as usual.',
};

/** A Cluster has some reasons that a Release has, too. */
const OF_CLUSTERS = keysOf(CLUSTER_CONSEQUENCES).map((reason): Reason => ({
  path: `cluster/${reason}`,
  kind: 'Cluster',
  reason,
  meaning: CLUSTER_REASONS[reason].meaning,
  check: 'kubectl convoy cluster status prod -n apps',
  fix: clusterRemedy(CLUSTER, reason),
  more: 'See also [other clusters](../../guides/clusters.md).',
  otherwise: CLUSTER_CONSEQUENCES[reason],
}));

const OF_RULE_SETS = keysOf(RULE_SET_CONSEQUENCES).map((reason): Reason => ({
  path: `rule-set/${reason}`,
  kind: 'GlobalHealthRuleSet',
  reason,
  meaning: RULE_SET_REASONS[reason].meaning,
  check: 'kubectl describe globalhealthrulesets.core.convoy.kumodo.io NAME',
  fix: RULE_SET_REMEDIES[reason],
  more: 'See also [rules of your own](../../reference/health.md#rules-of-your-own).',
  otherwise: RULE_SET_CONSEQUENCES[reason],
}));

function keysOf<T extends string>(table: Readonly<Record<T, unknown>>): T[] {
  return Object.keys(table) as T[];
}

/** One page for each reason that needs attention, and a list of them, by path. */
export function onCallPages(): [path: string, text: string][] {
  return [
    [`${FOLDER}/README.md`, overview()],
    ...[...OF_RELEASES, PRUNE_WAITING, ...OF_CLUSTERS, ...OF_RULE_SETS].map((reason): [string, string] => [
      `${FOLDER}/${reason.path}.md`,
      pageOf(reason),
    ]),
  ];
}

function overview(): string {
  const byState = Map.groupBy(OF_RELEASES, ({ reason }) => stateOf(reason as ProblemReason));
  const order = (Object.keys(STATES) as StateName[]).filter((state) => byState.has(state));
  const sections = order.map((state) => `## ${STATES[state].word}\n\n${tableOf(byState.get(state) ?? [])}`);
  return `${HEADER}# A Release is not ready

    kubectl convoy release why shop -n apps

This says what the Release waits for, and what to do. Its first line names the reason, which has a page here.
If the namespace has only one Release, \`release why\`, \`release status\`, \`release history\` and \`release sync\` need no name.
See also: [objects wait for their prune](PruneWaiting.md), [a Cluster is not connected](#a-cluster-is-not-connected), [a health rule does not work](#a-health-rule-does-not-work),
[the rollout of a fleet is paused](../guides/fleet.md#a-rollout-is-paused), [waiting in a pipeline](#in-a-pipeline).

${WHY}

${sections.join('\n')}
## A Cluster is not connected

    kubectl convoy cluster get -A

${tableOf(OF_CLUSTERS)}
## A health rule does not work

    kubectl get globalhealthrulesets.core.convoy.kumodo.io

${tableOf(OF_RULE_SETS)}
${IN_A_PIPELINE}`;
}

function tableOf(reasons: readonly Reason[]): string {
  const rows = reasons.map(({ path, reason, meaning }) => `| [\`${reason}\`](${path}.md) | ${meaning} |`);
  return `| reason | what it means |\n|---|---|\n${rows.join('\n')}\n`;
}

function stateOf(reason: ProblemReason): StateName {
  const release = {
    apiVersion: API_VERSION,
    kind: 'Release' as const,
    metadata: { name: '' },
    spec: { source: {} },
  };
  return listedStateOf(release, { reason, message: '' }).state;
}

function pageOf({ path, reason, kind, meaning, check, fix, more, otherwise }: Reason): string {
  const [first, ...others] = meaning;
  return `${HEADER}# ${reason}${kind === undefined ? '' : ` of a ${kind}`}

${first?.toUpperCase() ?? ''}${others.join('')}.

## How to check

    ${check}

For example:

\`\`\`text
${exampleOf(path)}
\`\`\`

## How to fix it

${steps(fix)}${more === undefined ? '' : `\n\n${more}`}

## If you do nothing

${otherwise}
`;
}

/** Without the advice at its end, which is the next part of the page. */
function exampleOf(path: string): string {
  return recordedOutput(path)
    .replace(/^(?:What to do|Note):?\n[^]*/m, '')
    .trimEnd();
}

/** In the terminal, these lines follow the objects. */
const OF_PAGE: readonly [terminal: string, page: string][] = [
  ['listed above', 'that the command lists'],
  ['named above', 'that the message names'],
  ['the cause above', 'the cause that the message names'],
];

/** Commands are indented, as in all docs. */
function steps(advice: Advice): string {
  return advice
    .map((line, index) => {
      const before = advice[index - 1];
      const gap = before === undefined ? '' : isCommand(line) && isCommand(before) ? '\n' : '\n\n';
      if (isCommand(line)) return `${gap}    ${line.command}`;
      return gap + OF_PAGE.reduce((text, [from, to]) => text.replace(from, to), line);
    })
    .join('');
}

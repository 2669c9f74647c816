import { parseDuration } from '../../api/duration.ts';
import type { SessionOptions } from '../../client/session/session.ts';
import { type Grant, GRANTS } from '../../engine/installation/grants.ts';
import { usageProblem } from '../../client/base/problem.ts';

export const OUTPUTS = ['table', 'wide', 'json', 'yaml', 'name'] as const;
export type Output = (typeof OUTPUTS)[number];
export const COLOURS = ['auto', 'always', 'never'] as const;
export type Colour = (typeof COLOURS)[number];

const CONTENT_TYPES = ['yaml', 'kustomize', 'helm'] as const;

/** One flag. Names and letters are the same as in kubectl. */
export interface FlagSpec {
  alias?: string;
  type: 'string' | 'boolean';
  /** The flag can be repeated. */
  array?: boolean;
  choices?: readonly string[];
  /** Placeholder for the value in the help. */
  value?: string;
  description: string;
}

export const FLAGS = {
  namespace: {
    alias: 'n',
    type: 'string',
    value: 'NAMESPACE',
    description: 'Namespace (default: the namespace of the kubeconfig context)',
  },
  'all-namespaces': { alias: 'A', type: 'boolean', description: 'Include all namespaces' },
  selector: {
    alias: 'l',
    type: 'string',
    value: 'SELECTOR',
    description: 'Label selector, such as app=shop',
  },
  filename: {
    alias: 'f',
    type: 'string',
    array: true,
    value: 'FILE',
    description: 'A file, a folder, or - for stdin; repeatable',
  },
  rules: {
    type: 'string',
    array: true,
    value: 'FILE',
    description: 'File or folder with GlobalHealthRuleSets, or with Releases that contain rules; repeatable',
  },
  'no-shipped-rules': { type: 'boolean', description: 'Do not use the health rules that come with Convoy' },
  output: {
    alias: 'o',
    type: 'string',
    value: 'FORMAT',
    choices: OUTPUTS,
    description: OUTPUTS.join(', '),
  },
  'no-headers': { type: 'boolean', description: 'Omit the headers of tables' },
  watch: { alias: 'w', type: 'boolean', description: 'Keep watching, and show each change' },
  force: {
    type: 'boolean',
    description:
      'Restart the rollout: clear the state Failed or RolledBack, restart the timeouts of waves, and skip the dry run',
  },
  rerender: {
    type: 'boolean',
    description: 'Render the chart again, with new random values and new answers to lookup',
  },
  'show-secrets': { type: 'boolean', description: 'Also print the values of Secrets' },
  base: { type: 'string', value: 'REF', description: 'The branch or commit that HEAD is compared with' },
  repo: {
    type: 'string',
    value: 'URL',
    description: 'Address of the chart, or of a source that is not in the input',
  },
  variables: {
    type: 'string',
    value: 'FILE',
    description: 'ConfigMaps with variables of Flux that the folder does not define',
  },
  verify: {
    type: 'boolean',
    description: 'Compare each Release with what runs on the cluster, and change nothing',
  },
  sets: { type: 'boolean', description: 'Make a ReleaseSet of every ApplicationSet, also of a list' },
  strict: { type: 'boolean', description: 'Fail if a field cannot be carried over' },
  wait: { type: 'boolean', description: 'Wait until the Release is applied and ready, or has failed' },
  timeout: {
    type: 'string',
    value: 'TIME',
    description: 'With --wait: give up after this time (default 10m)',
  },
  logs: { type: 'boolean', description: 'Include the last log lines of failing containers' },
  live: { type: 'boolean', description: 'Compare with the cluster (the default)' },
  to: {
    type: 'string',
    value: 'RENDER',
    description: 'A version of the history: its number, or sha256: and at least 6 digits of its digest',
  },
  reason: {
    type: 'string',
    value: 'TEXT',
    description: 'Why you pin it, such as a ticket; shown in the status',
  },
  for: { type: 'string', value: 'TIME', description: 'How long, such as 2h; 0 ends it now (required)' },
  since: {
    type: 'string',
    value: 'TIME',
    description: 'How far to look back (default 1h, or all versions with NAME)',
  },
  wave: { type: 'string', value: 'NUMBER', description: 'The wave to approve (default: the current one)' },
  expedite: { type: 'boolean', description: 'Update all members at once' },
  'skip-canary': {
    type: 'boolean',
    description: 'Do not wait for the canary, even if the version is new to the Fleet',
  },
  'accept-levels': {
    type: 'boolean',
    description: 'Accept the present values of all signals as normal',
  },
  version: { type: 'string', value: 'VERSION', description: 'A version' },
  'allow-unready': {
    type: 'string',
    value: 'NUMBER',
    description: 'Members that need not be ready (default 0)',
  },
  'target-context': {
    type: 'string',
    value: 'NAME',
    description: 'Context for the target cluster of the Release, if it is another cluster',
  },
  client: {
    type: 'boolean',
    description: 'Show only the version of the plugin, without connecting to the cluster',
  },
  namespaced: {
    type: 'boolean',
    description: 'Manage only the Releases in the namespace of the controller, without rights in others',
  },
  image: {
    type: 'string',
    value: 'IMAGE',
    description: 'Image of the controller and the webhook (default: that of this release)',
  },
  push: {
    type: 'string',
    value: 'HOST/REPOSITORY',
    description: 'Upload the image to this registry first, and use it from there',
  },
  grant: {
    type: 'string',
    value: 'RIGHTS',
    choices: GRANTS,
    description: `What Releases may write: ${GRANTS.join(', ')} (default: you are asked)`,
  },
  team: {
    type: 'string',
    array: true,
    value: 'NAMESPACE',
    description:
      'Namespace whose Releases get the rights of --grant; repeatable (default: that of the context)',
  },
  members: {
    type: 'string',
    array: true,
    value: 'RESOURCE.GROUP',
    description: 'Let Fleets in the namespaces of --team have members of this kind; repeatable',
  },
  'controller-arg': {
    type: 'string',
    array: true,
    value: 'FLAG',
    description:
      'Give the controller a flag, written as --controller-arg=--NAME=VALUE; --NAME- removes it; repeatable',
  },
  'receive-pushes': {
    type: 'boolean',
    description: 'Let Git hosts and registries announce pushes; =false ends that',
  },
  'webhook-port': {
    type: 'string',
    value: 'PORT',
    description: 'Port of the pods of the webhook (default 8443)',
  },
  arch: {
    type: 'string',
    array: true,
    value: 'ARCH',
    description: 'Architecture of the image; repeatable (default: those of --push, or amd64 and arm64)',
  },
  port: {
    type: 'string',
    value: 'PORT',
    description: 'Use exactly this port (default: 8900, or the next free one)',
  },
  'read-only': { type: 'boolean', description: 'Reject every action' },
  'dry-run': { type: 'boolean', description: 'Only print the manifests' },
  local: {
    type: 'boolean',
    description: 'Run the controller on this machine, as you, until the command ends',
  },
  values: {
    type: 'string',
    array: true,
    value: 'FILE',
    description: 'Values file for the chart; repeatable',
  },
  set: {
    type: 'string',
    array: true,
    value: 'KEY=VALUE',
    description: 'Value for the chart, as in helm; repeatable',
  },
  'set-string': {
    type: 'string',
    array: true,
    value: 'KEY=VALUE',
    description: 'The same, always as a string',
  },
  'reset-values': { type: 'boolean', description: 'Remove the values that the Release has' },
  chart: { type: 'string', value: 'URL/NAME', description: 'Chart in a Helm repository or an OCI registry' },
  git: { type: 'string', value: 'URL', description: 'Git repository' },
  path: { type: 'string', value: 'FOLDER', description: 'Folder in the Git repository (default: its root)' },
  branch: { type: 'string', value: 'NAME', description: 'Branch or tag (default: the default branch)' },
  type: {
    type: 'string',
    value: 'TYPE',
    choices: CONTENT_TYPES,
    description: `What the folder in Git is: ${CONTENT_TYPES.join(', ')} (default: what is found there)`,
  },
  'secret-ref': {
    type: 'string',
    value: 'SECRET',
    description: 'Secret with the credentials for --chart or --git',
  },
  'sops-secret': {
    type: 'string',
    value: 'SECRET',
    description: 'Secret with age keys, to decrypt files of SOPS',
  },
  remote: {
    type: 'string',
    array: true,
    value: 'URL',
    description: 'Allow remote bases, submodules and chart dependencies below this address; repeatable',
  },
  health: { type: 'boolean', description: 'Wait until the objects are healthy (default true)' },
  deadline: {
    type: 'string',
    value: 'TIME',
    description: 'Time in which a version must become healthy (default 5m)',
  },
  'stable-for': {
    type: 'string',
    value: 'TIME',
    description:
      'Time for which an object must stay healthy (default 10s if a workload has no readiness probe)',
  },
  rollback: {
    type: 'boolean',
    description: 'Take a version back that is not healthy in time (default true)',
  },
  prune: {
    type: 'boolean',
    description: 'Delete old objects when the new version is healthy (default true)',
  },
  retry: { type: 'boolean', description: 'Try a version again that has failed or was rolled back' },
  'create-namespace': { type: 'boolean', description: 'Create the namespace if it does not exist' },
  yes: { alias: 'y', type: 'boolean', description: 'Do not ask' },
  label: { type: 'string', array: true, value: 'KEY=VALUE', description: 'Label of the Cluster; repeatable' },
  server: {
    type: 'string',
    value: 'URL',
    description: 'Address at which the controller reaches the cluster (default: that of the context)',
  },
  'tls-server-name': {
    type: 'string',
    value: 'NAME',
    description: 'Name in the certificate of that server, if it is not the host of the address',
  },
  'image-pull-secret': {
    type: 'string',
    array: true,
    value: 'SECRET',
    description: 'Secret with which the nodes pull the image, in the namespace of the controller; repeatable',
  },
  color: { type: 'string', value: 'WHEN', choices: COLOURS, description: COLOURS.join(', ') },
  context: { type: 'string', value: 'NAME', description: 'Context in the kubeconfig' },
  kubeconfig: { type: 'string', value: 'FILE', description: 'Path to the kubeconfig file' },
  cluster: { type: 'string', value: 'NAME', description: 'Cluster in the kubeconfig' },
  user: { type: 'string', value: 'NAME', description: 'User in the kubeconfig' },
  as: { type: 'string', value: 'USER', description: 'User to impersonate' },
  'as-group': {
    type: 'string',
    array: true,
    value: 'GROUP',
    description: 'Group to impersonate; repeatable',
  },
  'request-timeout': {
    type: 'string',
    value: 'TIME',
    description: 'Timeout of a single request, such as 10s; 0 means no timeout',
  },
} as const satisfies Record<string, FlagSpec>;

export type FlagName = keyof typeof FLAGS;

/** Connection flags, which every command accepts. */
export const CONNECTION_FLAGS: readonly FlagName[] = [
  'context',
  'kubeconfig',
  'cluster',
  'user',
  'as',
  'as-group',
  'request-timeout',
];

/** Parsed flags. Flags that were not given are undefined or have their default. */
export interface Flags extends SessionOptions {
  allNamespaces: boolean;
  selector: string | undefined;
  filenames: string[];
  /** Files with health rules. */
  rules: string[];
  shippedRules: boolean;
  output: Output;
  headers: boolean;
  watch: boolean;
  force: boolean;
  rerender: boolean;
  showSecrets: boolean;
  wait: boolean;
  /** Milliseconds. */
  timeoutMs: number | undefined;
  logs: boolean;
  live: boolean;
  to: string | undefined;
  reason: string | undefined;
  /** Milliseconds. */
  forMs: number | undefined;
  /** Milliseconds. */
  sinceMs: number | undefined;
  wave: number | undefined;
  expedite: boolean;
  skipCanary: boolean;
  acceptLevels: boolean;
  version: string | undefined;
  allowUnready: number;
  client: boolean;
  namespaced: boolean;
  image: string | undefined;
  push: string | undefined;
  grant: Grant | undefined;
  teams: string[];
  members: string[];
  repo: string | undefined;
  base: string | undefined;
  /** `-o markdown`, which only `diff --base` takes. */
  isMarkdown: boolean;
  variables: string | undefined;
  strict: boolean;
  sets: boolean;
  verify: boolean;
  controllerArgs: string[];
  webhookPort: number | undefined;
  receivePushes: boolean | undefined;
  architectures: string[];
  dryRun: boolean;
  port: number | undefined;
  readOnly: boolean;
  local: boolean;
  valuesFiles: string[];
  set: string[];
  setString: string[];
  resetValues: boolean;
  chart: string | undefined;
  git: string | undefined;
  path: string | undefined;
  branch: string | undefined;
  type: (typeof CONTENT_TYPES)[number] | undefined;
  secretRef: string | undefined;
  sopsSecret: string | undefined;
  remotes: string[];
  /** For these four, undefined leaves a Release as it is. */
  health: boolean | undefined;
  deadlineMs: number | undefined;
  stableMs: number | undefined;
  rollback: boolean | undefined;
  prune: boolean | undefined;
  retry: boolean;
  createNamespace: boolean;
  yes: boolean;
  labels: string[];
  server: string | undefined;
  tlsServerName: string | undefined;
  imagePullSecrets: string[];
  color: Colour;
}

/**
 * Reads the flags that yargs parsed. If a flag is repeated, the last value counts, as in kubectl.
 * @throws CliProblem if a value is invalid
 */
export function readFlags(parsed: Readonly<Record<string, unknown>>): Flags {
  const text = (name: FlagName): string | undefined => listOf(parsed[name]).at(-1);
  const on = (name: FlagName): boolean => [parsed[name]].flat().at(-1) === true;
  const onOrOff = (name: FlagName): boolean | undefined =>
    parsed[name] === undefined ? undefined : on(name);
  const isMarkdown = text('output') === 'markdown' && text('base') !== undefined;
  return {
    namespace: text('namespace'),
    allNamespaces: on('all-namespaces'),
    selector: text('selector'),
    filenames: listOf(parsed['filename']),
    rules: listOf(parsed['rules']),
    shippedRules: !on('no-shipped-rules'),
    output: isMarkdown ? 'table' : choice('output', text('output'), OUTPUTS, 'table'),
    isMarkdown,
    base: text('base'),
    headers: !on('no-headers'),
    watch: on('watch'),
    force: on('force'),
    rerender: on('rerender'),
    showSecrets: on('show-secrets'),
    wait: on('wait'),
    timeoutMs: timeout(text('timeout')),
    logs: on('logs'),
    live: on('live'),
    to: text('to'),
    reason: text('reason'),
    forMs: period('for', text('for')),
    sinceMs: period('since', text('since')),
    wave: text('wave') === undefined ? undefined : wholeNumber('wave', text('wave')),
    expedite: on('expedite'),
    skipCanary: on('skip-canary'),
    acceptLevels: on('accept-levels'),
    version: text('version'),
    allowUnready: wholeNumber('allow-unready', text('allow-unready')),
    targetContext: text('target-context'),
    client: on('client'),
    namespaced: on('namespaced'),
    image: text('image'),
    push: text('push'),
    grant: text('grant') === undefined ? undefined : choice('grant', text('grant'), GRANTS, 'none'),
    teams: listOf(parsed['team']),
    members: listOf(parsed['members']).map(resourceName),
    controllerArgs: listOf(parsed['controller-arg']).map(programFlag),
    receivePushes: onOrOff('receive-pushes'),
    webhookPort: portOf('webhook-port', text('webhook-port')),
    architectures: listOf(parsed['arch']).map((name) => choice('arch', name, ['amd64', 'arm64'], 'amd64')),
    repo: text('repo'),
    variables: text('variables'),
    strict: on('strict'),
    sets: on('sets'),
    verify: on('verify'),
    dryRun: on('dry-run'),
    port: portOf('port', text('port')),
    readOnly: on('read-only'),
    local: on('local'),
    valuesFiles: listOf(parsed['values']),
    set: listOf(parsed['set']),
    setString: listOf(parsed['set-string']),
    resetValues: on('reset-values'),
    chart: text('chart'),
    git: text('git'),
    path: text('path'),
    branch: text('branch'),
    type: text('type') === undefined ? undefined : choice('type', text('type'), CONTENT_TYPES, 'yaml'),
    secretRef: text('secret-ref'),
    sopsSecret: text('sops-secret'),
    remotes: listOf(parsed['remote']),
    health: onOrOff('health'),
    deadlineMs: period('deadline', text('deadline')),
    stableMs: period('stable-for', text('stable-for')),
    rollback: onOrOff('rollback'),
    prune: onOrOff('prune'),
    retry: on('retry'),
    createNamespace: on('create-namespace'),
    yes: on('yes'),
    labels: listOf(parsed['label']),
    server: text('server'),
    tlsServerName: text('tls-server-name'),
    imagePullSecrets: listOf(parsed['image-pull-secret']),
    color: choice('color', text('color'), COLOURS, 'auto'),
    context: text('context'),
    kubeconfig: text('kubeconfig'),
    cluster: text('cluster'),
    user: text('user'),
    as: text('as'),
    asGroups: listOf(parsed['as-group']),
    requestTimeoutMs: requestTimeout(text('request-timeout')),
  };
}

function listOf(value: unknown): string[] {
  return [value].flat().filter((item) => typeof item === 'string');
}

function choice<T extends string>(
  flag: string,
  value: string | undefined,
  choices: readonly T[],
  absent: T,
): T {
  if (value === undefined) return absent;
  const chosen = choices.find((one) => one === value);
  if (chosen === undefined)
    throw usageProblem(
      `invalid value ${JSON.stringify(value)} for --${flag}`,
      `use one of: ${choices.join(', ')}`,
    );
  return chosen;
}

function programFlag(text: string): string {
  if (/^--[a-z][-a-z0-9]*(=|$)/.test(text)) return text;
  throw usageProblem(
    'invalid value for --controller-arg',
    'write it as in --controller-arg=--concurrency=16',
  );
}

function resourceName(text: string): string {
  if (/^[a-z][-a-z0-9]*(\.[a-z0-9][-a-z0-9]*)*$/.test(text)) return text;
  throw usageProblem(
    `invalid value ${JSON.stringify(text)} for --members`,
    'use the plural name and the group, as in databases.example.com',
  );
}

function wholeNumber(flag: string, value = '0'): number {
  if (!/^\d{1,9}$/.test(value))
    throw usageProblem(`invalid value ${JSON.stringify(value)} for --${flag}`, 'use a whole number');
  return Number(value);
}

function portOf(flag: string, text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const port = wholeNumber(flag, text);
  if (port < 1 || port > 65_535)
    throw usageProblem(`invalid value "${text}" for --${flag}`, 'use 1 to 65535');
  return port;
}

function requestTimeout(text: string | undefined): number | undefined {
  const milliseconds = timeOf(text);
  if (text !== undefined && milliseconds === undefined)
    throw usageProblem(
      `invalid value ${JSON.stringify(text)} for --request-timeout`,
      'use a duration such as 10s or 1m; 0 means no timeout',
    );
  return milliseconds;
}

function timeout(text: string | undefined): number | undefined {
  const milliseconds = timeOf(text);
  if (text !== undefined && (milliseconds ?? 0) === 0)
    throw usageProblem(
      `invalid value ${JSON.stringify(text)} for --timeout`,
      'use a duration longer than 0, such as 90s or 10m',
    );
  return milliseconds;
}

/** A number alone is not taken as seconds here: `--for 2` hardly means that. */
function period(flag: string, text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const milliseconds = parseDuration(
    text.replace(/^(\d{1,4})d$/, (_, days: string) => `${Number(days) * 24}h`),
  );
  if (milliseconds === undefined || (milliseconds > 0 && milliseconds < 1000))
    throw usageProblem(
      `invalid value ${JSON.stringify(text)} for --${flag}`,
      'use a duration such as 45m, 2h or 3d',
    );
  return milliseconds;
}

/** Accepts the same values as kubectl: a duration, or a whole number of seconds. */
function timeOf(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  return /^\d{1,9}$/.test(text) ? Number(text) * 1000 : parseDuration(text);
}

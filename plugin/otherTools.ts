import type { FlagName } from './cli/flags.ts';
import { isDnsName } from '../api/names.ts';

/** A command of helm, flux, argocd or kubectl, and the command lines after `kubectl convoy` that do the same. */
type Row = readonly [typed: string, instead: readonly string[]];

const APPLY = ['apply NAME -f CHART_FOLDER --values FILE', 'apply NAME --chart URL/CHART'];
const FROM_GIT = ['apply NAME --git URL --path FOLDER'];
const LIST = ['release get'];
const STATUS = ['release status NAME'];
const SYNC = ['release sync NAME --wait'];
const HISTORY = ['release history NAME'];
const DIFF = ['release diff NAME'];
const DELETE = ['delete NAME'];
const ROLLBACK = ['rollback NAME --to N'];
const LOGS = ['release why NAME --logs'];
const RENDER = ['render NAME'];

/** `KIND` stands for a word of KINDS. The first row that fits counts, and the word after it is the NAME. */
const ROWS: readonly Row[] = [
  ['install', APPLY],
  ['upgrade', APPLY],
  ['uninstall', DELETE],
  ['del', DELETE],
  ['un', DELETE],
  ['list', LIST],
  ['ls', LIST],
  ['template', ['render -f CHART_FOLDER']],
  ['history', HISTORY],
  ['hist', HISTORY],
  ['rollback', ROLLBACK],
  ['get manifest', RENDER],
  ['get values', ['release history NAME show NUMBER --show-values']],
  ['diff upgrade', DIFF],
  ['repo', ['apply NAME --chart URL/CHART']],
  ['get clusters', ['cluster get']],
  ['get fleets', ['fleet get']],
  ['get', LIST],
  ['reconcile source git', SYNC],
  ['reconcile source helm', SYNC],
  ['reconcile source oci', SYNC],
  ['reconcile KIND', SYNC],
  ['reconcile', SYNC],
  ['suspend KIND', ['release suspend NAME']],
  ['resume KIND', ['release resume NAME']],
  ['diff KIND', DIFF],
  ['build KIND', RENDER],
  ['tree KIND', ['release status NAME -o wide']],
  ['describe KIND', STATUS],
  ['delete KIND', DELETE],
  ['create KIND', FROM_GIT],
  ['logs', LOGS],
  ['bootstrap', ['install']],
  ['check', ['doctor']],
  ['app get', STATUS],
  ['app list', LIST],
  ['app sync', SYNC],
  ['app wait', SYNC],
  ['app diff', DIFF],
  ['app history', HISTORY],
  ['app rollback', ROLLBACK],
  ['app create', FROM_GIT],
  ['app delete', DELETE],
  ['app manifests', RENDER],
  ['app logs', LOGS],
  ['app', ['release --help']],
  ['rollout undo', ['rollback NAME']],
  ['rollout status', ['release status NAME --watch']],
  ['rollout history', HISTORY],
  ['release list', LIST],
  ['release ls', LIST],
  ['release delete', DELETE],
  ['release rollback', ['rollback NAME']],
  ['release apply', ['apply NAME -f FOLDER']],
  ['cluster list', ['cluster get']],
  ['fleet list', ['fleet get']],
];

const KINDS = /^(ks|kustomizations?|hr|helmreleases?|releases?|apps?|applications?)$/;
const TOOLS: readonly string[] = ['helm', 'flux', 'argocd'];

/** Flags of the other tools that have no value. The parser would take the word after an unknown flag for its value. */
export const OTHER_SWITCHES: readonly string[] = [
  ...['install', 'i', 'debug', 'devel', 'generate-name', 'g', 'cleanup-on-fail'],
  ...['rollback-on-failure', 'server-side', 'force-conflicts', 'recursive', 'R'],
  ...['disable-openapi-validation', 'enable-dns', 'force-replace', 'hide-notes'],
  ...['hide-secret', 'pass-credentials', 'pass-credentials-all', 'plain-http'],
  ...['render-subchart-notes', 'reset-then-reuse-values'],
  ...['skip-crds', 'skip-schema-validation', 'recreate-pods', 'kube-insecure-skip-tls-verify'],
  ...['keep-history', 'no-hooks', 'wait-for-jobs', 'with-source', 'verbose', 'grpc-web', 'core', 'insecure'],
];

/** For each command, flags of helm and kubectl with our name for them, or null if the command does that anyway. */
const SAME_FLAGS: Readonly<Record<string, Readonly<Record<string, FlagName | null>>>> = {
  apply: {
    ...{
      'reset-then-reuse-values': 'reuse-values',
      'rollback-on-failure': 'atomic',
      k: 'filename',
      kustomize: 'filename',
    },
    install: null,
    i: null,
    'wait-for-jobs': null,
    'server-side': null,
    'force-conflicts': null,
    recursive: null,
    R: null,
    'disable-openapi-validation': null,
    'hide-secret': null,
  },
  rollback: { wait: null, 'wait-for-jobs': null },
  delete: { wait: null },
};

/** The same for the flags that helm has for each of its commands. Its limits and caches change no result. */
const GLOBAL_FLAGS: Readonly<Record<string, FlagName | null>> = {
  colour: 'color',
  'kube-apiserver': 'server',
  'kube-token': 'token',
  'kube-as-user': 'as',
  'kube-as-group': 'as-group',
  'kube-ca-file': 'certificate-authority',
  ...{
    'kube-insecure-skip-tls-verify': 'insecure-skip-tls-verify',
    'kube-tls-server-name': 'tls-server-name',
  },
  debug: null,
  qps: null,
  'burst-limit': null,
  'content-cache': null,
  'repository-cache': null,
};

/** If one of these is switched off, it asks for something that Convoy does not do. */
const ALWAYS_ON: ReadonlySet<string> = new Set([
  'install',
  'i',
  'wait',
  'wait-for-jobs',
  'server-side',
  'force-conflicts',
  'recursive',
  'R',
]);

/** Gives such flags our names, and drops those that have no effect. */
export function withOwnFlags(
  command: string,
  parsed: Readonly<Record<string, unknown>>,
): Record<string, unknown> {
  const same = new Map<string, string | null>(
    Object.entries({
      'kube-context': 'context',
      ...(command in SAME_FLAGS && GLOBAL_FLAGS),
      ...SAME_FLAGS[command],
    }),
  );
  const flags = new Map<string, unknown>();
  for (const [given, value] of Object.entries(parsed)) {
    const own = same.get(given);
    if (own === null && (value !== false || !ALWAYS_ON.has(given))) continue;
    const name = own ?? given;
    flags.set(name, flags.has(name) ? [flags.get(name), value].flat() : value);
  }
  return Object.fromEntries(flags);
}

/** With one of these flags, `install` and `upgrade` are meant as in helm, even without a NAME. */
export const CHART_FLAGS: readonly string[] = [
  'install',
  'i',
  'generate-name',
  'g',
  'values',
  'set',
  'chart',
];

/** The first words of the table, to find mistyped ones. */
export function otherWords(): string[] {
  return ROWS.map(([typed]) => typed.split(' ')[0] ?? '');
}

/** Removes the name of the tool from a pasted command. */
export function withoutTool(words: readonly string[]): readonly string[] {
  return TOOLS.includes(words[0] ?? '') ? words.slice(1) : words;
}

/** @returns the commands of Convoy for a command of another tool; none if the words are not known as one */
export function equivalentsOf(words: readonly string[]): string[] {
  for (const [typed, instead] of ROWS) {
    const parts = typed.split(' ');
    if (!parts.every((part, at) => (part === 'KIND' ? KINDS.test(words[at] ?? '') : part === words[at])))
      continue;
    const [name = '', number = ''] = words.slice(parts.length);
    // Only a plain name is repeated: another word may be an address with a password.
    const shown = typed !== 'repo' && isDnsName(name) ? name : 'NAME';
    const version = /^\d+$/.test(number) ? number : 'N';
    return instead.map((line) => `kubectl convoy ${line.replace(/N$/, version).replace('NAME', shown)}`);
  }
  return [];
}

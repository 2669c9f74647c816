/** What a user asks for in a dialog. Its verb is a command after `kubectl convoy`, and the other fields are its arguments. */
export interface UserAction {
  verb: Verb;
  namespace: string;
  name: string;
  reason?: string;
  force?: boolean;
  /** A version of the history of a Release. */
  to?: number;
  /** The version for a Fleet. */
  version?: string;
  /** One application of the set of a Fleet. */
  application?: string;
  expedite?: boolean;
  skipCanary?: boolean;
}

export const RELEASE_VERBS = [
  'release sync',
  'release pin',
  'release unpin',
  'release suspend',
  'release resume',
] as const;
export const FLEET_VERBS = [
  'fleet pause',
  'fleet resume',
  'fleet approve',
  'fleet expedite',
  'fleet abort',
  'fleet set-version',
  'fleet clear-hold',
] as const;
export type Verb = (typeof RELEASE_VERBS)[number] | (typeof FLEET_VERBS)[number];

/** The arguments after `kubectl convoy`. The page shows them as the command that does the same. */
export function argumentsOf(asked: UserAction): string[] {
  const { verb, namespace, name, reason, force, to, version, application, expedite, skipCanary } = asked;
  return [
    ...verb.split(' '),
    name,
    ...(version === undefined ? [] : verb === 'fleet approve' ? ['--version', version] : [version]),
    ...['-n', namespace],
    ...(force === true ? ['--force'] : []),
    ...(to === undefined ? [] : ['--to', String(to)]),
    ...(application === undefined ? [] : ['--application', application]),
    ...(expedite === true ? ['--expedite'] : []),
    ...(skipCanary === true ? ['--skip-canary'] : []),
    ...(reason === undefined ? [] : ['--reason', reason]),
  ];
}

/** The command to copy into a shell. */
export function commandText(asked: UserAction): string {
  return ['kubectl', 'convoy', ...argumentsOf(asked)].map(quoted).join(' ');
}

/** Adds flags to a command of kubectl. */
export function withFlags(command: string, flags: readonly string[]): string {
  return [command, ...flags.map(quoted)].join(' ');
}

export function quoted(word: string): string {
  return /^[\w./:@=+-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;
}

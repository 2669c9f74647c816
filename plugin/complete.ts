import { RESOURCES } from '../api/group.ts';
import { KubeError } from '../kube/transport/errors.ts';
import { connectionFlagsBeside, type FlagName, FLAGS, type FlagSpec, readFlags } from './cli/flags.ts';
import type { Io } from './cli/io.ts';
import { CliProblem } from '../client/base/problem.ts';
import { commandLine, resolve, wordsAfter } from './commandLine.ts';
import type { Verb } from './verbs/verb.ts';

/** How long completion waits for the cluster (ms). */
const PATIENCE_MS = 3000;
/** Tells the shell not to offer file names (cobra's ShellCompDirectiveNoFileComp). */
const NO_FILES = ':4';
/** Tells the shell to offer file names (cobra's ShellCompDirectiveDefault). */
const FILES = ':0';
const FILE_FLAGS: readonly string[] = ['filename', 'rules', 'kubeconfig', 'values'];
/** What the NAME after a noun is, unless it is a Release. */
const KINDS: Readonly<Record<string, keyof typeof RESOURCES>> = {
  cluster: 'Cluster',
  fleet: 'Fleet',
  set: 'ReleaseSet',
};

/**
 * Prints the completions of a command line in the format of cobra's `__complete`, for `kubectl_complete-convoy`.
 * Names of objects come from the cluster. If it cannot be reached, there are no names and no error, because an error message
 * would appear in the middle of the command line that the user is typing.
 * @param args the words after `kubectl convoy`; the last one, which may be empty, is the word to complete
 */
export async function complete(args: readonly string[], io: Io): Promise<number> {
  const word = args.at(-1) ?? '';
  const before = args.slice(0, -1);
  const { words, directive } = await wordsFor(before, word, io);
  const fitting = words.filter((one) => one.startsWith(word));
  io.stdout.write([...fitting, directive].map((line) => `${line}\n`).join(''));
  return 0;
}

interface Offer {
  words: readonly string[];
  directive: string;
}

const offer = (words: readonly string[]): Offer => ({ words, directive: NO_FILES });

async function wordsFor(before: readonly string[], word: string, io: Io): Promise<Offer> {
  const open = openFlag(before.at(-1));
  if (open !== undefined) return valuesOf(open);
  const typed = before.filter(
    (one, index) => !one.startsWith('-') && openFlag(before[index - 1]) === undefined,
  );
  const { path, verb } = resolve(typed);
  if (word.startsWith('-')) return offer(flagsOf(verb));
  if (verb === undefined) return offer(path.length === 0 && typed.length > 0 ? [] : wordsAfter(path));
  const call = callOf(before);
  if (verb.positional === undefined || call.name !== undefined) return offer([]);
  return offer(await namesFor(verb, call, io));
}

function flagsOf(verb: Verb | undefined): string[] {
  const own: readonly FlagName[] = [
    ...(verb?.flags ?? []),
    'color',
    ...connectionFlagsBeside(verb?.flags ?? []),
  ];
  return ['--help', ...own.map((name) => `--${name}`)];
}

/** @returns the flag that the next word is the value of */
function openFlag(last: string | undefined): FlagName | undefined {
  const found = Object.entries<FlagSpec>(FLAGS).find(
    ([name, { alias, type }]) =>
      type === 'string' && (last === `--${name}` || (alias !== undefined && last === `-${alias}`)),
  );
  return found?.[0] as FlagName | undefined;
}

function valuesOf(flag: FlagName): Offer {
  if (FILE_FLAGS.includes(flag)) return { words: [], directive: FILES };
  const spec: FlagSpec = FLAGS[flag];
  return offer(spec.choices ?? []);
}

/** Reads the connection flags and the NAME from a command line that may be incomplete. */
function callOf(args: readonly string[]): Typed {
  return parsed(args) ?? { ...parsed([...args, 'name']), name: undefined };
}

interface Typed {
  name?: string | undefined;
  flags?: Readonly<Record<string, unknown>>;
}

function parsed(args: readonly string[]): Typed | undefined {
  try {
    const found = commandLine(args);
    return 'verb' in found ? { name: found.name, flags: found.parsed } : undefined;
  } catch (error) {
    if (error instanceof CliProblem) return undefined;
    throw error;
  }
}

async function namesFor({ path, flags: own }: Verb, { flags = {} }: Typed, { env }: Io): Promise<string[]> {
  try {
    const { withSession } = await import('../client/session/session.ts');
    const given = readFlags(flags, own);
    return await withSession({ ...given, requestTimeoutMs: PATIENCE_MS }, env, async (session) => {
      const { client, namespace } = session;
      const resource = RESOURCES[KINDS[path[0]] ?? 'Release'];
      const { items } = await client.listAll(resource, { namespace, metadataOnly: true });
      return items.map(({ metadata }) => metadata.name).sort();
    });
  } catch (error) {
    // Without access to the cluster, or with invalid flags, there are no names to offer. Other errors are bugs.
    if (error instanceof KubeError || error instanceof CliProblem) return [];
    throw error;
  }
}

import parser from 'yargs-parser';
import { closest } from '../api/text.ts';
import { CONNECTION_FLAGS, type FlagName, FLAGS, type FlagSpec } from './cli/flags.ts';
import { withPlainSwitch } from './cli/switches.ts';
import { CliProblem, usageProblem } from '../client/base/problem.ts';
import {
  CHART_FLAGS,
  equivalentsOf,
  OTHER_SWITCHES,
  otherWords,
  withoutTool,
  withOwnFlags,
} from './otherTools.ts';
import { rejectHelmForms, rejectInstallWithOutput } from './helmForms.ts';
import { NOUNS, VERBS } from './verbs.ts';
import type { Verb } from './verbs/verb.ts';

/** A command to run, or the words (of a verb, a noun, or none) whose help is requested. */
export type FoundVerb = ParsedCommand | { help: readonly string[] };

export interface ParsedCommand {
  verb: Verb;
  /** The NAME after the verb. */
  name: string | undefined;
  /** Arguments after the NAME. */
  words: readonly string[];
  /** Flags by their long names. */
  parsed: Readonly<Record<string, unknown>>;
}

/**
 * Parses a command line. Only the parser of yargs is used: the whole of yargs takes 20 ms longer to load.
 * @param args the arguments after `kubectl convoy`
 * @throws CliProblem with exit code 2 and a suggestion if the arguments are invalid
 */
export function commandLine(args: readonly string[]): FoundVerb {
  const { argv, error } = parser.detailed(splitShortFlags(args), OPTIONS);
  const words = argv._.map(String);
  const wantsHelp = argv['help'] === true || words[0] === 'help';
  const { path, verb, rest } = resolve(words[0] === 'help' ? words.slice(1) : words);
  // Before the flags are checked: those of a command that we do not have say nothing.
  if (verb === undefined && rest.length > 0) throw unknownCommand(path, rest);
  if (wantsHelp) return { help: path };
  if (verb !== undefined) rejectOtherMeaning(verb, rest, argv);
  if (error instanceof Error) throw invalidArguments(valueMissing(error), path);
  const parsed = withOwnFlags(path.join(' '), argv);
  if (verb?.path[0] === 'apply') {
    rejectHelmForms(parsed, rest);
    rejectInstallWithOutput(argv);
  }
  rejectUnknownFlags(args, parsed, path);
  if (verb === undefined) return { help: path };
  rejectUnsupportedFlags(parsed, verb);
  return { verb, ...positionals(verb, rest), parsed };
}

const NAMES = Object.keys(FLAGS) as FlagName[];
const ALL: readonly (readonly [FlagName, FlagSpec])[] = NAMES.map((name) => [name, FLAGS[name]]);
const ofType = (type: FlagSpec['type']): string[] =>
  ALL.filter(([, spec]) => spec.type === type).map(([name]) => name);

const OPTIONS: parser.Options = {
  string: [...ofType('string'), '_'],
  boolean: [...ofType('boolean'), 'help', ...OTHER_SWITCHES],
  alias: {
    help: ['h'],
    ...Object.fromEntries(ALL.flatMap(([name, { alias }]) => (alias ? [[name, [alias]]] : []))),
  },
  narg: Object.fromEntries(ofType('string').map((name) => [name, 1])),
  configuration: {
    'boolean-negation': false, // --no-headers is a flag, not the negation of --headers
    'camel-case-expansion': false,
    'dot-notation': false,
    'greedy-arrays': false,
    'parse-numbers': false,
    'parse-positional-numbers': false,
    'strip-aliased': true,
  },
};

const WITH_VALUE = new Map(
  ALL.flatMap(([, { alias, type }]) => (alias ? [[alias, type === 'string'] as const] : [])),
);

/**
 * Splits `-ojson` into `-o json`, and `-Aojson` into `-A -o json`: kubectl accepts these forms, the parser of yargs does not.
 */
function splitShortFlags(args: readonly string[]): string[] {
  const end = args.indexOf('--');
  const own = end < 0 ? args : args.slice(0, end);
  return [...own.map(withPlainSwitch).flatMap(expandShort), ...args.slice(own.length)];
}

function expandShort(arg: string): string[] {
  if (!/^-[A-Za-z]./.test(arg)) return [arg];
  const flags: string[] = [];
  for (let at = 1; at < arg.length; at++) {
    const letter = arg.charAt(at);
    flags.push(`-${letter}`);
    if (WITH_VALUE.get(letter) !== true) continue;
    const value = arg.slice(at + 1).replace(/^=/, '');
    return value === '' ? flags : [...flags, value];
  }
  return flags;
}

interface Resolved {
  /** The words with aliases replaced, as in `verbs.ts`. */
  path: string[];
  verb: Verb | undefined;
  rest: string[];
}

/** Finds the command at the beginning of the words: a noun and a verb, a single verb, or only a noun. */
export function resolve(words: readonly string[]): Resolved {
  const [first = '', second] = words;
  const lone = VERBS.find(({ path }) => path.length === 1 && path[0] === first);
  if (lone !== undefined) return { path: [...lone.path], verb: lone, rest: words.slice(1) };
  const noun = Object.entries(NOUNS).find(
    ([name, { aliases }]) => name === first || aliases.includes(first),
  )?.[0];
  if (noun === undefined) return { path: [], verb: undefined, rest: [...words] };
  const verb = VERBS.find(({ path }) => path[0] === noun && path[1] === second);
  return verb === undefined
    ? { path: [noun], verb, rest: words.slice(1) }
    : { path: [...verb.path], verb, rest: words.slice(2) };
}

function positionals(
  { path, positional, words }: Verb,
  rest: readonly string[],
): Pick<ParsedCommand, 'name' | 'words'> {
  const name = positional === undefined ? undefined : rest[0];
  const more = positional === undefined ? rest : rest.slice(1);
  if (more.length > 0 && words === undefined)
    throw invalidArguments(`unexpected argument ${JSON.stringify(more[0])} for ${path.join(' ')}`, path);
  if (positional === '<NAME>' && name === undefined)
    throw invalidArguments(`${path.join(' ')} requires a NAME`, path);
  return { name, words: more };
}

/** yargs-parser accepts unknown flags, so they are rejected here. */
function rejectUnknownFlags(
  args: readonly string[],
  argv: Record<string, unknown>,
  path: readonly string[],
): void {
  const known = new Set<string>([...NAMES, 'help', '_', '--']);
  const unknown = Object.keys(argv).find((key) => !known.has(key));
  if (unknown === undefined) return;
  const written = unknown.length === 1 && !args.includes(`--${unknown}`) ? `-${unknown}` : `--${unknown}`;
  const near = closest(unknown, NAMES);
  throw invalidArguments(`unknown flag: ${written}`, path, near === undefined ? undefined : `--${near}`);
}

function rejectUnsupportedFlags(argv: Record<string, unknown>, { path, flags }: Verb): void {
  const own = new Set<FlagName>([...flags, 'color', ...CONNECTION_FLAGS]);
  const foreign = NAMES.find((name) => argv[name] !== undefined && !own.has(name));
  if (foreign !== undefined) throw invalidArguments(`${path.join(' ')} does not support --${foreign}`, path);
}

/** These commands are about Convoy itself. In helm, they are about a release. */
const ABOUT_CONVOY: readonly string[] = ['install', 'upgrade', 'uninstall'];

/** Rejects a command that we have, too, if it is written as for another tool. */
function rejectOtherMeaning(verb: Verb, rest: readonly string[], argv: Record<string, unknown>): void {
  const command = verb.path.join(' ');
  const hints = equivalentsOf([...verb.path, ...rest]);
  if (ABOUT_CONVOY.includes(command)) {
    if (rest.length > 0 || CHART_FLAGS.some((flag) => argv[flag] !== undefined))
      throw new CliProblem(`${command} is for Convoy itself, and takes no release or chart`, {
        hints,
        exitCode: 2,
      });
  } else if (rest.length > 1 && verb.words === undefined && hints.length > 0)
    throw new CliProblem(`${command} takes ${verb.positional === undefined ? 'no' : 'only a'} NAME`, {
      hints,
      exitCode: 2,
    });
}

function unknownCommand(path: readonly string[], rest: readonly string[]): CliProblem {
  const hints = suggestionsFor(path, path.length === 0 ? withoutTool(rest) : rest);
  return new CliProblem(`unknown command "${[...path, rest[0]].join(' ')}"`, {
    hints: hints.length > 0 ? hints : [['kubectl convoy', ...path, '--help'].join(' ')],
    exitCode: 2,
  });
}

/** @returns the commands that misspelled words after `path`, or those of another tool, probably mean */
function suggestionsFor(path: readonly string[], [word = '', ...more]: readonly string[]): string[] {
  const own = wordsAfter(path);
  const meant = equivalentsOf([...path, word, ...more]);
  const near = closest(word, own);
  if (meant.length > 0 && near !== word) return meant;
  if (near !== undefined) {
    // `unistall shop` must not lead to the command that removes Convoy.
    const asInHelm = more.length > 0 && path.length === 0 && ABOUT_CONVOY.includes(near);
    return asInHelm ? equivalentsOf([near, ...more]) : [['kubectl convoy', ...path, near].join(' ')];
  }
  if (path.length > 0) return [];
  const verb = verbWithoutNoun(word);
  return verb === undefined ? equivalentsOf([closest(word, otherWords()) ?? '', ...more]) : [verb];
}

/** Suggests `release status` for `status`. */
function verbWithoutNoun(word: string): string | undefined {
  const near = closest(
    word,
    Object.keys(NOUNS).flatMap((noun) => wordsAfter([noun])),
  );
  const verb = VERBS.find(({ path }) => near !== undefined && path[1] === near);
  return verb === undefined ? undefined : ['kubectl convoy', ...verb.path].join(' ');
}

/** The words that can follow a noun, or begin a command. */
export function wordsAfter([noun]: readonly string[]): string[] {
  if (noun === undefined) return [...new Set([...Object.keys(NOUNS), ...VERBS.map(({ path }) => path[0])])];
  return VERBS.flatMap(({ path }) => (path[0] === noun && path[1] !== undefined ? [path[1]] : []));
}

/** Rewrites the yargs message `Not enough arguments following: n`. */
function valueMissing({ message }: Error): string {
  const flag = /following: (\S+)/.exec(message)?.[1];
  return flag === undefined ? message : `${flag.length === 1 ? '-' : '--'}${flag} requires a value`;
}

function invalidArguments(what: string, path: readonly string[], instead?: string): CliProblem {
  return usageProblem(what, instead ?? ['kubectl convoy', ...path, '--help'].join(' '));
}

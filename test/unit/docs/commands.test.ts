import { execFileSync } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readFlags } from '../../../plugin/cli/flags.ts';
import { commandLine } from '../../../plugin/commandLine.ts';
import { NOUNS, VERBS } from '../../../plugin/verbs.ts';
import { textsBelow, VALUE } from '../../support/messages.ts';
import { codeIn, PAGES, readPage, ROOT } from '../../support/pages.ts';

const CONVOY = /kubectl convoy(?![\w-])([^\n`]*)/g;
const MAKE = /(?:^|[ `(])make((?: +[\w-]+(?:=\S*)?(?![\w*…-]))+)/gm;
/** "make it more specific" is no command. */
const MAKE_IN_SENTENCE = /(?:^|`|: )make( [\w-]+)(?=$|`| &&)/gm;
/** In docs, a command can stand without `kubectl convoy`, as in `release why NAME`. */
const FIRST_WORDS = [...Object.keys(NOUNS), ...VERBS.flatMap(({ path }) => (path.length === 1 ? path : []))];
const BARE = new RegExp(`^(?:${FIRST_WORDS.join('|')}) .*$`);
/** What ends a command in a shell. */
const SHELL_END = new Set(['|', '&&', '||', ';', '>', '…', '#', '·']);

/** The arguments up to the end of the command; `[--wait]` counts as `--wait`. */
function argumentsIn(text: string): string[] {
  const words = text.replaceAll(/\[[^\]]*\|[^\]]*\]/g, '').match(/"[^"]*"|'[^']*'|[^\s"']+/g) ?? [];
  const end = words.findIndex((word) => SHELL_END.has(word) || word.startsWith(':'));
  return words
    .slice(0, end < 0 ? words.length : end)
    .map((word) => word.replaceAll(/^["'[(<]+|["'\])>.,:;]+$/g, ''))
    .filter((word) => word !== '');
}

/** The values of these flags have a form. */
const SAMPLES = new Map([
  ['--wave', '1'],
  ['--members', 'pods'],
  ['--promote-from', 'staging/shop'],
]);

/** Says what the plugin says about these arguments. A command can be named without its NAME. */
function problemOf(args: readonly string[]): string | undefined {
  // Which command it is, is known only when the program runs.
  if (args.slice(0, 2).includes(VALUE)) return undefined;
  const filled = args.map((arg, at) => (arg === VALUE ? (SAMPLES.get(args[at - 1] ?? '') ?? arg) : arg));
  try {
    const found = commandLine(filled);
    if ('parsed' in found) readFlags(found.parsed);
    return undefined;
  } catch (error) {
    const { message } = error as Error;
    return message.endsWith('requires a NAME') ? problemOf([...args, 'NAME']) : message;
  }
}

/** In a sentence, words can follow a command: `kubectl convoy install can be removed`. */
function problemInSentence(args: readonly string[]): string | undefined {
  const problem = problemOf(args);
  const isFollowed = args.length > 1 && /^[a-z]+$/.test(args.at(-1) ?? '');
  if (problem === undefined || !isFollowed) return problem;
  return problemInSentence(args.slice(0, -1)) === undefined ? undefined : problem;
}

const problemsIn = (text: string, check: typeof problemOf): string[] =>
  [...text.matchAll(CONVOY)].flatMap(([command, rest = '']) => {
    const problem = check(argumentsIn(rest));
    return problem === undefined ? [] : [`${command}: ${problem}`];
  });

/** Asks make itself, without running anything. */
function isTarget(target: string): boolean {
  const options = { cwd: ROOT, stdio: 'ignore' } as const;
  try {
    execFileSync('make', ['--dry-run', target], options);
    return true;
  } catch {
    return false;
  }
}
const KNOWN_TARGETS = new Map<string, boolean>();

function makeProblemsIn(text: string, pattern = MAKE): string[] {
  const targets = [...text.matchAll(pattern)].flatMap(([, words = '']) =>
    words.split(' ').filter((word) => word !== '' && !word.includes('=')),
  );
  return targets.flatMap((target) => {
    const isKnown = KNOWN_TARGETS.get(target) ?? isTarget(target);
    KNOWN_TARGETS.set(target, isKnown);
    return isKnown ? [] : [`make ${target}: there is no such target`];
  });
}

const problemsOfPage = (text: string): string[] =>
  codeIn(text).flatMap((code) => [
    ...problemsIn(BARE.test(code) ? `kubectl convoy ${code}` : code, problemOf),
    ...makeProblemsIn(code),
  ]);

describe('Every command of the docs exists, with its flags', () => {
  it.for(PAGES)('in %s', (page) => {
    expect(problemsOfPage(readPage(page))).toEqual([]);
  });

  it('finds a command, a flag, a value and a target that do not exist', () => {
    const text =
      '`release wy NAME`, `kubectl convoy release why --log`, `make tset`\n\n    $ kubectl convoy release get -o xml | head\n    make test nothing A=b\n';
    expect(problemsOfPage(text)).toEqual([
      'kubectl convoy release wy NAME: unknown command "release wy"',
      'kubectl convoy release why --log: unknown flag: --log',
      'make tset: there is no such target',
      'kubectl convoy release get -o xml | head: invalid value "xml" for --output',
      'make nothing: there is no such target',
    ]);
  });
});

describe('Every command of a message exists, with its flags', () => {
  it.for([
    'api',
    'engine',
    'runtime',
    'kube',
    'source',
    'apply',
    'client',
    'controller',
    'webhook',
    'dashboard',
    'plugin',
    'tools',
  ])('in %s/', (folder) => {
    const problems = textsBelow(folder).flatMap(({ place, text }) =>
      [...problemsIn(text, problemInSentence), ...makeProblemsIn(text, MAKE_IN_SENTENCE)].map(
        (problem) => `${place}: ${problem}`,
      ),
    );
    expect(problems).toEqual([]);
  });

  it('in the alerts', async () => {
    const alerts = await readFile(join(ROOT, 'manifests/alerts/fleet.yaml'), 'utf8');
    const text = alerts.replaceAll(/\{\{.*?\}\}/g, VALUE);
    expect(text).toContain('kubectl convoy');
    expect(problemsIn(text, problemInSentence)).toEqual([]);
  });

  it('finds a command that does not exist, also in a sentence', () => {
    const texts = [
      `run kubectl convoy release stauts ${VALUE} now`,
      'what kubectl convoy install can remove',
    ];
    expect(texts.flatMap((text) => problemsIn(text, problemInSentence))).toEqual([
      `kubectl convoy release stauts ${VALUE} now: unknown command "release stauts"`,
    ]);
  });
});

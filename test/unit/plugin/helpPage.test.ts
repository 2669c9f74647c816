import { describe, expect, it } from 'vitest';
import { commandLine } from '../../../plugin/commandLine.ts';
import { helpText } from '../../../plugin/help.ts';
import { NOUNS, VERBS } from '../../../plugin/verbs.ts';

const PATHS = [[], ...Object.keys(NOUNS).map((noun) => [noun]), ...VERBS.map(({ path }) => [...path])];

describe('the help', () => {
  it.each(PATHS.map((path) => [path.join(' '), path] as const))('for %j fits 80 columns', (_, path) => {
    const lines = helpText(path, 80).trimEnd().split('\n');
    expect(lines.length).toBeGreaterThan(5);
    expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(80);
  });

  it('lists connection flags only for commands that connect to a cluster', () => {
    expect(helpText(['release', 'status'], 80)).toContain('--kubeconfig');
    expect(helpText(['health', 'check'], 80)).not.toContain('kubeconfig');
  });

  it('for the program lists every command', () => {
    const text = helpText([], 80);
    for (const { path } of VERBS) expect(text).toContain(`  ${path.join(' ')} `);
  });

  it('for the program starts with the basic commands, and has each command in one group', () => {
    const [, first = '', ...others] = helpText([], Infinity).split('\n\n');
    expect(first.match(/^ {2}[a-z ]+(?= [<[])|^\S.*/gm)).toEqual([
      'Basic Commands:',
      ...['  apply', '  rollback', '  delete', '  cluster add'],
    ]);
    expect(others.join('\n')).not.toContain('cluster add');
  });

  it.each(VERBS.map((verb) => [verb.path.join(' '), verb] as const))(
    'for %s contains valid examples',
    (_, verb) => {
      expect(verb.examples.length).toBeGreaterThan(0);
      const text = helpText(verb.path, 80).replaceAll(' \\\n    ', ' ');
      const examples = text.slice(text.indexOf('Examples:\n') + 10, text.indexOf('\n\nFlags:'));
      expect(examples.split('\n').filter((one) => !/^($| {2}# | {2}kubectl convoy )/.test(one))).toEqual([]);
      for (const [line] of verb.examples) {
        expect(text).toContain(`  kubectl convoy ${line}\n`);
        expect(commandLine(line.split(' '))).toMatchObject({ verb: { path: verb.path } });
      }
      for (const flag of verb.flags) expect(text).toContain(`--${flag}`);
    },
  );
});

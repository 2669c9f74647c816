import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { CliProblem } from '../../../client/base/problem.ts';
import { commandLine } from '../../../plugin/commandLine.ts';
import '../../support/renderPrograms.ts';

function answerTo(line: string): string {
  try {
    commandLine(line.split(' '));
    return 'accepted';
  } catch (error) {
    if (!(error instanceof CliProblem)) throw error;
    return [error.message, ...error.hints].join('\n');
  }
}

test('Each flag of helm upgrade is accepted, or answered with what to do', () => {
  const help = execFileSync('helm', ['upgrade', '--help']).toString();
  const flags = [...help.slice(help.indexOf('\nFlags:')).matchAll(/^ +(?:-\w, )?(--[\w-]+)( \w+ )?/gm)];
  expect(flags.length).toBeGreaterThan(60);
  for (const [, flag = '', type] of flags) {
    const answer = answerTo(`apply ${flag}${type === undefined ? '' : '=true'} shop -f chart`);
    if (answer !== 'accepted')
      expect(answer).toMatch(new RegExp(`^apply does not take ${flag}\n${flag}: \\w`));
  }
});

test.for([
  ['apply shop ./chart', '-f CHART'],
  ['apply shop -f chart --server-side=false', 'always uses server-side apply'],
  ['apply shop -f chart --server-side=auto --debug=false --qps 5', 'accepted'],
  ['apply shop -f chart --wait=hookOnly', '--health=false'],
  ['apply shop -f chart -l a=b', 'metadata.labels'],
  ['apply shop --skip-crds --history-max 3 -f chart', 'includeCRDs: false\n--history-max: '],
])('%s', ([line = '', answer = '']) => {
  expect(answerTo(line)).toContain(answer);
});

test('The answer repeats no value', () => {
  expect(answerTo('apply shop oci://me:hunter2@registry.example/shop --password hunter2')).not.toContain(
    'hunter2',
  );
});

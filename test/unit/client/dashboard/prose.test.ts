import { expect, test } from 'vitest';
import { apart, shortened } from '../../../../client/dashboard/prose.ts';

test.each([
  ['It waits.', 'It waits.', undefined],
  ['kubectl convoy set why a -n b', '', 'kubectl convoy set why a -n b'],
  [
    'It waits. Run: kubectl convoy fleet approve a --reason "…".',
    'It waits. Run:',
    'kubectl convoy fleet approve a --reason "…"',
  ],
  ['To see more, run kubectl get pods', 'To see more, run', 'kubectl get pods'],
  ['changed by kubectl edit', 'changed by kubectl edit', undefined],
  ['run: kubectl get ns, or ask somebody', 'run: kubectl get ns, or ask somebody', undefined],
])('Only a command at the end of a line is set apart: %s', (line, prose, command) => {
  expect(apart(line)).toEqual({ prose, command });
});

test.each([
  [`sha256:${'0a'.repeat(32)}`, 'sha256:0a0a0a0a0a0a'],
  [`signed by ${'A'.repeat(24)}0123456789ABCDEF.`, 'signed by …0123456789ABCDEF.'],
  [`signed by SHA256:${'x/'.repeat(21)}y`, 'signed by SHA256:x/x/x/x/x/x/…'],
  ['cd53dcb-28bb9cd6fd45', 'cd53dcb-28bb9cd6fd45'],
])('%s is shortened', (text, short) => {
  expect(shortened(text)).toBe(short);
});

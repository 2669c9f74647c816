import { execFileSync } from 'node:child_process';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Release } from '../../../api/release.ts';
import { shellWord } from '../../../api/text.ts';
import { nextStep } from '../../../client/why/whyReport.ts';
import { endingNotification } from '../../../engine/notifications/ofRelease.ts';
import { deleteCommands } from '../../../engine/status/warnings.ts';
import { SEED } from '../../support/size.ts';

const wordsOf = (line: string) =>
  execFileSync('sh', ['-c', `printf '%s\\0' ${line}`], { encoding: 'utf8' })
    .split('\0')
    .slice(0, -1);

test('A shell reads each word as it was given', async () => {
  const words = ['', ...(await fc.sample(fc.string({ maxLength: 6 }), { numRuns: 500, seed: SEED }))];
  expect(wordsOf(words.map(shellWord).join(' '))).toEqual(words);
});

test('The name of a Role stays one word in the commands that Convoy advises', () => {
  const name = "it's $(echo a); b";
  const key = { group: 'rbac.authorization.k8s.io', kind: 'Role', namespace: 'apps', name };
  const release = { metadata: { name: 'shop', namespace: 'apps' } } as Release;
  const edit = { ...key, paths: ["/metadata/labels/a'b"], since: '', until: '', reason: '' };
  const [, allow = ''] = endingNotification(release, edit).remedies;
  expect(wordsOf(allow)).toEqual(expect.arrayContaining([`role/${name}`, ...edit.paths]));
  expect(wordsOf(nextStep({ key }))).toContain(name);
  expect(wordsOf(deleteCommands([key]).join(''))).toContain(`role.${key.group}/${name}`);
});

import { describe, expect, it } from 'vitest';
import { complete } from '../../../plugin/complete.ts';
import { NOUNS } from '../../../plugin/verbs.ts';
import { memoryIo } from './cli/io.ts';

async function words(...args: string[]): Promise<string[]> {
  const { io, written } = memoryIo();
  expect(await complete(args, io)).toBe(0);
  return written.stdout.trimEnd().split('\n');
}

describe('completion', () => {
  it.each<[string[], string[]]>([
    [['re'], ['release', 'render', ':4']],
    [
      ['release', 'st'],
      ['status', 'stages', ':4'],
    ],
    [
      ['rel', 'un'],
      ['unpin', ':4'],
    ],
    [
      ['release', 'get', '-o', 'j'],
      ['json', ':4'],
    ],
    [
      ['-n', 'apps', 'release', 'sus'],
      ['suspend', ':4'],
    ],
    [
      ['release', 'status', '--wa'],
      ['--watch', ':4'],
    ],
    [['release', 'status', '--for'], [':4']],
    [['ro'], ['rollback', ':4']],
    [
      ['cluster', 'a'],
      ['add', ':4'],
    ],
    [
      ['cluster', 'add', 'prod', '--grant', 'e'],
      ['edit', ':4'],
    ],
    [['apply', 'shop', '--values', ''], [':0']],
    [['lint', '-f', ''], [':0']],
    [['lint', '-f', '-', ''], [':4']],
    [['lint', ''], [':4']],
    [['nothing', ''], [':4']],
    [['release', 'status', 'web', ''], [':4']],
    [['release', 'status', '--color', 'red', 'w'], [':4']],
  ])('completes %j to %j', async (args, expected) => {
    expect(await words(...args)).toEqual(expected);
  });

  it('offers all nouns and single-word commands at the beginning', async () => {
    const single = [
      'apply',
      'freeze',
      'rollback',
      'delete',
      'render',
      'diff',
      'import',
      'lint',
      'dashboard',
      'install',
      'upgrade',
      'uninstall',
      'doctor',
      'version',
    ];
    expect(await words('')).toEqual([...Object.keys(NOUNS), ...single, ':4']);
  });
});

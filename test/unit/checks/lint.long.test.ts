import { expect, it } from 'vitest';
import { plant, runCheck, TOOL_TIMEOUT_MS } from './tree.ts';

const CLEAN = {
  'api/clean.ts': 'export const at = (text: string): Date => new Date(text);\n',
  'test/clean.ts': "console.log('hello');\n",
};

/** What is found in each file. */
const PLANTED: Readonly<Record<string, readonly [rule: string, text: string]>> = {
  'controller/floating.ts': [
    'typescript(no-floating-promises)',
    'export function start(work: () => Promise<void>): void {\n  work();\n}\n',
  ],
  'controller/exhaustive.ts': [
    'typescript(switch-exhaustiveness-check)',
    "export function size(of: 'a' | 'b'): number | undefined {\n  switch (of) {\n    case 'a':\n      return 1;\n  }\n  return undefined;\n}\n",
  ],
  'webhook/any.ts': ['typescript(no-explicit-any)', 'export const anything: any = 1;\n'],
  'webhook/empty.ts': [
    'eslint(no-empty)',
    'export function swallow(work: () => void): void {\n  try {\n    work();\n  } catch {}\n}\n',
  ],
  'plugin/console.ts': ['eslint(no-console)', "console.log('hello');\n"],
  'plugin/directive.ts': [
    'Unused eslint-disable directive',
    '// eslint-disable-next-line no-console\nexport const x = 1;\n',
  ],
  'engine/clock.ts': ['eslint(no-restricted-properties)', 'export const now = (): number => Date.now();\n'],
  'engine/date.ts': ['eslint-js(no-restricted-syntax)', 'export const today = (): Date => new Date();\n'],
  'engine/chance.ts': [
    'eslint(no-restricted-properties)',
    'export const chance = (): number => Math.random();\n',
  ],
  'api/environment.ts': ['eslint(no-restricted-globals)', "export const home = process.env['HOME'];\n"],
  'engine/unchecked.ts': [
    'typescript(TS2322)',
    'const list: number[] = [];\nexport const first: number = list[0];\n',
  ],
  'kube/optional.ts': [
    'typescript(TS2375)',
    'export const options: { limit?: number } = { limit: undefined };\n',
  ],
  'controller/enum.ts': ['typescript(TS1294)', 'export enum Mode {\n  On,\n}\n'],
  'plugin/types.ts': [
    'typescript(TS1484)',
    "import { Thing } from '../webhook/thing.ts';\nexport type Other = Thing;\n",
  ],
  'test/unused.ts': [
    'typescript(TS6133)',
    'export function half(whole: number, rest: number): number {\n  return whole / 2;\n}\n',
  ],
  'tools/extension.ts': ['typescript(TS2835)', "export * from '../api/clean';\n"],
};

it(
  'lets clean code pass, and console output of tests',
  async () => {
    const { code, output } = await runCheck(await plant(CLEAN), 'lint');
    expect(output).toContain('Found 0 warnings and 0 errors');
    expect(code).toBe(0);
  },
  TOOL_TIMEOUT_MS,
);

it(
  'finds wrong types, floating promises, swallowed errors, impure libraries and the like',
  async () => {
    const files = Object.fromEntries(Object.entries(PLANTED).map(([path, [, text]]) => [path, text]));
    const thing = { 'webhook/thing.ts': 'export interface Thing {\n  size: number;\n}\n' };
    const { code, output } = await runCheck(await plant({ ...CLEAN, ...thing, ...files }), 'lint');
    expect(code).not.toBe(0);
    // One finding each: a title, and the place below it.
    const findings = output.split(/\n\s*\n/);
    for (const [path, [rule]] of Object.entries(PLANTED)) {
      expect(findings.filter((finding) => finding.includes(`[${path}:`)).join()).toContain(rule);
    }
    expect(output).not.toMatch(/clean\.ts:|thing\.ts:/);
  },
  TOOL_TIMEOUT_MS,
);

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { plant, ROOT, runCheck, TOOL_TIMEOUT_MS } from './tree.ts';

const HOUSE = [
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
  'test',
  'vitest.config.ts',
  // The programs that package.json names.
  'dist/kubectl-convoy',
  'dist/kubectl_complete-convoy',
];

it(
  'finds a file, an export and a package that nothing uses',
  async () => {
    const object = await readFile(join(ROOT, 'api/object.ts'), 'utf8');
    const manifest = await readFile(join(ROOT, 'package.json'), 'utf8');
    const root = await plant(
      {
        'engine/forgotten.ts': 'export const forgotten = 1;\n',
        'api/object.ts': `${object}\nexport const plantedExport = 1;\n`,
        'package.json': manifest.replace(
          '"devDependencies": {',
          '"devDependencies": {\n    "picomatch": "4.0.3",',
        ),
      },
      HOUSE,
    );
    const { code, output } = await runCheck(root, 'deadcode');
    expect(code).not.toBe(0);
    expect(output).toMatch(/Unused files[^]*^engine\/forgotten\.ts/m);
    expect(output).toMatch(/^plantedExport +api\/object\.ts/m);
    expect(output).toMatch(/Unused devDependencies[^]*^picomatch +package\.json/m);
  },
  TOOL_TIMEOUT_MS,
);

it(
  'finds an export that only tests use',
  async () => {
    const object = await readFile(join(ROOT, 'api/object.ts'), 'utf8');
    const root = await plant(
      {
        'api/object.ts': `${object}\nexport const plantedExport = 1;\n`,
        'test/unit/api/planted.test.ts': `import { expect, it } from 'vitest';
import { plantedExport } from '../../../api/object.ts';
it('is one', () => expect(plantedExport).toBe(1));
`,
      },
      HOUSE,
    );
    const { code, output } = await runCheck(root, 'deadcode');
    expect(code).not.toBe(0);
    expect(output).toMatch(/^plantedExport +api\/object\.ts/m);
  },
  TOOL_TIMEOUT_MS,
);

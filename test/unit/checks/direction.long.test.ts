import { dirname } from 'node:path';
import { expect, it } from 'vitest';
import { plant, runCheck, TOOL_TIMEOUT_MS } from './tree.ts';

/** One file in each folder, each importing what the house allows. */
const CLEAN = {
  'api/a.ts': 'export const a = 1;\n',
  'engine/a.ts':
    "import { createHash } from 'node:crypto';\nexport { a } from '../api/a.ts';\nexport { createHash };\n",
  'api/object.ts': 'export const object = 1;\n',
  'api/wire.ts': "export type * from '@kubernetes/client-node/dist/gen/models/all.js';\n",
  'kube/a.ts': "export { object } from '../api/object.ts';\nexport { Pool } from 'undici';\n",
  'apply/a.ts': "export { a } from '../engine/a.ts';\nexport { Pool } from '../kube/a.ts';\n",
  'client/a.ts': "export { a } from '../apply/a.ts';\n",
  'controller/a.ts': "export { a } from '../engine/a.ts';\nexport { Pool } from '../apply/a.ts';\n",
  'dashboard/a.ts': "export { a } from '../engine/a.ts';\n",
  'webhook/a.ts': "export { a } from '../engine/a.ts';\n",
  'plugin/a.ts': "export { a } from '../apply/a.ts';\n",
  'runtime/a.ts': 'export const a = 1;\n',
  'source/a.ts': "export { a } from '../runtime/a.ts';\nexport { Pool } from '../kube/a.ts';\n",
  'tools/a.ts': "export { a } from '../api/a.ts';\n",
  'test/a.ts': "export { a } from '../controller/a.ts';\nexport { test } from 'vitest';\n",
};

const PLANTED: Readonly<Record<string, readonly [rule: string, text: string]>> = {
  'api/engine.ts': ['api-stays-below', "export { a } from '../engine/a.ts';\n"],
  'engine/kube.ts': ['engine-stays-below', "export { a } from '../kube/a.ts';\n"],
  'engine/type.ts': [
    'engine-stays-below',
    "import type { a } from '../kube/a.ts';\nexport type A = typeof a;\n",
  ],
  'kube/engine.ts': ['kube-stays-below', "export { a } from '../engine/a.ts';\n"],
  'kube/program.ts': ['kube-stays-below', "export { a } from '../controller/a.ts';\n"],
  'kube/contract.ts': ['kube-knows-no-convoy', "export { a } from '../api/a.ts';\n"],
  'apply/program.ts': ['apply-stays-below', "export { a } from '../plugin/a.ts';\n"],
  'client/program.ts': ['client-stays-below', "export { a } from '../plugin/a.ts';\n"],
  'engine/plan/up.ts': ['no-folder-cycles', "export { a } from '../render/down.ts';\n"],
  'controller/plugin.ts': ['controller-is-alone', "export { a } from '../plugin/a.ts';\n"],
  'webhook/test.ts': ['webhook-is-alone', "export { a } from '../test/a.ts';\n"],
  'plugin/controller.ts': ['plugin-is-alone', "export const later = import('../controller/a.ts');\n"],
  'runtime/kube.ts': ['runtime-stays-below', "export { Pool } from '../kube/a.ts';\n"],
  'source/apply.ts': ['source-stays-below', "export { a } from '../apply/a.ts';\n"],
  'tools/controller.ts': ['tools-from-libraries', "export { a } from '../controller/a.ts';\n"],
  'engine/file.ts': ['pure', "export { readFile } from 'node:fs/promises';\n"],
  'api/env.ts': ['pure', "export { env } from 'node:process';\n"],
  'kube/dev.ts': ['shipped', "export { test } from 'vitest';\n"],
  'kube/value.ts': ['kubernetes-types-only', "export { KubeConfig } from '@kubernetes/client-node';\n"],
  'kube/model.ts': ['kubernetes-types-from-wire', "export type { V1Pod } from '@kubernetes/client-node';\n"],
  'kube/nowhere.ts': ['resolvable', "export { a } from './nothing.ts';\n"],
  'test/one.ts': ['no-cycles', "export { own } from './own.ts';\nexport const one = 1;\n"],
};

it(
  'accepts imports in the directions of the design',
  async () => {
    const { code, output } = await runCheck(await plant(CLEAN), 'direction');
    expect(output).toContain('no dependency violations found');
    expect(code).toBe(0);
  },
  TOOL_TIMEOUT_MS,
);

it(
  'finds imports in the other direction, I/O in pure libraries, cycles of files and folders, and undeclared packages',
  async () => {
    const other = {
      'test/own.ts': "export { one } from './one.ts';\nexport const own = 2;\n",
      'engine/render/down.ts': 'export const a = 1;\n',
      'engine/render/back.ts': "export { b } from '../plan/b.ts';\n",
      'engine/plan/b.ts': 'export const b = 1;\n',
    };
    const planted = Object.fromEntries(Object.entries(PLANTED).map(([path, [, text]]) => [path, text]));
    const { code, output } = await runCheck(await plant({ ...CLEAN, ...other, ...planted }), 'direction');
    expect(code).not.toBe(0);
    const findings = output.split('\n');
    for (const [path, [rule]] of Object.entries(PLANTED)) {
      expect(findings).toContainEqual(
        expect.stringContaining(`error ${rule}: ${rule === 'no-folder-cycles' ? dirname(path) : path} `),
      );
    }
  },
  TOOL_TIMEOUT_MS,
);

import { expect, test } from 'vitest';
import { API_VERSION } from '../../../../api/group.ts';
import { writeInOrder } from '../../../../controller/base/writeInOrder.ts';

const POLICIES: Record<string, object> = {
  late: { waveStrategy: { wave: 1 } },
  web: { dependsOn: [{ name: 'api' }] },
  api: { dependsOn: [{ name: 'db' }] },
  mail: { dependsOn: [{ name: 'dns' }] },
  db: {},
  dns: {},
};
const releaseOf = (name: string) => ({
  apiVersion: API_VERSION,
  kind: 'Release',
  metadata: { name, namespace: 'shop' },
  spec: { syncPolicy: POLICIES[name] },
});

test.each([
  ['db', ['db', 'dns', 'mail'], ['api', 'web', 'late']],
  ['mail', ['db', 'dns', 'api', 'mail', 'web'], ['late']],
  ['late', ['db', 'dns', 'api', 'mail', 'web', 'late'], []],
])('A failed write of %s holds back only the Releases that wait for it', async (failing, sent, held) => {
  const steps: string[][] = [];
  const write = (step: string[]) => {
    steps.push(step);
    return Promise.resolve(step.filter((name) => name === failing));
  };
  expect(await writeInOrder(Object.keys(POLICIES), releaseOf, write)).toEqual(held);
  expect(steps.flat()).toEqual(sent);
});

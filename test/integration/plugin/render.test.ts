import { expect, test } from 'vitest';
import { useConvoy } from './plugin.ts';

const convoy = useConvoy({ kubeconfigPath: '/nonexistent' });

const stdin = `apiVersion: example.com/v1
kind: Counter
metadata: {name: a}
spec: {limit: 9007199254740993, enabled: "on"}
---
apiVersion: v1
kind: Secret
metadata: {name: login}
stringData: {password: sesame}
`;

test('`render -f` prints objects exactly and without a cluster, and values of Secrets only if it is asked to', async () => {
  const render = (...flags: string[]) => convoy(['render', '-f', '-', '-n', 'shop', ...flags], { stdin });
  const { code, stdout } = await render();
  expect(code).toBe(0);
  expect(stdout).toContain('namespace: shop\nspec:\n  limit: 9007199254740993\n  enabled: "on"\n');
  expect(stdout).toContain('password: (hidden)');
  const json = await render('--show-secrets', '-o', 'json');
  expect(json.stdout).toContain('"limit": 9007199254740993');
  expect(json.stdout).toContain(`"password": "${btoa('sesame')}"`);
});

test.each([[[]], [['shop', '-f', '-']]])(
  '`render %j` says that it needs either a name or files',
  async (words) => {
    const { code, stderr } = await convoy(['render', ...words]);
    expect(code).toBe(2);
    expect(stderr).toContain('kubectl convoy render -f FILE');
  },
);

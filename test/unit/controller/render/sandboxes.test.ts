import { expect, onTestFinished, test } from 'vitest';
import { RenderSandboxes } from '../../../../controller/render/sandboxes.ts';
import type { Scope } from '../../../../engine/objects/types.ts';

test('a source that is not rendered in time is tried again: the machine may have been busy', async () => {
  const sandboxes = new RenderSandboxes({ memoryMiB: 512, cpuMs: 1 });
  onTestFinished(() => sandboxes.close());
  const large = `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {a: ${'a'.repeat(100_000)}}\n`;
  const render = {
    source: { texts: [{ path: 'a.yaml', text: large }] },
    ...{
      targetNamespace: 'apps',
      mutations: [],
      allowEmpty: false,
      labels: { always: {}, defaults: {} },
      scopes: new Map<string, Scope>(),
      variables: undefined,
      secret: new Set<string>(),
    },
  };
  await expect(sandboxes.render({ render, archives: [] }, { group: 'apps' })).rejects.toMatchObject({
    reason: 'RenderFailed',
    resume: 'retry',
  });
});

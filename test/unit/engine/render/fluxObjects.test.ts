import { expect, test } from 'vitest';
import { PRUNE, UPDATE_POLICY } from '../../../../api/annotations.ts';
import { adoptFlux } from '../../../../engine/render/fluxObjects.ts';

test.each([
  ['prune', 'disabled', { [PRUNE]: 'disabled' }, 0],
  ['ssa', 'IfNotPresent', { [UPDATE_POLICY]: 'Once' }, 0],
  ['force', 'enabled', { [UPDATE_POLICY]: 'Recreate' }, 0],
  ['ssa', 'Ignore', { [PRUNE]: 'disabled', [UPDATE_POLICY]: 'Once' }, 1],
  ['reconcile', 'disabled', { [PRUNE]: 'disabled', [UPDATE_POLICY]: 'Once' }, 1],
  ['ssa', 'Override', {}, 0],
])('%s: %s of Flux is followed', (name, value, expected, warned) => {
  const annotations = { [`kustomize.toolkit.fluxcd.io/${name}`]: value };
  const object = {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'a', annotations: { ...annotations } },
  };
  const warnings: string[] = [];
  adoptFlux([{ object, where: 'a.yaml:1' }], warnings);
  expect(object.metadata.annotations).toEqual({ ...annotations, ...expected });
  expect(warnings).toHaveLength(warned);
});

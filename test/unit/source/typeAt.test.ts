import { expect, test } from 'vitest';
import { treeOf } from '../../../source/read/tree.ts';
import { typeAt } from '../../../source/survey/reads.ts';

test.for([
  [['a.yaml'], 'yaml'],
  [['Chart.yaml'], 'helm'],
  [['Kustomization'], 'kustomize'],
  [['Chart.yaml', 'kustomization.yaml'], 'kustomize'],
] as const)('As in Argo CD, a folder with %j has the type %s', async ([names, type]) => {
  const files = names.map((name) => ({ path: `app/${name}`, content: '' }));
  expect(typeAt(await treeOf({ files, archives: [] }), 'app')).toBe(type);
});

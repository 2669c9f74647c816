import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { runPipeline } from '../../../../client/render/pipeline.ts';
import { built, builtByKustomize, filesFrom } from './support.ts';
import '../../../support/renderPrograms.ts';

const variables = new Map([['stage', 'prod']]);
const DISABLED = { annotations: { 'kustomize.toolkit.fluxcd.io/substitute': 'disabled' } };
const GENERATOR = { name: 'g', files: ['key=../d.json'] };

test.each([
  { configMapGenerator: [{ ...GENERATOR, options: DISABLED }] },
  { secretGenerator: [GENERATOR], generatorOptions: DISABLED },
])('The files of %j keep their text', async (kustomization) => {
  const files = { 'app/kustomization.yaml': kustomization, 'd.json': '{"${stage}": "${DS}", "$$key": 1}' };
  expect(await built(files, { path: 'app' }, { variables })).toBe(await builtByKustomize(files, 'app'));
});

test('A file of a generator in another encoding keeps its bytes', async () => {
  const content = Buffer.from('a: caf\u00e9\n', 'latin1');
  const kustomization = { configMapGenerator: [{ name: 'g', files: ['a.yaml'] }] };
  const files = [...filesFrom({ 'kustomization.yaml': kustomization }), { path: 'a.yaml', content }];
  expect(parse(await built({}, {}, { files, variables }))).toMatchObject({
    binaryData: { 'a.yaml': content.toString('base64') },
  });
});

test('A variable in a file that is not replaced causes a warning, and other references do not', async () => {
  const files = filesFrom({
    'kustomization.yaml': { configMapGenerator: [{ name: 'g', envs: ['a.env'], files: ['run.sh'] }] },
    'a.env': 'STAGE=${stage}',
    'run.sh': 'echo ${HOME} $${stage}',
  });
  const release = {
    metadata: { name: 'shop' },
    spec: { source: {}, content: { type: 'kustomize' as const } },
  };
  const { texts } = await runPipeline(release, { files, variables }, {});
  expect(texts[0]?.warnings).toEqual([expect.stringContaining('a.env: ${stage} stays')]);
});

import { expect, test } from 'vitest';
import { SmallSources } from '../../../../controller/render/smallSources.ts';
import { tarGzOf } from '../../../support/archive.ts';

const archiveOf = (content: string) => tarGzOf([{ path: 'a.yaml', content }]);

test('An archive that is read again is unpacked once, and never taken for another one', async () => {
  const small = new SmallSources();
  const [one, other] = [archiveOf('a: 1'), archiveOf('a: 2')];
  const fileOf = async (archive: Uint8Array, folder = '') => {
    const archives = [{ folder, label: 'a.tgz', content: Buffer.from(archive) }];
    return (await small.unpack({ revision: 'same', files: [], archives }, undefined)).files[0];
  };
  const first = await fileOf(one);
  expect(first?.path).toBe('a.yaml');
  expect(await fileOf(one)).toBe(first);
  expect((await fileOf(other))?.content).not.toEqual(first?.content);
  expect((await fileOf(one, 'sub/'))?.path).toBe('sub/a.yaml');
});

test.each([
  ['a kustomization', '../shared/base'],
  ['the root', '..'],
])('An archive with a link to %s stays whole', async (_, linkpath) => {
  const content = tarGzOf([
    { path: 'shared/base/kustomization.yaml', content: 'resources: [../common]' },
    { path: 'prod/base', type: 'SymbolicLink', linkpath },
  ]);
  const source = { revision: 'a', files: [], archives: [{ folder: '', label: 'a.tgz', content }] };
  expect(await new SmallSources().unpack(source, undefined)).toBe(source);
});

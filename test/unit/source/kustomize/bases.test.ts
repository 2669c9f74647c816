import { expect, test } from 'vitest';
import { MAX_BASES } from '../../../../api/limits.ts';
import type { Content } from '../../../../api/release.ts';
import { missingBases } from '../../../../source/kustomize/build.ts';
import { type BaseFetcher, fetchBases } from '../../../../source/pipeline/bases.ts';
import { gitRemote } from '../../../../source/remote/git.ts';
import { GitServer } from '../../../sources/gitServer.ts';
import { Repository } from '../../../sources/repository.ts';
import { fetchOptions, secretWith, testAuthority } from '../../../sources/standIn.ts';
import { built, configMap, filesFrom, namesIn, type Texts } from './support.ts';
import { LONG_ONLY } from '../../../support/size.ts';

async function builtWith(
  fetch: BaseFetcher['fetch'],
  kustomization: object,
  content: Content,
): Promise<string> {
  const texts = { 'kustomization.yaml': kustomization };
  const source = { files: filesFrom(texts), archives: [] };
  const bases = await fetchBases(content, {
    fetch,
    missingWith: (known) => missingBases({ source, content, bases: known }),
  });
  return await built(texts, content, { parts: { bases } });
}

test('A remote base is fetched at its ref, and only below an entry of remotes', LONG_ONLY, async () => {
  const repository = await Repository.create();
  const ca = await testAuthority();
  const server = await GitServer.start(repository.root, { ca });
  const url = `${server.url}/shop.git/.git`;
  await repository.commit({
    'base/kustomization.yaml': 'resources: [../web.yaml]',
    'loop/kustomization.yaml': `resources: ["${url}//loop?ref=v1"]`,
    'out/kustomization.yaml': 'resources: [../../../kustomization.yaml]',
    'web.yaml': configMap('old'),
  });
  await repository.git('tag', 'v1');
  await repository.commit({ 'web.yaml': configMap('new') });
  const fetch: BaseFetcher['fetch'] = async ({ git = { url: '' } }) =>
    await gitRemote(git, secretWith({ 'ca.crt': ca.pem })).fetch(await fetchOptions());
  const build = (folders: string[], entry = `${server.url}/shop.git/`) =>
    builtWith(
      fetch,
      { resources: folders.map((folder) => `${url}//${folder}`) },
      { remotes: [{ url: entry }] },
    );

  await expect(build(['base'], `${server.url}/sho`)).rejects.toThrow('to spec.content.remotes');
  expect(server.received).toEqual([]);
  expect(namesIn(await build(['base?ref=v1', 'base']))).toEqual(['new', 'old']);
  await repository.git('update-ref', 'refs/pull/1/head', 'v1');
  for (const ref of ['refs/tags/v1', 'refs/pull/1/head', 'tags/v1', 'pull/1/head'])
    expect(namesIn(await build([`base?ref=${ref}`]))).toEqual(['old']);
  await repository.git('branch', 'tags/v1');
  await repository.git('tag', 'pull/1/head');
  for (const ref of ['heads/main', 'tags/v1', 'pull/1/head'])
    expect(namesIn(await build([`base?ref=${ref}`]))).toEqual(['new']);
  await expect(build(['base?ref=pull/2/head'])).rejects.toThrow('has no branch pull/2/head');
  await expect(build(['loop?ref=v1', 'out?ref=v1', 'none?ref=v1'])).rejects.toThrow(
    /it refers to itself.*but outside of it.*none\?ref=v1" is not in the source/s,
  );
});

const REMOTES = { remotes: [{ url: 'https://git.example/acme/', secretRef: { name: 'acme' } }] };
const at = (ref: number): string => `https://git.example/acme/shop?ref=${ref}`;
const answer = (texts: Texts) => Promise.resolve({ revision: '', files: filesFrom(texts), archives: [] });

/** Each ref names the next one, up to the last. */
const chain =
  (last: number): BaseFetcher['fetch'] =>
  (_, { ref }) =>
    answer({
      'kustomization.yaml': { resources: [Number(ref) < last ? at(Number(ref) + 1) : 'web.yaml'] },
      'web.yaml': configMap('web'),
    });

test('Remote bases are limited in depth and number', async () => {
  expect(namesIn(await builtWith(chain(8), { resources: [at(1)] }, REMOTES))).toEqual(['web']);
  await expect(builtWith(chain(9), { resources: [at(1)] }, REMOTES)).rejects.toThrow(
    'at most 8 within each other',
  );
  const resources = Array.from({ length: MAX_BASES + 1 }, (_, ref) => at(ref));
  await expect(builtWith(chain(0), { resources }, REMOTES)).rejects.toThrow(
    `can have ${MAX_BASES} remote bases`,
  );
});

test('A remote base needs an entry for what it names, too', async () => {
  const fetch = () => answer({ 'kustomization.yaml': { resources: ['https://git.example/other/shop'] } });
  await expect(builtWith(fetch, { resources: [at(1)] }, REMOTES)).rejects.toThrow(
    'add {url: "https://git.example/other/shop"} to spec.content.remotes',
  );
});

test('A remote file is fetched with the Secret of its entry, and keeps its name as a key', async () => {
  const url = 'https://git.example/acme/shop/raw/app.conf';
  const fetch: BaseFetcher['fetch'] = (source) => {
    expect(source).toEqual({ http: { url, secretRef: { name: 'acme' } } });
    return answer({ download: 'text' });
  };
  expect(await builtWith(fetch, { configMapGenerator: [{ name: 'a', files: [url] }] }, REMOTES)).toContain(
    'app.conf: text',
  );
});

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { Repository } from '../../sources/repository.ts';
import { serveRepository } from '../../sources/servedRepository.ts';
import { configMapYaml } from '../../support/releases.ts';
import { LONG_ONLY } from '../../support/size.ts';
import { useReleases } from '../controller/fixture.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { chartWith, ends, folderWith, objectsIn, version } from './fixture.ts';

const releases = useReleases(['--act-as-controller', '--allow-loopback-sources']);
const convoy = useConvoy(releases.cluster);
const run = (verb: string, ...args: string[]) => convoy([verb, 'app', '-n', releases.namespace, ...args]);
const objects = () => objectsIn(releases.cluster, releases.namespace);

test('Values mean what they mean in helm, and are replaced by the next ones', async () => {
  const data = '{values: {{ toJson .Values | quote }}, tag: "{{ .Values.tag }}"}';
  const chart = await chartWith(`apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\ndata: ${data}\n`, {
    'values.yaml': 'gone: 1\nmap: {a: 1}\n',
  });
  const values = await folderWith({
    'one.yaml': 'list: [{a: 1, b: 2}]\nmap: {b: 2}\n',
    'two.yaml': 'map: {b: 3}\n',
  });
  const flags = [
    ...['--values', join(values, 'one.yaml'), '--values', join(values, 'two.yaml')],
    ...['--set-string', 'text=007', '--set', String.raw`tag=20240101,list[0].b=x\,y,gone=null,many={a,b}`],
  ];
  const { stdout } = await promisify(execFile)('helm', ['template', 'app', chart, ...flags]);
  await ends(0, run('apply', '-f', chart, ...flags));
  expect((await objects())['ConfigMap/web']?.['data']).toEqual((parse(stdout) as { data: object }).data);
  await ends(0, run('apply', '-f', chart, '--set', 'tag=2'));
  const after = await objects();
  expect(after['ConfigMap/web']?.['data']).toEqual({ tag: '2', values: '{"gone":1,"map":{"a":1},"tag":2}' });
  // The chart, and the values files of the version in the history.
  expect(Object.keys(after).filter((name) => name.includes('-source-'))).toHaveLength(2);
});

describe('With a controller', LONG_ONLY, () => {
  test('apply keeps other fields, --dry-run changes nothing, and delete lists what stays', async () => {
    await ends(0, run('apply', '-f', await version(1)));
    await releases.patch({ spec: { interval: '7m', healthAssessment: { deadline: '9m' } } });
    await releases.ready('Applied');
    const metadata = '{name: kept, annotations: {convoy.kumodo.io/prune: disabled}}';
    const next = await folderWith({ 'a.yaml': `apiVersion: v1\nkind: ConfigMap\nmetadata: ${metadata}\n` });
    const before = await objects();
    expect(await ends(0, run('apply', '-f', next, '--dry-run', '--allow-empty'))).toMatch(
      /kept.*would be created[^]*would be deleted|would be deleted[^]*would be created/,
    );
    expect(Object.keys(await objects())).toEqual(Object.keys(before));
    await ends(0, run('apply', '-f', next, '--allow-empty'));
    expect((await releases.get()).spec).toMatchObject({
      interval: '7m',
      healthAssessment: { deadline: '9m' },
    });
    await releases.suspend();
    expect(await ends(1, run('apply', '-f', next))).toContain('release resume');
    expect(await ends(0, run('delete'))).toMatch(/These stay:\n +ConfigMap kept .*prune: disabled/);
    expect(Object.keys(await objects())).toEqual(['ConfigMap/kept']);
  });

  test('a Release from Git gets its type and new commits, and is only taken with --force', async () => {
    const repository = await Repository.create();
    const commit = (name: string) =>
      repository.commit({
        'deploy/kustomization.yaml': `resources: [${name}.yaml]`,
        [`deploy/${name}.yaml`]: configMapYaml(name),
      });
    await commit('one');
    const { git } = await serveRepository(releases, repository);
    const flags = ['--git', git.url, '--path', 'deploy', '--secret-ref', git.secretRef.name];
    await ends(0, run('apply', ...flags));
    await commit('two');
    await ends(0, run('apply', ...flags));
    expect(await releases.listed()).toEqual(['two']);
    const folder = await version(1);
    expect(await ends(1, run('apply', '-f', folder))).toContain('is managed in Git');
    await ends(0, run('apply', '-f', folder, '--force'));
    expect((await releases.listed()).toSorted()).toEqual(['only-1', 'store']);
  });

  test('the Releases of a file are applied, and one that waits for a failed one ends, too', async () => {
    const release = (name: string, spec: object) =>
      JSON.stringify({
        apiVersion: 'core.convoy.kumodo.io/v1alpha1',
        kind: 'Release',
        metadata: { name },
        spec,
      });
    const fileWith = async (first: string) => {
      const second = {
        source: { inline: configMapYaml('second') },
        syncPolicy: { dependsOn: [{ name: 'a' }] },
      };
      return join(
        await folderWith({
          'all.yaml': `${release('b', second)}\n---\n${release('a', { source: { inline: first } })}`,
        }),
        'all.yaml',
      );
    };
    const apply = async (first: string) =>
      await convoy(['apply', '-n', releases.namespace, '-f', await fileWith(first)]);
    expect(await ends(1, apply(configMapYaml('first').replace(/^data:/m, 'datum:')))).toMatch(
      /of a in .* failed/,
    );
    expect((await ends(0, apply(configMapYaml('first')))).match(/is ready/g)).toHaveLength(2);
  });
});

// docs/reference/rollout.md, "Manual mode"
import { Readable } from 'node:stream';
import { expect, test } from 'vitest';
import { run } from '../../../plugin/run.ts';
import { Repository } from '../../sources/repository.ts';
import { serveRepository } from '../../sources/servedRepository.ts';
import { readyMessage } from '../../support/releases.ts';
import { LONG_ONLY } from '../../support/size.ts';
import { memoryIo } from '../../unit/plugin/cli/io.ts';
import { ends } from '../apply/fixture.ts';
import { useReleases } from '../controller/fixture.ts';
import { useConvoy } from './plugin.ts';
import { hookYaml } from '../controller/hookObjects.ts';

const releases = useReleases(['--allow-loopback-sources']);
const convoy = useConvoy(releases.cluster);
const command = (code: number, ...words: string[]) =>
  ends(code, convoy([...words, '-n', releases.namespace]));
const sync = (code: number, ...flags: string[]) => command(code, 'release', 'sync', 'app', ...flags);

/** A Release in manual mode, which waits with its first commit. */
async function waiting() {
  const repository = await Repository.create();
  const commit = async (number: number, subject = `Version ${number}`) => {
    await repository.commit({
      'a.yaml': `{apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {v: "${number}"}}`,
    });
    await repository.git(
      'commit',
      '--amend',
      '--author=Zoë Test <test@example.com>',
      '-m',
      subject,
      '-m',
      'The body',
    );
    return await repository.git('rev-parse', 'HEAD');
  };
  const first = await commit(1, `Fix <b>it</b> \u001b[31m${'x'.repeat(500)}`);
  const { git } = await serveRepository(releases, repository);
  await releases.create({ source: { git }, interval: '1h', syncPolicy: { mode: 'Manual' } });
  expect(readyMessage(await releases.ready('WaitingForSync'))).toContain(`--revision ${first.slice(0, 12)}`);
  return { commit, first, repository };
}

test('--revision applies the version that waits or the one that the source is at, and no other', async () => {
  const { commit, first } = await waiting();
  const second = await commit(2);
  expect(await command(0, 'release', 'why', 'app')).toContain(`--revision ${first.slice(0, 12)} --wait`);
  await sync(0, '--revision', first.slice(0, 7), '--wait');
  expect(await releases.dataOf('web')).toEqual({ v: '1' });

  const third = await commit(3);
  const refusal = (await sync(1, '--revision', second, '--force')).replaceAll(/\s+/g, ' ');
  expect(refusal).toContain(`${third.slice(0, 12)}, "Version 3" by Zoë Test`);
  await releases.ready('WaitingForSync');
  expect(await releases.dataOf('web')).toEqual({ v: '1' });

  expect(await sync(1, '--revision', 'main')).toContain('a branch is no revision');
  await sync(0, '--revision', await commit(4), '--wait');
  expect(await releases.dataOf('web')).toEqual({ v: '4' });
  for (const verb of ['history', 'changes']) {
    const said = await command(0, 'release', verb, 'app');
    expect(said).toMatch(/Version 4[^]*Zoë Test[^]*Fix <b>it<\/b>|Zoë Test[^]*Version 4[^]*Fix <b>it<\/b>/);
    expect(said).not.toContain('\u001b');
    expect(said).not.toContain('The body');
  }

  await releases.patch({ spec: { pin: { history: 1 } } });
  expect(await sync(1, '--revision', first)).toContain('pinned');
});

test(
  'In a terminal, a plain sync asks before it applies a commit that has not waited',
  LONG_ONLY,
  async () => {
    const { commit } = await waiting();
    const answering = async (answer: string) => {
      const env = { KUBECONFIG: releases.cluster.kubeconfigPath };
      const { io, written } = memoryIo({
        terminal: 100,
        hasKeyboard: () => true,
        env,
        stdin: Readable.from([Buffer.from(answer)]),
      });
      const code = await run(['release', 'sync', 'app', '-n', releases.namespace, '--wait'], io);
      return [code, written.stderr.includes('[y/N]'), await releases.dataOf('web')];
    };
    expect(await answering('')).toEqual([0, false, { v: '1' }]);
    await commit(2);
    expect(await answering('n\n')).toEqual([1, true, { v: '1' }]);
    await releases.ready('WaitingForSync');
    await commit(3);
    expect(await answering('y\n')).toEqual([0, true, { v: '3' }]);
  },
);

test(
  'A poll does not end an approved revision between its migration and its objects',
  LONG_ONLY,
  async () => {
    const { commit, repository } = await waiting();
    await repository.commit({ 'hook.yaml': hookYaml('migrate', 'preSync', { delay: '35s' }) });
    await releases.patch({ spec: { interval: '30s' } });
    const running = convoy.start([
      'release',
      'sync',
      'app',
      '-n',
      releases.namespace,
      '--wait',
      '--revision',
      await commit(2),
    ]);
    await running.says('WaitingForHook');
    await commit(3);
    await ends(0, running.ended);
    expect(await releases.dataOf('web')).toEqual({ v: '2' });
  },
);

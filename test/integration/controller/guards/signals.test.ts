import { expect, test } from 'vitest';
import { parse } from 'yaml';
import type { Release } from '../../../../api/release.ts';
import { oneSignal } from '../../../prometheus/fake.ts';
import { useFakePrometheus } from '../../../prometheus/useFake.ts';
import { readPage, yamlIn } from '../../../support/pages.ts';
import { readyMessage } from '../../../support/releases.ts';
import { LONG_ONLY } from '../../../support/size.ts';
import { useConvoy } from '../../plugin/plugin.ts';
import { useReleases } from '../fixture.ts';
import { fromGit, runningIn, settings } from './fixture.ts';

const prometheus = useFakePrometheus();
const releases = useReleases(['--allow-loopback-sources', prometheus.flag]);
const convoy = useConvoy(releases.cluster);
const run = (...words: string[]) => convoy([...words, '-n', releases.namespace]);

const ROLLS_BACK = {
  healthAssessment: { deadline: '1m', ...oneSignal('1s') },
  failurePolicy: { rollback: 'OnReleaseFailure' as const },
};
const checkFor = (signalsFor: string) => releases.patch({ spec: { healthAssessment: { signalsFor } } });
const hasAnswer = ({ status }: Release) =>
  status?.signals?.state === 'Pending' && status.signals.answers !== undefined;

test('The example of the manual passes a good version, and rolls a harmful one back', async () => {
  const { spec } = parse(
    yamlIn(readPage('docs/reference/signals.md'))[0]?.text.replace('[1m]', '[1s]') ?? '',
  ) as Release;
  await releases.create({
    ...spec,
    source: { inline: settings(1) },
    healthAssessment: { ...spec.healthAssessment, signalsFor: '1s' },
  });
  await releases.ready('Applied');
  await releases.inline(settings(2));
  await releases.ready('WaitingForSignals');
  prometheus.answer(0, 0.25);
  expect(readyMessage(await releases.ready('RolledBack'))).toContain(
    'errors is 0.25, and was not at most 0.01',
  );
  expect(await runningIn(releases)).toBe(1);
  expect((await run('release', 'why', 'app')).stdout).toMatch(/errors \(at most 0.01\): .*0.25, 0.25, 0.25/);
});

test('Without data, a version neither passes nor is rolled back, until a person accepts it', async () => {
  const push = await fromGit(releases, ROLLS_BACK);
  prometheus.goDown();
  const commit = await push(2);
  const { code, stderr } = await run('release', 'sync', 'app', '--wait');
  expect([code, await runningIn(releases)]).toEqual([1, 2]);
  expect(stderr).toContain('Prometheus main does not answer');

  const accept = (revision: string) =>
    run('release', 'accept', 'app', '--revision', revision, '--reason', 'checked');
  expect(await accept('main')).toMatchObject({ code: 1 });
  expect(await accept(commit)).toMatchObject({ code: 0 });
  expect((await releases.ready('Applied')).status?.signals).toMatchObject({ state: 'Accepted' });
});

test('A version finishes its signals before the next commit starts, but not before a revert', async () => {
  const push = await fromGit(releases, ROLLS_BACK);
  await checkFor('1h');
  await push(2);
  await releases.until(hasAnswer);
  const waiting = await push(3);
  await releases.until(({ status }) => status?.nextRevision?.revision.endsWith(waiting) === true);
  expect(await runningIn(releases)).toBe(2);

  const asked = prometheus.asked.length;
  await push(1);
  await releases.ready('Applied');
  expect([await runningIn(releases), prometheus.asked.length]).toEqual([1, asked]);
});

test.for([
  ['its verdict', () => checkFor('1s')],
  ['a forced sync', () => releases.requestSync('now', { force: true })],
  [
    'a bad answer',
    () => {
      prometheus.answer(9);
      return checkFor('59s');
    },
  ],
] as const)('A change of the spec waits for the running version until %s', LONG_ONLY, async ([, end]) => {
  await releases.create({ source: { inline: settings(1) }, healthAssessment: oneSignal('1h') });
  await releases.until(hasAnswer);
  await releases.inline(settings(2));
  await releases.ready('WaitingForVerdict');
  expect(await runningIn(releases)).toBe(1);
  await end();
  await expect.poll(() => runningIn(releases)).toBe(2);
});

test('A version whose server is unknown does not start', async () => {
  const signals = [{ name: 'errors', max: 1, prometheus: { server: 'other', query: 'errors' } }];
  await releases.create({ source: { inline: settings(1) }, healthAssessment: { signals } });
  expect(readyMessage(await releases.ready('DryRunFailed'))).toContain('--prometheus other=URL');
  expect(await runningIn(releases)).toBeNaN();
});

test(
  'A pin of a version that has failed its signals is ready, but does not let it pass',
  LONG_ONLY,
  async () => {
    await releases.create({
      source: { inline: settings(1) },
      healthAssessment: oneSignal('1s', 'rate(a[1s])'),
    });
    await releases.ready('WaitingForSignals');
    prometheus.answer(9);
    await releases.ready('SignalFailed');
    prometheus.answer(0);
    await releases.inline(settings(2));
    await releases.ready('Applied');
    expect(await run('release', 'pin', 'app', '--to', '1', '--reason', 'a test')).toMatchObject({ code: 0 });
    const { status } = await releases.ready('Pinned');
    expect(status?.history?.[0]).toMatchObject({ renderRef: status?.pin?.renderRef, unproven: true });
  },
);

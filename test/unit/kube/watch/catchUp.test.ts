import { expect, onTestFinished, test } from 'vitest';
import { ConnectionError } from '../../../../kube/transport/errors.ts';
import { refusal } from '../reflectorServer.ts';
import { bench } from './reflectorFixture.ts';

/** A mirror whose watch has missed the creation of `a`. */
async function outdated() {
  const made = bench();
  onTestFinished(made.stop);
  await made.start();
  made.server.goHalfOpen();
  made.server.create('a');
  const answers: unknown[] = [];
  const ask = async (signal = new AbortController().signal) => {
    made.reflector.catchUp('ships', signal).then(
      () => answers.push(made.reflector.list().length),
      (error: unknown) => answers.push(error),
    );
    await made.clock.settle();
  };
  const endWatchAfter = async (ms: number) => {
    await made.clock.advance(ms);
    made.server.cut();
    await made.clock.settle();
  };
  return { ...made, answers, ask, endWatchAfter };
}

test('a mirror catches up with one brief watch, and no list', async () => {
  const { server, faults, answers, ask, endWatchAfter } = await outdated();
  await Promise.all([ask(), ask()]);
  expect(answers).toEqual([]);
  await endWatchAfter(1_000);
  expect(answers).toEqual([1, 1]);
  expect(server.watches.map(({ timeoutSeconds }) => timeoutSeconds)).toEqual([20, 1, 20]);
  expect([server.lists.length, faults]).toEqual([1, []]);
});

test('a later question neither delays an earlier one, nor gets its answer', async () => {
  const { server, clock, answers, ask, endWatchAfter } = await outdated();
  await ask();
  await clock.advance(900);
  server.unseen(() => server.create('b'));
  await ask();
  await endWatchAfter(100);
  expect(answers).toHaveLength(1);
  await endWatchAfter(1_000);
  expect(answers[1]).toBe(2);
});

test.each([
  ['ends early', 'close'],
  ['is silent too', 'hang'],
  ['is not allowed', refusal(403)],
  ['has expired', refusal(410)],
] as const)('a list answers if the brief watch %s', async (_, fault) => {
  const { server, clock, answers, ask } = await outdated();
  server.watchFaults.push(fault);
  await ask();
  await clock.advance(10_000);
  expect([answers, server.lists.length]).toEqual([[1], 2]);
});

test('a question ends a long back-off, and a busy server gets no list', async () => {
  const { server, clock, answers, ask, endWatchAfter } = await outdated();
  server.watchFaults.push(...Array.from({ length: 7 }, () => refusal(429)));
  while (server.watchFaults.length > 0) await clock.advance(1_000);
  await ask();
  await endWatchAfter(1_000);
  server.watchFaults.push(refusal(429));
  await ask();
  await clock.advance(3_000);
  expect([answers, server.lists.length]).toEqual([[1], 1]);
});

test('without an answer, the error names the watch', async () => {
  const { server, clock, answers, ask } = await outdated();
  server.watchFaults.push('hang');
  server.listFaults.push('hang');
  await ask();
  await clock.advance(15_000);
  expect(answers).toEqual([expect.any(ConnectionError)]);
  expect(String(answers[0])).toContain('watch of ships: it has not caught up within 15 s');
});

test('the watches are long again when nobody waits any more', async () => {
  const { server, answers, ask, endWatchAfter } = await outdated();
  const end = new AbortController();
  await ask(end.signal);
  end.abort('enough');
  await endWatchAfter(1_000);
  expect([answers, server.watches.at(-1)?.timeoutSeconds]).toEqual([['enough'], 20]);
});

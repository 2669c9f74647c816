// Runs the commands of the guide to the plugin and the webhooks as they are written.
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { useTourCluster } from '../../e2e/tourCluster.ts';
import { blocksIn, readPage, ROOT, yamlIn } from '../../support/pages.ts';
import { Releases } from '../controller/fixture.ts';
import { useConvoy } from '../plugin/plugin.ts';
import { expectRecorded } from './recorded.ts';
import { LONG_ONLY } from '../../support/size.ts';

const admission = useTourCluster();
const releases = new Releases(admission.cluster, () => admission.namespace);
const convoy = useConvoy(admission.cluster);
const PAGE = readPage('docs/guides/plugin-and-webhooks.md');

/** Runs the command of the page that has these words. @returns all that it prints */
async function run(words: string, code = 0): Promise<string> {
  const lines = blocksIn(PAGE).flatMap(({ text }) => text.split('\n'));
  const [, ...args] =
    lines.find((line) => line.startsWith('kubectl') && line.includes(words))?.split(' ') ?? [];
  const all = [...args.map((arg) => arg.replace(/^manifests/, `${ROOT}/$&`)), '-n', releases.namespace];
  const answer = await (all[0] === 'convoy' ? convoy(all.slice(1)) : admission.kubectl(all));
  const printed = answer.stdout + answer.stderr;
  expect(answer.code, printed).toBe(code);
  return printed.replaceAll(releases.namespace, 'default').replaceAll(`${ROOT}/`, '');
}

test(
  '`waves status` shows the closed gate, and a forced sync starts the rollout again',
  LONG_ONLY,
  async () => {
    const held = 'metadata: {labels: {app: database}, annotations: {convoy.kumodo.io/test-fail: unready}}';
    const hello = readPage('manifests/examples/hello.yaml').replace(
      'metadata: {labels: {app: database}}',
      held,
    );
    await admission.apply(parse(hello) as object);
    await expectRecorded('examples/waves-status', () => run('waves status'));

    await releases.healPod();
    await releases.ready('Applied', 'hello');
    // The lines between these depend on timing.
    const lines = (await run('--force')).trimEnd().split('\n');
    await expectRecorded('examples/sync-force', () => Promise.resolve(`${lines[0]}\n…\n${lines.at(-1)}\n`));
  },
);

test('An object gets its wave from the mutating webhook', async () => {
  const [fragment, object] = yamlIn(PAGE).map(({ text }) => parse(text) as object);
  await run('hello.yaml');
  await releases.patch(fragment ?? {}, 'hello');
  // The webhook learns of the mutation a moment later.
  await expectRecorded('examples/wave-annotations', async () => {
    await admission.kubectl(['delete', 'configmap', '--all', '-n', releases.namespace]);
    await admission.apply(object ?? {}, ['--server-side']);
    const lines = (await run('--list')).split(/(?<=\n)/);
    return lines.toSorted().join('');
  });
});

test('The validating webhook rejects an invalid Release', async () => {
  // A page does not wrap a long line as a terminal does.
  const print = async () => (await run('invalid.yaml', 1)).replaceAll(/(?=.{121})(.{1,120}) /g, '$1\n');
  await expectRecorded('examples/rejected', print);
});

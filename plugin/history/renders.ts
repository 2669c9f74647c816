import { compareRenders, readRender } from '../../client/history/renders.ts';
import type { Invocation } from '../cli/command.ts';
import { objectsText, outputOf } from '../cli/printObjects.ts';
import { dataText } from '../../client/lines/data.ts';
import { withSession } from '../../client/session/session.ts';
import { printable } from '../../client/text/text.ts';
import { printResult } from '../page/print.ts';
import { historyDiffData } from './pages.ts';
import { historyDiffPage } from '../../client/lines/historyDiff.ts';
import { parseReference } from '../../client/history/stored.ts';
import { renderText } from '../../client/lines/render.ts';

/**
 * `release history NAME diff N M`: compares two stored renders.
 * @returns 1 if they differ, like `release diff`
 */
export async function diffRenders(call: Invocation, from: string, to: string): Promise<number> {
  const { flags, io, name = '' } = call;
  outputOf(flags, 'table', 'json', 'yaml');
  const references = [parseReference(from, 'diff'), parseReference(to, 'diff')] as const;
  const report = await withSession(flags, io.env, (session) => compareRenders(session, name, references));
  await printResult(call, historyDiffData(report), (page) => historyDiffPage(report, page));
  return report.objects.some(({ action }) => action !== 'unchanged') ? 1 : 0;
}

/** `release history NAME show N`: prints the objects of a stored render, with hidden values of Secrets. */
export async function showRender({ flags, io, name = '' }: Invocation, which: string): Promise<number> {
  const output = outputOf(flags, 'table', 'json', 'yaml', 'name');
  const reference = parseReference(which, 'show');
  const shown = await withSession(flags, io.env, (session) => readRender(session, name, reference));
  io.stdout.write(await (output === 'table' ? renderText(shown) : objectsText(shown.objects, output)));
  return 0;
}

/** `release history NAME show N --show-values` */
export async function showValues({ flags, io, name = '' }: Invocation, which: string): Promise<number> {
  const output = outputOf(flags, 'table', 'json', 'yaml');
  const reference = parseReference(which, 'show');
  const { readValues } = await import('../../client/history/values.ts');
  const { values, notes } = await withSession(flags, io.env, (session) =>
    readValues(session, name, reference),
  );
  for (const note of notes) io.stderr.write(`Warning: ${printable(note)}\n`);
  io.stdout.write(await dataText(values, output === 'json' ? 'json' : 'yaml'));
  return 0;
}

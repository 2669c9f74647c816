import type { Invocation } from '../cli/command.ts';
import { textOf } from '../cli/io.ts';
import { dataText, isDataOutput, objectsText } from '../cli/printObjects.ts';
import { usageProblem } from '../cli/problem.ts';
import { getRelease } from '../session/get.ts';
import { withSession } from '../session/session.ts';
import { printableLines } from '../text/text.ts';
import { historyDiffData, historyDiffPage } from './pages.ts';
import {
  diffOfRenders,
  nameOf,
  objectsOf,
  parseReference,
  resolveReference,
  StoredRenders,
  tellingOf,
  toldObject,
} from './stored.ts';

/**
 * `release history NAME diff N M`: compares two stored renders.
 * @returns 1 if they differ, like `release diff`
 */
export async function diffRenders(
  { flags, io, name = '', paint, width }: Invocation,
  from: string,
  to: string,
): Promise<number> {
  const { output } = flags;
  if (output === 'wide' || output === 'name')
    throw usageProblem(`invalid value "${output}" for --output`, 'use one of: table, json, yaml');
  const references = [parseReference(from, 'diff'), parseReference(to, 'diff')] as const;
  const report = await withSession(flags, io.env, async (session) => {
    const release = await getRelease(session, name);
    const store = await StoredRenders.of(session, release);
    const [before, after] = [
      resolveReference(references[0], release, store.held),
      resolveReference(references[1], release, store.held),
    ];
    const [was, is] = [await store.read(before), await store.read(after)];
    const { secrecyFor, notes } = await tellingOf(session, release);
    return {
      before,
      after,
      objects: diffOfRenders(objectsOf(was), objectsOf(is), secrecyFor(was, is)),
      notes,
    };
  });
  io.stdout.write(
    output === 'table'
      ? textOf(historyDiffPage(report, { now: io.now(), paint, width }))
      : await dataText(historyDiffData(report), output),
  );
  return report.objects.some(({ action }) => action !== 'unchanged') ? 1 : 0;
}

/** `release history NAME show N`: prints the objects of a stored render, with hidden values of Secrets. */
export async function showRender({ flags, io, name = '' }: Invocation, which: string): Promise<number> {
  const { output } = flags;
  if (output === 'wide')
    throw usageProblem('invalid value "wide" for --output', 'use one of: table, json, yaml, name');
  const reference = parseReference(which, 'show');
  const { title, objects, notes } = await withSession(flags, io.env, async (session) => {
    const release = await getRelease(session, name);
    const store = await StoredRenders.of(session, release);
    const named = resolveReference(reference, release, store.held);
    const stored = await store.read(named);
    const telling = await tellingOf(session, release);
    const secrecy = telling.secrecyFor(stored);
    return {
      title: nameOf(named),
      objects: objectsOf(stored).map((object) => toldObject(object, secrecy)),
      notes: telling.notes,
    };
  });
  if (isDataOutput(output)) {
    io.stdout.write(await objectsText(objects, output));
    return 0;
  }
  const documents = await Promise.all(objects.map((object) => dataText(object, 'yaml')));
  const heading = [title, ...notes].map((line) => `# ${line}\n`).join('');
  const lines = documents.map((text) => `---\n${printableLines(text).join('\n')}`);
  io.stdout.write(heading + lines.join(''));
  return 0;
}

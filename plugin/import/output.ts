import type { Imported, CommandWords } from '../../engine/import/imported.ts';
import { documents } from '../print/documents.ts';
import { lossesOf, originOf } from './findings.ts';
import { handover, type Handing } from './handover.ts';
import { comment, listOf } from './script.ts';

/** An object as YAML, after its findings. */
export async function textOf(one: Imported, title = `From ${originOf(one)}`): Promise<string> {
  const object = one.release ?? one.made;
  const same = [...new Set(one.findings.filter(({ fate }) => fate === 'same').map(({ field }) => field))];
  const notes = comments([
    object === undefined ? `Not imported: ${originOf(one)}` : title,
    ...lossesOf(one),
    ...one.findings.flatMap(({ fate, field, why }) =>
      fate === 'unchecked' ? `not checked: ${field}: ${why}` : [],
    ),
    ...one.findings.flatMap(({ fate, field, why }) => (fate === 'note' ? `note: ${field}: ${why}` : [])),
    ...(same.length === 0 || object === undefined ? [] : [`Convoy needs no setting for: ${same.join(', ')}`]),
  ]);
  return object === undefined
    ? `\n${notes}`
    : (await documents([object], one.markers)).replace('---\n', () => `---\n${notes}`);
}

/** The Releases as YAML unless they are in files, and then the steps of the handover. @param verify undefined if the steps are in a script */
export async function importText(
  all: readonly Imported[],
  verify: CommandWords | undefined,
  handing: Handing = {},
): Promise<string> {
  const { written } = handing;
  const parts: string[] = [];
  for (const one of all)
    if (written === undefined || (one.release ?? one.made) === undefined) parts.push(await textOf(one));
  // The elements of an ApplicationSet may all fail alike.
  const said = parts.filter((part, index) => part !== parts[index - 1]);
  const hasSteps = verify !== undefined && all.some((one) => (one.release ?? one.made) !== undefined);
  return said.join('') + (hasSteps ? `\n${comments(listOf(handover(all, verify, handing)))}` : '');
}

function comments(lines: readonly string[]): string {
  return lines.map((line) => `${comment(line)}\n`).join('');
}

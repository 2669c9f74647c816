import type { Imported, CommandWords } from '../../engine/import/imported.ts';
import { withoutUrlSecrets } from '../../engine/source/urlSecrets.ts';
import { documents } from '../print/documents.ts';
import { printable } from '../../client/text/text.ts';
import { lossesOf, originOf } from './findings.ts';
import { handover, type Handing } from './handover.ts';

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

/** The Releases as YAML unless they are in files, and then the steps of the handover. */
export async function importText(
  all: readonly Imported[],
  verify: CommandWords,
  handing: Handing = {},
): Promise<string> {
  const { written } = handing;
  const ready = all.filter((one) => (one.release ?? one.made) !== undefined);
  const parts: string[] = [];
  for (const one of all)
    if (written === undefined || (one.release ?? one.made) === undefined) parts.push(await textOf(one));
  // The elements of an ApplicationSet may all fail alike.
  const said = parts.filter((part, index) => part !== parts[index - 1]);
  return said.join('') + (ready.length === 0 ? '' : `\n${comments(handover(ready, verify, handing))}`);
}

/** Findings and steps quote the input. */
export function discreet(text: string): string {
  return withoutUrlSecrets(text).replaceAll(/ENC\[AES256_GCM,[^\s\]]*\]?/g, 'HIDDEN');
}

function comments(lines: readonly string[]): string {
  return lines
    .map(
      (line) =>
        `${`# ${printable(discreet(line).replaceAll(/[\n\r\u0085\u2028\u2029]/g, ' '))}`.trimEnd()}\n`,
    )
    .join('');
}

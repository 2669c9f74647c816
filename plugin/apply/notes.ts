// The notes of charts take another run of helm. It happens beside the rollout, so that the command need not wait for it.
import { textOf } from '../../client/lines/text.ts';
import { printableLines } from '../../client/text/text.ts';
import type { Prepared } from './prepare.ts';

/** @returns a function that gives the text to print after the rollout */
export function beginNotes(prepared: readonly Prepared[]): () => Promise<string> {
  if (prepared.some(({ checked }) => checked.looksUp === true)) return () => renderNotes(prepared);
  const early = renderNotes(prepared);
  // A failure is reported to the caller who asks for the notes. After a failed rollout, nobody does.
  void Promise.allSettled([early]);
  return () => early;
}

async function renderNotes(prepared: readonly Prepared[]): Promise<string> {
  let text = '';
  for (const { wanted, checked } of prepared) {
    const notes = (await checked.notes?.()) ?? '';
    if (notes !== '')
      text += textOf(['', `NOTES of ${wanted.release.metadata.name}:`, ...printableLines(notes)]);
  }
  return text;
}

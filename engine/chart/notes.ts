import { posix } from 'node:path';
import type { SourceFile, TextFile } from '../source/files.ts';
import { Redaction } from '../source/redaction.ts';
import { secretValuesOf } from '../source/secretValues.ts';
import { textOf } from './chart.ts';
import { mayLookUp } from './lookups.ts';
import { objectsIn } from './output.ts';

// What a chart says about itself. `helm template` does not print NOTES.txt, so another template includes it.

const CARRIER = 'templates/convoy-notes.yaml';

export interface About {
  /** As in `helm list`, such as `shop-1.4.2`. */
  title: string;
  hasNotes: boolean;
  /** Whether its notes may read the cluster. */
  looksUp: boolean;
}

export function aboutChart(files: readonly SourceFile[], folder: string): About {
  const fileAt = (path: string): SourceFile | undefined =>
    files.find((one) => one.path === posix.join(folder, path));
  const text = textOf(fileAt('Chart.yaml'));
  const fields = [/^name: *["']?([\w.-]+)/m, /^version: *["']?([\w.+-]+)/m].flatMap(
    (field) => field.exec(text)?.[1] ?? [],
  );
  const hasNotes = fileAt('templates/NOTES.txt') !== undefined;
  return { title: fields.join('-'), hasNotes, looksUp: hasNotes && mayLookUp(files) };
}

export function notesTemplate(folder: string): SourceFile {
  return {
    path: posix.join(folder, CARRIER),
    content: 'notes: "{{ include (print .Template.BasePath "/NOTES.txt") . | b64enc }}"\n',
  };
}

/** The notes in the output of helm, without the values of its Secrets. @param hidden more values to hide */
export function notesIn(texts: readonly TextFile[], hidden: readonly string[]): string {
  const encoded =
    /^notes: "(.*)"$/m.exec(texts.find(({ path }) => path.endsWith(CARRIER))?.text ?? '')?.[1] ?? '';
  const notes = Buffer.from(encoded, 'base64').toString().replaceAll('<no value>', '').trim();
  const objects = texts.some(({ text }) => /kind"?: *["']?Secret\b/.test(text)) ? objectsIn(texts) : [];
  return new Redaction(secretValuesOf({ text: JSON.stringify(objects), hidden })).apply(notes);
}

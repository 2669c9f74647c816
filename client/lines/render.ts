// The objects of a stored render.
import type { ShownRender } from '../history/renders.ts';
import { dataText } from './data.ts';
import { printableLines } from '../text/text.ts';
import { nameOf } from '../history/stored.ts';

export async function renderText({ named, objects, notes }: ShownRender): Promise<string> {
  const documents = await Promise.all(objects.map((object) => dataText(object, 'yaml')));
  const heading = [nameOf(named), ...notes].map((line) => `# ${line}\n`).join('');
  return heading + documents.map((text) => `---\n${printableLines(text).join('\n')}`).join('');
}

import type { Invocation } from '../cli/command.ts';
import { textOf } from '../../client/lines/text.ts';
import { dataText } from '../../client/lines/data.ts';
import type { Page } from '../../client/lines/page.ts';

/** Prints a page, or its data with `-o json` or `-o yaml`. */
export async function printResult(
  { flags: { output }, io, width, paint }: Invocation,
  data: unknown,
  linesOf: (page: Page) => string[],
): Promise<void> {
  const isData = output === 'json' || output === 'yaml';
  io.stdout.write(isData ? await dataText(data, output) : textOf(linesOf({ now: io.now(), width, paint })));
}

import { isUtf8 } from 'node:buffer';
import { createReadStream } from 'node:fs';
import { CliProblem, usageProblem } from '../../client/base/problem.ts';
import { assignmentsOf } from '../../engine/chart/assignments.ts';
import { STDIN } from '../offline/readFiles.ts';
import { refuseEmptyPipe } from './pipes.ts';

/** A value of a chart that is a text, whatever it contains. */
export interface Literal {
  /** As in `--set`. */
  path: string;
  text: string;
}

/** Of a Secret. */
const MAX_BYTES = 1024 * 1024;

/** In the key of `--set-literal`, helm knows no escapes. The error does not quote the argument, which may be a password. */
export function literalOf(argument: string): Literal {
  const [key = '', text] = argument.split(/=(.*)/s);
  if (key === '' || text === undefined) throw usageProblem('invalid value for --set-literal', 'use KEY=TEXT');
  return { path: key.replaceAll(/[,\\]/g, '\\$&'), text };
}

/** The assignments of one `--set-file`, with the name of the file as their text. */
export function filesOfFlag(argument: string): Literal[] {
  const found = assignmentsOf(`--set-file=${argument}`);
  if (found === undefined)
    throw usageProblem(`invalid value ${JSON.stringify(argument)} for --set-file`, 'use KEY=FILE');
  return found.flatMap(({ path, value }) =>
    Array.isArray(value)
      ? value.map((file, index) => ({ path: `${path}[${index}]`, text: String(file) }))
      : { path, text: String(value) },
  );
}

/** Replaces the name of each file with its content, byte for byte. @throws CliProblem */
export async function readLiterals(
  files: readonly Literal[],
  stdin: AsyncIterable<Uint8Array>,
): Promise<Literal[]> {
  const literals: Literal[] = [];
  for (const { path, text: file } of files) {
    const name = file === '-' ? STDIN : file;
    const bytes = await bytesOf(file === '-' ? stdin : createReadStream(file)).catch((cause: unknown) => {
      const why = [cause instanceof Error ? cause.message : String(cause)];
      throw new CliProblem(`cannot read ${name} for --set-file ${path}`, { why, cause });
    });
    if (!isUtf8(bytes))
      throw new CliProblem(`${name} for --set-file ${path} is not a text in UTF-8`, {
        hints: ['encode it with base64, and use that in the chart; or put it into the chart, for .Files.Get'],
      });
    refuseEmptyPipe({ path: name, text: bytes.toString() });
    literals.push({ path, text: bytes.toString() });
  }
  return literals;
}

async function bytesOf(stream: AsyncIterable<Uint8Array>): Promise<Buffer> {
  const parts: Uint8Array[] = [];
  let size = 0;
  for await (const part of stream) {
    size += part.length;
    if (size > MAX_BYTES) throw new RangeError('it has more than 1 MiB, which a Secret cannot hold');
    parts.push(part);
  }
  return Buffer.concat(parts);
}

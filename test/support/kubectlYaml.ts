import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { parseJsonStream } from '../../engine/yaml/json.ts';
import { isMap, isRawNumber } from '../../engine/objects/value.ts';

const ARGUMENTS = ['label', '--local', '--dry-run=client', '--show-managed-fields', '-o', 'json', 'k=v'];

/**
 * Reads YAML files with kubectl, which needs no cluster to print objects with a new label.
 * @returns the objects of all files that kubectl accepts, and its messages about the others
 */
export async function readByKubectl(
  binDir: string,
  paths: readonly string[],
): Promise<{ objects: unknown[]; errors: string }> {
  const files = paths.flatMap((path) => ['-f', path]);
  const options = { env: { KUBECONFIG: '/dev/null' }, maxBuffer: 1024 ** 3 };
  const { stdout, stderr } = await new Promise<{ stdout: string; stderr: string }>((resolve) => {
    // kubectl exits with an error if it refuses one of the files.
    execFile(join(binDir, 'kubectl'), [...ARGUMENTS, ...files], options, (_, stdout, stderr) =>
      resolve({ stdout, stderr }),
    );
  });
  return { objects: parseJsonStream(stdout, 1000).map(({ value }) => rounded(value)), errors: stderr };
}

/** Returns an object of Convoy as `readByKubectl` does: with its label and its precision. */
export function asPrinted(object: unknown): unknown {
  if (!isMap(object)) return object;
  const metadata = isMap(object['metadata']) ? object['metadata'] : {};
  const labels = isMap(metadata['labels']) ? metadata['labels'] : {};
  return rounded({ ...object, metadata: { ...metadata, labels: { ...labels, k: 'v' } } });
}

/** kubectl prints integers of 64 bits exactly, and all other numbers as doubles. */
function rounded(value: unknown): unknown {
  if (isRawNumber(value)) return isInt64(value.rawJSON) ? value : Number(value.rawJSON);
  if (Array.isArray(value)) return value.map(rounded);
  if (!isMap(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, field]) => [key, rounded(field)]));
}

function isInt64(text: string): boolean {
  return /^-?[0-9]+$/.test(text) && BigInt.asIntN(64, BigInt(text)) === BigInt(text);
}

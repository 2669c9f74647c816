import { globSync, readFileSync } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { RenderError } from '../../../../engine/objects/errors.ts';
import { isMap, sameJson } from '../../../../engine/objects/value.ts';
import { parseYaml } from '../../../../engine/yaml/yaml.ts';
import { manifestText } from '../../../../engine/source/encoding.ts';
import { defaultKubectl } from '../../../controlplane/conda.ts';
import { asPrinted, readByKubectl } from '../../../support/kubectlYaml.ts';
import { messageOf } from './support.ts';
import { ACCEPTED, ENCODED, REFUSED, SAME } from './yamlCases.ts';
import { NEEDS_DATA } from '../../../support/manifests.ts';

/** The programs are built if they are missing, which takes several minutes. */
const BUILD_LIMIT_MS = 30 * 60_000;
const DATA = join(import.meta.dirname, '../../../../../shared/data');

let binDir = '';
let folder = '';
beforeAll(async () => {
  binDir = await defaultKubectl((line) => console.log(line));
  folder = await mkdtemp(join(tmpdir(), 'convoy-yaml-'));
}, BUILD_LIMIT_MS);
afterAll(() => rm(folder, { recursive: true, force: true }));

type Result = unknown[] | 'refused';

const named = (text: string, index: number) => text.replaceAll('NAME', `file-${index}`);

/** Reads each text as a file of its own, but all of them with one process. */
async function resultsOfKubectl(texts: readonly (string | Buffer)[]): Promise<Result[]> {
  const paths = texts.map((_, index) => join(folder, `file-${index}.yaml`));
  const contents = texts.map((text, index) => (typeof text === 'string' ? named(text, index) : text));
  await Promise.all(paths.map((path, index) => writeFile(path, contents[index] ?? '')));
  const { objects, errors } = await readByKubectl(binDir, paths);
  const byName = Map.groupBy(objects as { metadata: { name: string } }[], ({ metadata }) => metadata.name);
  return paths.map((path, index) =>
    errors.includes(path) ? 'refused' : (byName.get(`file-${index}`) ?? []),
  );
}

function resultOfConvoy(text: string): Result {
  try {
    return parseYaml(text, 'f.yaml').map(({ value }) => asPrinted(value));
  } catch (error) {
    if (error instanceof RenderError) return 'refused';
    throw error;
  }
}

test('Convoy reads YAML like kubectl, and refuses the same files', async () => {
  const theirs = await resultsOfKubectl(SAME);
  const ours = SAME.map((text, index) => resultOfConvoy(named(text, index)));
  const results = (side: readonly Result[]) => SAME.map((text, index) => ({ text, result: side[index] }));
  expect(results(ours)).toEqual(results(theirs));
});

test('Convoy decodes files like kubectl', async () => {
  const files = ENCODED.map(([text, encode], index) => encode(named(text, index)));
  expect(files.map((file) => resultOfConvoy(manifestText(file)))).toEqual(await resultsOfKubectl(files));
});

test('Convoy turns any number as a key, and any binary value, into the same text as kubectl', async () => {
  const key = fc.oneof(
    fc.double({ noNaN: true }).map((number) => number.toExponential()),
    fc.float({ noNaN: true }).map((number) => number.toExponential()),
    fc.integer().map((whole) => whole / 256),
    fc.integer({ min: -149, max: 127 }).map((power) => (2 ** power).toExponential()),
    fc.bigInt(-(2n ** 64n), 2n ** 63n - 1n),
  );
  const fields = (await fc.sample(fc.tuple(key, fc.uint8Array()), { seed: 1, numRuns: 3000 }))
    // Its last digit depends on the version of Go that kubectl was built with.
    .filter(([name]) => Math.abs(Number(name)) !== 2 ** -12)
    .map(([name, bytes]) => `- ${name}: !!binary ${Buffer.from(bytes).toString('base64')}\n`);
  const text = `apiVersion: v1\nkind: Test\nmetadata: {name: NAME}\nvalue:\n${fields.join('')}`;
  const [theirs] = await resultsOfKubectl([text]);
  expect(theirs).toHaveLength(1);
  expect(resultOfConvoy(named(text, 0))).toEqual(theirs);
});

test('Convoy refuses some files that kubectl reads, and names the line', async () => {
  const theirs = await resultsOfKubectl(REFUSED.map(([, text]) => text));
  for (const [index, [what, text, message]] of REFUSED.entries()) {
    expect(theirs[index], what).not.toBe('refused');
    expect(
      messageOf(() => parseYaml(text, 'f.yaml')),
      what,
    ).toContain(`f.yaml${message}`);
  }
});

test('Convoy reads some files that kubectl refuses or ignores in part', async () => {
  const theirs = await resultsOfKubectl(ACCEPTED.map(([, text]) => text));
  for (const [index, [what, text, values]] of ACCEPTED.entries()) {
    const objects = parseYaml(text, 'f.yaml').map(({ value }) => value as { value?: unknown });
    expect(
      objects.map(({ value }) => value),
      what,
    ).toEqual(values);
    expect(theirs[index], what).not.toEqual(resultOfConvoy(named(text, index)));
  }
});

test('Convoy reads the files of real projects like kubectl', NEEDS_DATA, async () => {
  const paths = globSync('**/*.yaml', { cwd: DATA }).map((path) => join(DATA, path));
  const ours = paths.flatMap((path) =>
    parseYaml(readFileSync(path, 'utf8'), path)
      .flatMap(({ value }) => itemsOf(value))
      .map((object) => ({ path, object: asPrinted(object) })),
  );
  const { objects: theirs, errors } = await readByKubectl(binDir, paths);
  expect(errors).toBe('');
  expect(ours).toHaveLength(theirs.length);
  const different = ours.filter(({ object }, index) => !sameJson(object, theirs[index]));
  expect(different.map(({ path }) => path)).toEqual([]);
});

/** kubectl prints the items of a list as separate objects. */
function itemsOf(value: unknown): unknown[] {
  if (!isMap(value) || !String(value['kind']).endsWith('List')) return [value];
  return Array.isArray(value['items']) ? value['items'] : [value];
}

import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { createNamespace, useCluster } from '../../controlplane/fixture.ts';
import { PAGES, readPage, ROOT, yamlIn } from '../../support/pages.ts';

/** GitHub reads it, not the API server. */
const FOR_OTHERS = /^on: pull_request$/m;

interface Example {
  kind: string;
  metadata: Record<string, unknown>;
  spec?: object;
  [field: string]: unknown;
}

const cluster = useCluster();
let namespace: string;
let folder: string;
let files = 0;

beforeAll(async () => {
  namespace = await createNamespace(cluster.api, 'docs');
  folder = await mkdtemp(join(tmpdir(), 'convoy-docs-'));
});
afterAll(async () => {
  await rm(folder, { recursive: true });
  await cluster.api.must('DELETE', `/api/v1/namespaces/${namespace}`);
});

const example = async (path: string): Promise<Example> =>
  parse(await readFile(join(ROOT, 'manifests', path), 'utf8')) as Example;

/** The complete example that a fragment is a part of, with the fragment in it. */
async function completed(fragment: object): Promise<Example> {
  if ('spec' in fragment) return merged(await example('examples/hello.yaml'), fragment.spec as object);
  return merged(await example('examples/fleet.yaml'), fragment);
}

const merged = (whole: Example, part: object): Example => ({ ...whole, spec: { ...whole.spec, ...part } });

async function objectsIn(block: string): Promise<Example[]> {
  const parts = parseAllDocuments(block).map((document) => {
    for (const error of document.errors) throw error;
    return document.toJS() as object;
  });
  return await Promise.all(
    parts.map(async (part) => ('kind' in part ? (part as Example) : await completed(part))),
  );
}

/** @returns what the API server says against the objects of a block; nothing is stored */
async function problemsOf(block: string): Promise<string[]> {
  const problems: string[] = [];
  for (const object of await objectsIn(block)) {
    const { namespace: _, ...metadata } = object.metadata;
    files += 1;
    const path = join(folder, `${files}.json`);
    await writeFile(path, JSON.stringify({ ...object, metadata }));
    const args = ['create', '--dry-run=server', '--validate=strict', '-n', namespace, '-f', path];
    await cluster.kubectl(...args).catch((error: unknown) => problems.push(String(error)));
  }
  return problems;
}

const BLOCKS = PAGES.flatMap((page) =>
  yamlIn(readPage(page))
    .filter(({ text }) => !FOR_OTHERS.test(text))
    .map((block, index) => ({ ...block, name: `${index + 1} of ${page}` })),
);

describe('The API server accepts the examples of the docs, and rejects those that are marked so', () => {
  it.for(BLOCKS)('example $name', async ({ text, isRejected }) => {
    const problems = await problemsOf(text);
    if (isRejected) expect(problems).not.toEqual([]);
    else expect(problems).toEqual([]);
  });

  it('finds a field that does not exist, in an object and in a fragment', async () => {
    expect(await problemsOf('spec: {sorce: {}}')).toEqual([
      expect.stringContaining('unknown field "spec.sorce"'),
    ]);
    expect(await problemsOf('gate: {signal: []}')).toEqual([
      expect.stringContaining('unknown field "spec.gate.signal"'),
    ]);
  });
});

import { execFile } from 'node:child_process';
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import type { Content } from '../../../../api/release.ts';
import type { SourceFile } from '../../../../engine/source/files.ts';
import { type PipelineInput, runPipeline } from '../../../../client/render/pipeline.ts';
import { testFolder } from '../../../sources/standIn.ts';

/** Texts by path; other values are written as JSON. */
export type Texts = Readonly<Record<string, string | object>>;

export function filesFrom(texts: Texts): (SourceFile & { content: string })[] {
  return Object.entries(texts).map(([path, text]) => ({
    path,
    content: typeof text === 'string' ? text : JSON.stringify(text),
  }));
}

/** The manifests that Convoy makes of a source. */
export async function built(
  texts: Texts,
  content: Content,
  more: Partial<PipelineInput> = {},
): Promise<string> {
  const spec = { source: {}, content: { type: 'kustomize' as const, ...content } };
  const input = { files: filesFrom(texts), variables: undefined, ...more };
  const made = await runPipeline({ metadata: { name: 'shop' }, spec }, input, {});
  return made.texts.map(({ text }) => text).join('---\n');
}

/** What kustomize itself makes of the files, if it may read all of them. */
export async function builtByKustomize(texts: Texts, path: string): Promise<string> {
  const cwd = await testFolder();
  for (const file of filesFrom(texts)) {
    await mkdir(dirname(join(cwd, file.path)), { recursive: true });
    await writeFile(join(cwd, file.path), file.content);
  }
  const args = ['build', '--enable-helm', '--load-restrictor', 'LoadRestrictionsNone', path];
  return (await promisify(execFile)('kustomize', args, { cwd })).stdout;
}

export function configMap(name: string, data: object = {}): string {
  return `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\ndata: ${JSON.stringify(data)}\n`;
}

export function namesIn(manifests: string): string[] {
  return Array.from(manifests.matchAll(/^ {2}name: (.*)$/gm), ([, name = '']) => name);
}

import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parseAllDocuments } from 'yaml';
import type { KubeObject } from '../../api/object.ts';
import type { Manifests } from '../../engine/installation/installation.ts';

const ROOT = join(import.meta.dirname, '../../manifests');
const FOLDERS = ['crds', 'health', 'install'];

/** Reads all manifests that belong to an installation, by path. */
export async function readManifests(): Promise<Manifests> {
  const files = (await Promise.all(FOLDERS.map(filesIn))).flat();
  const entries = files.map(async (path) => {
    const text = await readFile(join(ROOT, path), 'utf8');
    return [path, parseAllDocuments(text).map((document) => document.toJS() as KubeObject)] as const;
  });
  return Object.fromEntries(await Promise.all(entries));
}

async function filesIn(folder: string): Promise<string[]> {
  const entries = await readdir(join(ROOT, folder), { withFileTypes: true });
  const paths = entries.map(async (entry): Promise<string[]> => {
    const path = `${folder}/${entry.name}`;
    if (entry.isDirectory()) return await filesIn(path);
    return entry.name.endsWith('.yaml') && entry.name !== 'kustomization.yaml' ? [path] : [];
  });
  return (await Promise.all(paths)).flat().toSorted();
}

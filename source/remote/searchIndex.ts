import { readFile } from 'node:fs/promises';
import { findChart, type IndexEntry } from './chartIndex.ts';
import type { IndexSearch } from './remote.ts';

/** Searches an index in this process. @throws SourceError */
export async function searchIndex({ file, label, chart }: IndexSearch): Promise<IndexEntry> {
  const bytes = await readFile(file);
  // One byte for each character halves the memory. Names, versions and URLs are ASCII, and the rest is not used.
  for (let at = 0; at < bytes.length; at++) if ((bytes[at] ?? 0) > 0x7e) bytes[at] = 0x5f;
  return findChart(bytes.toString('latin1'), chart, label);
}

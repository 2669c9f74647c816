import { readFile } from 'node:fs/promises';
import { manifestText } from '../../engine/source/encoding.ts';
import { findChart, type IndexEntry } from './chartIndex.ts';
import type { IndexSearch } from './remote.ts';

/** Searches an index in this process. @throws SourceError */
export async function searchIndex({ file, label, chart }: IndexSearch): Promise<IndexEntry> {
  const bytes = await readFile(file);
  if (bytes.toString('utf8', 0, 3) === '\uFEFF') bytes.fill('\n', 0, 3);
  // One byte for each character halves the memory. Names and versions are ASCII, and so are nearly all URLs.
  for (let at = 0; at < bytes.length; at++) if ((bytes[at] ?? 0) > 0x7e) bytes[at] = 0xff;
  const entry = findChart(bytes.toString('latin1'), chart, label);
  return entry.url.includes('\xff') ? findChart(manifestText(await readFile(file)), chart, label) : entry;
}

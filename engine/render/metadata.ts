import type { KubeObject } from '../../api/object.ts';
import type { SourceObject } from '../objects/kubeObject.ts';
import { cleanMetadata } from './nulls.ts';

// Templates often print `annotations:` without an entry. Each step of a render sees metadata without such nulls. Only the digest and the
// stored form have them, since the digest of a render must never change.

/** An object as it is read, with metadata that has no nulls. */
export function withCleanMetadata(source: SourceObject): SourceObject {
  const { object } = source;
  const metadata = cleanMetadata(object.metadata);
  if (metadata === object.metadata) return source;
  return { ...source, object: { ...object, metadata }, writtenMetadata: object.metadata };
}

/** The steps of a render set or remove these fields themselves. */
const DECIDED: readonly string[] = ['name', 'namespace'];

/** The object with the nulls that it was written with, in each place that no step has set since. */
export function asWritten({ object, writtenMetadata }: SourceObject): KubeObject {
  if (writtenMetadata === undefined) return object;
  const others = Object.entries(writtenMetadata).filter(([field]) => !DECIDED.includes(field));
  const metadata = { ...object.metadata, ...Object.fromEntries(others) };
  for (const field of ['labels', 'annotations'] as const) {
    const [now, written] = [
      object.metadata[field],
      new Map(Object.entries<string | null>(writtenMetadata[field] ?? {})),
    ];
    const entries = Object.entries(now ?? {}).map(([key, text]) => [
      key,
      text === '' && written.get(key) === null ? null : text,
    ]);
    if (now !== undefined) metadata[field] = Object.fromEntries(entries) as Record<string, string>;
  }
  return { ...object, metadata };
}
